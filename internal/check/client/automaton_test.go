package client

import (
	"errors"
	"fmt"
	"slices"
	"testing"

	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/service"
	"lockstep/trace"
	"lockstep/zk"
)

const lockZnode = "/lock/lock-node"

// The inputs of a client of the recipe "herd".
var (
	start      = Input{Kind: Start}
	created    = Input{Kind: Reply, Message: &store.Message{ZK: &zk.CreateReply{Path: lockZnode}}}
	refused    = Input{Kind: Reply, Message: &store.Message{Err: zk.ErrNodeExists}}
	succeeded  = Input{Kind: Reply, Message: &store.Message{}}
	deleted    = notification(zk.EventDeleted, lockZnode)
	disconnect = Input{Kind: Disconnect}
	resume     = Input{Kind: Reconnect}
	expire     = Input{Kind: Reconnect, Arg: 1}
)

func notification(event zk.EventType, path string) Input {
	return Input{Kind: Notify, Message: &store.Message{Event: event, Topic: path}}
}

// whileWaiting returns the inputs that make the client wait for its watch, followed by more.
func whileWaiting(more ...Input) []Input { return append([]Input{start, refused, succeeded}, more...) }

// newHerdClient returns the automaton of a client that acquires, holds and releases. See [fixture.Lock] for the edits.
func newHerdClient(t *testing.T, edits ...string) *Automaton {
	t.Helper()
	plan := fixture.Plan(t, fixture.Lock(t, "herd", edits...), "processes: {c1: [acquire, hold, release]}", "script: [start: c1]")
	lockRecipe, err := plan.Recipe.Instrumented(recipe.Abstraction{})
	if err != nil {
		t.Fatal(err)
	}
	plan.Recipe = lockRecipe
	a := New(Config{
		Name:         "c1",
		Program:      plan.Setup(0, false).Program,
		Service:      service.Of(recipe.ZooKeeper),
		Connect:      Factory.ZooKeeper,
		OnUnmodelled: func(operation string, _ trace.SourcePos) { t.Errorf("%s is not modelled", operation) },
	})
	t.Cleanup(a.Close)
	return a
}

// walk applies inputs to the initial state, and returns the last transition.
func walk(a *Automaton, inputs ...Input) *Transition {
	last := &Transition{To: a.States[0]}
	for _, in := range inputs {
		last = a.Step(last.To, in)
	}
	return last
}

// activity says what a state is blocked on.
func activity(s *State) string {
	switch {
	case s.Finished:
		return "finished"
	case s.Offline:
		return "offline"
	case len(s.Calls) > 0:
		return fmt.Sprintf("%T", s.Calls[0].ZK)
	case s.Listening:
		return "listening"
	case len(s.Holds) > 0:
		return "holding"
	}
	return s.Key
}

