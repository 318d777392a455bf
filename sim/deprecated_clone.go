package sim

import (
	"fmt"
	"maps"
	"slices"

	"lockstep/sim/slab"
	"lockstep/trace"
)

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
