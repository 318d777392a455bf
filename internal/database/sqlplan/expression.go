package sqlplan

import (
	"fmt"
	"slices"
	"strings"
)

// Translated expressions call these functions, which the evaluator must define.
const (
	CastFunction    = "lockstep_cast"    // takes a value and a Type, and applies Type.Convert
	DivisorFunction = "lockstep_divisor" // returns its argument, or fails if that is zero
	IntegerFunction = "lockstep_whole"   // returns its argument, or fails if that has a fraction
	RangeFunction   = "lockstep_range"   // takes an integer and a number of bits; returns the integer, or may fail if it needs more
	ScalarFunction  = "lockstep_single"  // takes a value and a row count; returns the value, or fails if the count exceeds 1
)

const (
	arithmeticOperators = "+|-|*|/|%"
	comparisonOperators = "=|==|<>|!=|<|>|<=|>="
	// keywords lists the words that can precede a parenthesis without being the name of a function.
	keywords           = clauseKeywords + "|" + expressionKeywords
	clauseKeywords     = "SELECT|DISTINCT|FROM|ON|WHERE|BY|HAVING|LIMIT|OFFSET|SET|VALUES|DEFAULT|RETURNING"
	expressionKeywords = "AND|OR|NOT|IN|IS|BETWEEN|LIKE|CASE|WHEN|THEN|ELSE"
	utc                = "'utc'|'gmt'"
)

// translate rewrites the expressions that SQLite lacks or would evaluate differently from PostgreSQL.
func (t *Table) translate(q Query) (Query, error) {
	q = slices.Clone(q)
	var err error
	for i := range q {
		if q[i].kind == group {
			if q[i].inner, err = t.translate(q[i].inner); err != nil {
				return nil, err
			}
		}
	}
	var out Query
	for len(q) > 0 {
		if out, err = t.translateNext(out, &q); err != nil {
			return nil, err
		}
	}
	if err := checkPrecedence(out); err != nil {
		return nil, err
	}
	return orderNulls(guardDivisors(t.inferTypes(out))), nil
}

// translateNext removes one token or construct from the front of q and translates it for SQLite. It appends the
// translation to the query out and returns the result.
func (t *Table) translateNext(out Query, q *Query) (_ Query, err error) {
	first, second := q.get(0), q.get(1)
	arguments := second.inner
	var next Query
	switch {
	case q.take("public|pg_catalog ."), q.take("AT TIME ZONE " + utc):
	case arguments.match(0, utc+" ,") > 0 && q.take("timezone ()"):
		next = parenthesized(arguments[2:])
	case q.take("AT TIME ZONE"), q.take("timezone ()"):
		err = first.unsupported("a time zone other than 'UTC'", "use now()")
	case len(arguments) > 0 && q.take("now|CURRENT_TIMESTAMP|LOCALTIMESTAMP ()"):
		err = first.unsupported(first.text+" with a precision", "use now()")
	case q.take("CURRENT_TIMESTAMP|LOCALTIMESTAMP"), q.take("transaction_timestamp ()"):
		q.take("()")
		next = call("now")
	case q.take("extract ()"):
		if !arguments.take("epoch|'epoch' FROM") {
			err = first.unsupported("extracting a field other than epoch", nowAdvice)
		}
		next = parenthesized(parenthesized(arguments), sql("/ 1000.0"))
	case q.take("to_timestamp ()"):
		next = cast(append(Query{second}, sql("* 1000")...), Timestamp)
	case q.take("make_interval ()"):
		next, err = makeInterval(first, arguments)
	case q.take("INTERVAL <text>"):
		if unit := q.get(0); q.take("SECOND|MINUTE|HOUR|DAY|MONTH|YEAR") {
			second.text = strings.TrimSuffix(second.text, "'") + " " + unit.text + "'"
		}
		next, err = timeLiteral(second, Interval)
	case q.match(0, "TIMESTAMP WITH|WITHOUT TIME ZONE <text>") > 0:
		next, err = timeLiteral(q.get(4), Timestamp)
		*q = (*q)[5:]
	case q.take("TIMESTAMP|TIMESTAMPTZ <text>"):
		next, err = timeLiteral(second, Timestamp)
	case q.startsUnquotedInterval():
		err = first.unsupported("INTERVAL without a quoted value", "write interval '30 seconds' or ? * interval '1 second'")
	case arguments.has("AS") && q.take("CAST ()"):
		as := arguments.find("AS")
		name := arguments[as+1:]
		if next, err = castTo(arguments[:as], &name); err == nil && len(name) > 0 {
			err = NewSyntaxError(name[0].offset, name[0].text)
		}
	case q.take("::"):
		start := out.operandStart()
		if start < 0 || out[start].is("END|OVER|FILTER") {
			return nil, first.unsupported(":: after this expression", "write CAST(value AS type)")
		}
		next, err = castTo(out[start:], q)
		out = out[:start]
	default:
		next, *q = Query{first}, (*q)[1:]
	}
	return append(out, next...), err
}

