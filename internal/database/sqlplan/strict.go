package sqlplan

import (
	"fmt"
	"strings"
)

// This file and typecheck.go find the statements that the model can run but PostgreSQL rejects; see [Plan.Rejection].

// sqliteTypes lists the names in typeNames that PostgreSQL lacks.
const sqliteTypes = "BLOB|ANY|NVARCHAR|STRING|CLOB|TINYINT|MEDIUMINT|LONG|NUMBER|DATETIME"

// reservedNames lists the reserved words of PostgreSQL that SQLite allows as names.
const reservedNames = "user|end|grant|offset|window|current_role|desc|only|column|for|do"

// sqliteSpellings lists the syntax and the functions that PostgreSQL lacks, each with its replacement.
var sqliteSpellings = []struct{ pattern, replacement string }{
	{"==", "="},
	{"INSERT OR _", "INSERT … ON CONFLICT"},
	{"REPLACE INTO", "INSERT … ON CONFLICT"},
	{"ON CONFLICT DO UPDATE", "ON CONFLICT (name) DO UPDATE"},
	{"BEGIN IMMEDIATE|EXCLUSIVE", "BEGIN, LOCK TABLE"},
	{"BEGIN DEFERRED", "BEGIN"},
	{"AUTOINCREMENT|AUTO_INCREMENT", "BIGSERIAL"},
	{"WITHOUT ROWID", "PRIMARY KEY"},
	{"CURRENT_TIMESTAMP ()", "now()"},
	{"LIMIT _ ,", "LIMIT … OFFSET"},
	{"GLOB", "LIKE"},
	{"ifnull ()", "coalesce()"},
	{"if|iif ()", "CASE"},
	{"total ()", "sum()"},
	{"group_concat ()", "string_agg()"},
	{"printf ()", "concat()"},
	{"instr ()", "LIKE"},
}

func notPostgres(spelling, replacement string) string {
	return fmt.Sprintf("PostgreSQL does not accept %s; its equivalent is %s", spelling, replacement)
}

func unknownType(name token) string {
	return fmt.Sprintf("PostgreSQL has no type %s", name.text)
}

// foldedName returns a name as PostgreSQL stores it: in lower case, unless it is quoted.
func (t token) foldedName() string {
	if t.kind == quoted {
		return t.unquoted()
	}
	return strings.ToLower(t.text)
}

// checkStatement checks a statement before its translation, and marks the strings and placeholders that are intervals.
func (c *typeChecker) checkStatement(q Query) {
	c.checkSpellings(q)
	if !q[0].is("WITH|" + verbs) {
		return
	}
	for list, i := range q.all {
		if list.match(i, "AS _") > 0 {
			c.aliases = append(c.aliases, list[i+1])
		}
	}
	c.checkNames(q)
	c.checkConflictUpdate(q)
	c.checkAggregates(q)
	c.checkQuery(q)
}

func (c *typeChecker) checkSpellings(statement Query) {
	for q, i := range statement.all {
		for _, s := range sqliteSpellings {
			if n := q.match(i, s.pattern); n > 0 {
				c.reject(q[i], notPostgres(q[i:i+n].String(), s.replacement))
			}
		}
		if q[i].kind == quoted && q[i].text[0] == '`' {
			c.reject(q[i], notPostgres(q[i].text, Quote(q[i].unquoted())))
		}
	}
}

// checkNames rejects the names that only SQLite finds: it has row IDs, and ignores case even in quotes.
func (c *typeChecker) checkNames(statement Query) {
	for q, i := range statement.all {
		name := q[i]
		if !name.isName() || q.get(i-1).is("AS") {
			continue
		}
		if name.is("rowid|oid|_rowid_") && c.table.column(name) < 0 {
			c.reject(name, notPostgres(name.text, "BIGSERIAL"))
		}
		stored, isDeclared := c.table.foldedNames[strings.ToLower(name.unquoted())]
		if isDeclared && name.foldedName() != stored && !name.is(reservedNames+"|"+clauseStarts) {
			c.reject(name, notPostgres(name.text, Quote(stored)))
		}
	}
}

