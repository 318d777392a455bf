package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

func (b *builder) addLinks() {
	for key, link := range b.state.Links {
		switch {
		case link.Partitioned:
			b.Links = append(b.Links, Link{key.A, key.B, true, msg.T("partitioned")})
		case link.Delay > 0:
			b.Links = append(b.Links, Link{key.A, key.B, false, msg.T("delayed", "time", story.Duration(link.Delay.Sub(0)))})
		}
	}
	slices.SortFunc(b.Links, func(x, y Link) int { return cmp.Or(cmp.Compare(x.A, y.A), cmp.Compare(x.B, y.B)) })
}

// addConnections adds a connection from each client to the servers that it uses, and from each master or leader to the
// servers that replicate it.
func (b *builder) addConnections() {
	for _, n := range b.clients {
		for _, server := range b.serversUsedBy(n) {
			b.Connections = append(b.Connections, Connection{From: n, To: server, Broken: b.isConnectionDead(n, server)})
		}
	}
	for _, n := range b.view.Servers().Nodes {
		d := b.state.ServerRoles[n]
		replicates := d.Kind == trace.Replica || d.Kind == trace.Following
		if replicates && d.Of != trace.NoNode {
			bothRun := b.state.Procs[n].Health == trace.Alive && b.state.Procs[d.Of].Health == trace.Alive
			broken := !bothRun || b.isCut(n, d.Of)
			b.Connections = append(b.Connections, Connection{From: d.Of, To: n, Replicates: true, Broken: broken})
		}
	}
}

// isConnectionDead reports whether either end of a connection has crashed, or the client has lost the connection or its
// session.
func (b *builder) isConnectionDead(client, server trace.Node) bool {
	p := b.state.Procs[client]
	if p.Health == trace.Crashed || b.state.Procs[server].Health == trace.Crashed {
		return true
	}
	condition := b.statuses[client].Condition
	return condition == status.Disconnected || b.Clients[b.column[client]].Expired
}

// serversUsedBy returns the only server, all the independent masters, or else the server that client n last contacted.
func (b *builder) serversUsedBy(n trace.Node) []trace.Node {
	if servers := b.view.Servers().Nodes; len(servers) == 1 {
		return servers
	}
	if b.isPastIndex() {
		return nil
	}
	for _, c := range slices.Backward(b.contacts[n]) {
		if c.event >= b.cursor.N() || b.state.ServerRoles[c.server].Kind == trace.Sentinel {
			continue
		}
		if masters := view.Masters(b.state); len(masters) > 1 {
			return masters
		}
		return []trace.Node{c.server}
	}
	return nil
}

func (b *builder) isCut(x, y trace.Node) bool {
	return b.state.Links[trace.NewLinkKey(x, y)].Partitioned
}

// addMessages adds the messages in flight.
func (b *builder) addMessages() {
	for _, e := range b.inFlight {
		m := Message{From: e.Node, To: e.Peer, Blocked: b.isCut(e.Node, e.Peer)}
		switch e.Msg.Class {
		case trace.Notice:
			m.Label = msg.T("message.notification")
			m.Notification = true
			recipient := b.statuses[e.Peer]
			canReceive := recipient.Condition == status.Healthy && recipient.Kind != status.Crashed
			if b.isSuperseded(e) { // an arrow would suggest that the latest write has fired a watch
				m.Label = msg.T("message.superseded")
			} else if canReceive && !m.Blocked { // it counts as notified before the message arrives
				b.notify(e.Peer, &e.Msg)
			}
		case trace.Reply, trace.Accessed:
			confirmsDeletion := e.Msg.Op == trace.Delete && e.Msg.Err == ""
			networkIsHealthy := len(b.Links) == 0
			m.Routine = confirmsDeletion && networkIsHealthy
			m.Label = msg.T("message.reply")
			if b.isOutdated(&e.Msg, b.cursor.N()) {
				m.Label = msg.T("message.stale")
			}
			if b.isHeldUp(&e) {
				m.Detail = withPayload(m.Label, &e.Msg)
			}
		case trace.Request:
			m.Label = operationName(&e.Msg)
			if b.isOutdated(&e.Msg, b.cursor.N()) {
				m.Label += " " + story.ShortName(e.Msg.Path)
			}
		case trace.Access:
			m.Label = describeAccess(&e.Msg)
			m.Detail = describeFencedAccess(&e.Msg, noToken) // the account has yet to compare it
		case trace.Peer:
			m.Label = peerLabel(&e.Msg)
			m.Stage = b.replication.isWriteStage(&e.Msg)
		default:
			continue
		}
		m.Decisive = m.Stage || b.replication.isWriteRequest(&e.Msg) || b.isDecisive(&e)
		b.Messages = append(b.Messages, m)
	}
}

