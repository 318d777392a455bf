package sqlplan

import (
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Type is the type of a column or a cast. Timestamps and intervals are stored as milliseconds, and booleans as 1 or 0.
type Type uint8

const (
	Untyped Type = iota
	Text
	Integer
	Real
	Boolean
	Timestamp
	Interval

	// PostgreSQL infers the type of a string from its context. The following pseudo-types represent such contexts.
	Operand   // arithmetic operand: a number, an interval or a timestamp
	Comparand // operand of a comparison with an unknown type: an interval, a timestamp or text
)

func (t Type) isNumeric() bool { return t == Integer || t == Real }

var typeNames = [...]string{
	Untyped:   "BLOB|BYTEA|ANY",
	Text:      "TEXT|VARCHAR|NVARCHAR|CHAR|CHARACTER|STRING|CLOB|UUID|JSON|JSONB",
	Integer:   "INT|INTEGER|BIGINT|SMALLINT|TINYINT|MEDIUMINT|INT2|INT4|INT8|LONG|" + serialTypes,
	Real:      "REAL|FLOAT|FLOAT4|FLOAT8|DOUBLE|NUMERIC|DECIMAL|NUMBER",
	Boolean:   "BOOLEAN|BOOL",
	Timestamp: "TIMESTAMP|TIMESTAMPTZ|DATETIME",
	Interval:  "INTERVAL",
}

const serialTypes = "SERIAL|BIGSERIAL|SMALLSERIAL"

// affinities maps each type to the SQLite type that stores it.
var affinities = [...]string{Untyped: "BLOB", Text: "TEXT", Integer: "INT", Real: "REAL", Boolean: "INT", Timestamp: "INT", Interval: "INT"}

// takeType removes a type name from the front of q and returns the type. The length is the declared maximum length of a
// text type, and 0 otherwise.
func (q *Query) takeType() (t Type, length int, err error) {
	name := q.get(0)
	for ; !q.take(typeNames[t]); t++ {
		if t == Interval {
			return 0, 0, name.unsupported("the type "+name.text, plainTypesAdvice)
		}
	}
	q.take("VARYING|PRECISION")
	if size := q.get(0); q.take("()") {
		length, _ = strconv.Atoi(size.inner.get(0).text)
		scale := size.inner.get(2)
		hasNoFraction := scale.kind == none || scale.is("0")
		dropsMilliseconds := t >= Timestamp && length < 3
		switch {
		case name.is("NUMERIC|DECIMAL") && hasNoFraction:
			t = Integer
		case name.is("NUMERIC|DECIMAL"), dropsMilliseconds:
			return 0, 0, size.unsupported("a type that rounds its values", "write "+name.text+" without a precision")
		}
	}
	q.take("WITH|WITHOUT TIME ZONE")
	if t != Text {
		length = 0
	}
	return t, length, nil
}

// Convert converts nil, an int64, a float64 or a string to the type, and reports whether that is possible.
func (t Type) Convert(v any) (any, bool) {
	switch v := v.(type) {
	case string:
		if t == Untyped || t == Text {
			break
		}
		if parsed, ok := t.parse(strings.ToLower(strings.TrimSpace(v))); ok || t != Comparand {
			return parsed, ok
		}
	case float64:
		switch t {
		case Text:
			return strconv.FormatFloat(v, 'f', -1, 64), true
		case Integer, Timestamp, Interval:
			return int64(math.Round(v)), math.Abs(v) < math.MaxInt64
		}
	case int64:
		switch {
		case t == Text:
			return strconv.FormatInt(v, 10), true
		case t == Real:
			return float64(v), true
		case t == Boolean && v != 0:
			return int64(1), true
		}
	}
	return v, true
}

func (t Type) parse(s string) (any, bool) {
	switch t {
	case Integer:
		n, err := strconv.ParseInt(s, 10, 64)
		return n, err == nil
	case Real:
		f, err := strconv.ParseFloat(s, 64)
		return f, err == nil && !math.IsNaN(f) && !math.IsInf(f, 0)
	case Boolean:
		w := token{kind: word, text: s}
		if w.is("t|true|y|yes|on|1") {
			return int64(1), true
		}
		return int64(0), w.is("f|false|n|no|off|0")
	case Timestamp:
		return parseTimestamp(s)
	case Interval:
		return parseInterval(s, "s")
	case Operand:
		for _, number := range []Type{Integer, Real} {
			if v, ok := number.parse(s); ok {
				return v, true
			}
		}
	}
	if ms, ok := parseInterval(s, ""); ok {
		return ms, true
	}
	return parseTimestamp(s)
}

func parseTimestamp(s string) (int64, bool) {
	const infinity = 1 << 62
	if ms, ok := map[string]int64{"epoch": 0, "infinity": infinity, "-infinity": -infinity}[s]; ok {
		return ms, true
	}
	s = strings.Replace(strings.ToUpper(s), "T", " ", 1)
	for _, layout := range []string{time.DateOnly, time.DateTime, time.DateTime + "Z07", time.DateTime + "Z07:00"} {
		if at, err := time.Parse(layout, s); err == nil {
			return at.UnixMilli(), true
		}
	}
	return 0, false
}

var units = []struct {
	names string
	ms    float64
}{
	{"us|microsecond|microseconds", 0.001}, {"ms|msec|msecs|millisecond|milliseconds", 1}, {"s|sec|secs|second|seconds", 1e3},
	{"m|min|mins|minute|minutes", 60e3}, {"h|hr|hrs|hour|hours", 3600e3}, {"d|day|days", 86400e3}, {"w|week|weeks", 7 * 86400e3},
}

// unitMillis returns the length of the named unit in milliseconds. It returns 0 for an unknown unit, and for months and
// years, which have no fixed length.
func unitMillis(name string) float64 {
	for _, u := range units {
		if (token{kind: word, text: name}).is(u.names) {
			return u.ms
		}
	}
	return 0
}

var (
	intervalPart  = regexp.MustCompile(`^\s*([-+]?(?:\d+\.?\d*|\.\d+))\s*([a-zA-Z]*)\s*`)
	clockInterval = regexp.MustCompile(`(^|\s)(\d+):(\d\d):(\d\d(?:\.\d+)?)$`)
)

// parseInterval parses an interval such as "1 minute 30 seconds" and reports whether it is valid. A bare number is read
// in defaultUnit. The result is in milliseconds, as an int64 or, if there is a fraction, a float64.
func parseInterval(s, defaultUnit string) (any, bool) {
	total := 0.0
	for rest := clockInterval.ReplaceAllString(s, " $2 h $3 m $4 s"); rest != ""; {
		part := intervalPart.FindStringSubmatch(rest)
		if part == nil {
			return nil, false
		}
		if part[0] == s && part[2] == "" {
			part[2] = defaultUnit
		}
		n, _ := strconv.ParseFloat(part[1], 64)
		total += n * unitMillis(part[2])
		if unitMillis(part[2]) == 0 || math.Abs(total) > 1e15 {
			return nil, false
		}
		rest = rest[len(part[0]):]
	}
	if total != math.Trunc(total) {
		return total, true
	}
	return int64(total), s != ""
}

// UnsupportedTime returns the error for a string that cannot be converted to a timestamp or an interval.
func UnsupportedTime(at int, s string) *Error {
	const advice = "use now(), '2026-01-01 00:00:00', or an interval in units up to weeks, such as '30 seconds'"
	return &Error{Offset: at, Message: "the time value '" + s + "'", Alternative: advice}
}
