package database

import (
	"slices"

	"lockstep/internal/database/sqlplan"
)

func (x *execution) writeRows() error {
	if x.plan.Kind == sqlplan.Insert {
		return x.eachRow(x.insert)
	}
	return x.eachRow(func(r *row) error { return x.changeRow(r.id, nil) })
}

// nextVersion evaluates the statement on one row. It returns the row's next version, or nil if the row does not match.
// For ON CONFLICT DO UPDATE, the proposed argument holds the row that could not be inserted, which SQL calls
// "excluded".
func (x *execution) nextVersion(old *row, proposed rowSet) (*row, error) {
	r, err := x.sql.evaluate(x, x.plan.Main, x.contents(rowSet{old}, proposed), sqlplan.Target)
	switch {
	case err != nil || r.Changed == 0:
		return nil, err
	case len(r.Rows) == 0:
		return &row{id: old.id}, nil
	}
	return x.newRow(old.id, r.Rows[0])
}

// changeRow locks a row and evaluates the statement again on its latest version. Subqueries still see the snapshot.
func (x *execution) changeRow(id int64, proposed rowSet) error {
	old, err := x.lockLatest(id, sqlplan.Exclusive, true)
	if old == nil || err != nil {
		return err
	}
	next, err := x.nextVersion(old, proposed)
	if next == nil {
		return err
	}
	if err := x.store(old, next); err != nil {
		return err
	}
	x.result.Changed++
	if next.values == nil {
		next = old
	}
	return x.appendResult(x.plan.Returning, next)
}

// deleteRow locks a row and deletes it, without counting it as changed or evaluating RETURNING.
func (x *execution) deleteRow(r *row) error {
	if _, err := x.lockLatest(r.id, sqlplan.Exclusive, true); err != nil {
		return err
	}
	return x.store(r, &row{id: r.id})
}

func keyResource(r *row, key int) resource { return resource{keyLock, int64(key), r.keys[key]} }

// findDuplicate returns another row that has the same value as r for the unique key with the given index, or nil if
// there is none. It returns errBlocked if it must first wait for another transaction that has written that value.
func (x *execution) findDuplicate(r *row, key int) (*row, error) {
	if r.keys[key] == "" {
		return nil, nil
	}
	if !x.holds(lockRequest{keyResource(r, key), sqlplan.RowExclusive}) {
		if err := x.requestLock(lockRequest{keyResource(r, key), sqlplan.Exclusive}, true); err != nil {
			return nil, err
		}
	}
	for _, other := range x.visibleRows() {
		if other.id != r.id && other.keys[key] == r.keys[key] {
			return other, nil
		}
	}
	return nil, nil
}

// store replaces a row's old version with its new version, next. It returns ErrDuplicate if the new version violates a
// unique key. For an insert, the old version is empty; for a delete, the new version has no values.
func (x *execution) store(old, next *row) error {
	for key := range old.keys {
		x.hold(lockRequest{keyResource(old, key), sqlplan.RowExclusive})
	}
	for key := range next.keys {
		if other, err := x.findDuplicate(next, key); err != nil {
			return err
		} else if other != nil {
			return ErrDuplicate
		}
		x.hold(lockRequest{keyResource(next, key), sqlplan.RowExclusive})
	}
	x.writes = x.writes.merge(next)
	x.writtenIDs = appendCopy(x.writtenIDs, next.id)
	if next.values != nil {
		x.step.Written = append(x.step.Written, x.subject(next))
	} else if x.rows.find(next.id) == nil { // no other session has seen the row
		x.writes = slices.DeleteFunc(x.writes, func(r *row) bool { return r == next })
		x.locks = slices.DeleteFunc(slices.Clone(x.locks), func(c lockRequest) bool { return c.kind == rowLock && c.id == next.id })
	}
	return nil
}

// proposeRows computes the rows that an INSERT will try to add, and appends them to x.pendingRows.
func (x *execution) proposeRows() error {
	r, err := x.sql.evaluate(x, x.plan.Propose, x.contents(nil, nil), sqlplan.Proposed)
	switch {
	case err != nil:
		return err
	case len(r.Rows) > maxResultRows:
		return limitError(maxResultRows, "rows")
	case len(x.rows)+len(x.writes) >= maxTableRows:
		return limitError(maxTableRows, "rows in the table")
	}
	for _, values := range r.Rows {
		for i, c := range x.table.Columns {
			switch {
			case values[i] != nil:
				if n, _ := values[i].(int64); c.AutoIncrement && !x.reuseSerials { // AUTOINCREMENT continues after an explicit value
					x.sequence = max(x.sequence, n)
				}
			case c.AutoIncrement:
				values[i] = x.nextSerial(i)
			case c.Serial: // pause, so that another session can commit a higher serial first
				values[i] = x.nextSerial(i)
				x.mustPause = true
			case c.RowID:
				values[i] = slices.Max(x.usedSerials(i)) + 1
			}
		}
		proposed, err := x.newRow(0, values)
		if err != nil {
			return err
		}
		x.pendingRows = appendCopy(x.pendingRows, proposed)
	}
	return nil
}

func (x *execution) insert(proposed *row) error {
	// Check the NOT NULL and CHECK constraints by inserting the row into an empty copy of the table.
	if r, err := x.sql.evaluate(x, x.plan.Main, x.contents(nil, rowSet{proposed}), sqlplan.Target); r.Changed == 0 || err != nil {
		return err
	}
	for key := range proposed.keys {
		if !x.plan.HandlesConflictOn(key) {
			continue // store reports a duplicate of this key as an error
		}
		switch other, err := x.findDuplicate(proposed, key); {
		case err != nil:
			return err
		case other == nil:
		case x.plan.Conflict == sqlplan.DoNothing:
			return nil
		case x.plan.Conflict == sqlplan.Replace:
			if err := x.deleteRow(other); err != nil {
				return err
			}
		case slices.Contains(x.writtenIDs, other.id):
			return errRowAffectedTwice
		default:
			return x.changeRow(other.id, rowSet{proposed})
		}
	}
	inserted := &row{x.lastID + 1, proposed.values, proposed.keys}
	if err := x.store(&row{}, inserted); err != nil {
		return err
	}
	x.lastID++
	x.result.Changed++
	return x.appendResult(x.plan.Returning, inserted)
}
