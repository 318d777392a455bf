package sqlplan

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Kind classifies a SQL statement by its command, such as SELECT or COMMIT.
type Kind uint8

const (
	Select Kind = iota
	Insert
	Update
	Delete
	Begin
	Commit
	Rollback
	Savepoint
	Release
	RollbackTo
	LockTable
	Set
	Verbatim // a statement that SQLite runs unchanged; see [PlanVerbatim]
)

// Writes reports whether k is Insert, Update or Delete.
func (k Kind) Writes() bool { return k == Insert || k == Update || k == Delete }

// ControlsTransaction reports whether k begins or ends a transaction or a savepoint.
func (k Kind) ControlsTransaction() bool { return k >= Begin && k <= RollbackTo }

// NeedsTransaction reports whether PostgreSQL rejects k outside a transaction block.
func (k Kind) NeedsTransaction() bool {
	return k == Savepoint || k == Release || k == RollbackTo || k == LockTable
}

// EndsAbortedState reports whether k is one of the statements that an aborted transaction still accepts.
func (k Kind) EndsAbortedState() bool { return k == Commit || k == Rollback || k == RollbackTo }

// Conflict is the action that an INSERT takes on a duplicate key.
type Conflict uint8

const (
	Fail Conflict = iota
	DoNothing
	DoUpdate
	Replace
)

// Plan describes how to run a statement.
type Plan struct {
	Kind      Kind
	NumValues int // number of values that the placeholders need
	TableLock Mode
	NoWait    bool // LOCK TABLE fails instead of waiting

	Locking *Locking // locking SELECT, which runs first; nil if there is none
	Propose Query    // for an INSERT, the query that fills Proposed with the new rows
	// Main is the statement's main query. For a write, it changes the [Target] copy of the table. For a Verbatim
	// statement, it is the whole statement.
	Main      Query
	Returning Query // query that evaluates the RETURNING clause on Target

	Conflict Conflict
	Arbiter  int // index in Table.Keys of the key that ON CONFLICT names, or -1

	// ReadsSnapshot is set if the statement needs the rows as they were when it began; see [Snapshot].
	ReadsSnapshot bool
	UsesRowID     bool
	SortedColumns []int // indexes of the columns in which a NULL would sort differently in SQLite

	// Rejection is the reason why PostgreSQL rejects the statement or its table, although the model can run it. It is
	// nil if no such reason is known.
	Rejection      *Error
	intervalValues []int

	Name    string // name of a savepoint or setting
	Local   bool   // the setting ends with the transaction
	Timeout int64  // new value of the setting, in milliseconds
}

// MayWrite reports whether the statement can change the table.
func (p *Plan) MayWrite() bool {
	if p.Kind == Verbatim {
		return p.TableLock == Exclusive
	}
	return p.Kind.Writes()
}

// TakesInterval reports whether PostgreSQL reads the value with the given index as an interval.
func (p *Plan) TakesInterval(value int) bool { return slices.Contains(p.intervalValues, value) }

// HandlesConflictOn reports whether an INSERT's conflict action applies to the unique key with the given index. An
// action that names no key applies to all of them.
func (p *Plan) HandlesConflictOn(key int) bool {
	if p.Conflict == Fail {
		return false
	}
	return p.Arbiter < 0 || p.Arbiter == key
}

// Queries returns all queries of the plan.
func (p *Plan) Queries() []Query {
	all := []Query{p.Propose, p.Main, p.Returning}
	if l := p.Locking; l != nil {
		all = append(all, l.Scan, l.Recheck, l.Limit)
	}
	return slices.DeleteFunc(all, func(q Query) bool { return q == nil })
}

const verbs = "SELECT|VALUES|INSERT|REPLACE|UPDATE|DELETE"

// Plan returns the plan for a statement. Any error is an [*Error].
func (t *Table) Plan(statement string) (*Plan, error) {
	q, values, err := tokenize(statement)
	if err != nil {
		return nil, err
	}
	if err := rejectAt(q, 0, unsupportedStatements); err != nil {
		return nil, err
	}
	if err := rejectAnywhere(q); err != nil {
		return nil, err
	}
	if q.countTableReferences() > maxTables {
		return nil, &Error{Message: fmt.Sprintf("more than %d table references", maxTables)}
	}
	p := &Plan{NumValues: values, Arbiter: -1, SortedColumns: t.sortedColumns(q)}
	checker := typeChecker{table: t}
	checker.checkStatement(q)
	p.Rejection = cmp.Or(t.rejection, checker.err)
	p.intervalValues = checker.intervalValues
	if !q[0].is("WITH|" + verbs) {
		return p, p.planControl(q, t)
	}
	if err := rejectAnywhere(q, unsupportedSyntax{"DEFAULT ,|WHERE|RETURNING", "DEFAULT as a value", defaultValueAdvice}); err != nil {
		return nil, err
	}
	original := q
	if q, err = t.translate(q); err != nil {
		return nil, err
	}
	if q, err = p.extractLocking(q, t); err != nil {
		return nil, err
	}
	q = guardSubqueries(q)
	if verb := q.find(verbs); verb == len(q) || q[verb].is("SELECT|VALUES") {
		p.Main = q
		if q.has("INTO") {
			return nil, q[q.find("INTO")].unsupported("SELECT … INTO", "assign the result of sql() to a variable")
		}
	} else if err := p.planWrite(q[:verb], q[verb:], t); err != nil {
		return nil, err
	}
	return p, cmp.Or(p.analyze(t), checkAdvisoryCalls(original, ""))
}

