package sweep

import (
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// causeRules cover the timers, retries, heartbeats and limits that explain other facts.
var causeRules = factRules{
	fact.WaitTimesOut:         {bySubject, was(isWaiting), not(isNow(isWaiting)), not(wasPrompted), statesCallTime},
	fact.RetriesRequest:       {message(trace.Send, trace.Request), bySubject, repeatsUnanswered},
	fact.AlreadyDeleted:       {answered(noNode, trace.Delete), askedForPath, deletedItEarlier},
	fact.LateHeartbeat:        {renewedByLateHeartbeat},
	fact.ExpiresWithoutQuorum: {bySubject, isNow(onDuty(trace.Leading)), lacksQuorum, not(wasPrompted)},
	fact.HasPermits: {func(c *evidence) bool {
		return c.Total > 1 && c.Total == c.trace.Permits[c.Path] && c.parent.Count >= c.Total
	}},
	fact.Likewise: {func(c *evidence) bool { // each of those facts is checked by the rule of its own kind
		return len(c.Nodes) > 0 && every(c.Nodes, func(n trace.Node) bool {
			return slices.ContainsFunc(c.found, func(f fact.Fact) bool { return f.Kind == c.parent.Kind && slices.Contains(f.Who, n) })
		})
	}},
}

func isWaiting(m moment, n trace.Node) bool { return m.proc(n).Waiting }
func statesCallTime(c *evidence) bool       { return c.Span == c.e.At.Sub(c.before.proc(c.who).Since) }
func lacksQuorum(c *evidence) bool          { return !isMajority(len(c.at.reach(c.who)), len(c.servers())) }

func renewedByLateHeartbeat(c *evidence) bool {
	return c.last(0, c.at.n, func(e *trace.Event) bool {
		isHeartbeat := e.Kind == trace.Recv && e.Msg.Class == trace.Ping && e.Peer == c.who && e.At == c.Time
		return isHeartbeat && e.At.Sub(c.events[e.Cause].At) >= 100*time.Millisecond && changesSession(e)
	}) != nil
}

func changesSession(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		s, ok := change.(*trace.SessionChange)
		return ok && s.New.Deadline > s.Old.Deadline
	})
}

// wasPrompted checks that the subject has received a notification or a request at the instant of the fact's event.
func wasPrompted(c *evidence) bool {
	e := c.last(0, c.e.N, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Node == c.who && (e.Msg.Class == trace.Notice || e.Msg.Class == trace.Request)
	})
	return e != nil && e.At == c.e.At
}

func repeatsUnanswered(c *evidence) bool {
	return slices.ContainsFunc(c.requests[c.who], func(x *exchange) bool {
		return x.sent < c.e.N && x.received > c.e.N && x.request.Op == c.e.Msg.Op && x.request.Path == c.e.Msg.Path
	})
}

func deletedItEarlier(c *evidence) bool {
	return slices.ContainsFunc(c.requests[c.who], func(x *exchange) bool {
		return x.sent < c.x.sent && x.served != never && x.request.Op == trace.Delete && x.request.Path == c.Path
	}) && wasDeleted(c)
}
