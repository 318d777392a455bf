// Package traceindex finds in a trace which request a reply answers, and with which znode a client takes a lock or queues for it.
// It caches each result for as long as the trace is in use.
//
// A lock may also create a parent, register its client or leave a marker. A statement about "the client's znode" must not
// be about one of those. The package reads only the trace, so it works for any recipe, and it names no znode if the
// trace does not tell them apart.
package traceindex

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// Never is the number of an event that has not occurred.
const Never = -1

// An Attempt is one call of acquire, with the release that follows it. Moments are event numbers, or [Never].
type Attempt struct {
	Client   trace.Node
	Hold     trace.Hold
	Start    int
	End      int   // acquire returned or failed
	Acquired bool  // it returned
	Session  int64 // the client's session at End

	ReleaseStart, ReleaseEnd int

	// Own holds the lock's own znodes that the attempt created: the first, and any that replaced it.
	Own []*LockZnode

	requests []trace.Msg // those that can create a znode
	created  []*LockZnode
}

// A LockZnode is a znode that a client created during an attempt. Moments are event numbers, or [Never].
type LockZnode struct {
	Path    string
	Request trace.Msg // the create or multi
	Sent    int       // the client sent Request
	Lost    int       // the reply to Request was lost
	Created int       // the first server created the znode
	Deleted int       // the first server deleted it

	state    trace.Znode
	isParent bool // it has had a child
}

// ExistsAfter reports whether the znode exists once the given event has occurred.
func (z *LockZnode) ExistsAfter(event int) bool {
	return z.Created <= event && (z.Deleted == Never || z.Deleted > event)
}

// OwnAfter returns the attempt's own znodes that exist once the given event has occurred.
func (a *Attempt) OwnAfter(event int) []*LockZnode {
	return slices.DeleteFunc(slices.Clone(a.Own), func(z *LockZnode) bool { return !z.ExistsAfter(event) })
}

// A LockHistory holds the attempts of a run.
type LockHistory struct {
	Attempts []*Attempt // in the order in which they started

	shapes map[trace.Hold]Shape
	users  map[string][]trace.Node // the clients that have named each path in a request
}

// LockHistoryOf returns the history of a trace, which must keep its events.
func LockHistoryOf(t *trace.Trace) *LockHistory {
	r := newReader()
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		r.read(c, e)
	}
	r.findOwn()
	return r.LockHistory
}

// findOwn sets each attempt's own znodes.
func (h *LockHistory) findOwn() {
	clear(h.shapes)
	h.findShapes()
	for _, a := range h.Attempts {
		a.Own = nil
		if shape, ok := h.shapes[a.Hold]; ok {
			a.Own = shape.own(a.created)
		}
	}
}

// A attemptReader builds a History from events.
type attemptReader struct {
	*LockHistory
	current map[trace.Node]*Attempt // each client's attempt, until acquire ends
	latest  map[trace.Node]*request // each client's latest request that can create a znode
	znodes  map[znodeID]*LockZnode
}

func newReader() *attemptReader {
	return &attemptReader{
		LockHistory: &LockHistory{shapes: map[trace.Hold]Shape{}, users: map[string][]trace.Node{}},
		current:     map[trace.Node]*Attempt{},
		latest:      map[trace.Node]*request{},
		znodes:      map[znodeID]*LockZnode{},
	}
}

