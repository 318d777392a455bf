//go:build sqlite || (!js && !nosqlite)

package database

import (
	"cmp"
	"errors"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"github.com/ncruces/go-sqlite3"

	"lockstep/internal/database/sqlplan"
)

// allowedBuiltins lists the built-in functions of SQLite that a statement may call. Each is deterministic, and either
// behaves the same in PostgreSQL or does not exist there.
var allowedBuiltins = strings.Fields(`
	abs ceil ceiling floor pow power round sign trunc
	char concat concat_ws glob hex instr length lower ltrim octet_length printf quote replace rtrim trim unicode upper
	coalesce if ifnull iif nullif typeof zeroblob
	avg count group_concat max min string_agg sum total
	dense_rank first_value lag last_value lead rank row_number`)

// function is a custom SQL function that takes between minArgs and maxArgs arguments.
type function struct {
	minArgs, maxArgs int
	call             func(x *execution, arguments []any) (any, error)
}

var functions = map[string]function{
	"now":                 {0, 0, func(x *execution, _ []any) (any, error) { return x.readClock(x.startTime), nil }},
	"statement_timestamp": {0, 0, func(x *execution, _ []any) (any, error) { return x.readClock(x.started), nil }},
	"clock_timestamp":     {0, 0, func(x *execution, _ []any) (any, error) { return x.readClock(x.now), nil }},
	"greatest":            {1, 8, extremum(1)},
	"least":               {1, 8, extremum(-1)},
	"like":                {2, 3, checkedLike},
	"substr":              {2, 3, strict(substring)},
	"substring":           {2, 3, strict(substring)},
	"hashtext":            {1, 1, strict(hashText)},
	sqlplan.CastFunction: {2, 2, strict(func(a []any) (any, error) {
		to, _ := a[1].(int64)
		return convert(a[0], sqlplan.Type(to))
	})},
	sqlplan.DivisorFunction: {1, 1, strict(func(a []any) (any, error) {
		if a[0] == int64(0) || a[0] == 0.0 {
			return nil, errDivisionByZero
		}
		return a[0], nil
	})},
	sqlplan.IntegerFunction: {1, 1, strict(func(a []any) (any, error) {
		if _, fraction := normalizeValues(a)[0].(float64); fraction {
			return nil, &sqlplan.Error{Message: "the remainder of a fraction", Alternative: "use floor() first"}
		}
		return a[0], nil
	})},
	sqlplan.RangeFunction: {2, 2, func(x *execution, a []any) (any, error) {
		bits, _ := a[1].(int64)
		return a[0], x.checkRange(a[0], int(bits))
	}},
	sqlplan.ScalarFunction: {2, 2, func(_ *execution, a []any) (any, error) {
		if count, _ := a[1].(int64); count > 1 {
			return nil, errMultipleRows
		}
		return a[0], nil
	}},
}

func init() {
	define := func(name string, minArgs, maxArgs int) {
		functions[name] = function{minArgs, maxArgs, func(x *execution, key []any) (any, error) { return x.callAdvisory(name, key) }}
	}
	define(unlockAllFunction, 0, 0)
	for _, name := range advisoryFunctions {
		define(name, 1, 2)
		define(name+"_shared", 1, 2)
	}
}

// strict wraps f so that it returns NULL if any argument is NULL.
func strict(f func([]any) (any, error)) func(*execution, []any) (any, error) {
	return func(_ *execution, arguments []any) (any, error) {
		if slices.Contains(arguments, nil) {
			return nil, nil
		}
		return f(arguments)
	}
}

func asText(v any) string {
	text, _ := sqlplan.Text.Convert(v)
	return text.(string)
}

// hashText implements the SQL function "hashtext". The result is a signed 32-bit integer, as in PostgreSQL, but the hash
// function differs.
func hashText(a []any) (any, error) {
	return int64(int32(crc32.ChecksumIEEE([]byte(asText(a[0]))))), nil
}