const defaultValueAdvice = "leave the column out, or write its value"

func (q Query) countTableReferences() (n int) {
	inFrom := false
	for i, t := range q {
		if t.is("FROM|SELECT|WHERE|GROUP|ORDER|CONFLICT|RETURNING") {
			inFrom = t.is("FROM")
		}
		isNestedJoin := t.kind == group && inFrom && q.get(i-1).is("FROM|JOIN|,") && !t.inner.get(0).is("SELECT|VALUES|WITH")
		if isNestedJoin {
			t.inner = append(sql("FROM"), t.inner...)
		}
		n += t.inner.countTableReferences()
		startsFromItem := inFrom && t.is("FROM|JOIN|,")
		testsInTable := t.is("IN") && q.get(i+1).kind != group // SQLite accepts "x IN table"
		if startsFromItem || testsInTable {
			n++
		}
	}
	return n
}

// analyze sets p.ReadsSnapshot and p.UsesRowID, and raises p.TableLock if a query reads the table. It rejects
// unsupported references.
func (p *Plan) analyze(t *Table) error {
	var advisory token
	for _, query := range p.Queries() {
		for q, i := range query.all {
			switch v := q[i]; {
			case v.is(".") && strings.EqualFold(q.get(i+1).unquoted(), t.Name) && t.column(q.get(i+1)) < 0:
				return v.unsupported("the schema "+q.get(i-1).text, "write the table's name without a schema")
			case t.isReadAt(q, i):
				p.ReadsSnapshot = true
				p.TableLock = max(p.TableLock, AccessShare)
			case v.is("rowid|oid|_rowid_") && t.column(v) < 0:
				p.UsesRowID = true
			case v.is("DEFAULT") && i == len(q)-1:
				return v.unsupported("DEFAULT as a value", defaultValueAdvice)
			case q.callsAdvisory(i):
				advisory = v
				if q.get(i - 1).is("FROM") {
					return v.unsupported("a function in FROM", "write SELECT "+v.text+"(key)")
				}
			}
		}
	}
	if p.Locking != nil && p.UsesRowID {
		return &Error{Message: "rowid with FOR UPDATE", Alternative: "use the primary key"}
	}
	if p.Locking != nil && p.Kind.Writes() {
		p.ReadsSnapshot = true // the write must not see rows that appeared while its subquery was locking
	}
	if advisory.kind != none && p.TableLock != NoLock { // the number of calls would depend on PostgreSQL's query plan
		return advisory.unsupported(advisory.text+"() in a statement that uses the table", "run SELECT "+advisory.text+"(key) on its own")
	}
	return nil
}

// isReadAt reports whether q[i] names the table as a source of rows.
func (t *Table) isReadAt(q Query, i int) bool {
	name := q[i]
	if q.get(i + 1).is(".") {
		return false // the name only qualifies a column
	}
	if name.kind == text { // SQLite accepts a string where it expects the name of a table
		expectsTable := q.get(i-1).is("FROM|JOIN|,|IN") && q[:i].has("FROM")
		return expectsTable && strings.EqualFold(name.unquoted(), t.Name)
	}
	return name.hasName(t.Name)
}

// UnknownTable returns the error for a statement that refers, at the given byte offset, to a table other than t.
func (t *Table) UnknownTable(at int, name string) *Error {
	if t.Name == "" {
		example := `table = "` + name + ` (name TEXT PRIMARY KEY, owner TEXT)"`
		return &Error{Offset: at, Message: "missing table definition; add one such as " + example, Invalid: true}
	}
	return &Error{Offset: at, Message: "no such table: " + name, Invalid: true}
}

func (t *Table) checkName(name token) error {
	if t.Name == "" || !name.hasName(t.Name) {
		return t.UnknownTable(name.offset, name.unquoted())
	}
	return nil
}

