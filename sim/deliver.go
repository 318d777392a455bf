package sim

import "lockstep/trace"

// This file implements the life cycle of messages and timers: send and setTimer put them on the agenda, and perform
// delivers them. Faulty links are handled in link.go.

// send sends a message and returns the number of its Send event.
func (w *World) send(from, to trace.Node, m Message) int {
	w.seq++
	due := w.now.Add(w.opts.Latency)
	it := item{due: due, seq: w.seq, node: to, from: from, msg: m, cause: w.cause}
	it.tag = m.Tag() // set separately, because a call inside the literal would copy the item
	if it.tag.Op == trace.GetChildren && it.tag.Class == trace.Request {
		w.stats.listings++
	}
	if w.stats.znodes.scannedItems > 0 {
		w.countZnodes(from, m)
	}
	n := w.record(trace.Send, from, to, &it)
	it.cause, it.background = n, it.tag.Routine()
	it.connClosed = w.trackClose(&it)
	if w.fifo {
		w.schedule(&it)
	} else {
		w.route(&it)
	}
	return n
}

// setTimer schedules a timer for the node, unless due is [trace.Forever]. A background timer does not keep a run from
// ending.
func (w *World) setTimer(node trace.Node, due trace.Time, t Timer, background bool) {
	if due == trace.Forever {
		return
	}
	w.seq++
	w.schedule(&item{due: due, seq: w.seq, node: node, from: trace.NoNode, timer: t, cause: w.cause,
		incarnation: w.nodes[node].incarnation, background: background})
}

// stopTimer cancels a node's timer if it has not fired yet.
func (w *World) stopTimer(node trace.Node, t Timer) {
	var it item
	if w.remove(&it, func(it *item) bool { return it.msg == nil && it.node == node && it.timer == t }) {
		w.updateCounts(&it, -1)
	}
}

// schedule adds an item to the agenda.
func (w *World) schedule(it *item) {
	w.updateCounts(it, 1)
	w.push(it)
}

// perform delivers a message or fires a timer that has been removed from the agenda. If the node is paused, the item is
// parked until the node resumes. If it has crashed, the item is lost. The clock never moves backwards, so an item runs
// late if a driver has already chosen a later one.
func (w *World) perform(it *item) {
	w.now = max(w.now, it.due)
	w.updateCounts(it, -1)
	n := &w.nodes[it.node]
	if n.health == trace.Paused {
		n.parkedItems = append(n.parkedItems, *it)
		return
	}
	w.cause, w.stepStart = it.cause, w.trace.Len()
	switch {
	case it.msg != nil && (n.health == trace.Crashed || it.connClosed):
		w.recordLoss(it)
		w.refuse(it)
	case it.msg != nil:
		w.finishHangup(it)
		w.cause = w.record(trace.Recv, it.node, it.from, it)
		n.node.Recv(Handle{w, it.node}, it.from, it.msg)
	case n.health == trace.Alive && n.incarnation == it.incarnation:
		n.node.Fire(Handle{w, it.node}, it.timer)
	}
}

// refuse answers a connection attempt to a crashed node with a [Hangup], as its operating system would. It ignores
// other messages.
func (w *World) refuse(it *item) {
	if conn, connects := it.opensConn(); connects && !it.connClosed {
		w.send(it.node, it.from, Hangup{conn})
	}
}

// recordLoss records the loss of a message. The caller must already have removed it from the agenda.
func (w *World) recordLoss(it *item) {
	w.finishHangup(it)
	w.record(trace.Lost, it.node, it.from, it)
}

// finishHangup removes a [Hangup] from w.pendingHangups once it has been delivered or lost. It ignores other messages.
func (w *World) finishHangup(it *item) {
	if it.tag.Class != trace.Hangup {
		return
	}
	if d := (direction{it.from, it.node}); w.pendingHangups[d] > 1 {
		w.pendingHangups[d]--
	} else {
		delete(w.pendingHangups, d)
	}
}

// trackClose keeps track of closed connections as messages are sent. If the message is a [Hangup], trackClose counts it
// in w.pendingHangups and returns false. Otherwise it returns true if the message will be lost, because the receiver
// has closed the connection and its Hangup is still in flight. A message that opens a new connection is never lost in
// this way.
func (w *World) trackClose(it *item) bool {
	switch it.tag.Class {
	case trace.Hangup:
		w.pendingHangups[direction{it.from, it.node}]++
		return false
	case trace.Open:
		return false
	}
	return len(w.pendingHangups) > 0 && w.pendingHangups[direction{it.node, it.from}] > 0
}

// record adds a Send, Recv or Lost event for a message to the trace, and returns the event's number.
func (w *World) record(kind trace.EventKind, node, peer trace.Node, it *item) int {
	if !w.trace.Kept() && it.tag.Class != trace.Accessed {
		return w.trace.Message(kind, w.now, node, peer, it.tag)
	}
	return w.trace.Add(&trace.Event{At: w.now, Kind: kind, Node: node, Peer: peer, Cause: it.cause, Msg: it.msg.Describe()})
}

// updateCounts maintains the counters of pending messages and timers. delta is 1 when the item joins the agenda and -1
// when it leaves. Items held by a paused node or a partitioned link are not counted, because they cannot run until that
// fault ends.
func (w *World) updateCounts(it *item, delta int) {
	if it.msg != nil {
		w.nodes[it.node].inbound += int32(delta)
		w.nodes[it.from].outbound += int32(delta)
	}
	switch {
	case it.background:
	case it.msg == nil:
		w.pendingTimers += delta
	default:
		w.inFlight += delta
		switch {
		case it.tag.Class == trace.Peer:
			w.peerInFlight += delta
		case !it.tag.Class.ManagesConnection():
			w.clientInFlight += delta
		}
	}
}
