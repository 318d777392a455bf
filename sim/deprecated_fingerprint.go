package sim

import "lockstep/trace"

// Fingerprints are kept for compatibility. No Lockstep command uses them: the checker has its own model of the state.

// Fingerprint returns a hash of the world's state. Worlds with equal fingerprints behave alike, barring hash
// collisions. Sequence and event numbers are omitted. It is kept for compatibility.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (w *World) Fingerprint() uint64 {
	h := NewHash()
	h.now = w.now
	w.rand.Fingerprint(h)
	for i := range w.nodes {
		n := &w.nodes[i]
		h.Uint(uint64(n.life))
		h.Int(int64(n.clockOffset))
		n.node.Fingerprint(h)
		for j := range n.parkedItems {
			w.hashItem(h, &n.parkedItems[j])
		}
	}
	for _, it := range w.all() {
		w.hashItem(h, it)
	}
	for a := range w.nodes {
		for b := a + 1; b < len(w.nodes); b++ {
			if l := w.links[trace.LinkKey{A: trace.Node(a), B: trace.Node(b)}]; l != nil {
				h.Int(int64(a))
				h.Int(int64(b))
				l.fingerprint(h, w)
			}
		}
	}
	return h.Sum()
}

func (w *World) hashItem(h *Hash, it *item) {
	h.Time(it.due)
	h.Int(int64(it.node))
	h.Int(int64(it.from))
	if it.msg != nil {
		h.Bool(it.connClosed)
		it.msg.Fingerprint(h)
		return
	}
	h.Int(int64(it.timer.Kind))
	h.Int(it.timer.Arg)
	h.Bool(it.incarnation == w.nodes[it.node].incarnation)
}

// Fingerprint implements [Message].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (r *Request) Fingerprint(h *Hash) {
	h.Int(int64(r.Conn))
	h.Bool(r.First)
	r.Message.Fingerprint(h)
}

// Fingerprint implements [Message].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (r *Response) Fingerprint(h *Hash) {
	h.Int(int64(r.Conn))
	r.Message.Fingerprint(h)
}

// Fingerprint implements [Message].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (m *Push) Fingerprint(h *Hash) {
	h.Int(int64(m.Conn))
	h.String(m.Topic)
	m.Message.Fingerprint(h)
}

func (a rpcFailure) Fingerprint(h *Hash) { h.Bool(a.timedOut) }

func (c *rpcConn) fingerprint(h *Hash) {
	h.Int(int64(c.peer))
	h.Int(int64(c.conn))
	h.Bool(c.established)
	for _, a := range c.pending {
		h.Int(int64(a.task))
	}
	for _, t := range c.subscriptions {
		h.String(t.topic)
	}
}

func (l *link) fingerprint(h *Hash, w *World) {
	h.Bool(l.state.Cut)
	h.Int(int64(l.state.Delay))
	h.Bool(l.dropRequest)
	h.Bool(l.dropReply)
	for i := range l.heldItems {
		w.hashItem(h, &l.heldItems[i])
	}
}

// Fingerprint implements [Message].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (m Hangup) Fingerprint(h *Hash) {
	h.String("hangup")
	h.Int(int64(m.Conn))
}

// Fingerprint adds the process's state to h. The history of answers stands in for the state of the program.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (p *Proc) Fingerprint(h *Hash) {
	h.Uint(p.historyHash.Sum())
	h.Int(int64(len(p.firedSources)))
	for _, f := range p.firedSources {
		h.Uint(uint64(f.id))
		if f.value != nil {
			f.value.Fingerprint(h)
		}
	}
	for i := range p.conns {
		p.conns[i].fingerprint(h)
	}
	p.lib.Fingerprint(h)
}

func (noLibrary) Fingerprint(*Hash) {}

// Fingerprint adds the generator's state to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (r *Rand) Fingerprint(h *Hash) { h.Uint(r.state) }

func (emptyAnswer) Fingerprint(h *Hash) { h.Uint(0) }

func (n intAnswer) Fingerprint(h *Hash) { h.Int(int64(n)) }

func (a boolAnswer) Fingerprint(h *Hash) { h.Bool(bool(a)) }

func (w *waitResult) Fingerprint(h *Hash) {
	h.Uint(uint64(w.id))
	if w.value != nil {
		w.value.Fingerprint(h)
	}
}
