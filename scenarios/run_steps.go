package scenarios

import (
	"errors"
	"fmt"
	"slices"

	"lockstep/internal/analysis/partjudge"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file implements the script steps that take effect immediately.

// perform executes an immediate step and reports whether the script can continue.
func (r *scriptRunner) perform(s *ScriptStep) (bool, error) {
	switch s.Kind {
	case Start:
		return true, r.start(s)
	case Release:
		return r.release(s)
	case GiveUp:
		return r.giveUpAll(s)
	case Inject:
		if r.isInPart() && partjudge.AimsAtZnode(s.Fault) {
			return r.dropReplyToOwnCreate(s)
		}
		return r.inject(s)
	case Take:
		err := r.take(s)
		return err == nil, err
	case Fire, Skip, ExpireFormer, Finish, OrderChildren:
		return r.performManual(s)
	case Check:
		r.do(s, func() error {
			r.expect(s.Check, resultEnv(r.plan, r.result(), r.backend.Trace()))
			if !r.expectations[len(r.expectations)-1].OK {
				return errExpectationFailed
			}
			return nil
		})
	}
	return true, nil
}

// errExpectationFailed keeps a failed "expect" step from being recorded as an action. It does not stop the run.
var errExpectationFailed = errors.New("an expectation failed")

// do calls fn to execute step s, through actionHook if one is set.
func (r *scriptRunner) do(s *ScriptStep, fn func() error) error {
	if r.actionHook == nil {
		return fn()
	}
	return r.actionHook(s, fn)
}

func (r *scriptRunner) start(s *ScriptStep) error {
	for _, target := range s.Targets {
		names := []string{target}
		switch target {
		case AllProcesses:
			names = slices.Clone(r.notStarted)
		case NextProcess:
			names = slices.Clone(r.notStarted[:min(1, len(r.notStarted))])
		}
		if len(names) == 0 {
			return fmt.Errorf("start %s: all clients have already started", target)
		}
		for _, name := range names {
			switch i := slices.Index(r.notStarted, name); {
			case i < 0:
				return fmt.Errorf("start %s: the client has already started", name)
			case i == 0:
				r.notStarted = r.notStarted[1:]
			default:
				r.notStarted = slices.Delete(r.notStarted, i, i+1)
			}
			if t := r.backend.Trace(); !r.mode.has(faulted) || r.mode.has(driven) { // a new client needs its own time to get the lock
				r.polling.noteProgress(t, t.End())
			}
			step := &ScriptStep{Kind: Start, Targets: []string{name}}
			if err := r.do(step, func() error { return r.backend.Start(name) }); err != nil {
				return err
			}
			r.justStarted = append(r.justStarted, name)
		}
	}
	return nil
}

func (r *scriptRunner) release(s *ScriptStep) (bool, error) {
	for _, target := range s.Targets {
		name, ok := r.resolveTarget(target)
		if !ok {
			r.fail(s, "release holder", "no client holds the lock")
			return false, nil
		}
		if r.mode.has(lenient) && !r.canOrder(name) { // the step's other targets may still be able to release
			continue
		}
		if err := r.order(name); err != nil {
			return false, err
		}
	}
	return true, nil
}

func (r *scriptRunner) order(name string) error {
	step := &ScriptStep{Kind: Release, Targets: []string{name}}
	return r.do(step, func() error { return r.backend.Order(name, GoOn) })
}

// giveUpAll performs a "give up" step, which fails for a client that is not acquiring a lock. The order would otherwise end
// one of its later waits.
func (r *scriptRunner) giveUpAll(s *ScriptStep) (bool, error) {
	for _, client := range s.Targets {
		if r.proc(client).Phase != trace.Acquiring {
			r.fail(s, "give up "+client, client+" is not waiting for the lock")
			return false, nil
		}
		if err := r.giveUp(client); err != nil {
			return false, err
		}
	}
	return true, nil
}

func (r *scriptRunner) giveUp(name string) error {
	step := &ScriptStep{Kind: GiveUp, Targets: []string{name}}
	return r.do(step, func() error { return r.backend.Order(name, giveUpOrder) })
}

// holder returns the client that believes it holds the lock. If there are several, it returns the one that acquired the
// lock first.
func (r *scriptRunner) holder() (name string, ok bool) {
	return r.findHolder(func(string) bool { return true })
}

// findHolder is like holder, but considers only the clients that match.
func (r *scriptRunner) findHolder(match func(client string) bool) (name string, ok bool) {
	t := r.backend.Trace()
	for _, n := range t.Summary().Holders {
		if match(t.Name(n)) {
			return t.Name(n), true
		}
	}
	return "", false
}

func (r *scriptRunner) inject(s *ScriptStep) (bool, error) {
	if s.Fault.Node == AllServers {
		t := r.backend.Trace()
		for n, info := range t.Nodes {
			if info.Role != trace.Server || t.Head().ServerRoles[trace.Node(n)].Kind == trace.Sentinel {
				continue
			}
			step := *s
			step.Fault.Node = info.Name
			if _, err := r.inject(&step); err != nil {
				return false, err
			}
		}
		return true, nil
	}
	f, err := r.resolveFault(s.Fault)
	if err != nil {
		r.fail(s, s.Fault.String(), err.Error())
		return false, nil
	}
	if s.Fault.Node == TheLeader {
		r.lastLeader = f.Node
	}
	return true, r.applyFault(f)
}

// applyFault injects a fault of the script or the user, whose target is a name.
func (r *scriptRunner) applyFault(f fault.Fault) error {
	err := r.do(&ScriptStep{Kind: Inject, Fault: f}, func() error { return r.backend.Inject(f) })
	if err == nil {
		r.finishing.noteFault(f)
	}
	return err
}

// resolveFault returns f with the selector [TheHolder] or [TheLeader] replaced by the name of a node.
func (r *scriptRunner) resolveFault(f fault.Fault) (fault.Fault, error) {
	switch {
	case f.Node == TheHolder:
		holder, ok := r.holder()
		if !ok {
			return f, errors.New("no client holds the lock")
		}
		f.Node = holder
	case f.Node == TheLeader && f.Kind.IsRecovery() && r.lastLeader != "":
		f.Node = r.lastLeader
	case f.Node == TheLeader:
		leader, err := r.backend.Leader()
		if err != nil {
			return f, err
		}
		f.Node = leader
	}
	return f, nil
}