// takeReference removes the table's name and optional alias from the front of q. It returns a function that, given a
// schema, builds a reference to the table's copy in that schema. The reference keeps the alias.
func (t *Table) takeReference(q *Query) (func(schema string) Query, error) {
	q.take("ONLY")
	if err := t.checkName(q.get(0)); err != nil {
		return nil, err
	}
	*q = (*q)[1:]
	alias := ""
	const clauses = "SET|WHERE|VALUES|SELECT|WITH|DEFAULT|USING|ORDER|GROUP|LIMIT|OFFSET|FOR|JOIN|RETURNING"
	q.take("AS")
	mayBeAlias := q.get(0).isName() && !q.get(0).is(clauses)
	endsReference := len(*q) == 1 || q.get(1).is(clauses+"|()|,")
	if mayBeAlias && endsReference {
		alias = " AS " + q.get(0).text
		*q = (*q)[1:]
	}
	return func(schema string) Query { return sql(t.QualifiedName(schema) + alias) }, nil
}

func (p *Plan) planWrite(with, q Query, t *Table) error {
	head := q
	p.TableLock = RowExclusive
	switch {
	case q.take("UPDATE"):
		p.Kind = Update
	case q.take("DELETE FROM"):
		p.Kind = Delete
	case q.take("INSERT OR IGNORE INTO"):
		p.Kind, p.Conflict = Insert, DoNothing
	case q.take("INSERT OR REPLACE INTO"), q.take("REPLACE INTO"):
		p.Kind, p.Conflict = Insert, Replace
	case q.take("INSERT INTO"), q.take("INSERT OR ABORT|FAIL|ROLLBACK INTO"):
		p.Kind = Insert
	default:
		near := q[min(1, len(q)-1)]
		return NewSyntaxError(near.offset, near.text)
	}
	head = head[:len(head)-len(q)]
	table, err := t.takeReference(&q)
	if err != nil {
		return err
	}
	if i := q.find("RETURNING"); i < len(q) {
		joined := q[q[:i].find("FROM"):i]
		for list, k := range q[i:].all {
			if list.get(k+1).is(".") && p.Kind == Update && joined[:joined.find("WHERE")].has(list[k].text) {
				return list[k].unsupported("RETURNING a column from the FROM clause", "read it first with SELECT … FOR UPDATE")
			}
		}
		p.Returning = slices.Concat(with, sql("SELECT"), q[i+1:], sql("FROM"), table(Target))
		q = q[:i]
	}
	switch limit := q.get(q.find("ORDER|LIMIT")); {
	case p.Kind == Insert:
		i := q.find("ON CONFLICT")
		p.Propose = slices.Concat(with, sql("INSERT INTO"), table(Proposed), t.insertSource(q[:i]))
		err = p.planOnConflict(q[i:], t)
		q = append(sql("SELECT * FROM "+t.QualifiedName(Proposed)+" WHERE 1"), q[i:]...)
	case limit.kind != none:
		err = limit.unsupported(head[0].text+" with ORDER BY or LIMIT", "write WHERE name = (SELECT name FROM … LIMIT 1 FOR UPDATE)")
	case q.get(0).is("USING|JOIN|,"):
		err = q[0].unsupported(head[0].text+" with a join", "write WHERE name IN (SELECT …)")
	}
	p.Main = slices.Concat(with, head, table(Target), q)
	return err
}

// insertSource rewrites the column list and rows of an INSERT in two forms that PostgreSQL accepts and SQLite does not:
// a SELECT in parentheses, and VALUES with fewer values than the table has columns.
func (t *Table) insertSource(source Query) Query {
	last := len(source) - 1
	isParenthesizedSelect := source.get(last).inner.get(0).is("SELECT") && source[0].kind == group && len(source) <= 2
	if isParenthesizedSelect {
		source = slices.Concat(source[:last], source[last].inner)
	}
	n := len(source.get(1).inner.splitCommas())
	if source.match(0, "VALUES ()") == 0 || n >= len(t.Columns) {
		return source
	}
	var names []Query
	for _, c := range t.Columns[:n] { // the remaining columns get their defaults
		names = append(names, sql(Quote(c.Name)))
	}
	return append(parenthesized(commaSeparated(names)), source...)
}

func (p *Plan) planOnConflict(q Query, t *Table) error {
	if !q.take("ON CONFLICT") {
		return nil
	}
	if p.Conflict != Fail || q.has("ON CONFLICT") {
		return q.get(0).unsupported("more than one conflict clause", "use a single ON CONFLICT")
	}
	p.Conflict = DoNothing
	if q.has("DO UPDATE") {
		p.Conflict = DoUpdate
	}
	columns := slices.Sorted(slices.Values(t.columnsOf(q.get(0).inner)))
	p.Arbiter = slices.IndexFunc(t.Keys, func(key []int) bool { return slices.Equal(key, columns) })
	return nil
}
