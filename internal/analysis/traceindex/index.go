// Package traceindex answers the questions about a trace that several analyses share:
//
//   - [RequestOf] finds the request that a reply answers.
//   - [Of] lists the znodes of a run and the calls of acquire, each with the znode with which it takes the lock or queues for it.
//   - [MarkersOf] tells the znodes that can exclude a client from those that cannot.
//
// A lock may also create a parent, register its client or leave a marker. A statement about "the client's znode" must not
// be about one of those. The package reads only the trace, so it works for any recipe, and it names no znode if the
// trace does not tell them apart.
package traceindex

import "lockstep/trace"

// Never is the number of an event that the trace does not have.
const Never = -1

// An Index holds the attempts and the znodes of a run.
type Index struct {
	Attempts []*Attempt // in the order in which they started
	Znodes   []*Znode   // in the order of their creation

	shapes map[trace.Hold]Shape
	users  map[string][]trace.Node // the clients that have named each path in a request
}

// Of returns the index of a trace, which must keep its events.
func Of(t *trace.Trace) *Index { return Read(t.Cursor(), func(*trace.Event) {}) }

// Read is like [Of], but also passes each event to visit, which saves the caller a pass of its own. It moves c from the start of
// the trace to its end.
func Read(c *trace.Cursor, visit func(*trace.Event)) *Index {
	r := newReader()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		r.read(c, e)
		visit(e)
	}
	r.findOwn()
	return r.Index
}

// A reader builds an Index from events.
type reader struct {
	*Index
	current map[trace.Node]*Attempt // each client's attempt, until acquire ends
	latest  map[trace.Node]*request // each client's latest request that can create a znode
	byID    map[znodeID]*Znode
}

func newReader() *reader {
	return &reader{
		Index:   &Index{shapes: map[trace.Hold]Shape{}, users: map[string][]trace.Node{}},
		current: map[trace.Node]*Attempt{},
		latest:  map[trace.Node]*request{},
		byID:    map[znodeID]*Znode{},
	}
}

func (r *reader) read(c *trace.Cursor, e *trace.Event) {
	r.readMessage(c, e)
	for _, change := range e.Changes {
		switch change := change.(type) {
		case *trace.ProcChange:
			r.readPhase(e.N, change)
		case *trace.ZnodeChange:
			r.readZnode(e, change)
		}
	}
}