// startsUnquotedInterval reports whether q begins with an interval such as INTERVAL 30 SECOND or INTERVAL ?, as opposed
// to a column or type named "interval". The caller has already handled INTERVAL followed by a string.
func (q Query) startsUnquotedInterval() bool {
	if !q.get(0).is("INTERVAL") {
		return false
	}
	switch q.get(1).kind {
	case number, parameter, group:
		return true
	}
	return q.get(2).is("SECOND|MINUTE|HOUR|DAY")
}

// cast returns an expression that converts value to a type. SQLite's own CAST then gives the result an affinity, so
// that it compares like a column.
func cast(value Query, to Type) Query {
	converted := call(CastFunction, value, sql(fmt.Sprint(to)))
	if to == Text || to == Integer || to == Real {
		return call("CAST", append(converted, sql("AS "+affinities[to])...))
	}
	return converted
}

func castTo(value Query, typeName *Query) (Query, error) {
	bits := integerBits(typeName.get(0))
	to, length, err := typeName.takeType()
	if bits > 0 {
		value = call(RangeFunction, cast(value, to), sql(fmt.Sprint(bits)))
	}
	if length > 0 {
		return call("substr", cast(value, to), sql(fmt.Sprint("1, ", length))), err
	}
	return cast(value, to), err
}

func timeLiteral(literal token, t Type) (Query, error) {
	ms, ok := t.Convert(literal.unquoted())
	if !ok {
		return nil, UnsupportedTime(literal.offset, literal.unquoted())
	}
	return parenthesized(sql(fmt.Sprint(ms))), nil
}

func makeInterval(name token, arguments Query) (Query, error) {
	sum := sql("0")
	for _, a := range arguments.splitCommas() {
		unit := unitMillis(a.get(0).text)
		if unit == 0 || !a.take("_ =>") {
			return nil, name.unsupported("this form of make_interval", "write make_interval(secs => ?)")
		}
		sum = slices.Concat(sum, sql(fmt.Sprint("+ ", unit, " *")), parenthesized(a))
	}
	return cast(sum, Interval), nil
}

// operandStart returns the index at which the last operand of q begins. An operand is a literal, a column, a call or a
// parenthesized expression.
func (q Query) operandStart() int {
	i := len(q) - 1
	if before := q.get(i - 1); q.get(i).kind == group && before.kind == word && !before.is(keywords) {
		i--
	}
	for q.get(i - 1).is(".") {
		i -= 2
	}
	return i
}

// operandEnd returns the index after the operand that starts at i.
func (q Query) operandEnd(i int) int {
	for q.get(i).is("+|-") {
		i++
	}
	if q.get(i).is("CASE") {
		for i++; i < len(q) && !q[i].is("END"); {
			i = q.operandEnd(i)
		}
	}
	for q.get(i + 1).is(".") {
		i += 2
	}
	for q.callContinuesAfter(i) {
		i++
	}
	return min(i+1, len(q))
}

