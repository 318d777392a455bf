package sqlplan

// callsAdvisory reports whether q[i] starts a call of an advisory lock function.
func (q Query) callsAdvisory(i int) bool {
	name := q.get(i)
	return name.isName() && name.contains("_advisory_") && name.offset > 0 && q.get(i+1).kind == group
}

// callsBooleanAdvisory reports whether q[i] starts a call that tries or releases an advisory lock.
func (q Query) callsBooleanAdvisory(i int) bool {
	if !q.callsAdvisory(i) {
		return false
	}
	return q[i].contains("_try_") || q[i].contains("_unlock")
}

// checkAdvisoryCalls returns an error if q calls an advisory lock function in a place where SQLite and PostgreSQL may
// run the call a different number of times. One such place is a subquery, because SQLite may copy or drop its columns.
// The other is after AND or OR, because SQLite evaluates both sides. If q itself is in such a place, the outer argument
// describes it for the error message.
func checkAdvisoryCalls(q Query, outer string) error {
	place := outer
	for i, t := range q {
		within := place
		switch {
		case t.is("AND|OR"):
			place = "after AND or OR"
		case t.is(","):
			place = outer
		case t.inner.get(0).is("SELECT|VALUES|WITH"):
			within = "in a subquery"
		case place != "" && q.callsAdvisory(i):
			return t.unsupported(t.text+"() "+place, "run SELECT "+t.text+"(key) on its own")
		}
		if err := checkAdvisoryCalls(t.inner, within); err != nil {
			return err
		}
	}
	return nil
}
