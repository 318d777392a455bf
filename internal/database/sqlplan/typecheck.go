package sqlplan

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// typeChecker infers the types of a statement's expressions by PostgreSQL's rules, which SQLite lacks. An expression
// that it does not understand has no type and causes no error.
type typeChecker struct {
	table          *Table
	aliases        Query  // names after AS, which may hide a column
	err            *Error // the first reason why PostgreSQL rejects the statement
	intervalValues []int  // see Plan.TakesInterval
}

// operand is the type of an expression.
type operand struct {
	Type           // Untyped if the type is not known
	literal *token // set for a string or a placeholder, which takes its type from its context
}

var postgresTypeNames = [...]string{
	Text:      "text",
	Integer:   "integer",
	Real:      "numeric",
	Boolean:   "boolean",
	Timestamp: "timestamp",
	Interval:  "interval",
}

func (t Type) isTime() bool { return t == Timestamp || t == Interval }

// isComparableTo reports whether PostgreSQL can compare values of two types. It is true if either is not known.
func (t Type) isComparableTo(other Type) bool {
	if t == Untyped || other == Untyped {
		return true
	}
	return t == other || t.isNumeric() && other.isNumeric()
}

func (c *typeChecker) reject(at token, message string) {
	if c.err == nil {
		c.err = &Error{Offset: at.offset, Message: message, Invalid: true}
	}
}

func (c *typeChecker) rejectOperator(operator token, left, right Type) {
	signature := strings.Join([]string{postgresTypeNames[left], operator.text, postgresTypeNames[right]}, " ")
	c.reject(operator, fmt.Sprintf("PostgreSQL has no operator for %s", signature))
}

// resolve gives a string or a placeholder the type that its context calls for, and returns the operand's type.
func (c *typeChecker) resolve(o operand, context Type) Type {
	if o.literal == nil {
		return o.Type
	}
	o.literal.isInterval = context == Interval
	if o.literal.kind == parameter && context == Interval {
		position, _ := strconv.Atoi(o.literal.text[1:])
		c.intervalValues = append(c.intervalValues, position-1)
	}
	if o.literal.kind == text {
		c.checkLiteral(*o.literal, context)
	}
	return context
}

// checkLiteral rejects a string that is no value of its type. It accepts any time that is not clearly wrong, because
// PostgreSQL knows more formats than [Type.Convert].
func (c *typeChecker) checkLiteral(literal token, to Type) {
	_, valid := to.Convert(literal.unquoted())
	if to.isTime() && !valid {
		_, isDuration := Interval.Convert(literal.unquoted())
		valid = !isDuration
	}
	if !valid {
		c.reject(literal, fmt.Sprintf("PostgreSQL reads %s as a value of type %s here, and rejects it", literal.text, postgresTypeNames[to]))
	}
}

// expect checks an expression that must have the given type.
func (c *typeChecker) expect(q Query, want Type) {
	if got := c.resolve(c.typeOf(q), want); !got.isComparableTo(want) {
		c.reject(q[0], fmt.Sprintf("PostgreSQL needs a value of type %s here, not %s", postgresTypeNames[want], postgresTypeNames[got]))
	}
}

// assign checks a value for the column with the given index, which is negative if the column is not known.
func (c *typeChecker) assign(column int, value Query) {
	acceptsAnyType := column < 0 || column >= len(c.table.Columns) || c.table.Columns[column].Type <= Text
	if acceptsAnyType {
		c.typeOf(value)
		return
	}
	c.expect(value, c.table.Columns[column].Type)
}

// clauseStarts lists the keywords at which one clause of a statement ends and the next begins.
const clauseStarts = "SELECT|FROM|JOIN|ON|WHERE|GROUP|HAVING|ORDER|LIMIT|OFFSET|FOR|UNION|INTO|VALUES|DO|SET|RETURNING"

// clauseEnd returns the index of the first keyword of clauseStarts, or len(q) if there is none.
func (q Query) clauseEnd() int {
	for i, t := range q {
		isOperator := q.match(i-2, "IS|NOT DISTINCT FROM") > 0
		if t.is(clauseStarts) && !isOperator {
			return i
		}
	}
	return len(q)
}

