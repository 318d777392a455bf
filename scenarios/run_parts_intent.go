package scenarios

import (
	"slices"
	"time"

	"lockstep/internal/analysis/partjudge"
	"lockstep/trace/fault"
)

// A script does not declare what a part is meant to test. This file reads that from the order of its steps, so that a user's
// parts are held to the same evidence as the finale's.

// intentOf returns what the instructions of a part mean to do to the lock.
func (p *Plan) intentOf(code []instruction) partjudge.Intent {
	var steps []*ScriptStep
	var intent partjudge.Intent
	for _, in := range code {
		if in.step == nil {
			continue
		}
		steps = append(steps, in.step)
		if in.step.isFault() {
			intent.Faults = append(intent.Faults, in.step.Fault)
		}
	}
	intent.Holder = p.holderAtFault(steps)
	intent.LateWriter = p.lateWriter(steps)
	intent.Quitter, intent.Patience = p.quitter(steps)
	return intent
}

// awaitsClient reports whether s waits for a named client to reach a state.
func (p *Plan) awaitsClient(s *ScriptStep, state ConditionState) bool {
	return s.awaits(state) && slices.Contains(p.Processes, s.Until.Who)
}

// orders reports whether s can let a client go on with its job.
func (s *ScriptStep) orders(client string) bool {
	return s.Kind == Release && (slices.Contains(s.Targets, client) || slices.Contains(s.Targets, TheHolder))
}

// holderAtFault returns the client that the steps have seen acquire the lock, and have not released by their first fault. A
// client whose job holds the lock for a set time may have released it by itself.
func (p *Plan) holderAtFault(steps []*ScriptStep) (holder string) {
	for _, s := range steps {
		switch {
		case s.isFault():
			return holder
		case p.awaitsClient(s, Holds) && p.holdsUntilOrdered(s.Until.Who):
			holder = s.Until.Who
		case s.orders(holder):
			holder = ""
		}
	}
	return ""
}

func (p *Plan) holdsUntilOrdered(client string) bool {
	isHold := func(t *JobTask) bool { return t.Does == doHold }
	isTimedHold := func(t *JobTask) bool { return isHold(t) && t.For > 0 }
	return containsTask(p.Job(client), isHold) && !containsTask(p.Job(client), isTimedHold)
}

// lateWriter returns the client that the steps partition or pause, and order to go on once another holds the lock.
func (p *Plan) lateWriter(steps []*ScriptStep) string {
	isWrite := func(t *JobTask) bool { return t.Does == doWrite }
	for i, s := range steps {
		client := s.Fault.Node
		isolates := s.Kind == Inject && (s.Fault.Kind == fault.Cut || s.Fault.Kind == fault.Pause)
		if !isolates || client != p.holderAtFault(steps) || !containsTask(p.Job(client), isWrite) {
			continue
		}
		replaced := slices.IndexFunc(steps[i:], func(s *ScriptStep) bool { return p.awaitsClient(s, Holds) && s.Until.Who != client })
		releasesIt := func(s *ScriptStep) bool { return s.Kind == Release && slices.Contains(s.Targets, client) }
		if replaced >= 0 && slices.ContainsFunc(steps[i+replaced:], releasesIt) {
			return client
		}
	}
	return ""
}

// quitter returns the client that the steps see waiting for a holder and then finished, although they neither release that
// holder nor inject a fault in between. Only a timeout can end such a wait, so it also returns the shortest one of its job.
func (p *Plan) quitter(steps []*ScriptStep) (client string, patience time.Duration) {
	holder, waiting := "", map[string]bool{}
	for _, s := range steps {
		switch who := s.Until.Who; {
		case p.awaitsClient(s, Holds) && p.holdsUntilOrdered(who):
			holder = who
		case s.Kind == Inject, s.orders(holder):
			holder = ""
			clear(waiting)
		case p.awaitsClient(s, Waits):
			waiting[who] = holder != ""
		case waiting[who] && (s.awaits(Idle) || s.awaits(Done)):
			if patience := shortestTimeout(p.Job(who)); patience > 0 {
				return who, patience
			}
		}
	}
	return "", 0
}

// shortestTimeout returns the shortest timeout of a job's acquires, or 0 if none has one.
func shortestTimeout(job []JobTask) (shortest time.Duration) {
	containsTask(job, func(t *JobTask) bool {
		if t.Does == doAcquire && t.For > 0 && (shortest == 0 || t.For < shortest) {
			shortest = t.For
		}
		return false
	})
	return shortest
}
