package replay

import (
	"lockstep/internal/fact"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A run finds events in a recording.
type run struct{ *scenarios.Recording }

// A test says whether an event matches.
type test func(*trace.Event) bool

// find returns the first event from the given index on that passes all tests.
func (r run) find(from int, tests ...test) (trace.Event, bool) {
	c := r.Trace.Cursor()
events:
	for n := from; n < r.Trace.Len(); n++ {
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

// after returns a cursor at the state that follows an event.
func (r run) after(e trace.Event) *trace.Cursor {
	c := r.Trace.Cursor()
	c.Seek(e.N + 1)
	return c
}

// znodesOf returns the number of ephemeral znodes that a client has after an event.
func (r run) znodesOf(client trace.Node, e trace.Event) (n int) {
	for _, z := range r.after(e).State().Znodes {
		if z.Maker == client && z.Owner != 0 {
			n++
		}
	}
	return n
}

// exists reports whether a znode exists after an event.
func (r run) exists(path string, e trace.Event) bool {
	for key := range r.after(e).State().Znodes {
		if key.Path == path {
			return true
		}
	}
	return false
}

func isAcquisition(e *trace.Event) bool { return fact.IsAcquisition(e) }

func isLost(class trace.Class) test {
	return func(e *trace.Event) bool { return e.Kind == trace.Lost && e.Msg.Class == class }
}

func isFault(kind fault.Kind) test {
	return func(e *trace.Event) bool { return e.Kind == trace.Fault && e.Fault == kind }
}

// succeeds matches the reply with which a server confirms an operation to a client.
func succeeds(client trace.Node, op trace.Op) test {
	return func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Msg.Class == trace.Reply && e.Msg.Op == op && e.Msg.Err == "" && e.Peer == client
	}
}

func at(n trace.Node) test { return func(e *trace.Event) bool { return e.Node == n } }

func notAt(n trace.Node) test { return func(e *trace.Event) bool { return e.Node != n } }

func before(limit trace.Event) test { return func(e *trace.Event) bool { return e.N < limit.N } }

func on(path string) test { return func(e *trace.Event) bool { return e.Msg.Path == path } }
