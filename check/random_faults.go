package check

import (
	"slices"
	"time"

	"lockstep/check/internal/store"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// simulatorFaults are the faults that one fault of the simulator stands for.
var simulatorFaults = map[Fault]fault.Kind{Crash: fault.Crash, Restart: fault.Restart, Expiry: fault.Expire,
	LostRequest: fault.DropRequest, LostReply: fault.DropReply, LostConnection: fault.Disconnect}

// strike injects a fault into a random run, and reports whether that was possible.
func (r *timedRun) strike(f scheduledFault) bool {
	i := f.target % len(r.clients)
	client, server := r.plan.Processes[i], r.plan.Servers[f.target%r.plan.World.Servers]
	if leader, err := r.sim.Leader(); err == nil && serviceOf(r.plan).Topology == service.Replicated {
		server = leader
	}
	switch {
	case f.kind == Deletion:
		return r.deleteAny(f.target)
	case f.kind == Takeover:
		if redis := r.plan.World.Redis; redis.Sentinels > 0 {
			f.downtime += 3 * redis.DownAfter
		}
		return r.outage(fault.Fault{Kind: fault.Crash, Node: server}, fault.Restart, f.downtime)
	case f.kind == clockJump:
		for k := range r.history {
			r.history[k].expired = r.history[k].expired || r.timestamps
		}
		node := server
		if usesWallClock(r.plan) && f.messages%2 == 0 {
			node = client
		}
		return r.try(fault.Fault{Kind: fault.JumpClock, Node: node, By: r.longestLease() + time.Second})
	case f.kind == partition:
		for k := range r.history {
			r.history[k].expired = true // any session may expire now
		}
		return r.outage(fault.Fault{Kind: fault.Cut, Node: server}, fault.Heal, 4*r.plan.World.Timeout+f.downtime)
	case r.proc(i).Phase == trace.Unborn || r.proc(i).Phase == trace.Done || r.proc(i).Life != trace.Alive:
		return false
	case f.kind == Restart:
		return r.outage(fault.Fault{Kind: fault.Crash, Node: client}, fault.Restart, f.downtime)
	case f.kind == Expiry && serviceOf(r.plan).Leases:
		if r.longestLease() == 0 || r.history[i].wrote == "" {
			return false
		}
		r.history[i].lost = r.history[i].wrote
		return r.outage(fault.Fault{Kind: fault.Pause, Node: client}, fault.Resume, r.longestLease()+f.downtime)
	}
	return r.try(fault.Fault{Kind: simulatorFaults[f.kind], Node: client})
}

func (r *timedRun) try(f fault.Fault) bool {
	possible := r.sim.Can(f) == nil
	if possible {
		r.inject(f)
	}
	return possible
}

// outage injects a fault, and ends it after a while.
func (r *timedRun) outage(f fault.Fault, end fault.Kind, d time.Duration) bool {
	possible := r.try(f)
	if possible {
		r.after(d, func() { r.try(fault.Fault{Kind: end, Node: f.Node}) })
	}
	return possible
}

func (r *timedRun) deleteAny(choice int) bool {
	znodes := slices.DeleteFunc(slices.Clone(r.records[0]), func(z store.Record) bool { return !deletable(&z, r.sim.Trace().Places) })
	possible := len(znodes) > 0 && r.world.AwaitsOrder(trace.Node(len(r.clients)), scenarios.GoOn)
	if possible {
		r.deleteZnode(znodes[choice%len(znodes)].Name)
	}
	return possible
}

// queueSettled reports whether one client holds the lock and every other client waits or is done. A partition starts
// only then, to keep its effect apart from that of a lost reply.
func (r *timedRun) queueSettled() (held bool) {
	for i, c := range r.clients {
		p := r.proc(i)
		if held = held || p.Believes(); !c.absent && !p.Believes() && !p.Waits() && p.Phase != trace.Done {
			return false
		}
	}
	return held
}