// checkQuery checks each clause of a statement or a subquery. It returns the type of the first column.
func (c *typeChecker) checkQuery(q Query) (first Type) {
	var targets []int // the columns that the values of an INSERT fill
	for len(q) > 0 {
		keyword := q[0]
		end := 1 + q[1:].clauseEnd()
		body := q[1:end]
		q = q[end:]
		switch {
		case keyword.is("INTO"):
			targets = c.table.insertTargets(body)
		case keyword.is("WHERE|HAVING"):
			c.expect(body, Boolean)
		case keyword.is("SET"):
			c.checkAssignments(body)
		case keyword.is("VALUES") && targets != nil:
			for _, row := range body {
				c.checkRow(targets, row.inner)
			}
			targets = nil
		case keyword.is("SELECT") && targets != nil:
			c.checkRow(targets, body)
			targets = nil
		case keyword.is("SELECT|RETURNING"):
			body.take("DISTINCT")
			for _, item := range slices.Backward(body.splitCommas()) {
				first = c.typeOf(item).Type
			}
		default:
			c.checkGroups(body)
		}
	}
	return first
}

// insertTargets returns the indexes of the columns that an INSERT fills, given the tokens after INTO.
func (t *Table) insertTargets(into Query) (columns []int) {
	if list := into.get(into.find("()")).inner; len(list) > 0 && !list[0].is("SELECT") {
		return t.columnsOf(list)
	}
	for i := range t.Columns {
		columns = append(columns, i)
	}
	return columns
}

func (c *typeChecker) checkRow(targets []int, row Query) {
	for i, value := range row.splitCommas() {
		if i < len(targets) {
			c.assign(targets[i], value)
		}
	}
}

func (c *typeChecker) checkAssignments(list Query) {
	for _, item := range list.splitCommas() {
		values := item.get(2).inner
		switch {
		case item.match(0, "() = ()") > 0 && !values.has("SELECT"):
			c.checkRow(c.table.columnsOf(item[0].inner), values)
		case item.match(0, "_ = _") > 0:
			c.assign(c.table.column(item[0]), item[2:])
		}
	}
}

// checkGroups checks the parts in parentheses of a construct whose own type is not known.
func (c *typeChecker) checkGroups(q Query) {
	for _, t := range q {
		if t.kind == group {
			c.typeOfGroup(t.inner)
		}
	}
}

func (c *typeChecker) typeOfGroup(inner Query) operand {
	if inner.get(0).is("SELECT|WITH|VALUES") {
		return operand{Type: c.checkQuery(inner)}
	}
	if !inner.has(",") {
		return c.typeOf(inner)
	}
	for _, item := range inner.splitCommas() {
		c.typeOf(item)
	}
	return operand{}
}

// lastOperator returns the index of the last binary operator of the given kinds outside CASE, or -1 if there is none.
func (q Query) lastOperator(matches func(token) bool) int {
	last := -1
	depth := 0
	inBetween := false
	for i, t := range q {
		before := q.get(i - 1)
		isSign := t.is("+|-") && (before.kind == symbol || before.is(keywords))
		switch {
		case t.is("CASE"):
			depth++
		case t.is("END"):
			depth--
		case depth > 0, i == 0, isSign:
		case t.is("AND") && inBetween:
			inBetween = false
		case matches(t):
			last = i
		case t.is("BETWEEN"):
			inBetween = true
		}
	}
	return last
}

// typeOf checks an expression and returns its type. It splits the expression at the operator that binds least tightly.
func (c *typeChecker) typeOf(q Query) operand {
	q = q[:q.find("AS")]
	last := func(operators string) int {
		return q.lastOperator(func(t token) bool { return t.is(operators) })
	}
	if i := last("AND|OR"); i > 0 {
		c.expect(q[:i], Boolean)
		c.expect(q[i+1:], Boolean)
		return operand{Type: Boolean}
	}
	if q.take("NOT") {
		c.expect(q, Boolean)
		return operand{Type: Boolean}
	}
	for _, operators := range []string{"IS", comparisonOperators, "BETWEEN|IN|LIKE"} {
		if i := last(operators); i > 0 {
			c.checkPredicate(q[:i], q[i], q[i+1:])
			return operand{Type: Boolean}
		}
	}
	if i := q.lastOperator(token.isConcatenation); i > 0 {
		c.typeOf(q[:i])
		c.typeOf(q[i+1:])
		return operand{Type: Text}
	}
	for _, operators := range []string{"+|-", "*|/|%"} {
		if i := last(operators); i > 0 {
			return operand{Type: c.typeOfArithmetic(c.typeOf(q[:i]), q[i], c.typeOf(q[i+1:]))}
		}
	}
	if i := last("AT"); q.match(i, "AT TIME ZONE") > 0 {
		return operand{Type: c.typeOf(q[:i]).Type}
	}
	if i := last("::"); i > 0 {
		return c.typeOfCast(q[:i], q[i+1:])
	}
	q.take("+|-")
	return c.typeOfOperand(q)
}

