package follow

import (
	"cmp"
	"slices"

	"lockstep/internal/mirror/verdict"
	"lockstep/scenarios"
	"lockstep/trace"
)

// overtaking returns the first overtaking of a run, if order matters in it. It does if the lock promises FIFO order, or if the script
// stops right there, as a counterexample does whose exercise demands that order.
func overtaking(p *scenarios.Plan, t *trace.Trace) []verdict.Outcome {
	clients, at := firstOvertaking(t)
	stopsThere := at == t.End() && len(p.Script) > 0 && p.Script[len(p.Script)-1].Kind == scenarios.Finish
	orderMatters := p.Recipe.InOrder || stopsThere
	if clients == nil || !orderMatters {
		return nil
	}
	return []verdict.Outcome{{Kind: verdict.Overtook, Clients: names(t, clients)}}
}

// A request is a client's current attempt to acquire a lock.
type request struct {
	hasArrived  bool         // its first message has reached a server
	isKnown     bool         // the client has had a reply
	ahead       []trace.Node // the rivals whose requests were known when this one arrived
	overtakenBy []trace.Node
}

// firstOvertaking returns the first client to acquire a lock ahead of one that had asked earlier, followed by that one, or nil. Like
// the checker, it waits until the earlier client acquires the lock too, because that client could be giving up. at is that time.
func firstOvertaking(t *trace.Trace) (clients []trace.Node, at trace.Time) {
	requests := make([]request, len(t.Nodes))
	forget := func(n trace.Node) {
		requests[n] = request{}
		for i := range requests {
			requests[i].ahead = slices.DeleteFunc(requests[i].ahead, func(other trace.Node) bool { return other == n })
		}
	}
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		switch procs := c.State().Procs; {
		case e.Kind != trace.Recv:
		case e.Msg.Class == trace.Reply:
			requests[e.Node].isKnown = requests[e.Node].hasArrived
		case e.Msg.Class == trace.Request && procs[e.Peer].WantsLock() && !requests[e.Peer].hasArrived:
			asker := procs[e.Peer]
			requests[e.Peer] = request{hasArrived: true, ahead: rivalsOf(asker, procs, requests, t.Places[asker.Part.Lock])}
		}
		for _, change := range e.Changes {
			switch p, isProc := change.(*trace.ProcChange); {
			case !isProc:
			case p.Acquires() && len(requests[p.Node].overtakenBy) > 0:
				return []trace.Node{requests[p.Node].overtakenBy[0], p.Node}, e.At
			case p.Acquires():
				for _, n := range requests[p.Node].ahead {
					requests[n].overtakenBy = append(requests[n].overtakenBy, p.Node)
				}
				forget(p.Node)
			case !p.New.WantsLock(), p.New.View == trace.Disconnected: // it may have lost its place through no fault of the lock
				forget(p.Node)
			}
		}
	}
	return nil, 0
}

// rivalsOf returns the clients with known requests that cannot share a lock with one that asks for it. A holder that asks again has none.
func rivalsOf(asker trace.Proc, procs []trace.Proc, requests []request, permits int) (all []trace.Node) {
	if asker.IsHolder() {
		return nil
	}
	share := func(p trace.Proc) int { return cmp.Or(int(p.Part.Share), permits) }
	for n, p := range procs {
		if requests[n].isKnown && p.Part.Lock == asker.Part.Lock && share(p)+share(asker) > permits {
			all = append(all, trace.Node(n))
		}
	}
	return all
}
