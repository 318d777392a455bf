package agreement

import (
	"fmt"

	"lockstep/internal/record/label"
	"lockstep/scenarios"
)

// compareExpectations adds a row that counts the expectations that passed, and a row for each expectation that did not
// pass in both runs.
func (r *Report) compareExpectations(sim, real *scenarios.Result) {
	passed := func(r *scenarios.Result) string {
		n := 0
		for _, x := range r.Expectations {
			if x.OK {
				n++
			}
		}
		return fmt.Sprintf("%d of %d", n, len(r.Expectations))
	}
	r.Rows = append(r.Rows, Row{What: "expectations passed", Sim: passed(sim), Real: passed(real), Rule: "all",
		OK: sim.OK() && real.OK()})
	s, e := outcomes(sim), outcomes(real)
	for _, x := range mergedKeys(sim, real) {
		if s[x].OK && e[x].OK {
			continue
		}
		r.Rows = append(r.Rows, Row{What: "  " + x.text, Sim: x.describeOutcome(s), Real: x.describeOutcome(e), Rule: "must pass"})
	}
}

// An expectationKey identifies one evaluation of an expectation, which a script may evaluate repeatedly. It can also
// identify an "until" step that failed and so ended a run early.
type expectationKey struct {
	line, occurrence int
	text             string
}

// forEachExpectation calls f with the key and the result of each expectation that a run evaluated.
func forEachExpectation(r *scenarios.Result, f func(expectationKey, scenarios.ExpectationResult)) {
	counts := map[expectationKey]int{}
	for _, x := range r.Expectations {
		k := expectationKey{line: x.Line, text: x.Text}
		counts[k]++
		k.occurrence = counts[k]
		f(k, x)
	}
}

func outcomes(r *scenarios.Result) map[expectationKey]scenarios.ExpectationResult {
	all := map[expectationKey]scenarios.ExpectationResult{}
	forEachExpectation(r, func(k expectationKey, x scenarios.ExpectationResult) { all[k] = x })
	return all
}

// mergedKeys returns the keys of the expectations of both runs, without duplicates. Keys for "until" steps that failed
// come first.
func mergedKeys(sim, real *scenarios.Result) []expectationKey {
	var stopped, all []expectationKey
	seen := map[expectationKey]bool{}
	for _, r := range []*scenarios.Result{sim, real} {
		forEachExpectation(r, func(k expectationKey, _ scenarios.ExpectationResult) {
			switch {
			case seen[k]:
			case k.isWait():
				stopped = append(stopped, k)
			default:
				all = append(all, k)
			}
			seen[k] = true
		})
	}
	return append(stopped, all...)
}

// isWait reports whether the key belongs to an "until" step. A run has a result for such a step only if the wait
// failed.
func (k expectationKey) isWait() bool { return label.Until.Marks(k.text) }

// describeOutcome describes the outcome of the expectation, given all outcomes of a run.
func (k expectationKey) describeOutcome(results map[expectationKey]scenarios.ExpectationResult) string {
	x, reached := results[k]
	switch {
	case k.isWait() && !reached:
		return "happened"
	case k.isWait():
		return fmt.Sprint(x.Got)
	case !reached:
		return "not reached"
	case x.OK:
		return "passed"
	}
	return fmt.Sprintf("fails: %v", x.Got)
}
