package sim

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"lockstep/sim/slab"
	"lockstep/trace"
)

// Deprecated: Use [ErrConnectionLost].
var ErrHungUp = ErrConnectionLost

// Deprecated: Use [ErrTimeout].
var ErrSilence = ErrTimeout

// Deprecated: Use [Disconnected].
var Gone = Disconnected

// Deprecated: Use [Request].
type Question = Request

// Deprecated: Use [Response].
type Answered = Response

// Deprecated: Use [TimerLabeler].
type Teller = TimerLabeler

// Deprecated: Use [FaultHandler].
type Sufferer = FaultHandler

// Deprecated: Use [Runtime.Request].
func (r *Runtime) Ask(to trace.Node, m Message, timeout time.Duration) (Message, error) {
	return r.Request(to, m, timeout)
}

// Deprecated: Use [Place.FiredManually].
func (p Place) Deliberate() bool { return p.FiredManually() }

// Deprecated: Use [World.Err].
func (w *World) Broken() error { return w.Err() }

// Deprecated: Use [Place.SetCause].
func (p Place) Because(event int) { p.SetCause(event) }

// Deprecated: Use [Place.EventWithCause].
func (p Place) EventBecause(cause int, e trace.Event) int { return p.EventWithCause(cause, e) }

// Deprecated: Use [World.RetryPending].
func (w *World) TriesAgain(before trace.Time, window time.Duration) bool {
	return w.RetryPending(before, window)
}

// Deprecated: Use [World.HasPendingOrder].
func (w *World) Ordered(id trace.Node) bool { return w.HasPendingOrder(id) }

// Deprecated: Use [Runtime.KeepsHistory].
func (r *Runtime) Remembered() bool { return r.KeepsHistory() }

// Cloning is kept for compatibility. No Lockstep command uses it; to branch a run, Lockstep replays it from the start.

// Clone returns an independent world with the same history and the same possible futures. It panics unless
// [Options.Histories] is set. It is kept for compatibility.
//
// Deprecated: To branch a run, replay it from the start.
func (w *World) Clone() *World {
	if !w.opts.Histories {
		panic("sim: a world without histories cannot be cloned")
	}
	c := *w
	c.trace = w.trace.Clone()
	c.sources = slab.Of[Source]{}
	c.agenda = w.agenda.clone()
	c.nodes = make([]nodeState, len(w.nodes))
	for i, n := range w.nodes {
		n.node = n.node.Clone()
		if p, ok := n.node.(*Proc); ok {
			p.Place = Place{&c, trace.Node(i)}
		}
		n.parkedItems = append([]item(nil), n.parkedItems...)
		c.nodes[i] = n
	}
	c.pendingHangups = maps.Clone(w.pendingHangups)
	c.links = make(map[trace.LinkKey]*link, len(w.links))
	for key, l := range w.links {
		c.links[key] = l.clone()
	}
	return &c
}

func (a *agenda) clone() agenda {
	c := agenda{messages: a.messages.clone(), heap: slices.Clone(a.heap), front: a.front}
	for i := range a.timerQueues {
		c.timerQueues[i] = a.timerQueues[i].clone()
	}
	return c
}

func (c *rpcConn) clone() rpcConn {
	dup := *c
	dup.pending, dup.subscriptions = slices.Clone(c.pending), slices.Clone(c.subscriptions)
	return dup
}

func (l *link) clone() *link {
	c := *l
	c.heldItems = slices.Clone(l.heldItems)
	return &c
}

// Clone copies the process except for its coroutines, which the copy recreates by replay when it first runs.
//
// Deprecated: To branch a run, replay it from the start.
func (p *Proc) Clone() Node {
	c := *p
	c.lib = p.lib.Clone()
	c.tasks = slices.Clone(p.tasks)
	c.ready = slices.Clone(p.ready)
	c.firedSources = slices.Clone(p.firedSources)
	c.history = slices.Clip(p.history)
	c.conns = nil
	for i := range p.conns {
		c.conns = append(c.conns, p.conns[i].clone())
	}
	c.runtime = nil
	return &c
}

