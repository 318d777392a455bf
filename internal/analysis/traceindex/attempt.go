package traceindex

import (
	"slices"

	"lockstep/trace"
)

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
	Own []*Znode

	requests []trace.Msg // those that can create a znode
	created  []*Znode
}

// OwnAfter returns the attempt's own znodes that exist once the given event has occurred.
func (a *Attempt) OwnAfter(event int) []*Znode {
	return slices.DeleteFunc(slices.Clone(a.Own), func(z *Znode) bool { return !z.ExistsAfter(event) })
}

// findOwn sets each attempt's own znodes.
func (x *Index) findOwn() {
	clear(x.shapes)
	x.findShapes()
	for _, a := range x.Attempts {
		a.Own = nil
		if shape, ok := x.shapes[a.Hold]; ok {
			a.Own = shape.own(a.created)
		}
	}
}

// A request is a create or multi that a client sent during an attempt.
type request struct {
	attempt  *Attempt
	msg      trace.Msg
	sent     int
	lost     int
	answered bool
	created  []*Znode
}

func (req *request) isAnsweredBy(c *trace.Cursor, reply *trace.Event) bool {
	return !req.answered && req.msg.Op == reply.Msg.Op && RequestOf(c, reply).Sent == req.sent
}

func canCreate(m *trace.Msg) bool { return m.Op == trace.Create || m.Op == trace.Multi }

func (r *reader) readMessage(c *trace.Cursor, e *trace.Event) {
	switch {
	case e.Kind == trace.Send && e.Msg.Class == trace.Request:
		r.readRequest(e)
	case e.Kind != trace.Send && e.Kind.HasMsg() && e.Msg.Class == trace.Reply:
		r.readReply(c, e)
	}
}

func (r *reader) readRequest(e *trace.Event) {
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
func (r *reader) readReply(c *trace.Cursor, e *trace.Event) {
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

func (r *reader) readPhase(event int, c *trace.ProcChange) {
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
func (r *reader) unreleased(client trace.Node, hold trace.Hold) *Attempt {
	for _, a := range slices.Backward(r.Attempts) {
		if a.Client == client && a.Hold == hold && a.Acquired && a.ReleaseEnd == Never {
			return a
		}
	}
	return nil
}