// isDecisive reports whether a fault holds up a message, or the run has changed since it was sent.
func (b *builder) isDecisive(send *trace.Event) bool {
	switch {
	case send.Msg.Class == trace.Peer: // a vote may be old or go to a crashed server, and still change nothing
		link := b.state.Links[trace.NewLinkKey(send.Node, send.Peer)]
		return link.Partitioned || link.Delay > 0
	case b.isHeldUp(send), b.isOutdated(&send.Msg, b.cursor.N()):
		return true
	case send.Msg.Class == trace.Notice:
		return b.isSuperseded(*send)
	}
	return b.hasCrashed(send.Node) || b.hasCrashed(send.Peer)
}

func (b *builder) hasCrashed(n trace.Node) bool { return b.state.Procs[n].Health == trace.Crashed }

// isHeldUp reports whether a fault keeps a message from its recipient, so that its contents can become outdated.
func (b *builder) isHeldUp(send *trace.Event) bool {
	link := b.state.Links[trace.NewLinkKey(send.Node, send.Peer)]
	column, isClient := b.column[send.Peer]
	isPaused := isClient && b.Clients[column].Paused
	return link.Partitioned || link.Delay > 0 || isPaused || b.now.Sub(send.At) >= lateAfter
}

// peerLabel returns the label of a message between servers.
func peerLabel(m *trace.Msg) string {
	if m.Op == trace.Vote {
		return ElectionLabel()
	}
	if key, isStage := stageLabels[m.Op]; isStage {
		return storedText.T(key)
	}
	return msg.T("message.peer")
}

var lostLabels = map[trace.Class]string{
	trace.Request: "message.lost.request",
	trace.Reply:   "message.lost.reply",
	trace.Notice:  "message.lost.notification",
}

// addLost adds the lock's messages that were lost in the step, so that they are visible without animation. The step
// starts at the event numbered from. It omits those that a crashed client has taken with it, which would look like a second fault.
func (b *builder) addLost(from int) {
	for n := max(from, b.cursor.N()-maxLookBackEvents); n < b.cursor.N(); n++ {
		if e := b.cursor.At(n); e.Kind == trace.Lost && e.Msg.Class.IsLockTraffic() && !b.isLostInCrash(&e) {
			label := msg.T(lostLabels[e.Msg.Class])
			b.Lost = append(b.Lost, Message{From: e.Peer, To: e.Node, Label: label, Detail: withPayload(label, &e.Msg)})
		}
	}
	b.Lost = slices.Compact(b.Lost)
}

// isLostInCrash reports whether the client of a lost message had crashed by then, and is still down.
func (b *builder) isLostInCrash(lost *trace.Event) bool {
	client := lost.Node
	if lost.Msg.Class == trace.Request {
		client = lost.Peer
	}
	if b.state.Procs[client].Health != trace.Crashed {
		return false
	}
	for n := lost.N; n < b.cursor.N(); n++ {
		if e := b.cursor.At(n); e.Kind == trace.Fault && e.Fault == fault.Crash && e.Node == client {
			return false
		}
	}
	return true
}

// ElectionLabel returns the label of the votes between servers.
func ElectionLabel() string { return msg.T("message.election") }
