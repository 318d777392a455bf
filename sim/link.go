package sim

import (
	"lockstep/internal/splitmix"
	"lockstep/trace"
)

// A network holds the links between a world's nodes.
type network struct {
	opts           Options
	rand           splitmix.Rand // draws the jitter
	links          map[trace.LinkKey]*link
	pendingHangups map[direction]int // number of Hangup messages in flight in each direction
	fifo           bool              // there is no jitter and no link has had a fault, so messages stay in order
}

func newNetwork(o Options) network {
	return network{
		opts:           o,
		rand:           splitmix.New(o.Seed),
		links:          map[trace.LinkKey]*link{},
		pendingHangups: map[direction]int{},
		fifo:           o.Jitter == 0,
	}
}

// A link is the network path between two nodes. Like a TCP connection, it preserves message order in each direction,
// even if its latency changes.
type link struct {
	state       trace.Link
	dropRequest bool          // the next request is lost and breaks the connection
	dropReply   bool          // the next reply is lost and breaks the connection
	replyTo     string        // limits dropReply to one operation, unless it is ""
	lastArrival [2]trace.Time // latest arrival scheduled at each end, lower-numbered node first
	heldItems   []item        // messages held by a partition, which arrive after it heals, as with TCP
}

// triggersDrop reports whether a message triggers a pending DropRequest or DropReply fault. If so, it clears the fault
// on all links of the process, so that only one connection breaks.
func (w *World) triggersDrop(it *item, l *link) bool {
	process, flag := it.from, func(l *link) *bool { return &l.dropRequest }
	if it.tag.Class == trace.Reply {
		process, flag = it.node, func(l *link) *bool { return &l.dropReply }
	} else if it.tag.Class != trace.Request {
		return false
	}
	isOtherReply := it.tag.Class == trace.Reply && l.replyTo != "" && l.replyTo != it.tag.Op.String()
	if !*flag(l) || isOtherReply {
		return false
	}
	for key, l := range w.links {
		if key.A == process || key.B == process {
			*flag(l) = false
		}
	}
	return true
}

// link returns the link between two nodes, creating it if necessary. A new link takes account of the messages already
// in flight, so that later ones cannot overtake them.
func (w *World) link(a, b trace.Node) *link {
	key := trace.NewLinkKey(a, b)
	l := w.links[key]
	if l == nil {
		l = &link{}
		for _, it := range w.all() {
			if it.msg != nil && trace.NewLinkKey(it.node, it.from) == key {
				l.preserveOrder(it)
			}
		}
		w.links[key] = l
	}
	return l
}

// opensConn reports whether the message opens a connection, and returns the connection number.
func (it *item) opensConn() (conn int, ok bool) {
	if o, isOpener := it.msg.(Opener); isOpener {
		return o.Opens()
	}
	return 0, false
}

// preserveOrder delays a message as needed to keep it from overtaking those sent before it.
func (l *link) preserveOrder(it *item) {
	dir := 0
	if it.node > it.from {
		dir = 1
	}
	it.due = max(it.due, l.lastArrival[dir])
	l.lastArrival[dir] = it.due
}

// route schedules a message, applying jitter and any faults on its link.
func (w *World) route(it *item) {
	l := w.link(it.node, it.from)
	if l.state.Partitioned {
		if _, opens := it.opensConn(); opens { // a connection cannot be opened across a partition
			w.recordLoss(it)
			return
		}
		l.heldItems = append(l.heldItems, *it)
		return
	}
	if w.triggersDrop(it, l) {
		w.recordLoss(it)
		w.breakConnection(it.node, it.from)
		return
	}
	it.due += l.state.Delay
	if w.opts.Jitter > 0 {
		it.due += trace.Time(w.rand.Int63n(int64(w.opts.Jitter)))
	}
	l.preserveOrder(it)
	w.schedule(it)
}

// hangup closes a connection at node's end. It discards the messages in flight to node and sends the peer a [Hangup].
func (w *World) hangup(node trace.Node, c Connection) {
	w.drop(node, c.Peer)
	w.send(node, c.Peer, Hangup{c.Conn})
}

// connection returns the number of node's connection to peer, or 0 if it has none.
func (w *World) connection(node, peer trace.Node) int {
	if c, ok := w.nodes[node].node.(connLister); ok {
		for _, c := range c.Connections() {
			if c.Peer == peer {
				return c.Conn
			}
		}
	}
	return 0
}

// breakConnection resets a connection. Messages in flight are lost, and both ends receive a [Hangup].
func (w *World) breakConnection(a, b trace.Node) {
	conn := max(w.connection(a, b), w.connection(b, a)) // one end may have closed it already
	w.drop(a, b)
	w.drop(b, a)
	w.send(a, b, Hangup{conn})
	w.send(b, a, Hangup{conn})
}

// drop discards the messages in flight from sender to receiver, including those held by a partition.
func (w *World) drop(receiver, sender trace.Node) {
	matches := func(it *item) bool { return it.msg != nil && it.node == receiver && it.from == sender }
	if w.nodes[receiver].inbound > 0 && w.nodes[sender].outbound > 0 { // avoid scanning the agenda when nothing can match
		for _, it := range w.take(matches) {
			w.updateCounts(&it, -1)
			w.recordLoss(&it)
		}
	}
	if l := w.links[trace.NewLinkKey(receiver, sender)]; l != nil {
		kept := l.heldItems[:0:0]
		for _, it := range l.heldItems {
			if matches(&it) {
				w.recordLoss(&it)
			} else {
				kept = append(kept, it)
			}
		}
		l.heldItems = kept
	}
}

// cut partitions two nodes. Messages in flight are held, except connection attempts, which are lost.
func (w *World) cut(a, b trace.Node) {
	l := w.link(a, b)
	if l.state.Partitioned {
		return
	}
	l.state.Partitioned = true
	key := trace.NewLinkKey(a, b)
	for _, it := range w.take(func(it *item) bool { return it.msg != nil && trace.NewLinkKey(it.node, it.from) == key }) {
		w.updateCounts(&it, -1)
		if _, opens := it.opensConn(); opens {
			w.recordLoss(&it)
		} else {
			l.heldItems = append(l.heldItems, it)
		}
	}
	w.trace.SetLink(key, l.state)
}

// heal ends a partition and resends the held messages in order.
func (w *World) heal(a, b trace.Node) {
	l := w.link(a, b)
	if !l.state.Partitioned {
		return
	}
	l.state.Partitioned = false
	w.trace.SetLink(trace.NewLinkKey(a, b), l.state)
	held := l.heldItems
	l.heldItems = nil
	for _, it := range held {
		it.due = w.now.Add(w.opts.Latency)
		w.route(&it)
	}
}

// A direction is an ordered pair of nodes.
type direction struct{ from, to trace.Node }
