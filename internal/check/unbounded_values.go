package check

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/check/store"
	"lockstep/zk"
)

// Reduction: early stops.
//
// Invariant: a search that stops at a growing value, or at a limit on states, memory or time, is not Complete.
//
// Weakens: a PASS or a FAIL may become INCONCLUSIVE. Neither can become the other.
//
// Tests: TestSearchLimitsAndCancellation, TestSearchWithoutRandomRuns.

// These limits detect a variable or record that grows without bound. The search counts the distinct values that each
// one takes on a path, and stops if the count exceeds the limit plus the number of acquires. A wrong guess can make the
// verdict inconclusive, but never incorrect.
const (
	maxVariableValues = 320
	maxRecordValues   = 40
	minNotableValues  = 8 // anything with fewer distinct values is never named in the verdict
)

var digitsPattern = regexp.MustCompile(`[0-9]+`)

// findGrowingValue looks for a variable or record that keeps taking new values. It samples three states, the first of
// which has index firstState, and counts the distinct values on the path to each. If a count exceeds its limit, it
// returns that value and true. Otherwise it returns the variable or record with the highest count, or the zero value
// if all of their counts are small.
func (s *searcher) findGrowingValue(firstState int) (growing trackedValue, unbounded bool) {
	maxCount := minNotableValues + totalAcquires(s.plan)
	for _, state := range []int{max(firstState, 0), (firstState + s.graph.size) / 2, s.graph.size - 1} {
		values := s.valuesOnPath(state)
		for _, v := range slices.SortedFunc(maps.Keys(values), func(a, b trackedValue) int { return strings.Compare(a.name, b.name) }) {
			if n := len(values[v]); n > v.limit+totalAcquires(s.plan) {
				return v, true
			} else if n > maxCount && v.limit <= maxVariableValues { // prefer a variable or record to the whole server state
				growing = v
				maxCount = n
			}
		}
	}
	return growing, false
}

type trackedValue struct {
	name       string
	limit      int
	isSequence bool // the value is the number of a sequential znode, and name is its path
}

// advice says how to keep the value from growing. unbounded means that it has stopped the search.
func (v trackedValue) advice(unbounded bool) string {
	switch {
	case v.isSequence: // the server chooses the number, so a recipe cannot cap it
		return msg.T("limit.sequence", "name", v.name)
	case unbounded:
		return msg.T("limit.unbounded", "value", v.name)
	}
	return msg.T("limit.growing", "value", v.name)
}

func (s *searcher) valuesOnPath(state int) map[trackedValue]map[string]bool {
	values := map[trackedValue]map[string]bool{}
	add := func(t trackedValue, value string) {
		if values[t] == nil {
			values[t] = map[string]bool{}
		}
		if s.graph.ranks != nil {
			value, _ = store.ExtractCounters(value)
		}
		values[t][value] = true
	}
	seen := map[any]bool{}
	for w := s.newWorld(); state > 0; state = s.graph.parent(state) {
		for _, c := range s.graph.load(state, w).clients {
			if seen[c.State] {
				continue
			}
			seen[c.State] = true
			for _, v := range c.Variables {
				if v.At.Line > 0 {
					v.Name += " (" + position(s.recipe, v.At) + ")"
				}
				add(trackedValue{name: v.Name, limit: maxVariableValues}, v.Value)
			}
		}
		if !seen[w.server] {
			seen[w.server] = true
			add(trackedValue{name: msg.T("value.server"), limit: 2 * maxVariableValues}, w.server.Key)
			for _, r := range w.server.Records {
				subject := digitsPattern.ReplaceAllString(r.Subject, "N")
				record := trackedValue{name: messagesFor(s.plan).T("value.record", "name", subject), limit: maxRecordValues}
				if serviceOf(s.plan).Tree && isSequential(r.Name) {
					number := zk.SequenceNumber(r.Name)
					add(trackedValue{name: subject, limit: maxRecordValues, isSequence: true}, number)
					r.Name = strings.TrimSuffix(r.Name, number)
				}
				add(record, r.Name+r.Value)
			}
		}
	}
	return values
}
