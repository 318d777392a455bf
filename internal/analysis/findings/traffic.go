package findings

import (
	"maps"
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// excessRequests finds an acquire for which the servers receive more requests than the promise allows.
func (j *judge) excessRequests() []Finding {
	if j.Requests == 0 {
		return nil
	}
	counts := make([]int, len(j.Trace.Nodes))
	c := j.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind == trace.Phase {
			counts[e.Node] = 0
		}
		isRequest := e.Kind == trace.Recv && e.Msg.Class == trace.Request
		if !isRequest || c.State().Procs[e.Peer].Phase != trace.Acquiring {
			continue
		}
		counts[e.Peer]++
		if counts[e.Peer] > j.Requests && e.N >= j.From {
			f := j.violation(Requests, e.N, e.Peer)
			f.Amount = int64(j.Requests)
			return []Finding{f}
		}
	}
	return nil
}

// pollInterval separates polling from an immediate second look, as when a predecessor is gone before it is watched.
const pollInterval = 500 * time.Millisecond

// A request identifies what a client asks for, so that a repetition can be recognized.
type request struct {
	client trace.Node
	op     trace.Op
	path   string
}

func requestIn(send *trace.Event) request { return request{send.Node, send.Msg.Op, send.Msg.Path} }

// needlessWakeup finds the first release that wakes several waiters, or the first waiter that polls. A waiter polls if it
// repeats a request later without having been notified. A pause that repeats nothing only makes it slow.
func (j *judge) needlessWakeup() []Finding {
	if !j.NoHerd {
		return nil
	}
	firstSent := map[request]trace.Time{} // in the client's current acquire, since its last notification
	woken := map[int]trace.Node{}         // the waiter that each request has notified, by the event of its arrival
	c := j.Trace.Cursor()
	c.Seek(j.From)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		switch {
		case e.Kind == trace.Recv && e.Msg.Class == trace.Notice, e.Kind == trace.Phase:
			maps.DeleteFunc(firstSent, func(r request, _ trace.Time) bool { return r.client == e.Node })
		case e.Kind != trace.Send:
		case e.Msg.Class == trace.Request && isIn(c, trace.Acquiring, e.Node):
			r := requestIn(e)
			if first, ok := firstSent[r]; !ok {
				firstSent[r] = e.At
			} else if e.At.Sub(first) > pollInterval {
				f := j.violation(Polling, e.N, e.Node)
				f.Text = e.Msg.Op.String()
				return []Finding{f}
			}
		case e.Msg.Class == trace.Notice && isIn(c, trace.Acquiring, e.Peer):
			origin := fact.Origin(c, *e)
			first, isSecond := woken[origin.N]
			if isSecond && first != e.Peer && isIn(c, trace.Releasing, origin.Peer) {
				waiters := append([]trace.Node{first}, wokenWith(c, e)...)
				if !canAllEnter(c, origin.Peer, waiters) {
					return []Finding{j.violation(Herd, e.N, append([]trace.Node{origin.Peer}, waiters...)...)}
				}
			}
			woken[origin.N] = e.Peer
		}
	}
	return nil
}

// canAllEnter reports whether a release frees enough permits for all of some waiters, as that of a writer does for readers.
func canAllEnter(c *trace.Cursor, releaser trace.Node, waiters []trace.Node) bool {
	permitsOf := func(n trace.Node) int {
		part := c.State().Procs[n].LatestHold
		return part.Permits(c.Trace().Permits[part.Lock])
	}
	needed := 0
	for _, n := range waiters {
		needed += permitsOf(n)
	}
	return needed <= permitsOf(releaser)
}

func isIn(c *trace.Cursor, phase trace.ProcPhase, n trace.Node) bool {
	return n != trace.NoNode && c.State().Procs[n].Phase == phase
}

// wokenWith returns the waiter that a notification is for, and those that its server notifies next for the same reason.
func wokenWith(c *trace.Cursor, first *trace.Event) (waiters []trace.Node) {
	for n := first.N; n < c.Trace().Len(); n++ {
		e := c.At(n)
		if e.At != first.At {
			break
		}
		isSibling := e.Kind == trace.Send && e.Msg.Class == trace.Notice && e.Cause == first.Cause
		if isSibling && isIn(c, trace.Acquiring, e.Peer) && !slices.Contains(waiters, e.Peer) {
			waiters = append(waiters, e.Peer)
		}
	}
	return waiters
}

// isNotified reports whether a client receives a notification in the events [from, to].
func (j *judge) isNotified(client trace.Node, from, to int) bool {
	for n := from; n <= to; n++ {
		if e := j.history().Event(n); e.Kind == trace.Recv && e.Node == client && e.Msg.Class == trace.Notice {
			return true
		}
	}
	return false
}