func (c *typeChecker) checkPredicate(left Query, operator token, right Query) {
	if left.get(len(left) - 1).is("NOT") {
		left = left[:len(left)-1]
	}
	var others []Query
	switch list := right.get(0).inner; {
	case operator.is("IS"):
		right.take("NOT")
		switch {
		case right.take("DISTINCT FROM"):
			others = []Query{right}
		case right.take("TRUE|FALSE"):
			c.expect(left, Boolean)
			return
		case !right.take("NULL"):
			c.reject(operator, notPostgres("IS "+right.String(), "IS NOT DISTINCT FROM"))
		}
	case operator.is("BETWEEN") && right.has("AND"):
		and := right.find("AND")
		others = []Query{right[:and], right[and+1:]}
	case operator.is("IN") && !list.has("SELECT"):
		others = list.splitCommas()
	default:
		others = []Query{right}
	}
	subject := c.typeOf(left)
	for _, other := range others {
		c.unify(subject, operator, c.typeOf(other))
	}
}

// unify checks two operands that must have the same type, and returns that type.
func (c *typeChecker) unify(a operand, operator token, b operand) Type {
	left := c.resolve(a, b.Type)
	right := c.resolve(b, a.Type)
	if !left.isComparableTo(right) {
		c.rejectOperator(operator, left, right)
	}
	return max(left, right)
}

// timeOperators lists PostgreSQL's arithmetic on timestamps and intervals. Real stands for any number.
var timeOperators = []struct {
	left     Type
	operator string
	right    Type
	result   Type
}{
	{Timestamp, "-", Timestamp, Interval},
	{Interval, "+|-", Interval, Interval},
	{Timestamp, "+|-", Interval, Timestamp},
	{Interval, "+", Timestamp, Timestamp},
	{Interval, "*|/", Real, Interval},
	{Real, "*", Interval, Interval},
}

// literalTypeBeside returns the type that PostgreSQL gives to a string or a placeholder in arithmetic. It prefers the
// type of the other operand if such an operator exists, so that the ? in now() - ? is a timestamp.
func literalTypeBeside(other Type, operator token) Type {
	switch {
	case other == Timestamp && operator.is("+"):
		return Interval
	case other == Interval && operator.is("*|/"):
		return Real
	}
	return other
}

func (c *typeChecker) typeOfArithmetic(a operand, operator token, b operand) Type {
	if a.literal != nil && a.literal.kind == parameter && b.Type == Interval && operator.is("+|-") {
		return Untyped // a driver may declare the value as a timestamp or as an interval
	}
	left := c.resolve(a, literalTypeBeside(b.Type, operator))
	right := c.resolve(b, literalTypeBeside(a.Type, operator))
	switch {
	case left == Untyped || right == Untyped:
		return Untyped
	case left.isNumeric() && right.isNumeric():
		return max(left, right)
	}
	for _, o := range timeOperators {
		if operator.is(o.operator) && left.isComparableTo(o.left) && right.isComparableTo(o.right) {
			return o.result
		}
	}
	c.rejectOperator(operator, left, right)
	return Untyped
}

func (c *typeChecker) typeOfCast(value, typeName Query) operand {
	name := typeName.get(0)
	to, _, err := typeName.takeType()
	if err != nil {
		return operand{}
	}
	if name.is(sqliteTypes) {
		c.reject(name, unknownType(name))
	}
	from := c.resolve(c.typeOf(value), to)
	involvesTime := from.isTime() || to.isTime()
	involvesText := from == Text || to == Text
	if involvesTime && !involvesText && !from.isComparableTo(to) {
		c.reject(name, fmt.Sprintf("PostgreSQL cannot cast type %s to %s", postgresTypeNames[from], postgresTypeNames[to]))
	}
	if len(typeName) > 0 {
		return operand{} // an operator that typeOf does not know follows
	}
	return operand{Type: to}
}

