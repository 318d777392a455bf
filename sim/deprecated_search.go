package sim

import (
	"slices"

	"lockstep/trace"
)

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