// extremum returns the implementation of the SQL function "greatest" if sign is 1, or "least" if it is -1. Both ignore
// NULL arguments.
func extremum(sign int) func(*execution, []any) (any, error) {
	return func(_ *execution, arguments []any) (best any, _ error) {
		for _, v := range arguments {
			if v == nil {
				continue
			}
			if best == nil || compare(v, best) == sign {
				best = v
			}
		}
		return best, nil
	}
}

// checkedLike evaluates LIKE as PostgreSQL does. It returns errLike if SQLite's result would differ and the statement
// is allowed to fall back to SQLite.
func checkedLike(x *execution, a []any) (any, error) {
	matches, err := strict(like)(x, a)
	if x.SQLite && matches != nil {
		folded := []any{"", "", ""}
		for i, v := range a {
			folded[i] = strings.ToLower(asText(v))
		}
		if other, _ := like(folded); other != matches {
			return nil, errLike
		}
	}
	return matches, err
}

// like implements PostgreSQL's LIKE, which, unlike SQLite's, is case-sensitive and escapes with a backslash by default.
func like(a []any) (any, error) {
	pattern, escape := asText(a[0]), asText(append(a, `\`)[2])
	if len(pattern) > maxPatternBytes {
		return nil, limitError(maxPatternBytes, "bytes in a LIKE pattern")
	}
	expression, escaped := "(?s)^", false
	for _, r := range pattern {
		switch {
		case !escaped && string(r) == escape:
			escaped = true
		case !escaped && r == '%':
			expression += ".*"
		case !escaped && r == '_':
			expression += "."
		default:
			expression, escaped = expression+regexp.QuoteMeta(string(r)), false
		}
	}
	return regexp.MatchString(expression+"$", asText(a[1]))
}

// substring implements the SQL functions "substr" and "substring". It accepts only the arguments on which PostgreSQL
// and SQLite agree.
func substring(a []any) (any, error) {
	text := []rune(asText(a[0]))
	start, _ := a[1].(int64)
	length, ok := append(a, int64(len(text)))[2].(int64)
	if start < 1 || length < 0 || !ok {
		return nil, &sqlplan.Error{Message: "this form of substr", Alternative: "use a start from 1 and a length from 0"}
	}
	text = text[min(start-1, int64(len(text))):]
	return string(text[:min(length, int64(len(text)))]), nil
}

func (c *connection) defineFunctions() (err error) {
	for name, f := range functions {
		for n := f.minArgs; n <= f.maxArgs; n++ {
			err = errors.Join(err, c.CreateFunction(name, n, sqlite3.INNOCUOUS, c.adapt(f)))
		}
	}
	return err
}

func (c *connection) adapt(f function) sqlite3.ScalarFunction {
	return func(ctx sqlite3.Context, values ...sqlite3.Value) {
		arguments := make([]any, len(values))
		for i, v := range values {
			arguments[i] = goValue(v)
		}
		result, err := f.call(c.current, arguments)
		switch result := result.(type) {
		case string:
			ctx.ResultText(result)
		case int64:
			ctx.ResultInt64(result)
		case float64:
			ctx.ResultFloat(result)
		case bool:
			ctx.ResultBool(result)
		}
		c.funcErr = cmp.Or(c.funcErr, err)
		ctx.ResultError(err)
	}
}

func (c *connection) authorize(action sqlite3.AuthorizerActionCode, table, name, _, _ string) sqlite3.AuthorizerReturnCode {
	allowed := false
	switch action {
	case sqlite3.AUTH_SELECT, sqlite3.AUTH_RECURSIVE, sqlite3.AUTH_READ:
		allowed = true
	case sqlite3.AUTH_INSERT, sqlite3.AUTH_UPDATE, sqlite3.AUTH_DELETE:
		allowed = table == c.table.Name
	case sqlite3.AUTH_FUNCTION:
		name = strings.ToLower(name)
		allowed = functions[name].call != nil || slices.Contains(allowedBuiltins, name)
	}
	if !allowed {
		return sqlite3.AUTH_DENY
	}
	return sqlite3.AUTH_OK
}
