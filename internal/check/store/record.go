package store

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/service/simenv"
)

// Kind specifies how a record can disappear without a client requesting its removal.
type Kind uint8

const (
	Permanent   Kind = iota
	Ephemeral        // removed when its session ends
	Transaction      // removed when its connection closes
	Volatile         // removed when its TTL elapses
	Container        // an empty container znode, which the server may remove at any time
	Timestamp        // a stored timestamp, removed when it expires
)

// Record is an object on a server that a client can rely on: a znode, key, row, open transaction or stored timestamp.
type Record struct {
	Name      string
	Subject   string // name of the znode, key or row; differs from Name only for a timestamp
	Value     string
	Kind      Kind
	Session   int           // owner of an Ephemeral or Transaction record
	TTL       time.Duration // lifetime as of the last write
	ExpiresAt int64         // expiry time in Unix milliseconds
	Composite bool          // the record has children, fields or several rows
	Czxid     int64         // distinguishes a znode from one that replaced it in the same multi

	// Emptied marks a persistent znode that has had children and has none now. If it were a container, the server could
	// delete it.
	Emptied bool

	// OpenEnded marks a Timestamp that was not in the future when it was written. Only the recipe knows how long such a
	// timestamp stays valid.
	OpenEnded bool
}

// appendKey appends a line with the fields that tell states apart. It runs for each record of each state, so it avoids fmt.
func (r *Record) appendKey(key []byte) []byte {
	key = strconv.AppendQuote(append(key, '\n'), r.Name)
	key = strconv.AppendQuote(append(key, ' '), r.Value)
	key = strconv.AppendInt(append(key, ' '), int64(r.Kind), 10)
	key = strconv.AppendInt(append(key, ' '), int64(r.Session), 10)
	return append(append(key, ' '), r.TTL.String()...)
}

// CanExpire reports whether the server can remove the record without a request and while every session stays open.
func (r *Record) CanExpire() bool {
	return r.Kind == Volatile || r.Kind == Container || r.Kind == Timestamp
}

// TimestampExpired reports whether the record is a timestamp that has expired at time now.
func (r *Record) TimestampExpired(now int64) bool {
	if r.OpenEnded {
		now -= ClockJump.Milliseconds()
	}
	return r.Kind == Timestamp && r.ExpiresAt <= now
}

// expiresBefore reports whether r has a known expiry time that is earlier than that of old, its previous version.
func (r *Record) expiresBefore(old *Record) bool {
	isFixedTimestamp := r.Kind == Timestamp && !r.OpenEnded
	hasKnownExpiry := r.Kind == Volatile || isFixedTimestamp
	isEarlier := r.ExpiresAt < old.ExpiresAt || old.ExpiresAt == 0 // 0 means that old would never have expired
	return hasKnownExpiry && isEarlier
}

// ChangeType specifies what happened to a record.
type ChangeType uint8

const (
	Written ChangeType = iota // created, or written with a different value
	Renewed                   // written again with the same value
	Removed
	Outdated // written with a timestamp that was already out of date
)

// Change describes a write or removal. It holds the record as it is after the write, or as it was before the removal.
type Change struct {
	Record
	Type      ChangeType
	Shortened bool // the write makes the record expire earlier than it would have
	Foreign   bool // the record is an ephemeral znode of another session than the writer's; see MarkForeign
}

// MarkForeign marks the changes to ephemeral znodes that the requesting session does not own.
func MarkForeign(changes []Change, session int) {
	for i, c := range changes {
		changes[i].Foreign = c.Kind == Ephemeral && c.Session != session
	}
}

// Find returns the index of the named record, or -1.
func Find(records []Record, name string) int {
	return slices.IndexFunc(records, func(r Record) bool { return r.Name == name })
}

// findNear is like [Find], but looks around an index first, because a request rarely moves a record by more than one place.
func findNear(records []Record, name string, index int) int {
	for i := max(index-1, 0); i < min(index+2, len(records)); i++ {
		if records[i].Name == name {
			return i
		}
	}
	return Find(records, name)
}

// Diff returns the changes between two sets of records.
func Diff(before, after []Record) (changes []Change) {
	for k, r := range before {
		if i := findNear(after, r.Name, k); i < 0 || after[i].Czxid != r.Czxid {
			changes = append(changes, Change{Record: r, Type: Removed})
		}
	}
	for k, r := range after {
		switch i := findNear(before, r.Name, k); {
		case i < 0 || before[i].Czxid != r.Czxid:
			changes = append(changes, Change{Record: r, Type: Written})
		case before[i].Value != r.Value:
			changes = append(changes, Change{Record: r, Type: Written, Shortened: r.expiresBefore(&before[i])})
		case before[i].ExpiresAt != r.ExpiresAt:
			changes = append(changes, Change{Record: r, Type: Renewed, Shortened: r.expiresBefore(&before[i])})
		}
	}
	return changes
}

