package scenarios

import (
	"fmt"
	"maps"
	"strings"
	"time"

	"lockstep/scenarios/internal/yamltree"
	"lockstep/trace"
)

// Servers that Lockstep did not start have their own tick and their own limits on session timeouts. This file makes
// a scenario's expressions, and so its text and questions, describe those servers instead of the scenario's "world".

// An existingServers backend runs on servers that Lockstep did not configure.
type existingServers interface {
	Backend
	// ReportsTick reports whether a server has stated its tickTime. Otherwise, the tick in Timing is an estimate.
	ReportsTick() bool
}

// serverTiming holds the settings of existing servers.
type serverTiming struct {
	tick, timeout time.Duration
	isTickKnown   bool
}

// unknownTick replaces a tick that is only an estimate in a text. It is the name of the setting in every language.
const unknownTick = "tickTime"

// fittedTo returns a plan like p that describes the servers of b. That is p itself unless they are existing servers.
func (p *Plan) fittedTo(b Backend) (*Plan, error) {
	servers, ok := b.(existingServers)
	if !ok {
		return p, nil
	}
	timing := servers.Timing()
	fitted, err := p.Scenario.bindFor(&serverTiming{timing.Tick, timing.Timeout, servers.ReportsTick()}, p.Values())
	if err != nil {
		return nil, fmt.Errorf("with the servers' session timeout of %v: %w", timing.Timeout, err)
	}
	return fitted, nil
}

// parameterOf returns the name of the parameter that is the whole value of a key, as in "tick: = tick", or "".
func (b *binder) parameterOf(n *yamltree.Node) string {
	if n == nil {
		return ""
	}
	formula, isFormula := strings.CutPrefix(n.Text, "=")
	name := strings.TrimSpace(formula)
	if _, isParameter := b.plan.Params[name]; !isFormula || !isParameter {
		return ""
	}
	return name
}

// addServerTiming lets the remaining sections refer to the session timeout that the servers grant, unless a parameter
// has the same name. On existing servers, it also gives their tick to the parameter that would have set it.
func (b *binder) addServerTiming() {
	w, existing := b.plan.World, b.plan.existing
	values := map[string]any{"session_timeout": w.TimeoutRange.Negotiate(w.Timeout, w.Tick)}
	if existing != nil {
		values["session_timeout"] = existing.timeout
	}
	maps.Copy(values, b.params.Values)
	if existing != nil && b.tickParameter != "" {
		values[b.tickParameter] = existing.tick
	}
	b.params.Values = values
}

// namesUnknownTick reports whether an expression in a text stands for a tick that the servers have not stated.
func (b *binder) namesUnknownTick(src exprSource) bool {
	existing := b.plan.existing
	return existing != nil && !existing.isTickKnown && src.text == b.tickParameter
}

// Tick returns the tickTime of the run's ZooKeeper servers. It returns 0 for existing servers that have not stated theirs.
func (r *FinishedRun) Tick() time.Duration { return r.Plan.knownTick() }

func (p *Plan) knownTick() time.Duration {
	switch {
	case p.existing == nil:
		return p.World.Tick
	case p.existing.isTickKnown:
		return p.existing.tick
	}
	return 0
}

// annotate gives a trace what its wording needs from the plan, because no event shows it. It returns t.
func (p *Plan) annotate(t *trace.Trace) *trace.Trace {
	p.markElection(t)
	isPlaceholder := p.Scenario.File == captureBackendName // see capturePlan
	if p.service().Tree && !isPlaceholder && t.Tick == 0 {
		t.Tick = p.knownTick()
	}
	return t
}