// callContinuesAfter reports whether q[i] is followed by another part of a function call: its arguments, or an OVER or
// FILTER clause.
func (q Query) callContinuesAfter(i int) bool {
	next := q.get(i + 1)
	hasArguments := q.get(i).kind == word && next.kind == group
	return hasArguments || next.is("OVER|FILTER")
}

// inferTypes converts strings and placeholders to the type that their context calls for. SQLite would read '30 seconds'
// as 30, and would rank any string above any number.
func (t *Table) inferTypes(q Query) (out Query) {
	for i, v := range q {
		to, before, after := Untyped, q.get(i-1), q.get(i+1)
		switch {
		case v.kind == group && before.is("IN") && !v.inner.has("SELECT"):
			items := v.inner.splitCommas()
			for k, item := range items {
				if to := t.comparedWith(q, i-2-q.match(i-2, "NOT"), before); to != Untyped {
					items[k] = cast(item, to)
				}
			}
			v.inner = commaSeparated(items)
		case v.kind != text && v.kind != parameter: // the token has a type of its own
		case v.isInterval: // a string without a unit is in seconds
			to = Interval
		case before.isConcatenation(), after.isConcatenation(): // the value stays text
		case before.is(arithmeticOperators) || after.is(arithmeticOperators):
			to = Operand
		case before.is(comparisonOperators + "|BETWEEN"):
			to = t.comparedWith(q, i-2, before)
		case q.match(i-3, "BETWEEN _ AND") > 0:
			to = t.comparedWith(q, i-4, q[i-3])
		case after.is(comparisonOperators):
			to = t.comparedWith(q, q.operandEnd(i+2)-1, after)
		case v.kind == text && slices.ContainsFunc(t.Columns, func(c Column) bool { return c.Type == Timestamp }):
			if _, ok := parseTimestamp(v.unquoted()); ok { // as in coalesce(expires, '-infinity')
				to = Timestamp
			}
		}
		if to == Untyped {
			out = append(out, v)
		} else {
			out = append(out, cast(Query{v}, to)...)
		}
	}
	return out
}

// comparedWith returns the type that a value must have in order to be compared with an expression in q. The expression
// ends at q[last]. The result is Untyped if the value needs no conversion.
func (t *Table) comparedWith(q Query, last int, operator token) Type {
	other := q.get(last)
	if to := t.resultType(q, last); other.kind == group && to != Untyped {
		return to
	}
	switch i := t.column(other); {
	case i >= 0 && t.Columns[i].Type == Boolean:
		return Boolean
	case other.kind == number:
		return Operand
	case i >= 0 && t.Columns[i].Type >= Timestamp:
		return Operand // the column may be the right operand of a subtraction
	case i >= 0 && t.Columns[i].Type <= Text, other.kind == text, other.kind == parameter, operator.is("=|==|<>|!=|IN"):
		return Untyped
	}
	return Comparand
}

// resultType returns Operand if the operand that ends at q[last] is known to be a number, Boolean if it is known to be a
// boolean, and otherwise Untyped.
func (t *Table) resultType(q Query, last int) Type {
	v, function := q.get(last), q.get(last-1)
	switch i := t.column(v); {
	case v.kind == number, i >= 0 && t.Columns[i].Type.isNumeric():
		return Operand
	case i >= 0 && t.Columns[i].Type == Boolean:
		return Boolean
	case v.kind != group:
	case function.is("count|sum|avg|length|abs|floor|ceil|round|hashtext"):
		return Operand
	case function.is("EXISTS"), q.callsBooleanAdvisory(last - 1):
		return Boolean
	case function.kind != word || function.is(keywords+"|coalesce|nullif|min|max|greatest|least"): // the type is that of the first item
		first := v.inner[:v.inner.find(",|FROM|WHERE|AS|LIMIT")]
		if first.has(comparisonOperators) && !first.has("CASE") {
			return Boolean
		}
		if !slices.ContainsFunc(first, token.isConcatenation) {
			return t.resultType(first, len(first)-1)
		}
	}
	return Untyped
}