func (r *attemptReader) read(c *trace.Cursor, e *trace.Event) {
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

// A znodeID identifies a znode on every server, even if its path is used again.
type znodeID struct {
	path  string
	czxid int64
}

// A request is a create or multi that a client sent during an attempt.
type request struct {
	attempt  *Attempt
	msg      trace.Msg
	sent     int
	lost     int
	answered bool
	created  []*LockZnode
}

func (req *request) isAnsweredBy(c *trace.Cursor, reply *trace.Event) bool {
	return !req.answered && req.msg.Op == reply.Msg.Op && RequestOf(c, reply).Sent == req.sent
}

func canCreate(m *trace.Msg) bool { return m.Op == trace.Create || m.Op == trace.Multi }

func (r *attemptReader) readMessage(c *trace.Cursor, e *trace.Event) {
	switch {
	case e.Kind == trace.Send && e.Msg.Class == trace.Request:
		r.readRequest(e)
	case e.Kind != trace.Send && e.Kind.HasMsg() && e.Msg.Class == trace.Reply:
		r.readReply(c, e)
	}
}

func (r *attemptReader) readRequest(e *trace.Event) {
	if path := e.Msg.Path; !slices.Contains(r.users[path], e.Node) {
		r.users[path] = append(r.users[path], e.Node)
	}
	if !canCreate(&e.Msg) {
		return
	}
	delete(r.latest, e.Node)
	if a := r.current[e.Node]; a != nil {
		a.requests = append(a.requests, e.Msg)
		r.latest[e.Node] = &request{attempt: a, msg: e.Msg, sent: e.N, lost: Never}
	}
}

// readReply notes that a reply has reached its client, or never will.
func (r *attemptReader) readReply(c *trace.Cursor, e *trace.Event) {
	req := r.latest[e.Node]
	if req == nil || !req.isAnsweredBy(c, e) {
		return
	}
	req.answered = true
	if e.Kind == trace.Lost {
		req.lost = e.N
		for _, z := range req.created {
			z.Lost = e.N
		}
	}
}

func (r *attemptReader) readPhase(event int, c *trace.ProcChange) {
	if c.Old.Phase == c.New.Phase {
		return
	}
	if a := r.current[c.Node]; a != nil {
		a.End = event
		a.Acquired = c.Acquires()
		a.Session = c.New.Session
		delete(r.current, c.Node)
	}
	if c.Old.Phase == trace.Releasing && c.Old.Health != trace.Crashed {
		if a := r.unreleased(c.Node, c.Old.LatestHold); a != nil && a.ReleaseStart != Never {
			a.ReleaseEnd = event
		}
	}
	switch c.New.Phase {
	case trace.Acquiring:
		a := &Attempt{Client: c.Node, Hold: c.New.LatestHold, Start: event, End: Never, ReleaseStart: Never, ReleaseEnd: Never}
		r.current[c.Node] = a
		r.Attempts = append(r.Attempts, a)
	case trace.Releasing:
		if a := r.unreleased(c.Node, c.New.LatestHold); a != nil {
			a.ReleaseStart = event
		}
	}
}

// unreleased returns a client's latest acquisition of a hold whose release has not ended, or nil.
func (r *attemptReader) unreleased(client trace.Node, hold trace.Hold) *Attempt {
	for _, a := range slices.Backward(r.Attempts) {
		if a.Client == client && a.Hold == hold && a.Acquired && a.ReleaseEnd == Never {
			return a
		}
	}
	return nil
}

func (r *attemptReader) readZnode(e *trace.Event, c *trace.ZnodeChange) {
	if c.New.Mode == trace.NoZnode {
		forgetsTree := e.Kind == trace.Fault && e.Node == c.Key.Server // a crash or restart deletes nothing
		if z := r.znodes[znodeID{c.Key.Path, c.Old.Czxid}]; z != nil && z.Deleted == Never && !forgetsTree {
			z.Deleted = e.N
		}
		return
	}
	id := znodeID{c.Key.Path, c.New.Czxid}
	z := r.znodes[id]
	if z == nil {
		z = r.create(e.N, c)
		r.znodes[id] = z
	}
	z.isParent = z.isParent || c.New.Children > 0
	if c.New.Version > z.state.Version {
		z.state = c.New
	}
}

// create returns a new znode, and adds it to the attempt that requested it, if there is one.
func (r *attemptReader) create(event int, c *trace.ZnodeChange) *LockZnode {
	req := r.latest[c.New.Creator]
	if req == nil || !strings.HasPrefix(c.Key.Path, req.msg.Path) { // a multi has no path
		return &LockZnode{Path: c.Key.Path, Sent: Never, Lost: Never, Created: event, Deleted: Never, state: c.New}
	}
	z := &LockZnode{Path: c.Key.Path, Request: req.msg, Sent: req.sent, Lost: req.lost, Created: event, Deleted: Never, state: c.New}
	req.created = append(req.created, z)
	req.attempt.created = append(req.attempt.created, z)
	return z
}
