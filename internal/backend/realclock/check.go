// Package realclock repeats a simulated what-if on the real clock, and compares the outcomes. It takes over where one real ZooKeeper
// cannot follow the simulator request by request: for Redis, and for faults in an ensemble. It drives any backend, and uses no
// network itself.
//
// # How a replay is timed
//
// A replay repeats the run's arrivals, releases and faults. If the run was played out, that includes the releases and recoveries
// that the simulator added.
//
//   - The last ZooKeeper server leads at first, as in the simulator.
//   - Before each move, the replay waits up to 20 seconds for the acquisitions, failures, expiries and elections that the
//     simulator had by then. It then waits for the run to settle.
//   - Idle time is shortened to 30 seconds, or to the lease or session timeout if that is longer. It is kept in full if
//     shortening it would change the simulated outcome.
//   - An election's duration is an upper bound. It runs until a client has reconnected or the new leader has answered a poll.
package realclock

import (
	"errors"
	"slices"

	"lockstep/internal/backend/replayable"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/redis/fakeredis"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var messages = i18n.Area("verdict")

// Applies reports whether real servers would repeat a run on the real clock, rather than request by request.
func Applies(rec *scenarios.Recording) bool { return takesOver(rec, replayable.Check(rec)) }

// takesOver reports whether the real clock removes the obstacle that [replayable.Check] has returned.
func takesOver(rec *scenarios.Recording, obstacle error) bool {
	refusal, isRefused := errors.AsType[*replayable.Refusal](obstacle)
	if !isRefused || choosesOrder(rec) {
		return false
	}
	switch refusal.Reason {
	case replayable.ServerFault, replayable.StaleRead:
		return true
	case replayable.OtherService:
		return usesRedis(rec.Plan)
	}
	return false
}

func usesRedis(p *scenarios.Plan) bool {
	return p.Recipe.On == recipe.Redis || p.Recipe.On == recipe.RedisMasters
}

// choosesOrder reports whether events happen in another order than the clock gives them, as in a counterexample.
func choosesOrder(rec *scenarios.Recording) bool {
	picks := func(m scenarios.Move) bool { return m.Kind == scenarios.PickMove && m.Pick.Node != scenarios.NextStep }
	return slices.ContainsFunc(rec.Moves, picks) || slices.ContainsFunc(rec.Plan.Script, reorders)
}

func reorders(s scenarios.ScriptStep) bool {
	switch s.Kind {
	case scenarios.Take:
		return s.Pick.Node != scenarios.NextStep
	case scenarios.Fire, scenarios.Skip, scenarios.ExpireFormer, scenarios.OrderChildren:
		return true
	}
	return slices.ContainsFunc(s.Do, reorders)
}

// Check returns an [*replayable.Refusal] if real servers can repeat a run neither request by request nor on the real clock.
func Check(rec *scenarios.Recording) error {
	switch err := replayable.Check(rec); {
	case !takesOver(rec, err):
		return err
	case rec.Stopped != nil:
		return replayable.Refuse(replayable.Incomplete)
	case usesRedis(rec.Plan) && rec.Plan.World.Redis.Drift != 0:
		return replayable.Refuse(replayable.UnsupportedFault, "fault", "drift")
	}
	c := rec.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		switch {
		case e.Kind == trace.Work && e.Work.Kind == trace.ZnodeReaped:
			return replayable.Refuse(replayable.Sweep, "path", e.Work.Path)
		case e.Kind != trace.Fault:
		case !isSupported(rec, e):
			return replayable.Refuse(replayable.UnsupportedFault, "fault", rec.Trace.FaultOf(e).String())
		case needsPowerFailure(rec, e):
			return replayable.Refuse(replayable.PowerFailure, "fault", rec.Trace.FaultOf(e).String())
		}
	}
	return nil
}

// isSupported reports whether the real backend can inject the fault of an event.
func isSupported(rec *scenarios.Recording, e *trace.Event) bool {
	isAccount := func(n trace.Node) bool {
		return n != trace.NoNode && rec.Trace.Nodes[n].Role != trace.Server && rec.Trace.Nodes[n].Role != trace.Process
	}
	switch {
	case isAccount(e.Node), isAccount(e.Peer):
		return false
	case replayable.IsServerFault(rec.Trace, e):
		return fault.RealServerOps.Supports(e.Fault)
	case usesRedis(rec.Plan):
		return fault.RealRedisClientOps.Supports(e.Fault)
	}
	return fault.RealZooKeeperClientOps.Supports(e.Fault)
}

// needsPowerFailure reports whether a fault restarts a Redis server that would have lost its last second of writes.
func needsPowerFailure(rec *scenarios.Recording, e *trace.Event) bool {
	p := rec.Plan
	if !usesRedis(p) || p.World.Redis.Disk != fakeredis.EverySecond || !e.Fault.Needs(fault.Boot) {
		return false
	}
	return slices.Contains(p.Servers[:p.World.Servers], rec.Trace.Name(e.Node)) // the sentinels come last
}

// Product returns the name of the product whose real servers can repeat a run, or "" if Lockstep starts none for its service.
func Product(rec *scenarios.Recording) string {
	switch rec.Plan.Recipe.On {
	case recipe.ZooKeeper:
		return recipe.ZooKeeper.String()
	case recipe.Redis, recipe.RedisMasters:
		return recipe.Redis.String()
	}
	return ""
}
