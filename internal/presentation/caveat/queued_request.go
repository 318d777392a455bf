package caveat

import (
	"lockstep/internal/analysis/history"
	"lockstep/scenarios"
	"lockstep/trace"
)

// describeQueuedRequest names the first request that has waited in an outage that is too long for go-zookeeper. That
// library fails its unsent requests whenever it has tried every server. The result is "" if there is no such request, and for
// an unchanged lesson, whose text says what its clients do.
func describeQueuedRequest(rec *scenarios.Recording) string {
	t := rec.Trace
	isLesson := rec.Plan.Scenario.Lesson() != "" && !rec.Result.Diverged()
	if isLesson || rec.Real() || !hasSessions(rec.Plan) || !t.Kept() || !history.HasDisconnection(t) {
		return ""
	}
	attempts := map[trace.Node]int{} // to reconnect, since the client's code last moved on
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		for _, change := range e.Changes {
			if line, ok := change.(*trace.SpotChange); ok { // a queued request has no event until it is sent
				delete(attempts, line.Node)
			}
		}
		if e.Kind != trace.Send {
			continue
		}
		switch n := attempts[e.Node]; {
		case !awaitsServer(c.State().Procs[e.Node]):
			delete(attempts, e.Node)
		case e.Msg.Class == trace.Open:
			attempts[e.Node]++
		case e.Msg.Class == trace.Request && n > rec.Plan.World.Servers:
			return messages.T("queued-request", "client", t.Name(e.Node), "n", n, "time", e.At.String())
		case e.Msg.Class == trace.Request, e.Msg.Class.Heartbeat(): // the queue is empty
			delete(attempts, e.Node)
		}
	}
	return ""
}

// awaitsServer reports whether a client is in its lock's code, and does not wait for a notification.
func awaitsServer(client trace.Proc) bool {
	isInLockCode := client.Phase == trace.Acquiring || client.Phase == trace.Releasing
	return isInLockCode && !client.Waiting
}