// typeOfOperand returns the type of an expression that has no operator outside parentheses and CASE.
func (c *typeChecker) typeOfOperand(q Query) operand {
	if q.match(0, "_ . _") > 0 {
		q = q[2:]
	}
	first := q.get(0)
	switch {
	case first.is("CASE") && q[len(q)-1].is("END"):
		return operand{Type: c.typeOfCase(q[1 : len(q)-1])}
	case q.match(0, "INTERVAL <text>") > 0:
		return operand{Type: Interval}
	case first.is("TIMESTAMP|TIMESTAMPTZ") && q[len(q)-1].kind == text:
		return operand{Type: Timestamp}
	case len(q) == 2 && first.kind == word && q[1].kind == group:
		return c.typeOfCall(first, q[1].inner)
	case len(q) != 1:
		c.checkGroups(q)
	case first.kind == group:
		return c.typeOfGroup(first.inner)
	case first.kind == text, first.kind == parameter:
		return operand{literal: &q[0]}
	case first.kind == number && strings.ContainsAny(first.text, ".eE"):
		return operand{Type: Real}
	case first.kind == number:
		return operand{Type: Integer}
	case first.is("TRUE|FALSE"):
		return operand{Type: Boolean}
	case first.is("CURRENT_TIMESTAMP|LOCALTIMESTAMP"):
		return operand{Type: Timestamp}
	case slices.ContainsFunc(c.aliases, func(alias token) bool { return first.hasName(alias.unquoted()) }):
	case c.table.column(first) >= 0:
		return operand{Type: c.table.Columns[c.table.column(first)].Type}
	}
	return operand{}
}

// typeOfCase checks the tokens between CASE and END.
func (c *typeChecker) typeOfCase(q Query) Type {
	hasConditions := q.get(0).is("WHEN")
	var results []Query
	for len(q) > 0 {
		start := max(0, q.lastOperator(func(t token) bool { return t.is("WHEN|THEN|ELSE") }))
		switch keyword := q[start]; {
		case keyword.is("THEN|ELSE"):
			results = append(results, q[start+1:])
		case keyword.is("WHEN") && hasConditions:
			c.expect(q[start+1:], Boolean)
		}
		q = q[:start]
	}
	return c.commonType(results)
}

// commonType checks expressions that must all have one type, such as the arguments of coalesce, and returns that type.
func (c *typeChecker) commonType(expressions []Query) (common Type) {
	var operands []operand
	for _, q := range expressions {
		o := c.typeOf(q)
		operands = append(operands, o)
		common = max(common, o.Type)
	}
	for i, o := range operands {
		if got := c.resolve(o, common); !got.isComparableTo(common) {
			c.reject(expressions[i][0], fmt.Sprintf("PostgreSQL needs a value of type %s here, not %s", postgresTypeNames[common], postgresTypeNames[got]))
		}
	}
	return common
}

func (c *typeChecker) typeOfCall(name token, list Query) operand {
	arguments := list.splitCommas()
	switch {
	case name.is("CAST") && list.has("AS"):
		as := list.find("AS")
		return c.typeOfCast(list[:as], list[as+1:])
	case name.is("min|max") && len(arguments) > 1:
		c.reject(name, notPostgres(name.text+"(a, b)", "greatest(a, b), least(a, b)"))
		return operand{}
	case name.is("coalesce|nullif|greatest|least|min|max|sum"):
		return operand{Type: c.commonType(arguments)}
	case name.is("timezone") && len(arguments) == 2:
		return operand{Type: c.typeOf(arguments[1]).Type}
	case name.is("abs|ceil|ceiling|floor|round|trunc"):
		c.expect(arguments[0], Real)
		return operand{Type: Real}
	case name.is("to_timestamp"):
		c.expect(arguments[0], Real)
		return operand{Type: Timestamp}
	case name.is("hashtext|length"):
		c.expect(arguments[0], Text)
		return operand{Type: Integer}
	case name.is("extract") && list.take("_ FROM"):
		if from := c.typeOf(list).Type; from != Untyped && !from.isTime() {
			c.reject(name, fmt.Sprintf("PostgreSQL needs a value of type %s here, not %s", postgresTypeNames[Timestamp], postgresTypeNames[from]))
		}
		return operand{Type: Real}
	case name.is("make_interval"):
		return operand{Type: Interval}
	}
	c.typeOfGroup(list)
	switch {
	case name.is("now|clock_timestamp|statement_timestamp|transaction_timestamp"):
		return operand{Type: Timestamp}
	case name.is("count"):
		return operand{Type: Integer}
	case name.is("EXISTS"), append(Query{name}, parenthesized(list)...).callsBooleanAdvisory(0):
		return operand{Type: Boolean}
	case name.is("concat|lower|upper|substr|substring"):
		return operand{Type: Text}
	}
	return operand{}
}