// TrackLifetimes fills in the lifetimes of a server's records, and adds a record for each stored timestamp that has not
// expired. A timestamp in the future expires at that time. Any other timestamp is open-ended: its ExpiresAt is an
// estimate, and it expires only when the clock jumps.
func TrackLifetimes(before, records []Record, now int64, lease time.Duration) []Record {
	for i, r := range records {
		if r.Kind == Volatile && r.TTL == 0 {
			records[i].TTL = time.Duration(min(r.ExpiresAt-now, timestampHorizon)) * time.Millisecond
		}
		at := latestTimestamp(r.Value)
		if at == 0 {
			continue
		}
		stamp := Record{
			Name:      r.Name + " (timestamp)",
			Subject:   r.Name,
			Value:     strconv.FormatInt(at, 10),
			Kind:      Timestamp,
			ExpiresAt: at,
			Composite: r.Composite,
		}
		if old := Find(before, r.Name); old >= 0 && latestTimestamp(before[old].Value) == at {
			k := Find(before, stamp.Name)
			if k < 0 {
				continue // the timestamp has already expired
			}
			stamp = before[k]
			stamp.Composite = r.Composite
		} else if at <= now {
			stamp.ExpiresAt = now + lease.Milliseconds()
			stamp.TTL = ClockJump
			stamp.OpenEnded = true
		} else {
			stamp.TTL = time.Duration(at-now) * time.Millisecond
		}
		if !stamp.TimestampExpired(now) {
			records = append(records, stamp)
		}
	}
	return records
}

// MarkOutdated marks a write as [Outdated] if it stores a timestamp from the request that is more than a lease old.
func MarkOutdated(changes []Change, request string, now int64, lease time.Duration) {
	for i, c := range changes {
		at := latestTimestamp(c.Value)
		isOld := at != 0 && at < now-lease.Milliseconds()
		if c.Type == Written && isOld && at == latestTimestamp(request) {
			changes[i].Type = Outdated
		}
	}
}

// timestampHorizon is ten years in milliseconds. A number that lies further in the future is not treated as a
// timestamp.
const timestampHorizon = 10 * 365 * 24 * 3600 * 1000

// longNumber matches ten or more digits, or a float of that size as Starlark and Lua print it.
var longNumber = regexp.MustCompile(`[0-9]\.[0-9]+e\+(?:09|1[0-8])|[0-9]{10,}`)

// mayHaveTimestamp reports whether text has an exponent or ten significant digits in a row. It is much faster than
// longNumber, which also matches every sequence number.
func mayHaveTimestamp(text string) bool {
	digits := 0
	for _, c := range []byte(text) {
		switch {
		case c < '0' || c > '9':
			digits = 0
		case c != '0' || digits > 0:
			digits++
			if digits == 10 {
				return true
			}
		}
	}
	return strings.Contains(text, "e+")
}

// HasTimestamp reports whether text contains a number that is a plausible Unix time for a simulated run.
func HasTimestamp(text string) bool { return latestTimestamp(text) != 0 }

// latestTimestamp finds the latest Unix time in a value, whether in seconds, milliseconds, microseconds or nanoseconds.
// It returns the time in milliseconds, or 0 if there is none. Only times from ClockJump before the simulation's epoch
// to timestampHorizon after it are recognized.
func latestTimestamp(value string) (latest int64) {
	if !mayHaveTimestamp(value) {
		return 0
	}
	epoch := simenv.Epoch.UnixMilli()
	for _, digits := range longNumber.FindAllString(value, -1) {
		n, err := strconv.ParseInt(digits, 10, 64)
		if f, _ := strconv.ParseFloat(digits, 64); err != nil && f < 1<<62 {
			n = int64(f)
		}
		for _, ms := range []int64{min(n, epoch) * 1000, n, n / 1e3, n / 1e6} {
			if ms > epoch-ClockJump.Milliseconds() && ms < epoch+timestampHorizon {
				latest = max(latest, ms)
			}
		}
	}
	return latest
}

// relativizeTimestamps rewrites the timestamps in text as offsets from now. A timestamp that is at least ClockJump old
// is replaced by its rank among such timestamps.
func relativizeTimestamps(text string, now int64) string {
	if !mayHaveTimestamp(text) {
		return text
	}
	var old []int64
	for _, digits := range longNumber.FindAllString(text, -1) {
		if at := latestTimestamp(digits); at != 0 && at <= now-ClockJump.Milliseconds() && !slices.Contains(old, at) {
			old = append(old, at)
		}
	}
	slices.Sort(old)
	return longNumber.ReplaceAllStringFunc(text, func(digits string) string {
		tooPrecise := len(digits) > 13 && !strings.HasSuffix(digits, "000")
		switch at := latestTimestamp(digits); {
		case at == 0 || strings.Contains(digits, "e") || tooPrecise:
			// Clock readings are integers with millisecond precision, so leave other numbers unchanged.
			return digits
		case slices.Contains(old, at):
			return fmt.Sprintf("old(%d, %d)", slices.Index(old, at), len(digits))
		default:
			return fmt.Sprintf("now(%d, %d)", at-now, len(digits))
		}
	})
}
