package sqlplan

import "strings"

// PlanVerbatim returns a plan that passes a query or write to SQLite unchanged, apart from its placeholders. It returns
// nil for any other kind of statement, and for one that is malformed, exceeds a size limit or contains a "::" cast.
func PlanVerbatim(statement string) *Plan {
	q, values, err := tokenize(statement)
	if err != nil || !q[0].is("WITH|"+verbs) || q.has(";") || q.countTableReferences() > maxTables {
		return nil
	}
	var b strings.Builder
	for _, t := range scan(statement) {
		if t.is("::") { // SQLite would read "::" as part of a placeholder
			return nil
		}
		if t.kind == parameter && strings.TrimRight(t.text, "0123456789") == "$" {
			t.text = "?" + t.text[1:]
		}
		b.WriteString(t.text)
	}
	p := &Plan{Kind: Verbatim, NumValues: values, Main: sql(b.String()), TableLock: Exclusive}
	if q.get(q.find(verbs)).is("SELECT|VALUES") {
		p.TableLock = AccessShare
	}
	return p
}

// IsDefinition reports whether a table definition can safely be passed to SQLite: it is within the size limits, and has
// neither a second statement nor an AS clause. SQLite checks the rest of the syntax.
func IsDefinition(definition string) bool {
	q, _, err := tokenize(definition)
	return err == nil && !q.has(";|AS")
}

// sortedColumns returns the indexes of the columns that a statement may sort by without specifying NULLS FIRST or NULLS
// LAST.
func (t *Table) sortedColumns(statement Query) (columns []int) {
	for q, i := range statement.all {
		if q.match(i, "ORDER BY") == 0 {
			continue
		}
		q = q[i+2:]
		for _, term := range q[:q.find("LIMIT|ON|RETURNING")].splitCommas() {
			if term.has("NULLS") {
				continue
			}
			indirect := t.column(term.get(0)) < 0 && !term.get(1).is(".") // the term is a column position, an alias or a call
			for k, c := range t.Columns {
				if indirect || term.has(c.Name+"|"+Quote(c.Name)) {
					columns = append(columns, k)
				}
			}
		}
	}
	return columns
}
