package limits

import (
	"fmt"
	"testing"

	"lockstep/check"
	"lockstep/internal/service"
	"lockstep/scenarios"
)

// This file covers the replacement of a lock's empty parent. It is no fault of "check --all-faults", so the cases are
// exercises, whose grader tries it on every right answer that issues tokens.

var parentCases = []struct{ name, workload string }{
	{"replaced-parent", "{job: {writes: true, rounds: 2}}"},
	{"replaced-parent-expiry", "{job: {writes: true}, breaks: {expire: 1}}"},
}

// replaceParent runs the cases if the lock is a ZooKeeper lock that issues tokens.
func (l presented) replaceParent(t *testing.T, observed results) {
	if !service.Of(l.recipe.On).Tree || !issuesTokens(l.recipe) {
		return
	}
	for _, c := range parentCases {
		s, err := scenarios.Parse("parent.yaml", fmt.Appendf(nil, "title: T\nchapter: C\ngoal: G\nprocesses: 2\nlock: %s.star\nworld: {tree: %s}\n"+
			"script: [start: all]\nmend: {ask: A, hints: [H], properties: [fencing: %s]}\n", l.name, l.treeYAML(), c.workload))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		out, err := check.Exercise(t.Context(), p, check.Options{})
		if err != nil {
			t.Fatal(err)
		}
		isUndecided := out.Noted() == nil && out.Notes != nil
		if !out.Holds() || isUndecided {
			t.Fatalf("%s: the lock must pass while its parent stays, and the grader must decide the rest:\n%s", c.name, out.Verdict(out.Plan))
		}
		out.Mistake = out.Noted()
		observed.add(outcomeOf(t, c.name, out), c.name)
	}
}
