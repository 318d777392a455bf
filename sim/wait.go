package sim

import (
	"slices"
	"time"

	"lockstep/trace"
)

// taskState is what the world knows of a task: it is blocked in a wait for these sources, or
// in a call to the library, or over.
type taskState struct {
	waits []uint32
	woken woken // the answer to its last wait, where there is no history
	pause pause // its last
}

// pause is a time after which a task tries again.
type pause struct {
	source   uint32 // 0: there is none
	from, to trace.Time
}

// TriesAgain reports whether somebody who runs has yet to try again what was last tried before a moment. It knows what
// comes of it so long after its pause.
func (w *World) TriesAgain(before trace.Time, after time.Duration) bool {
	for i := range w.nodes {
		p, ok := w.nodes[i].node.(*Proc)
		if !ok || w.nodes[i].life != trace.Alive {
			continue
		}
		for j := range p.tasks {
			if at := &p.tasks[j].pause; at.source != 0 && at.from < before && w.now <= at.to.Add(after) {
				return true
			}
		}
	}
	return false
}

type firedSource struct {
	id    uint32
	value Answer
}

// wait blocks a task until one of its sources fires, unless one has.
func (p *Proc) wait(task int, r *waitRequest) Answer {
	for i, id := range r.ids {
		if r.latched == i {
			return p.woken(task, id, nil)
		}
		at := slices.IndexFunc(p.fired, func(f firedSource) bool { return f.id == id })
		if at >= 0 {
			f := p.fired[at]
			if id&levelBit == 0 {
				p.fired = slices.Delete(p.fired, at, at+1)
			}
			return p.woken(task, f.id, f.value)
		}
	}
	p.tasks[task].waits = r.ids
	if s := p.traced(); task == 0 && s.CanWait() && !(s.Waiting && !p.woke && s.WaitOn == r.about) {
		p.woke = false
		p.EventBecause(p.Cause(), trace.Event{Kind: trace.Wait, Peer: trace.NoNode})
		p.Trace().SetWaiting(p.Node(), true, r.about)
	}
	return nil
}

// FireSource fires a source. The tasks that wait for it wake, of a token the first. If there is
// none, or if it stays fired while something is so, the next to wait for it does not block.
func (p *Proc) FireSource(id uint32, value Answer) {
	woken := false
	for i := range p.tasks {
		if t := &p.tasks[i]; slices.Contains(t.waits, id) {
			p.wake(i, firedSource{id, value})
			woken = true
			if id&tokenBit != 0 {
				return
			}
		}
	}
	level := id&levelBit != 0
	if level && p.isFired(id) {
		return
	}
	if level || !woken {
		p.fired = append(p.fired, firedSource{id, value})
	}
}

func (p *Proc) wake(task int, f firedSource) {
	p.tasks[task].waits = nil
	// Who only tries again after a pause is still waiting.
	if task == 0 && p.traced().Waiting && !isPause(f.id) {
		p.woke = true
		p.shows()
	}
	p.Answer(task, p.woken(task, f.id, f.value))
}

// shows tells the trace where the process is in its recipe, and that it waits no longer. Events of earlier steps stay as they were:
// if only time has passed, this belongs to what the process does next.
func (p *Proc) shows() {
	if p.Trace().Len() == p.w.began {
		return
	}
	if p.woke {
		p.woke = false
		p.Trace().SetWaiting(p.Node(), false, "")
	}
	if p.runtime != nil && p.Trace().Kept() {
		p.Trace().SetSpot(p.Node(), p.runtime.spot)
	}
}

// woken makes the answer to a wait. Where no history keeps it, one for each task is enough.
func (p *Proc) woken(task int, id uint32, value Answer) *woken {
	again := isPause(id) && !p.w.deliberate
	if p.w.opts.Histories {
		return &woken{id, value, again}
	}
	w := &p.tasks[task].woken
	*w = woken{id, value, again}
	return w
}

func (p *Proc) isFired(id uint32) bool {
	return slices.ContainsFunc(p.fired, func(f firedSource) bool { return f.id == id })
}

// Unfire takes a fired source back: what it told of is no longer so.
func (p *Proc) Unfire(id uint32) {
	p.fired = slices.DeleteFunc(p.fired, func(f firedSource) bool { return f.id == id })
}
