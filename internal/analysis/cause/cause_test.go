package cause

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/record/label"
	"lockstep/trace"
)

// A ruleCase has the result for evidence that matches a rule, and for evidence that differs in one fact and must not.
type ruleCase struct {
	kind Kind
	run  func() (match, nearMiss Cause)
}

// rule returns a case. change turns the evidence into the near miss.
func rule[E any](kind Kind, explain func(E) Cause, evidence E, change func(*E)) ruleCase {
	return ruleCase{kind, func() (Cause, Cause) {
		match := explain(evidence)
		change(&evidence)
		return match, explain(evidence)
	}}
}

func TestRules(t *testing.T) {
	cases := slices.Concat(entryCases(), queueingCases(), orderCases(), waitCases(), fairnessCases(), deletionCases(),
		leftoverCases(), tokenCases(), errorCases())
	for _, c := range cases {
		t.Run(string(c.kind), func(t *testing.T) {
			match, nearMiss := c.run()
			if match.Kind != c.kind || match.Client != "me" {
				t.Errorf("the match has the cause %q, of the client %q", match.Kind, match.Client)
			}
			if nearMiss.Kind == c.kind {
				t.Error("the near miss has the same cause")
			}
		})
	}
	for _, kind := range Kinds() {
		hasRule := kind != UnhandledExpiry && kind != StaleRead // packages fromtrace and check decide these
		if hasRule && !slices.ContainsFunc(cases, func(c ruleCase) bool { return c.kind == kind }) {
			t.Errorf("%s has no case", kind)
		}
	}
}

func TestFixDependsOnNaming(t *testing.T) {
	for _, test := range []struct {
		kind   Kind
		naming Naming
		key    string // "" for no fix
	}{
		{LostCleanup, UniqueName, "fix.lost-cleanup"},
		{LostCleanup, RecycledName, "fix.lost-cleanup.shared"},
		{LostCleanup, SharedName, "fix.lost-cleanup.shared"},
		{LostCleanup, SharedPersistent, ""},
		{Orphan, RecycledName, "fix.orphan"},
		{Persistent, SharedPersistent, "fix.persistent"},
		{OwnAsRival, SharedPersistent, ""},
		{FailedCleanup, UniqueName, ""},
	} {
		want := ""
		if test.key != "" {
			want = messages.English().T(test.key)
		}
		if got := test.kind.fix(messages.English(), test.naming, 0); got != want {
			t.Errorf("%s with naming %d: got %q, want %q", test.kind, test.naming, got, want)
		}
	}
}

func TestFixDependsOnKindOfLock(t *testing.T) {
	for _, test := range []struct {
		kind Kind
		lock Locks
		key  string // "" for no fix
	}{
		{MissedTurn, Queue, "fix.missed-turn"},
		{MissedTurn, Semaphore, "fix.missed-turn.semaphore"},
		{MissedTurn, ReadWrite, "fix.missed-turn.read-write"},
		{MissedTurn, Semaphore | ReadWrite, ""},
		{NoRecheck, Semaphore | ReadWrite, "fix.no-recheck"},
		{WrongTest, OneZnode, ""},
		{NotReentrant, ReadWrite, ""},
	} {
		want := ""
		if test.key != "" {
			want = messages.English().T(test.key)
		}
		d := Diagnosis{Kind: test.kind, Lock: test.lock}
		if got := d.Report().Fix; got != want {
			t.Errorf("%s for %s: got %q, want %q", test.kind, test.lock, got, want)
		}
	}
}

func TestEveryOfferIsWorded(t *testing.T) {
	for name := range offers {
		switch key := "fix." + name; {
		case !messages.English().Has(key):
			t.Errorf("there is no message %s", key)
		case strings.Contains(messages.English().T(key), "stop()"):
			t.Errorf("%s advises stop(), after which no check of a second round has a verdict", key)
		}
	}
}

// These are the paths of the evidence. The names in the queue sort against their sequence numbers.
const (
	root   = "/lock"
	shared = "/lock/owner"
	first  = "/lock/c-0000000001"
	second = "/lock/b-0000000002"
	third  = "/lock/a-0000000003"
)

func znodesOf(creator string, paths ...string) (all []Znode) {
	for _, path := range paths {
		all = append(all, Znode{Path: path, Creator: creator, Ephemeral: true})
	}
	return all
}

// outside returns the acquire of a client without a znode, whose rival has one.
func outside(rival string, steps ...Step) Acquire {
	return Acquire{Client: "me", Rivals: znodesOf("rival", rival), Steps: steps}
}

// queued returns the acquire of a client whose step 0 has created its znode.
func queued(own, rival string, steps ...Step) Acquire {
	a := outside(rival, append([]Step{join(own)}, steps...)...)
	a.Own = znodesOf("me", own)
	return a
}

func request(op trace.Op, path string, outcome StepOutcome) Step {
	return Step{Op: op, Path: path, Outcome: outcome, Existed: true, Creator: "rival", Line: 1}
}

func join(path string) Step {
	return Step{Op: trace.Create, Path: path[:len(path)-10], Outcome: Succeeded, Sequential: true, Created: path}
}

func lostJoin() Step {
	return Step{Op: trace.Create, Path: "/lock/a-", Outcome: Unanswered, Sequential: true}
}

func leave(path string) Step {
	return Step{Op: trace.Delete, Path: path, Outcome: Succeeded, Creator: "me"}
}

func refusal() Step { return request(trace.Create, shared, Taken) }

func list(children ...string) Step {
	return Step{Op: trace.GetChildren, Path: root, Outcome: Succeeded, Children: children}
}

func watch(path string, outcome StepOutcome) Step {
	return request(trace.Exists, path, outcome).watching()
}

func wait(outcome StepOutcome) Step { return Step{Action: Wait, Outcome: outcome} }

func (s Step) watching() Step {
	s.Watch = true
	return s
}

func (s Step) then(c Code) Step {
	s.Then = c
	return s
}

func sortsByKey(paths ...string) Code {
	order := Order{Line: 2}
	for _, path := range paths {
		order.Names = append(order.Names, label.ZnodeName(path))
	}
	return Code{Orders: []Order{order}, Last: 2}
}

func sortsByName(paths ...string) Code {
	c := sortsByKey(paths...)
	c.Orders[0].ByName = true
	return c
}

func stores(path string) Code { return Code{Stored: []Stored{{Line: 2, Field: "node", Text: path}}} }

// ends returns a change that gives a step another outcome.
func ends(step int, outcome StepOutcome) func(*Acquire) {
	return func(a *Acquire) { a.Steps[step].Outcome = outcome }
}

// adds returns a change that appends a step.
func adds(s Step) func(*Acquire) {
	return func(a *Acquire) { a.Steps = append(a.Steps, s) }
}

// replaces returns a change that replaces a step.
func replaces(step int, s Step) func(*Acquire) {
	return func(a *Acquire) { a.Steps[step] = s }
}
