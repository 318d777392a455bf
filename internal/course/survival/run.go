package survival

import (
	"slices"

	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/record/recipelog"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A run finds events in a recording.
type run struct {
	*scenarios.Recording
	history *traceindex.Index
	atStake string // the lock's own znode at which the run's drop was aimed, or ""
}

func newRun(rec *scenarios.Recording) *run {
	return &run{Recording: rec, history: traceindex.Of(rec.Trace)}
}

// A test says whether an event matches.
type test func(*trace.Event) bool

// find returns the first event from the given index on that passes all tests. There is none from [traceindex.Never] on.
func (r *run) find(start int, tests ...test) (trace.Event, bool) {
	c := r.Trace.Cursor()
events:
	for n := start; isBetween(n, 0, r.Trace.Len()); n++ {
		e := c.At(n)
		for _, passes := range tests {
			if !passes(&e) {
				continue events
			}
		}
		return e, true
	}
	return trace.Event{}, false
}

// has reports whether any event passes a test.
func (r *run) has(matches test) bool {
	_, ok := r.find(0, matches)
	return ok
}

func (r *run) event(n int) trace.Event { return r.Trace.Cursor().At(n) }

func (r *run) name(n trace.Node) string { return r.Trace.Name(n) }

// after returns the state that follows an event.
func (r *run) after(e trace.Event) *trace.State {
	c := r.Trace.Cursor()
	c.Seek(e.N + 1)
	return c.State()
}

// origin returns the event that set off e: a client sends a request or closes its session, a session expires, or a fault
// is injected. For any other chain of causes, it returns the first event.
func (r *run) origin(e trace.Event) trace.Event {
	for e.Cause >= 0 && e.Kind != trace.Expired && !r.isSentByClient(e) {
		e = r.event(e.Cause)
	}
	return e
}

func (r *run) isSentByClient(e trace.Event) bool {
	return e.Kind == trace.Send && r.Trace.Nodes[e.Node].Role == trace.Process
}

// findLoss returns the message that the first fault of the given kind drops, and the request that it is or answers.
func (r *run) findLoss(kind fault.Kind) (lost, request trace.Event, ok bool) {
	injected, ok := r.find(0, isFault(kind))
	if !ok {
		return lost, request, false
	}
	class, client := trace.Reply, at(injected.Node)
	if kind == fault.DropRequest {
		class, client = trace.Request, from(injected.Node)
	}
	if lost, ok = r.find(injected.N, isLost(class), client); !ok {
		return lost, request, false
	}
	request, ok = traceindex.Sent(r.Trace.Cursor(), &lost)
	return lost, request, ok
}

// findWriteRequest returns the first request of a client that changes or deletes a znode from the given index on.
func (r *run) findWriteRequest(start int, client trace.Node, path string) (trace.Event, bool) {
	write, ok := r.find(start, changes(path), func(e *trace.Event) bool {
		request := r.origin(*e)
		return isRequest(&request) && request.Node == client
	})
	return r.origin(write), ok
}

// findTimeout returns the last event before a client's acquire first times out, and that client.
func (r *run) findTimeout() (last trace.Event, client trace.Node, ok bool) {
	i := slices.IndexFunc(r.Trace.Asides, func(a recipelog.Aside) bool { return a.Kind == recipelog.AcquireTimeout })
	if i < 0 {
		return last, trace.NoNode, false
	}
	return r.event(r.Trace.Asides[i].Before - 1), trace.Node(r.Trace.Asides[i].Node), true
}

// findOperatorWrite returns the first request with which a client that runs no recipe sets the data of a znode.
func (r *run) findOperatorWrite() (trace.Event, bool) {
	return r.find(0, isRequest, func(e *trace.Event) bool {
		runsRecipe := func(a recipelog.Aside) bool { return trace.Node(a.Node) == e.Node }
		return e.Msg.Op == trace.Set && !slices.ContainsFunc(r.Trace.Asides, runsRecipe)
	})
}

// attemptAt returns the latest attempt that a client has started by the time of an event, or nil.
func (r *run) attemptAt(client trace.Node, e trace.Event) *traceindex.Attempt {
	for _, a := range slices.Backward(r.history.Attempts) {
		if a.Client == client && a.Start <= e.N {
			return a
		}
	}
	return nil
}

// isBetween reports whether an event number is at least start, and lower than end. [traceindex.Never] is in no range.
func isBetween(n, start, end int) bool { return start <= n && n < end }

func isRequest(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg.Class == trace.Request }

func isLost(class trace.Class) test {
	return func(e *trace.Event) bool { return e.Kind == trace.Lost && e.Msg.Class == class }
}

func isFault(kind fault.Kind) test {
	return func(e *trace.Event) bool { return e.Kind == trace.Fault && e.Fault == kind }
}

// hasChange matches an event with a change of type C that passes a test.
func hasChange[C trace.Change](matches func(C) bool) test {
	return func(e *trace.Event) bool {
		return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
			c, ok := change.(C)
			return ok && matches(c)
		})
	}
}

func changes(path string) test {
	return hasChange(func(c *trace.ZnodeChange) bool { return c.Key.Path == path })
}

func deletes(path string) test {
	return hasChange(func(c *trace.ZnodeChange) bool { return c.Key.Path == path && c.New.Mode == trace.NoZnode })
}

// wakes matches the event that ends a client's wait.
func wakes(client trace.Node) test {
	return hasChange(func(c *trace.ProcChange) bool { return c.Node == client && c.Old.Waiting && !c.New.Waiting })
}

func at(n trace.Node) test { return func(e *trace.Event) bool { return e.Node == n } }

func notAt(n trace.Node) test { return func(e *trace.Event) bool { return e.Node != n } }

func from(n trace.Node) test { return func(e *trace.Event) bool { return e.Peer == n } }

func before(limit trace.Event) test { return func(e *trace.Event) bool { return e.N < limit.N } }
