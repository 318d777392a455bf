package sim

import "lockstep/trace"

// How messages and timers get to their nodes, or get lost.

func (w *World) send(from, to trace.Node, m Message) int {
	w.seq++
	due := w.now.Add(w.opts.Latency)
	it := item{due: due, seq: w.seq, node: to, from: from, msg: m, cause: w.cause}
	it.tag = m.Tag() // a call inside the literal would make the compiler copy the item
	if it.tag.Op == trace.GetChildren && it.tag.Class == trace.Request {
		w.tally.listings++
	}
	n := w.record(trace.Send, from, to, &it)
	it.cause, it.beat = n, it.tag.Routine()
	it.deaf = w.hangingUp(&it)
	if w.plain {
		w.schedule(&it)
	} else {
		w.route(&it)
	}
	return n
}

func (w *World) setTimer(node trace.Node, due trace.Time, t Timer, background bool) {
	if due == trace.Forever {
		return
	}
	w.seq++
	w.schedule(&item{due: due, seq: w.seq, node: node, from: trace.NoNode, timer: t, cause: w.cause,
		life: w.nodes[node].birth, beat: background})
}

// stopTimer forgets a node's timer, if it is still to fire.
func (w *World) stopTimer(node trace.Node, t Timer) {
	var it item
	if w.remove(&it, func(it *item) bool { return it.msg == nil && it.node == node && it.timer == t }) {
		w.account(&it, -1)
	}
}

// schedule puts an item on the agenda.
func (w *World) schedule(it *item) {
	w.account(it, 1)
	w.push(it)
}

// perform lets an item happen. The time never goes back, even when a driver picks something
// that was due later.
func (w *World) perform(it *item) {
	w.now = max(w.now, it.due)
	w.account(it, -1)
	at := &w.nodes[it.node]
	if at.life == trace.Paused {
		at.parked = append(at.parked, *it)
		return
	}
	w.cause, w.began = it.cause, w.trace.Len()
	switch {
	case it.msg != nil && (at.life == trace.Crashed || it.deaf):
		w.lose(it)
		w.refuse(it)
	case it.msg != nil:
		w.notices(it)
		w.cause = w.record(trace.Recv, it.node, it.from, it)
		at.node.Recv(Place{w, it.node}, it.from, it.msg)
	case at.life == trace.Alive && at.birth == it.life:
		at.node.Fire(Place{w, it.node}, it.timer)
	}
}

// refuse lets a machine answer for a program that does not run: nobody listens.
func (w *World) refuse(it *item) {
	if conn, connects := it.connects(); connects && !it.deaf {
		w.send(it.node, it.from, Hangup{conn})
	}
}

// lose records that a message, which is on no agenda any more, never arrives.
func (w *World) lose(it *item) {
	w.notices(it)
	w.record(trace.Lost, it.node, it.from, it)
}

// notices ends what a hangup has begun, once it has arrived or is lost.
func (w *World) notices(it *item) {
	if it.tag.Class != trace.Hangup {
		return
	}
	if d := (direction{it.from, it.node}); w.closing[d] > 1 {
		w.closing[d]--
	} else {
		delete(w.closing, d)
	}
}

// hangingUp reports whether a message is for a connection that its receiver has closed, of which
// its sender has not heard yet. Then it never arrives. What opens a connection or closes one is
// no part of the old one.
func (w *World) hangingUp(it *item) bool {
	switch it.tag.Class {
	case trace.Hangup:
		w.closing[direction{it.from, it.node}]++
		return false
	case trace.Open:
		return false
	}
	return len(w.closing) > 0 && w.closing[direction{it.node, it.from}] > 0
}

// record puts what happens to a message into the trace.
func (w *World) record(kind trace.Kind, node, peer trace.Node, it *item) int {
	if !w.trace.Kept() && it.tag.Class != trace.Accessed {
		return w.trace.Message(kind, w.now, node, peer, it.tag)
	}
	return w.trace.Add(&trace.Event{At: w.now, Kind: kind, Node: node, Peer: peer, Cause: it.cause, Msg: it.msg.Describe()})
}

// account counts what is to come by itself: by = 1 when an item is on the agenda, −1 when it
// no longer is. What a paused node or a cut link holds back does not count: it comes only
// when somebody mends it.
func (w *World) account(it *item, by int) {
	if it.msg != nil {
		w.nodes[it.node].in += int32(by)
		w.nodes[it.from].out += int32(by)
	}
	switch {
	case it.beat:
	case it.msg == nil:
		w.pending += by
	default:
		w.inFlight += by
		switch {
		case it.tag.Class == trace.Peer:
			w.amongst += by
		case !it.tag.Class.Connects():
			w.busy += by
		}
	}
}
