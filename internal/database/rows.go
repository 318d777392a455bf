package database

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"
)

// row is an immutable version of a row. All versions of a row have the same ID.
type row struct {
	id     int64
	values []any    // nil if the row is deleted
	keys   []string // value of each unique key; "" if it contains NULL
}

// blob is a binary value in a row. Clients receive it as a string.
type blob string

// rowSet is a set of row versions, sorted by ID.
type rowSet []*row

func (s rowSet) index(id int64) (int, bool) {
	return slices.BinarySearchFunc(s, id, func(r *row, id int64) int { return cmp.Compare(r.id, id) })
}

func (s rowSet) find(id int64) *row {
	if i, found := s.index(id); found {
		return s[i]
	}
	return nil
}

// merge returns a copy of s with the given row versions added. Each replaces any older version of the same row.
// Versions that mark a deletion are kept in the result.
func (s rowSet) merge(versions ...*row) rowSet {
	s = slices.Clone(s)
	for _, r := range versions {
		if i, found := s.index(r.id); found {
			s[i] = r
		} else {
			s = slices.Insert(s, i, r)
		}
	}
	return s
}

// apply returns the rows that exist after the given writes.
func (s rowSet) apply(writes rowSet) rowSet {
	if len(writes) == 0 {
		return s
	}
	return slices.DeleteFunc(s.merge(writes...), func(r *row) bool { return r.values == nil })
}

func (r *row) name() string { return fmt.Sprint(r.values[0]) }

func (e *Engine) subject(r *row) string {
	if keys := e.table.Keys; e.table.Columns[0].Serial && len(keys) > 0 {
		return fmt.Sprint(r.values[keys[len(keys)-1][0]])
	}
	return r.name()
}

// newRow returns a row version with the values converted to the types of their columns.
func (x *execution) newRow(id int64, values []any) (_ *row, err error) {
	r := &row{id: id, values: make([]any, len(x.table.Columns))}
	for i, c := range x.table.Columns {
		if r.values[i], err = convert(values[i], c.Type); err != nil {
			return nil, err
		}
		if err := x.checkRange(r.values[i], c.Bits); err != nil {
			return nil, err
		}
		if text, _ := r.values[i].(string); c.Length > 0 && utf8.RuneCountInString(text) > c.Length {
			return nil, errTooLong
		}
		if c.Primary && values[i] == nil {
			return nil, errNotNull
		}
	}
	r.keys = x.uniqueKeys(r.values)
	return r, nil
}

func (e *Engine) uniqueKeys(values []any) (keys []string) {
	for _, columns := range e.table.Keys {
		var key []any
		for _, i := range columns {
			key = append(key, values[i])
		}
		if slices.Contains(key, nil) {
			key = nil
		}
		keys = append(keys, strings.Join(literals(key), ", "))
	}
	return keys
}

// compareByKey compares two rows by the columns of the table's first unique key, which is the order of an index scan.
// All rows compare equal if the table has no such key.
func (e *Engine) compareByKey(a, b *row) int {
	if len(e.table.Keys) == 0 {
		return 0
	}
	for _, i := range e.table.Keys[0] {
		if order := compare(a.values[i], b.values[i]); order != 0 {
			return order
		}
	}
	return 0
}

// compare orders two values of the same column: numbers by value, and other values as text.
func compare(a, b any) int {
	number := func(v any) float64 {
		n, _ := v.(int64)
		f, _ := v.(float64)
		return float64(n) + f
	}
	return cmp.Or(cmp.Compare(number(a), number(b)), cmp.Compare(fmt.Sprint(a), fmt.Sprint(b)))
}

// fitsInt64 reports whether f converts to an int64 without overflow or rounding.
func fitsInt64(f float64) bool { return f > -1<<63 && f < 1<<63 && f == float64(int64(f)) }

// normalizeValues returns a copy of values with each integral float64 as an int64, and each blob as a string.
func normalizeValues(values []any) []any {
	values = slices.Clone(values)
	for i, v := range values {
		if f, ok := v.(float64); ok && fitsInt64(f) {
			values[i] = int64(f)
		} else if b, ok := v.(blob); ok {
			values[i] = string(b)
		}
	}
	return values
}
