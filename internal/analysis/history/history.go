// Package history indexes the events of a trace on which a judgment can rest: acquisitions, accesses to the account,
// errors, faults and expiries. It decides nothing about a lock.
package history

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// A Run is the index of one trace. Each list is in the order of the events.
type Run struct {
	*traceindex.Index
	Trace *trace.Trace

	Acquisitions []*traceindex.Attempt // the attempts that succeeded, by their ends
	Accesses     []Access
	JobErrors    []JobError
	Faults       []trace.Event
	LostMessages []trace.Event // of the lock's own traffic
	Expiries     []Expiry
	Reopenings   []Reopening
	Deletions    []Deletion

	cursor         *trace.Cursor
	deleteRequests []trace.Event // the requests that can delete a znode, as they are sent
}

// An Access is a read or write that the account has answered.
type Access struct {
	Event    int // the answer
	Client   trace.Node
	IsWrite  bool
	Rejected bool
	HasToken bool
	Token    int64
}

// A JobError is an error that ended a client's job.
type JobError struct {
	Event  int
	Client trace.Node
	During trace.ProcPhase
	Text   string
}

// A Deletion is the removal of a client's znode by a request of another client.
type Deletion struct {
	Event int
	Path  string
	Owner trace.Node
	By    trace.Node // NoNode for a client of a real server that is not part of the run
}

// Read returns the index of a trace, which must keep its events.
func Read(t *trace.Trace) *Run {
	r := &Run{Trace: t, cursor: t.Cursor()}
	r.Index = traceindex.Read(r.cursor, r.readEvent)
	for _, a := range r.Attempts {
		if a.Acquired {
			r.Acquisitions = append(r.Acquisitions, a)
		}
	}
	slices.SortFunc(r.Acquisitions, func(a, b *traceindex.Attempt) int { return a.End - b.End })
	return r
}

func (r *Run) readEvent(e *trace.Event) {
	r.readChanges(e)
	_, expiresKey := servicetraits.ExpiredKey(e)
	switch m := &e.Msg; {
	case e.Kind == trace.Fault:
		r.Faults = append(r.Faults, *e)
	case expiresKey:
		r.addExpiry(e, e.Peer, 0)
	case e.Kind == trace.Lost && m.Class.IsLockTraffic():
		r.LostMessages = append(r.LostMessages, *e)
	case e.Kind != trace.Send:
	case m.Class == trace.Accessed:
		request, _ := traceindex.Sent(r.cursor, e) // without one, no token is known
		r.Accesses = append(r.Accesses, Access{Event: e.N, Client: e.Peer, IsWrite: m.Op == trace.Set,
			Rejected: fact.IsRejectedAccess(e), HasToken: request.Msg.HasToken(), Token: request.Msg.Number})
	case m.Class == trace.Request && (m.Op == trace.Delete || m.Op == trace.Multi):
		r.deleteRequests = append(r.deleteRequests, *e)
	}
}

func (r *Run) readChanges(e *trace.Event) {
	for _, change := range e.Changes {
		switch c := change.(type) {
		case *trace.SessionChange:
			if c.New.State == trace.SessionTimeout && c.Old.State != trace.SessionTimeout {
				r.addExpiry(e, c.New.Client, c.ID)
			}
		case *trace.ProcChange:
			if c.New.Reopening && !c.Old.Reopening {
				r.Reopenings = append(r.Reopenings, Reopening{Event: e.N, Client: c.Node})
			}
			if c.New.Phase == trace.Failed && c.Old.Phase != trace.Failed {
				r.JobErrors = append(r.JobErrors, JobError{Event: e.N, Client: c.Node, During: c.Old.Phase, Text: e.Text})
			}
		case *trace.ZnodeChange:
			if c.New.Mode == trace.NoZnode && c.Old.Creator != trace.NoNode {
				r.readDeletion(e, c)
			}
		}
	}
}

func (r *Run) readDeletion(e *trace.Event, c *trace.ZnodeChange) {
	d := Deletion{Event: e.N, Path: c.Key.Path, Owner: c.Old.Creator, By: r.Requester(e)}
	isByOutsider := e.Kind == trace.Work && e.Work.Kind == trace.ZnodeDeleted
	isByOtherClient := d.By != trace.NoNode && d.By != d.Owner
	if isByOutsider || isByOtherClient {
		r.Deletions = append(r.Deletions, d)
	}
}

// Requester returns the client whose request has caused an event on a server, or [trace.NoNode].
func (r *Run) Requester(e *trace.Event) trace.Node {
	if e.Kind == trace.Recv && e.Msg.Class == trace.Reply { // the effects on a real server are known from its reply
		return e.Node
	}
	origin := fact.Origin(r.cursor, *e)
	if origin.Kind != trace.Recv || origin.Msg.Class != trace.Request {
		return trace.NoNode
	}
	return origin.Peer
}

// Event returns the event with a number.
func (r *Run) Event(n int) trace.Event { return r.cursor.At(n) }

// After returns a cursor just after an event. It is valid until the next call of After or [Run.StateAfter].
func (r *Run) After(event int) *trace.Cursor {
	r.cursor.Seek(event + 1)
	return r.cursor
}

// StateAfter returns the state of [Run.After].
func (r *Run) StateAfter(event int) *trace.State { return r.After(event).State() }

// LatestAcquisition returns the last acquisition up to an event, or nil.
func (r *Run) LatestAcquisition(event int) *traceindex.Attempt {
	return r.lastAcquisition(func(a *traceindex.Attempt) bool { return a.End <= event })
}

// AcquisitionOf returns a client's last acquisition up to an event, or nil.
func (r *Run) AcquisitionOf(client trace.Node, event int) *traceindex.Attempt {
	return r.lastAcquisition(func(a *traceindex.Attempt) bool { return a.End <= event && a.Client == client })
}

func (r *Run) lastAcquisition(matches func(*traceindex.Attempt) bool) *traceindex.Attempt {
	for _, a := range slices.Backward(r.Acquisitions) {
		if matches(a) {
			return a
		}
	}
	return nil
}

// NextAcquisition returns the first acquisition after an event, or nil.
func (r *Run) NextAcquisition(event int) *traceindex.Attempt {
	for _, a := range r.Acquisitions {
		if a.End > event {
			return a
		}
	}
	return nil
}

// DeleteOf returns the latest request in the events [from, to] that can have deleted a znode, or nil.
func (r *Run) DeleteOf(z *traceindex.Znode, from, to int) *trace.Event {
	for i, e := range slices.Backward(r.deleteRequests) {
		namesZnode := e.Msg.Path == z.Path || e.Msg.Op == trace.Multi
		if from <= e.N && e.N <= to && namesZnode {
			return &r.deleteRequests[i]
		}
	}
	return nil
}
