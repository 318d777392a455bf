package history

import "lockstep/trace"

// A QueuedRequest is a request that a client library kept during an outage, and sent afterwards.
type QueuedRequest struct {
	At       trace.Time // when it was sent
	Client   string
	Attempts int // to reconnect, while the request waited
}

// FindQueuedRequest returns the first request that has waited for more attempts to reconnect than there are servers. It
// returns nil if there is none, or if the trace does not keep its events.
func FindQueuedRequest(t *trace.Trace, servers int) *QueuedRequest {
	if !t.Kept() || !hasDisconnection(t) { // most runs need not be read
		return nil
	}
	attempts := map[trace.Node]int{} // to reconnect, since the client's code last moved on
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		for line := range trace.ChangesOf[*trace.SourcePosChange](e.Changes) { // a queued request has no event until it is sent
			delete(attempts, line.Node)
		}
		if e.Kind != trace.Send {
			continue
		}
		switch n := attempts[e.Node]; {
		case !awaitsServer(c.State().Procs[e.Node]):
			delete(attempts, e.Node)
		case e.Msg.Class == trace.Open:
			attempts[e.Node]++
		case e.Msg.Class == trace.Request && n > servers:
			return &QueuedRequest{At: e.At, Client: t.Name(e.Node), Attempts: n}
		case e.Msg.Class == trace.Request, e.Msg.Class.Heartbeat(): // the queue is empty
			delete(attempts, e.Node)
		}
	}
	return nil
}

// awaitsServer reports whether a client is in its lock's code, and does not wait for a notification.
func awaitsServer(client trace.Proc) bool {
	isInLockCode := client.Phase == trace.Acquiring || client.Phase == trace.Releasing
	return isInLockCode && !client.Waiting
}
