package check

import (
	"slices"
	"time"

	"lockstep/internal/check/store"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// injectScheduled injects a fault into a random run, and reports whether that was possible.
func (r *timedRun) injectScheduled(f scheduledFault) bool {
	i := f.target % len(r.clients)
	client := r.plan.Processes[i]
	server := r.plan.Servers[f.target%r.plan.World.Servers]
	if leader, err := r.sim.Leader(); err == nil && serviceOf(r.plan).Topology == service.Replicated {
		server = leader
	}
	p := r.proc(i)
	clientRuns := p.Phase != trace.NotStarted && p.Phase != trace.Done && p.Health == trace.Alive
	switch {
	case f.kind == Deletion:
		return r.deleteRandomZnode(f.target)
	case f.kind == Takeover:
		if redis := r.plan.World.Redis; redis.Sentinels > 0 {
			f.downtime += 3 * redis.DownAfter
		}
		return r.injectOutage(fault.Fault{Kind: fault.Crash, Node: server}, f.downtime)
	case f.kind == clockJump:
		for k := range r.history {
			r.history[k].sessionExpired = r.history[k].sessionExpired || r.sawTimestamps
		}
		node := server
		// The server's clock matters only if it has leases. If both clocks matter, afterMessages serves as a coin toss.
		prefersClient := !serviceOf(r.plan).Leases || f.afterMessages%2 == 0
		if usesWallClock(r.plan) && prefersClient {
			node = client
		}
		return r.tryInject(fault.Fault{Kind: fault.JumpClock, Node: node, By: r.longestLease() + time.Second})
	case f.kind == partition:
		for k := range r.history {
			r.history[k].sessionExpired = true // any session may expire during the partition
		}
		return r.injectOutage(fault.Fault{Kind: fault.Cut, Node: server}, 4*r.plan.World.Timeout+f.downtime)
	case !clientRuns: // the remaining faults affect a client
		return false
	case f.kind == Restart:
		return r.injectOutage(fault.Fault{Kind: fault.Crash, Node: client}, f.downtime)
	case f.kind == Expiry && serviceOf(r.plan).Leases:
		if r.longestLease() == 0 || r.history[i].writtenRecords == "" {
			return false
		}
		r.history[i].lostRecords = r.history[i].writtenRecords
		return r.injectOutage(fault.Fault{Kind: fault.Pause, Node: client}, r.longestLease()+f.downtime)
	}
	return r.tryInject(fault.Fault{Kind: *faultKinds[f.kind], Node: client})
}

func (r *timedRun) tryInject(f fault.Fault) bool {
	possible := r.sim.Can(f) == nil
	if possible {
		r.inject(f)
	}
	return possible
}

// injectOutage injects f and undoes it after d. It reports whether f could be injected.
func (r *timedRun) injectOutage(f fault.Fault, d time.Duration) bool {
	possible := r.tryInject(f)
	if possible {
		r.runAfter(d, func() { r.tryInject(fault.Fault{Kind: *f.Kind.Spec().Undo, Node: f.Node}) })
	}
	return possible
}

func (r *timedRun) deleteRandomZnode(choice int) bool {
	deletable := lockZnodes{paths: r.sim.Trace().Permits}
	znodes := slices.DeleteFunc(slices.Clone(r.records[0]), func(z store.Record) bool { return !deletable.has(&z) })
	possible := len(znodes) > 0 && r.world.AwaitsOrder(r.nodes.operator, scenarios.GoOn)
	if possible {
		r.operate("delete", znodes[choice%len(znodes)].Name)
	}
	return possible
}

// queueSettled reports whether some client holds the lock and every other client in the run is holding, waiting or
// done. Partitions are injected only in such a state, so that their effect is not confused with that of a lost reply.
func (r *timedRun) queueSettled() (held bool) {
	for i, c := range r.clients {
		p := r.proc(i)
		held = held || p.IsHolder()
		settled := p.IsHolder() || p.Waits() || p.Phase == trace.Done
		if !c.absent && !settled && !r.staysIdle(i) {
			return false
		}
	}
	return held
}