// checkConflictUpdate rejects a column without a table name in ON CONFLICT DO UPDATE. There, both the existing row and
// "excluded" have each column.
func (c *typeChecker) checkConflictUpdate(q Query) {
	q = q[q.find("DO UPDATE SET"):]
	if !q.take("DO UPDATE SET") {
		return
	}
	q = q[:q.find("RETURNING")]
	where := q.find("WHERE")
	expressions := []Query{q[where:]}
	for _, assignment := range q[:where].splitCommas() {
		expressions = append(expressions, assignment[assignment.find("="):])
	}
	for _, e := range expressions {
		if name, found := c.table.findColumn(e, Query.isUnqualified); found {
			c.reject(name, fmt.Sprintf("PostgreSQL finds the column %s ambiguous in ON CONFLICT DO UPDATE; qualify it with the table's name or with excluded", name.text))
		}
	}
}

func (q Query) isUnqualified(i int) bool { return !q.get(i - 1).is(".") }

const aggregates = "count|sum|avg|min|max|string_agg"

// callsAggregate reports whether q[i] begins a call that combines all rows into one.
func (q Query) callsAggregate(i int) bool {
	return q.match(i, aggregates+" ()") > 0 && !q[i:].has("OVER")
}

// findColumn returns the first reference to a column that accept approves. It leaves out subqueries with a FROM clause
// and calls of aggregates, which have rows of their own.
func (t *Table) findColumn(q Query, accept func(Query, int) bool) (token, bool) {
	if q.get(0).is("SELECT|WITH") && q.has("FROM") {
		return token{}, false
	}
	for i, v := range q {
		namesSomethingElse := q.get(i+1).is(".|()|<text>") || q.get(i-1).is("AS|::") || q.match(i, "epoch FROM") > 0
		if t.column(v) >= 0 && !namesSomethingElse && accept(q, i) {
			return v, true
		}
		if q.callsAggregate(i-1) || q.get(i-1).is("FILTER") {
			continue
		}
		if name, found := t.findColumn(v.inner, accept); found {
			return name, true
		}
	}
	return token{}, false
}

// checkAggregates rejects a SELECT without GROUP BY that lists both an aggregate and a column. SQLite takes the column
// from an arbitrary row.
func (c *typeChecker) checkAggregates(q Query) {
	if !q.take("SELECT") || q.has("GROUP BY") {
		return
	}
	list := q[:q.clauseEnd()]
	for i := range list {
		if !list.callsAggregate(i) {
			continue
		}
		isNotAlias := func(q Query, i int) bool { return q.get(i-1).kind != group }
		if name, found := c.table.findColumn(list, isNotAlias); found {
			c.reject(name, fmt.Sprintf("PostgreSQL needs the column %s in GROUP BY or in an aggregate", name.text))
		}
	}
}

// checkDefinition checks the name and the items of a table definition, from which c.table has been parsed.
func (c *typeChecker) checkDefinition(name token, items []Query) {
	c.declare(name)
	for _, item := range items {
		for i := range item {
			if item.match(i, "CHECK ()") > 0 {
				c.expect(item[i+1].inner, Boolean)
			}
		}
		if item.get(0).is(tableConstraints) {
			continue
		}
		c.declare(item[0])
		switch typeName := item.get(1); {
		case typeName.kind == none, typeName.is(columnConstraints):
			c.reject(item[0], fmt.Sprintf("PostgreSQL needs a type for the column %s", item[0].text))
		case typeName.is(sqliteTypes), typeName.is("DOUBLE") && !item.get(2).is("PRECISION"):
			c.reject(typeName, unknownType(typeName))
		}
		c.assign(c.table.column(item[0]), item.defaultClause())
	}
}

// declare records the name of the table or of a column.
func (c *typeChecker) declare(name token) {
	c.table.foldedNames[strings.ToLower(name.unquoted())] = name.foldedName()
	if name.is(reservedNames) {
		c.reject(name, notPostgres(name.text, Quote(name.foldedName())))
	}
}

// integerBits returns the size of an integer type that has fewer than 64 bits, and 0 for any other type.
func integerBits(typeName token) int {
	switch {
	case typeName.is("INT|INTEGER|INT4|SERIAL"):
		return 32
	case typeName.is("SMALLINT|INT2|SMALLSERIAL"):
		return 16
	}
	return 0
}
