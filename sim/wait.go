package sim

import (
	"slices"
	"time"

	"lockstep/trace"
)

// taskState is the simulator's record of a task. The waits field holds the IDs of the sources that the task is waiting
// for. It is empty unless the task is blocked in [Runtime.Wait].
type taskState struct {
	waits  []uint32
	result waitResult // reused for each wait's result
	pause  pause      // most recent pause
}

// A pause is the interval for which a task sleeps before it retries.
type pause struct {
	source     uint32 // ID of the source that ends the pause; 0 if there is no pause
	start, end trace.Time
}

// RetryPending reports whether any running process is in the middle of a retry. A retry lasts from the start of its
// pause until the given window has elapsed after the end of the pause. Only pauses that began before the given time are
// considered.
func (w *World) RetryPending(before trace.Time, window time.Duration) bool {
	for i := range w.nodes {
		p, ok := w.nodes[i].node.(*Proc)
		if !ok || w.nodes[i].health != trace.Alive {
			continue
		}
		for j := range p.tasks {
			if last := &p.tasks[j].pause; last.source != 0 && last.start < before && w.now <= last.end.Add(window) {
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

// wait returns the result for the first source in r that has already fired. If there is none, it marks the task as
// waiting and returns nil.
func (p *Proc) wait(task int, r *waitRequest) Answer {
	for i, id := range r.ids {
		if r.firedLatch == i {
			return p.newWaitResult(task, id, nil)
		}
		pos := slices.IndexFunc(p.firedSources, func(f firedSource) bool { return f.id == id })
		if pos >= 0 {
			f := p.firedSources[pos]
			if id&levelBit == 0 {
				p.firedSources = slices.Delete(p.firedSources, pos, pos+1)
			}
			return p.newWaitResult(task, f.id, f.value)
		}
	}
	p.tasks[task].waits = r.ids
	if s := p.traceState(); task == 0 && s.CanWait() && !(s.Waiting && !p.wakePending && s.WaitOn == r.path) {
		p.wakePending = false
		p.EventWithCause(p.Cause(), trace.Event{Kind: trace.Wait, Peer: trace.NoNode})
		p.Trace().SetWaiting(p.Node(), true, r.path)
	}
	return nil
}

// FireSource fires a source and wakes the tasks that wait for it; a [Token] wakes only the first. If no task is
// waiting, or the source is a [Level], the firing is saved for a later wait.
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
		p.firedSources = append(p.firedSources, firedSource{id, value})
	}
}

func (p *Proc) wake(task int, f firedSource) {
	p.tasks[task].waits = nil
	// A task that wakes only to retry after a pause still counts as waiting.
	if task == 0 && p.traceState().Waiting && !isPause(f.id) {
		p.wakePending = true
		p.syncTrace()
	}
	p.Answer(task, p.newWaitResult(task, f.id, f.value))
}

// syncTrace updates the process's entry in the trace. It records the source position and, if a wait has ended, clears
// the waiting flag. It does nothing until the current step has produced an event, because the changes would otherwise
// be attached to an event of an earlier step. In that case, a later call records them.
func (p *Proc) syncTrace() {
	if p.Trace().Len() == p.world.stepStart {
		return
	}
	if p.wakePending {
		p.wakePending = false
		p.Trace().SetWaiting(p.Node(), false, "")
	}
	if p.runtime != nil && p.Trace().Kept() {
		p.Trace().SetSourcePos(p.Node(), p.runtime.pos)
	}
}

// newWaitResult returns the answer to a wait. It reuses one value per task.
func (p *Proc) newWaitResult(task int, id uint32, value Answer) *waitResult {
	isRetry := isPause(id) && !p.world.manualFire
	w := &p.tasks[task].result
	*w = waitResult{id, value, isRetry}
	return w
}

func (p *Proc) isFired(id uint32) bool {
	return slices.ContainsFunc(p.firedSources, func(f firedSource) bool { return f.id == id })
}

// Unfire discards the saved firings of a source, for example because its condition no longer holds.
func (p *Proc) Unfire(id uint32) {
	p.firedSources = slices.DeleteFunc(p.firedSources, func(f firedSource) bool { return f.id == id })
}