// recordAnswer appends an answer to the process's history and adds it to the history's hash.
func (p *Proc) recordAnswer(t taskAnswer) {
	p.history = append(p.history, t)
	p.historyHash.Int(int64(t.task))
	t.answer.Fingerprint(&p.historyHash)
}

// replayHistory recreates a clone's coroutines by replaying the recorded answers.
func (p *Proc) replayHistory() {
	p.runtime = newRuntime(p)
	for i, t := range p.history {
		if t.task >= len(p.runtime.tasks) {
			panic(fmt.Sprintf("sim: %s is not a function of its answers: replay made %d tasks, answer %d is for task %d",
				p.Trace().Name(p.Node()), len(p.runtime.tasks), i, t.task))
		}
		p.runtime.switchTo(t).next()
	}
}

func (noLibrary) Clone() Library { return noLibrary{} }

func (r *ring) clone() ring { return ring{slices.Clone(r.items), r.first, r.size} }

// KeepsHistory reports whether [Options.Histories] is set. If it is not, requests and answers may be reused once they
// have been read.
//
// Deprecated: To branch a run, replay it from the start.
func (r *Runtime) KeepsHistory() bool { return r.proc.world.opts.Histories }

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

// Alone is an immutable snapshot of one node between steps, outside any world. It lets a state search compute each
// node's transitions once and combine the results into worlds.
//
// The checker has its own model and does not use Alone, which is kept for compatibility.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
type Alone struct {
	Node        Node
	Shown       trace.Proc // the node's state in the trace
	Now         trace.Time // current time, which a step does not advance
	Timers      []Timer    // pending timers in due order, excluding stale ones
	uniqueCount int64
}

// Sent is a message that a node sent during [Alone.Step].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
type Sent struct {
	To      trace.Node
	Message Message
}

// Step calls the function do on a copy of the node, in a temporary world in which the other nodes are inert. It returns
// the resulting snapshot and the messages that the node sent.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (a Alone) Step(nodes []trace.NodeInfo, id trace.Node, do func(*World, Place)) (Alone, []Sent, error) {
	w := New(trace.New(false), Options{Histories: true})
	w.now = a.Now
	for _, n := range nodes {
		w.Add(n.Name, n.Role, nil)
	}
	state := &w.nodes[id]
	state.node, state.started, state.uniqueCount = a.Node.Clone(), true, a.uniqueCount
	p, isProc := state.node.(*Proc)
	if isProc {
		p.Place = Place{w, id}
		defer func() {
			p.close()
			p.Place = Place{}
		}()
	}
	w.trace.SetProc(id, a.Shown)
	for _, t := range a.Timers {
		w.setTimer(id, 0, t, true)
	}
	do(w, Place{w, id})
	next := Alone{Node: state.node, Now: a.Now, Shown: w.trace.Head().Procs[id], uniqueCount: state.uniqueCount}
	var sent []Sent
	for _, it := range w.all() {
		if it.msg != nil {
			sent = append(sent, Sent{it.node, it.msg})
		} else if w.timerLabel(id, it.timer) != Stale {
			next.Timers = append(next.Timers, it.timer)
		}
	}
	return next, sent, w.err
}

// Fingerprint adds the snapshot's state to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (a *Alone) Fingerprint(h *Hash) {
	a.Node.Fingerprint(h)
	h.Int(a.uniqueCount)
	h.Int(int64(a.Now))
	for _, t := range a.Timers {
		h.Int(int64(t.Kind))
		h.Int(t.Arg)
	}
	h.Int(int64(a.Shown.Phase))
	h.Int(int64(a.Shown.View))
	h.String(string(a.Shown.Holds))
}

// Awaits reports whether a task of the process is waiting for the named order. It is kept for compatibility; see
// [World.AwaitsOrder].
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (p *Proc) Awaits(order string) bool {
	for i := range p.tasks {
		if slices.Contains(p.tasks[i].waits, orderID(order)) {
			return true
		}
	}
	return false
}
