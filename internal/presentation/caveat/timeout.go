package caveat

import (
	"math"
	"time"

	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// plannedTimeout returns the session timeout that servers with the plan's settings grant, and whether it differs from the
// requested one.
func plannedTimeout(p *scenarios.Plan) (granted time.Duration, differs bool) {
	w := p.World
	granted = w.TimeoutRange.Negotiate(w.Timeout, w.Tick)
	return granted, hasSessions(p) && granted != w.Timeout
}

// simulatedTimeout says why the simulated servers grant another session timeout than the clients request, if they do.
func simulatedTimeout(p *scenarios.Plan) []string {
	granted, differs := plannedTimeout(p)
	if !differs {
		return nil
	}
	var key string
	switch isRaised := granted > p.World.Timeout; {
	case granted.Milliseconds() == math.MaxInt32:
		key = "timeout.protocol"
	case isRaised && p.World.TimeoutRange.Min != 0:
		key = "timeout.min"
	case isRaised:
		key = "timeout.min.ticks"
	case p.World.TimeoutRange.Max != 0:
		key = "timeout.max"
	default:
		key = "timeout.max.ticks"
	}
	return describeTimeout(p, key, granted)
}

// realTimeout is like simulatedTimeout for a run on real servers. They may have other settings than the plan's, so it takes
// the timeout from the trace and names no tick. If only those settings cause the difference, the backend has reported it.
func realTimeout(run *scenarios.FinishedRun) []string {
	planned, differs := plannedTimeout(run.Plan)
	if !differs || !run.Real() || run.Captured() {
		return nil
	}
	switch granted := longestTimeout(run.Trace); {
	case granted == 0, granted == run.Plan.World.Timeout:
		return nil
	case run.Result.Verdict != nil && granted != planned: // a server that follows a run may be asked for another timeout
		return nil
	case granted > run.Plan.World.Timeout:
		return describeTimeout(run.Plan, "timeout.min.real", granted)
	default:
		return describeTimeout(run.Plan, "timeout.max.real", granted)
	}
}

// longestTimeout returns the longest timeout of a trace's sessions, or 0 if it has none.
func longestTimeout(t *trace.Trace) (longest time.Duration) {
	for _, s := range t.Head().Sessions {
		longest = max(longest, time.Duration(s.Timeout)*time.Millisecond)
	}
	return longest
}

// describeTimeout returns the message with the given key, and a sentence about the script if it waits by the requested timeout.
func describeTimeout(p *scenarios.Plan, key string, granted time.Duration) []string {
	w := p.World
	all := []string{messages.T(key, "requested", fault.Duration(w.Timeout), "granted", fault.Duration(granted), "tick", fault.Duration(w.Tick))}
	if other := requesting(p, granted); other != nil {
		if wait, instead := firstChangedWait(p.Script, other.Script); wait != instead {
			all = append(all, messages.T("timeout.waits", "wait", fault.Duration(wait), "instead", fault.Duration(instead)))
		}
	}
	return all
}

// requesting returns a plan like p whose clients request the given timeout. It returns nil if no parameter sets the timeout,
// or if the scenario does not accept that value.
func requesting(p *scenarios.Plan, timeout time.Duration) *scenarios.Plan {
	for _, param := range p.Scenario.Params {
		if p.Params[param.Name] != p.World.Timeout {
			continue
		}
		other, err := p.Resolve(&scenarios.RunRef{Values: map[string]string{param.Name: timeout.String()}})
		if err == nil && other.World.Timeout == timeout {
			return other
		}
	}
	return nil
}

// firstChangedWait returns the lengths of the first wait that differs between two versions of a script, or zeros.
func firstChangedWait(script, other []scenarios.ScriptStep) (wait, otherWait time.Duration) {
	if len(script) != len(other) {
		return 0, 0
	}
	for i, step := range script {
		if step.Kind == scenarios.Wait && step.For != other[i].For {
			return step.For, other[i].For
		}
		if wait, otherWait = firstChangedWait(step.Do, other[i].Do); wait != otherWait {
			return wait, otherWait
		}
	}
	return 0, 0
}
