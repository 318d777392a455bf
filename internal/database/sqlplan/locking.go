package sqlplan

import "slices"

// Locking is the plan for a SELECT with FOR UPDATE or FOR SHARE. The rest of the statement reads the locked rows from
// the [Locked] schema.
type Locking struct {
	Mode       Mode
	NoWait     bool
	SkipLocked bool
	Scan       Query // query for the candidate rows in Snapshot, with their row IDs in the last column
	Recheck    Query // query that checks whether the row in Target still matches; returns no rows if not
	Limit      Query // query for the maximum number of rows to lock; nil if there is no limit
}

const lockingClause = "FOR UPDATE|SHARE|NO"

func (q Query) isLockingSelect() bool { return q.get(0).is("SELECT") && q.has(lockingClause) }

// extractLocking plans the statement's SELECT … FOR UPDATE or FOR SHARE, if it has one. It returns the statement with
// that SELECT replaced by a query on the [Locked] copy of the table.
//
// PostgreSQL runs a subquery only when it needs the result. A locking subquery is therefore accepted only if it selects
// the rows that an UPDATE or DELETE changes.
func (p *Plan) extractLocking(q Query, t *Table) (_ Query, err error) {
	if q.isLockingSelect() {
		q, err = p.planLocking(q, t)
	} else if q.get(q.find(verbs)).is("UPDATE|DELETE") {
		i := q.operandEnd(q.find("WHERE")+1) + 1
		if q.match(0, "WITH _ AS") > 0 {
			i = q.find("()")
		}
		if sub := q.get(i).inner; q.get(i-1).is("=|IN|AS|MATERIALIZED") && sub.isLockingSelect() {
			q[i].inner, err = p.planLocking(sub, t)
		}
	}
	for q, i := range q.all {
		if err == nil && q.match(i, lockingClause) > 0 {
			err = q[i].unsupported("a locking SELECT in this position", separateStatementAdvice)
		}
	}
	return q, err
}

func (p *Plan) planLocking(q Query, t *Table) (Query, error) {
	l, start := &Locking{Mode: Exclusive}, q.find(lockingClause)
	keyword, rest := q[start], q[start:]
	if rest.take("FOR SHARE") {
		l.Mode = Share
	} else if !rest.take("FOR UPDATE") {
		rest.take("FOR NO KEY UPDATE")
	}
	rest.take("OF _")
	l.NoWait = rest.take("NOWAIT")
	l.SkipLocked = !l.NoWait && rest.take("SKIP LOCKED")
	if len(rest) > 0 && !rest[0].is("LIMIT|OFFSET") {
		return nil, rest[0].unsupported("FOR UPDATE "+rest.String(), "use NOWAIT, SKIP LOCKED or SET lock_timeout")
	}
	q = slices.Concat(q[:start], rest)
	from := q.find("FROM")
	for q.get(from-1).is("DISTINCT") && from < len(q) {
		from += 1 + q[from+1:].find("FROM")
	}
	if from == len(q) {
		return q, nil
	}
	columns, rest := q[:from], q[from+1:]
	// Each row of the result must correspond to one row of the table, which is the row to lock.
	combinesRows := q.get(1).is("DISTINCT") || q.has("GROUP|HAVING|UNION|INTERSECT|EXCEPT") || hasAggregate(columns)
	if combinesRows {
		const advice = "PostgreSQL rejects it too, so select the rows and count them with len()"
		return nil, keyword.unsupported("FOR UPDATE with an aggregate, DISTINCT or UNION", advice)
	}
	readsSubquery := rest.get(0).kind == group
	joins := rest[:rest.find("WHERE|ORDER")].has("JOIN|,")
	skipsRows := rest.has("OFFSET") || rest.has("LIMIT _ ,")
	if readsSubquery || joins || skipsRows {
		const advice = "select from the table alone, with WHERE, ORDER BY and LIMIT"
		return nil, keyword.unsupported("FOR UPDATE with a join, a subquery in FROM or OFFSET", advice)
	}
	table, err := t.takeReference(&rest)
	if err != nil {
		return nil, err
	}
	if i := rest.find("LIMIT"); i < len(rest) {
		l.Limit = append(sql("SELECT"), cast(rest[i+1:], Integer)...)
		rest = rest[:i]
	}
	l.Scan = slices.Concat(columns, sql(", _rowid_ FROM"), table(Snapshot), guardSubqueries(rest))
	l.Recheck = slices.Concat(columns, sql("FROM"), table(Target), rest)
	p.Locking, p.TableLock = l, RowShare
	return slices.Concat(columns, sql("FROM"), table(Locked)), nil
}

// hasAggregate reports whether a select list combines several rows, other than in a subquery.
func hasAggregate(q Query) bool {
	return q.has("count|sum|total|avg|min|max|group_concat|string_agg|OVER ()") ||
		slices.ContainsFunc(q, func(t token) bool { return !t.inner.get(0).is("SELECT") && hasAggregate(t.inner) })
}