func TestTransitions(t *testing.T) {
	const creating = "*zk.CreateRequest"
	failure := []EventKind{AcquireAbandoned, Failed, Released}
	for _, test := range []struct {
		name   string
		config Config // only its options are used
		inputs []Input
		want   string
		events []EventKind // of the last input
	}{
		{name: "start", inputs: []Input{start}, want: creating, events: []EventKind{Released, AcquireStarted}},
		{name: "free lock", inputs: []Input{start, created}, want: "holding", events: []EventKind{Acquired}},
		{name: "release", inputs: []Input{start, created, {Kind: Proceed}}, want: "*zk.DeleteRequest", events: []EventKind{ReleaseStarted}},
		{name: "held lock", inputs: whileWaiting(), want: "listening", events: []EventKind{AcquireBlocked}},
		{name: "notification", inputs: whileWaiting(deleted), want: creating},
		{name: "notification of another znode", inputs: whileWaiting(notification(zk.EventDeleted, "/other")), want: "listening"},
		{name: "notification of children", inputs: whileWaiting(notification(zk.EventChildrenChanged, lockZnode)), want: "listening"},
		{name: "a watch survives a reconnect", inputs: whileWaiting(disconnect, resume), want: "listening"},
		{name: "a reconnect fires a missed watch", inputs: whileWaiting(disconnect, deleted, resume), want: creating},
		{name: "a disconnect fails a request", inputs: []Input{start, disconnect}, want: "offline", events: failure},
		{name: "an expiry ends a wait", inputs: whileWaiting(disconnect, expire), want: "finished", events: failure},
		{name: "a crash is final", inputs: whileWaiting(Input{Kind: Crash}, deleted), want: "finished"},
		{name: "new session", config: Config{NewSession: true}, inputs: whileWaiting(disconnect, expire, resume), want: creating},
		{name: "delayed reply", config: Config{DelayedDelivery: true}, inputs: []Input{start, created, {Kind: Receive}},
			want: "holding", events: []EventKind{Acquired}},
	} {
		t.Run(test.name, func(t *testing.T) {
			a := newHerdClient(t)
			a.NewSession = test.config.NewSession
			a.DelayedDelivery = test.config.DelayedDelivery
			last := walk(a, test.inputs...)
			var events []EventKind
			for _, e := range last.Events {
				events = append(events, e.Kind)
			}
			if got := activity(last.To); got != test.want || !slices.Equal(events, test.events) {
				t.Errorf("got %s after the events %v, want %s after %v", got, events, test.want, test.events)
			}
		})
	}
}

func TestOnlyLiveVariablesTellStatesApart(t *testing.T) {
	counter := []string{"    while not", "    tries = 0\n    while not", "wait(departure)", "wait(departure); tries += 1"}
	for _, test := range []struct {
		name   string
		edits  []string
		recurs bool
	}{
		{"no counter", nil, true},
		{"counter that nothing reads", counter, true},
		{"counter that decides", append(counter, "if departure:", "if departure and tries < 3:"), false},
	} {
		a := newHerdClient(t, test.edits...)
		first := walk(a, whileWaiting()...).To
		second := walk(a, whileWaiting(deleted, refused, succeeded)...).To
		if recurs := first == second; recurs != test.recurs {
			t.Errorf("%s: the two waits have the keys %q and %q", test.name, first.Key, second.Key)
		}
	}
}

func TestStateIsRebuiltForASecondInput(t *testing.T) {
	a := newHerdClient(t)
	retrying := walk(a, whileWaiting(deleted)...).To
	acquisition := a.Step(retrying, created)
	if failure := a.Step(retrying, disconnect); !failure.has(AcquireAbandoned) {
		t.Errorf("the second input has the events %v, want an abandoned acquire", failure.Events)
	}
	if a.Step(retrying, created) != acquisition {
		t.Error("the first transition was computed again")
	}
}

func TestBusyLoopHalts(t *testing.T) {
	a := newHerdClient(t, "if departure:", "while departure:")
	if err := walk(a, whileWaiting(deleted)...).To.HaltErr; !errors.Is(err, errBusyLoop) {
		t.Errorf("got %v, want %v", err, errBusyLoop)
	}
}

func TestTimeoutIsALimitUnlessAnAcquisitionFollows(t *testing.T) {
	for wait, want := range map[string]bool{
		`wait(departure, timeout=1000)`:                      false,
		`wait(departure, timeout=1000) or fail("timed out")`: true,
	} {
		a := newHerdClient(t, "wait(departure)", wait)
		waiting := walk(a, whileWaiting()...).To
		if len(waiting.Timers) != 1 {
			t.Fatalf("%s has the timers %v, want one", wait, waiting.Timers)
		}
		if next := a.Step(waiting, Input{Kind: Fire}).To; next.Proc.Phase == trace.Acquiring {
			a.Step(next, created)
		}
		if got := FindLimits([]*Automaton{a}).IsLimit(waiting, waiting.Timers[0]); got != want {
			t.Errorf("%s: IsLimit = %v, want %v", wait, got, want)
		}
	}
}
