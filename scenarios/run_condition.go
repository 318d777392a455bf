package scenarios

import (
	"fmt"
	"slices"

	"lockstep/trace"
)

// A ConditionState is a state of the run or of a client that a [Condition] waits for.
type ConditionState uint8

// Settled, Ended and Happened are states of the whole run. The others are states of a single client.
const (
	Settled  ConditionState = iota // no lock traffic is in flight and every waiter has set its watch
	Ended                          // only heartbeats and routine retries remain
	Happened                       // Condition.Event events have occurred; simulator only

	Idle
	Acquiring
	Waits
	Holds
	Done
	Failed
	Connected
	Disconnected
	Expired
	Closed
	Crashed
)

var stateNames = []string{"settled", "ended", "event", "idle", "acquiring", "waits", "holds", "done", "failed",
	"connected", "disconnected", "expired", "closed", "crashed"}

// String returns the state's name in scripts.
func (s ConditionState) String() string { return stateNames[s] }

// Quantifiers that a condition can use in place of a client's name.
const (
	Somebody  = "somebody"
	Everybody = "everybody"
	Nobody    = "nobody"
)

// A Condition is the argument of an "until" step.
type Condition struct {
	Who   string // a client, Somebody, Everybody or Nobody; "" for a state of the whole run
	State ConditionState
	Event int // the number of events, if State is Happened
}

// String returns the condition in script syntax, such as "c2 waits".
func (c Condition) String() string {
	if c.State == Happened {
		return fmt.Sprintf("%v %d", c.State, c.Event)
	}
	if c.Who == "" {
		return c.State.String()
	}
	return c.Who + " " + c.State.String()
}

// awaits reports whether s is an "until" step for the given state. s may be nil.
func (s *ScriptStep) awaits(state ConditionState) bool {
	return s != nil && s.Kind == Until && s.Until.State == state
}

// findState looks up a state by name, among the states of the whole run if ofRun is set and among client states
// otherwise.
func findState(word string, ofRun bool) (ConditionState, bool) {
	i := slices.Index(stateNames, word)
	return ConditionState(i), i >= 0 && (ConditionState(i) <= Happened) == ofRun
}

// condition returns a function that reports whether c currently holds.
func (r *scriptRunner) condition(c Condition) func() bool {
	switch c.State {
	case Settled:
		return r.backend.Settled
	case Happened:
		return func() bool { return r.backend.Trace().Len() >= c.Event }
	}
	matches := func(n trace.Node) bool {
		return inState(c.State, r.backend.Trace().Head().Procs[n])
	}
	count := func() int {
		count := 0
		for i := range r.plan.Processes {
			if matches(trace.Node(i)) {
				count++
			}
		}
		return count
	}
	switch c.Who {
	case Somebody:
		return func() bool { return count() > 0 }
	case Everybody:
		return func() bool { return count() == len(r.plan.Processes) }
	case Nobody:
		return func() bool { return count() == 0 }
	}
	n := trace.Node(slices.Index(r.plan.Processes, c.Who))
	return func() bool { return matches(n) }
}

// inState reports whether client p is in state s.
func inState(s ConditionState, p trace.Proc) bool {
	switch s {
	case Idle:
		return p.Phase == trace.Idle
	case Acquiring:
		return p.Phase == trace.Acquiring
	case Waits:
		return p.Waits()
	case Holds:
		return p.IsHolder()
	case Done:
		return p.Phase == trace.Done
	case Failed:
		return p.Phase == trace.Failed
	case Connected:
		return p.ConnState == trace.Connected
	case Disconnected:
		return p.ConnState == trace.Disconnected
	case Expired:
		return p.ConnState == trace.SessionExpired
	case Closed:
		return p.ConnState == trace.SessionClosed
	case Crashed:
		return p.Health == trace.Crashed
	}
	return false
}

// whyUnmet explains a condition that was still false when the run ended.
func (r *scriptRunner) whyUnmet(c Condition) string {
	for _, client := range r.plan.Processes {
		isAwaited := c.Who == client || c.Who == Everybody
		mayHaveExpiredUnaware := c.Who == Somebody && c.State == Expired && r.proc(client).Phase != trace.NotStarted
		if !isAwaited && !mayHaveExpiredUnaware {
			continue
		}
		if obstacle := r.obstacle(client, c.State); obstacle != "" {
			return fmt.Sprintf("the run ended first: %s", obstacle)
		}
	}
	return "the run ended first"
}

// obstacle says what keeps a client from reaching a state, and what to write instead. It returns "" if it cannot tell.
func (r *scriptRunner) obstacle(client string, s ConditionState) string {
	p := r.proc(client)
	switch {
	case inState(s, p), s == Crashed:
		return ""
	case p.Health == trace.Crashed && s == Expired && r.plan.service().Sessions:
		return fmt.Sprintf(`%s has crashed, so it never learns of an expiry; to wait until the server expires its session, write "until: ended"`, client)
	case s == Expired && !r.plan.service().Sessions:
		return `only ZooKeeper has sessions; to let a lease expire, use "wait" with a duration`
	case p.Health == trace.Crashed:
		return fmt.Sprintf(`%s has crashed; wait for another client, or add "restart: %s" before this step`, client, client)
	case p.Health == trace.Paused:
		return fmt.Sprintf(`%s is paused and notices nothing; let time pass with "wait", and add "resume: %s" before this step`, client, client)
	case s == Expired && p.ConnState == trace.Disconnected:
		return fmt.Sprintf(`%s learns of an expiry only when it reconnects; let time pass with "wait", and end the fault before this step`, client)
	case slices.Contains(r.notStarted, client):
		return fmt.Sprintf(`%s has not started; add "start: %s" before this step`, client, client)
	}
	return ""
}
