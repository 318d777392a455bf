package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/trace/fault"
)

// A script assumes a particular order of events. After a move, the script may ask for something impossible, such as a
// release by the holder when no client holds the lock yet. A lenient runner waits until the step becomes possible, and
// skips the step if the run ends first.

// A SkippedStep is a script step or move that a branch omitted because it never became possible.
type SkippedStep struct {
	Event int // length of the trace when it was skipped
	Text  string
}

// Can returns an error if the fault cannot be injected now.
func (s *Simulation) Can(f fault.Fault) error { return s.world.Can(f) }

// CanOrder returns an error if ordering the client to release the lock would have no effect now. A paused client can
// have one pending order, which it receives when it resumes.
func (s *Simulation) CanOrder(process string) error {
	n, err := s.node(process)
	if err != nil {
		return err
	}
	switch {
	case !s.Trace().Head().Procs[n].IsHolder():
		return fmt.Errorf("%s does not hold the lock", process)
	case s.world.HasPendingOrder(n):
		return fmt.Errorf("%s already has a pending release", process)
	}
	return s.world.CanOrder(n)
}

// HasPendingOrder reports whether a paused client has an order that it has yet to receive.
func (s *Simulation) HasPendingOrder(process string) bool {
	n, err := s.node(process)
	return err == nil && s.world.HasPendingOrder(n)
}

func (s *Simulation) quiet() bool { return s.world.Quiet() }

// canOrder reports whether a "release" or "go on" step would have an effect on a client now.
func (r *scriptRunner) canOrder(client string) bool {
	if r.impaired(client) {
		return false
	}
	return r.simulation.CanOrder(client) == nil || r.mode.has(completing|adapting) && r.simulation.awaitsOrder(client)
}

// canPerform reports whether the step can be performed now.
func (r *scriptRunner) canPerform(s *ScriptStep) bool {
	switch s.Kind {
	case Release:
		for _, target := range s.Targets {
			if name, ok := r.resolveTarget(target); !ok || !r.canOrder(name) {
				return false
			}
		}
	case GiveUp:
		return !slices.ContainsFunc(s.Targets, func(client string) bool { return !r.simulation.canGiveUp(client) })
	case Inject:
		f, err := r.resolveFault(s.Fault)
		return err == nil && r.simulation.Can(f) == nil
	case Take:
		return r.simulation.CanTake(s.Pick) == nil
	}
	return true
}

// alreadyOrdered reports whether s is a "release" step and all of its targets already have a pending order. [TheHolder]
// is ignored if there is no holder, but at least one target must remain. The runner skips such a step. If it waited
// instead, the step might release a later holder than the script intended.
func (r *scriptRunner) alreadyOrdered(s *ScriptStep) bool {
	if s.Kind != Release {
		return false
	}
	all := false
	for _, target := range s.Targets {
		if name, ok := r.resolveTarget(target); ok {
			if all = r.simulation.HasPendingOrder(name); !all {
				return false
			}
		}
	}
	return all
}

// resolveTarget returns the client that a step's target refers to. It returns false if the target is [TheHolder] and no
// client holds the lock, apart from clients that the user has impaired.
func (r *scriptRunner) resolveTarget(target string) (client string, ok bool) {
	if target != TheHolder {
		return target, true
	}
	return r.findHolder(func(client string) bool { return !r.impaired(client) })
}

// skip records a step as skipped. For a "release" step with several targets, it still sends the order to the clients
// that can release, and records only the others.
func (r *scriptRunner) skip(s *ScriptStep) {
	text := "until " + s.Until.String()
	switch s.Kind {
	case Release:
		text = ""
		for _, target := range s.Targets {
			if target == TheHolder || !r.canOrder(target) || r.order(target) != nil {
				text += " " + target
			}
			if r.impaired(target) {
				r.userFaults.withheld = append(slices.Clip(r.userFaults.withheld), target)
			}
		}
		text = "release" + text
	case GiveUp:
		text = s.Kind.String() + " " + strings.Join(s.Targets, " ")
	case Inject:
		text = s.Fault.String()
	case Take:
		text = s.Pick.String()
	}
	if r.plan.OtherLock() != "" && !s.isFault() { // another lock is expected to take other turns
		return
	}
	r.skipped = append(r.skipped, SkippedStep{r.backend.Trace().Len(), text})
}
