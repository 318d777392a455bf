package player

import (
	"context"
	"slices"
	"strconv"

	"lockstep/internal/analysis/view"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace"
)

// This file finds the moment of a run on real servers in the simulator. Real sessions and leases cannot wait for the
// user, so a what-if starts there instead.

// serversParam is the parameter with which a scenario lets the user choose the size of its ensemble.
const serversParam = "servers"

// HasCounterpart reports whether rec is a scenario's own run on real servers, which the simulator can perform too.
func HasCounterpart(rec *scenarios.Recording) bool {
	followsScript := !rec.Captured() && !rec.IsShell() && len(rec.Moves) == 0
	return rec.Real() && followsScript && rec.Result.Verdict == nil
}

// RecordCounterpart simulates the scenario of a real run. Real servers are often three where the scenario has one, so it uses their number
// if the scenario allows that.
func RecordCounterpart(ctx context.Context, real *scenarios.Recording, progress func(events int)) (*scenarios.Recording, error) {
	values := map[string]string{}
	if n := RealServersOf(real); n != len(real.Plan.Servers) && allowsEnsemble(real.Plan, n) {
		values[serversParam] = strconv.Itoa(n)
	}
	plan, err := real.Plan.Resolve(&scenarios.RunRef{Values: values}) // this also drops the timing of an existing ensemble
	if err != nil {
		return nil, err
	}
	return scenarios.Record(ctx, plan, real.Seed, nil, progress)
}

func allowsEnsemble(p *scenarios.Plan, size int) bool {
	hasEnsemble := service.Of(p.Recipe.On).Topology == service.Quorum
	return hasEnsemble && slices.ContainsFunc(p.Scenario.Params, func(param scenarios.Param) bool {
		_, isNumber := param.Default.(int)
		return param.Name == serversParam && isNumber && param.Accepts(size)
	})
}

// RealServersOf returns the number of servers in a run.
func RealServersOf(rec *scenarios.Recording) int {
	return len(view.ServersAt(rec.Trace.Cursor()).Nodes)
}

// A CounterpartMatch is the simulated step that is closest to a moment of a real run.
type CounterpartMatch struct {
	Step int // counting from 0
	// ClientsDiffer is set if a client is in another state there, for example because another waiter has won a race.
	ClientsDiffer bool
	// OtherLeader names the simulator's leader if the real servers have elected another one, and is otherwise "".
	OtherLeader string
}

// FindCounterpart returns the step of a simulated run that is closest to the moment after the given number of real events.
func FindCounterpart(simulated *scenarios.Recording, real *trace.Trace, events int) CounterpartMatch {
	return find(simulated, position{cursor: real.Cursor()}, events)
}

// FindRepeated is like [FindCounterpart] for a real run that repeats the simulated one.
func FindRepeated(simulated, real *scenarios.Recording, events int) CounterpartMatch {
	return find(simulated, position{cursor: real.Trace.Cursor(), ignoresNarration: real.Result.Verdict.IsTimed()}, events)
}

func find(simulated *scenarios.Recording, want position, events int) CounterpartMatch {
	have := position{cursor: simulated.Trace.Cursor(), ignoresNarration: want.ignoresNarration}
	want.advance(events)
	var match CounterpartMatch
	var least []int64
	for i, step := range simulated.Steps() {
		have.advance(step.End)
		if d := have.distance(&want); least == nil || slices.Compare(d, least) < 0 {
			match.Step = i
			least = d
		}
	}
	have.cursor.Seek(simulated.Steps()[match.Step].End)
	match.ClientsDiffer = !sameClients(want.cursor, have.cursor)
	if elected := leader(want.cursor); elected != "" && elected != leader(have.cursor) {
		match.OtherLeader = leader(have.cursor)
	}
	return match
}

// sameClients reports whether each client of a is in the same phase in b, and equally alive.
func sameClients(a, b *trace.Cursor) bool {
	for n, node := range a.Trace().Nodes {
		if node.Role != trace.Process {
			continue
		}
		other, exists := b.Trace().NodeNamed(node.Name)
		if !exists {
			return false
		}
		if p, q := a.State().Procs[n], b.State().Procs[other]; p.Phase != q.Phase || p.Health != q.Health {
			return false
		}
	}
	return true
}

// leader returns the name of a running server that leads, or "". A real server gives its role only in its reports.
func leader(c *trace.Cursor) string {
	state := c.State()
	for _, n := range view.ServersAt(c).Nodes {
		leads := state.ServerRoles[n].Kind == trace.Leading || state.ServerStatuses[n].Mode == trace.LeaderMode
		if leads && state.Procs[n].Health == trace.Alive {
			return c.Trace().Name(n)
		}
	}
	return ""
}
