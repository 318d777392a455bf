package locklimits

import (
	"fmt"
	"slices"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace"
)

// This file covers the replacement of a lock's empty parent. It is no fault of "check", so the cases are
// a scripted run, and exercises, whose grader tries it on every right answer that issues tokens.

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

// reusedNameScript pauses c1 before it has the reply to its create. Its operand is the number of events until then.
const reusedNameScript = `processes:
  c1: [acquire, read, hold, write, release]
  c2: [acquire, read, hold, write, release]
  operator: [replace: /lock]
script:
  - start: c1
  - until: event %d
  - pause: c1
  - wait: 100ms
  - expire: c1
  - start: operator
  - until: operator done
  - start: c2
  - until: c2 holds
  - resume: c1
  - wait: 5s
  - release: c2
  - release: c1
  - wait: 1s
`

// reuseName lets c2 get the sequence number of c1's expired znode, if the lock is a ZooKeeper queue that issues tokens.
// A search would stop earlier, at the runtime error of a short lock that lists an empty queue.
// One run proves nothing about a lock that survives it, so only a lost update is recorded.
func (l presented) reuseName(t *testing.T, observed results) {
	if !service.Of(l.recipe.On).Tree || !issuesTokens(l.recipe) {
		return
	}
	run := func(script string) *scenarios.Recording {
		source := fmt.Sprintf("title: T\nchapter: C\ngoal: G\nlock: %s.star\nworld: {new_session: true, tree: %s}\n%s", l.name, l.treeYAML(), script)
		rec, err := record(t, source, 1)
		if err != nil {
			t.Fatalf("%v\n%s", err, source)
		}
		return rec
	}
	events, znode := firstCreate(run("processes: {c1: [acquire, release]}\nscript: [start: c1, until: c1 done]\n").Trace)
	if znode == "" {
		return
	}
	result := run(fmt.Sprintf(reusedNameScript, events)).Result
	if !slices.Contains(result.Acquired, "c2") {
		t.Fatal("reused-name: the script stopped before c2 acquired the lock")
	}
	if result.Account.Lost != 0 {
		observed.add(lostUpdate, "reused-name")
	}
}

// firstCreate returns the number of events before the first create is sent, and the path of the znode that it creates.
// The path is "" if the run has no create outside a transaction.
func firstCreate(tr *trace.Trace) (events int, znode string) {
	for c, n := tr.Cursor(), 0; n < tr.Len(); n++ {
		e := c.At(n)
		if e.Kind != trace.Send || e.Msg.Op != trace.Create {
			continue
		}
		if e.Msg.Class == trace.Reply {
			return events, e.Msg.Text
		}
		events = n
	}
	return 0, ""
}
