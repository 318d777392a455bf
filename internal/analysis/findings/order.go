package findings

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

// A client has arrived once it has made a request, and then waits, keeps retrying (see [Tries]), has created a sequential
// znode or has acquired the lock. It is ahead of every client whose first request reaches a server later. A fault takes it out
// of the order until its next acquire, because it may lose its place through no fault of the lock. The expiry of a session
// from before a restart does not, because the client has arrived again in a new session.

// A place is a client's position in the order of arrival. The zero value means that the order does not bind it.
type place struct {
	permits      int
	hasRequested bool
	requestedAt  int // the event of its first request
	tries        Tries
	hasArrived   bool
	arrivedAt    int
	overtakenBy  []trace.Node
}

type queue struct {
	places  []place      // by node
	arrived []trace.Node // in order
	permits int          // of the lock
}

// overtaking detects a client that acquires the lock ahead of an earlier one. That shows only when the earlier one acquires
// it too, because until then it may be giving up.
func (j *judge) overtaking() []Finding {
	if !j.FIFO || len(j.Trace.Permits) != 1 {
		return nil
	}
	q := &queue{places: make([]place, len(j.Trace.Nodes))}
	for _, permits := range j.Trace.Permits {
		q.permits = permits
	}
	c := j.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		j.orderEvent(q, e)
		for _, change := range e.Changes {
			switch change := change.(type) {
			case *trace.ZnodeChange:
				j.orderZnode(q, e, change)
			case *trace.ProcChange:
				by := q.places[change.Node].overtakenBy
				if change.Acquires() && len(by) > 0 && e.N >= j.From {
					return []Finding{j.violation(FIFO, e.N, by[0], change.Node)}
				}
				q.update(e.N, change, c.State())
			}
		}
	}
	return nil
}

func (j *judge) orderEvent(q *queue, e *trace.Event) {
	switch {
	case e.Kind == trace.Recv && e.Msg.Class == trace.Request && j.isClient(e.Peer):
		q.request(e.Peer, e.N, &e.Msg)
	case e.Kind == trace.Expired && j.isClient(e.Peer) && !fact.ExpiresFormerSession(j.Trace, e.N):
		q.leave(e.Peer)
	case e.Kind == trace.Fault && j.isClient(e.Node):
		q.leave(e.Node)
	case e.Kind == trace.Fault:
		clear(q.places)
		q.arrived = nil
	}
}

func (j *judge) orderZnode(q *queue, e *trace.Event, c *trace.ZnodeChange) {
	switch {
	case c.Old.Mode == trace.NoZnode && j.isClient(c.New.Creator) && lockname.IsSequential(c.Key.Path):
		q.arrive(c.New.Creator, e.N)
	case c.New.Mode == trace.NoZnode && j.isClient(c.Old.Creator) && j.isOperatorDeletion(e):
		q.leave(c.Old.Creator)
	}
}

func (j *judge) isOperatorDeletion(e *trace.Event) bool {
	if e.Kind == trace.Work && e.Work.Kind == trace.ZnodeDeleted {
		return true
	}
	return j.Operators != nil && slices.Contains(j.Operators, j.Trace.Name(j.history().Requester(e)))
}

// update applies a change to the state of a client.
func (q *queue) update(event int, c *trace.ProcChange, state *trace.State) {
	startsAcquire := c.New.Phase == trace.Acquiring && c.Old.Phase != trace.Acquiring
	usesLock := c.New.Holds != "" || c.New.Phase == trace.Acquiring
	disconnects := c.New.ConnState == trace.Disconnected && c.Old.ConnState != trace.Disconnected
	switch {
	case c.Acquires():
		q.acquire(c.Node, event, state)
	case startsAcquire && c.New.Holds == "":
		q.leave(c.Node)
		q.places[c.Node].permits = c.New.LatestHold.Permits(q.permits)
	case !usesLock, disconnects:
		q.leave(c.Node)
	case c.New.Waiting:
		q.arrive(c.Node, event)
	}
}

func (q *queue) request(n trace.Node, event int, request *trace.Msg) {
	p := &q.places[n]
	if p.permits == 0 || p.hasArrived {
		return
	}
	if !p.hasRequested {
		p.hasRequested = true
		p.requestedAt = event
	}
	if p.tries.Add(request) {
		q.arrive(n, event)
	}
}

func (q *queue) arrive(n trace.Node, event int) {
	if p := &q.places[n]; p.hasRequested && !p.hasArrived {
		p.hasArrived = true
		p.arrivedAt = event
		q.arrived = append(q.arrived, n)
	}
}

func (q *queue) leave(n trace.Node) {
	if q.places[n].hasArrived {
		i := slices.Index(q.arrived, n)
		q.arrived = slices.Delete(q.arrived, i, i+1)
	}
	q.places[n] = place{}
}

// acquire marks the waiters ahead of client n as overtaken, unless there are enough permits for them too.
func (q *queue) acquire(n trace.Node, event int, state *trace.State) {
	p := &q.places[n]
	needed := p.permits
	var ahead []trace.Node
	for _, other := range q.arrived {
		if q.places[other].arrivedAt >= p.requestedAt {
			break
		}
		ahead = append(ahead, other)
		needed += q.places[other].permits
	}
	for _, other := range ahead {
		if needed > q.permits && state.Procs[other].Holds == "" {
			q.places[other].overtakenBy = append(q.places[other].overtakenBy, n)
		}
	}
	p.requestedAt = 0 // a holder that acquires the lock again passes nobody
	p.overtakenBy = nil
	q.arrive(n, event)
}