// guardDivisors rewrites q so that division by zero is an error, where SQLite would return NULL. It also makes a
// fractional operand of "%" an error, where SQLite would truncate it.
func guardDivisors(q Query) (out Query) {
	for i := 0; i < len(q); i++ {
		if !q[i].is("/|%") || i == 0 || i+1 == len(q) {
			out = append(out, q[i])
			continue
		}
		end := q.operandEnd(i + 1)
		divisor := call(DivisorFunction, guardDivisors(q[i+1:end]))
		if q[i].is("%") {
			start := max(0, out.operandStart())
			for out.get(start - 1).is("*|/|%") {
				start = max(0, out[:start-1].operandStart())
			}
			divisor = call(IntegerFunction, divisor)
			if !out[start:].has("END|OVER|FILTER") {
				out = slices.Concat(out[:start], call(IntegerFunction, out[start:]))
			}
		}
		out, i = slices.Concat(out, q[i:i+1], divisor), end-1
	}
	return out
}

// guardSubqueries makes it an error for a scalar subquery to return several rows. SQLite would take the first.
func guardSubqueries(q Query) Query {
	q, inFrom := slices.Clone(q), false
	for i, t := range q {
		if t.is("FROM|SELECT|WHERE|ON|GROUP|ORDER|RETURNING") {
			inFrom = t.is("FROM") && !q.get(i-1).is("DISTINCT")
		}
		inner := guardSubqueries(t.inner)
		if !inFrom && q.expectsValue(i) && inner.selectsOneColumn() {
			onlyValue := sql("SELECT " + ScalarFunction + "(max(v), count(*)) FROM lockstep_rows")
			inner = slices.Concat(sql("WITH lockstep_rows(v) AS"), parenthesized(inner), onlyValue)
		}
		q[i].inner = inner
	}
	return q
}

// expectsValue reports whether the token before index i calls for a single value. IN does not, because it takes any
// number of rows.
func (q Query) expectsValue(i int) bool {
	before := q.get(i - 1)
	if i == 0 || before.kind == symbol {
		return true
	}
	return before.is(keywords) && !before.is("IN")
}

// selectsOneColumn reports whether q is a SELECT whose list has one item, other than "*".
func (q Query) selectsOneColumn() bool {
	columns := q[:q.find("FROM")]
	return columns.get(0).is("SELECT") && !columns.has(",") && !columns.get(1).is("*")
}

// checkPrecedence rejects the "||" operator next to an arithmetic operator, because "||" binds more tightly than
// arithmetic in SQLite, but less tightly in PostgreSQL.
func checkPrecedence(q Query) error {
	for i, t := range q {
		if !t.isConcatenation() {
			continue
		}
		previousOperator := q.get(q[:i].operandStart() - 1)
		nextOperator := q.get(q.operandEnd(i + 1))
		if previousOperator.is(arithmeticOperators) || nextOperator.is(arithmeticOperators) {
			return t.unsupported("|| next to an arithmetic operator", "put the arithmetic in parentheses")
		}
	}
	return nil
}

// orderNulls rewrites ORDER BY to sort NULL above all other values, as PostgreSQL does. SQLite sorts it below them.
func orderNulls(q Query) Query {
	start := q.find("ORDER BY") + 2
	if start >= len(q) {
		return q
	}
	end := start + q[start:].find("LIMIT|OFFSET|FOR|ON|RETURNING|ROWS|RANGE|GROUPS")
	terms := q[start:end].splitCommas()
	for i, term := range terms {
		switch {
		case term.has("NULLS"):
		case term.has("DESC"):
			terms[i] = slices.Concat(term, sql("NULLS FIRST"))
		default:
			terms[i] = slices.Concat(term, sql("NULLS LAST"))
		}
	}
	return slices.Concat(q[:start], commaSeparated(terms), q[end:])
}
