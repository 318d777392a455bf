package histories

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// RunStats holds the results of a run that are not read from its trace.
type RunStats struct {
	Faults       map[fault.Kind]int // scheduled faults that were injected, excluding recoveries
	LeaderFaults int                // number of faults that targeted the leader
	Restarts     int                // restarts of processes whose job had failed
	Finished     bool               // all rounds completed in time
}

// finishTimeouts is the time that a run has to finish after all faults have been cleared, in session timeouts. A
// process that waits longer is considered stuck.
const finishTimeouts = 40

// Run starts the processes of a backend, which must have been created with the workload's program, and injects the
// schedule's faults. It then clears all faults and lets the workload finish. A process whose job fails is restarted.
func Run(ctx context.Context, b scenarios.Backend, w *Workload, s Schedule) (RunStats, error) {
	d := driver{Backend: b, ctx: ctx, workload: w, outcome: RunStats{Faults: map[fault.Kind]int{}}}
	for n, info := range b.Trace().Nodes {
		if info.Role != trace.Process {
			continue
		}
		d.procs = append(d.procs, trace.Node(n))
		if err := b.Start(info.Name); err != nil {
			return d.outcome, fmt.Errorf("starting %s: %w", info.Name, err)
		}
	}
	for _, p := range s {
		if err := d.advanceTo(p.At); err != nil {
			return d.outcome, err
		}
		d.inject(p.Fault)
	}
	if err := d.clearFaults(); err != nil {
		return d.outcome, err
	}
	for end := d.elapsed + finishTimeouts*w.Unit; d.elapsed < end && !d.outcome.Finished; d.outcome.Finished = d.finished() {
		if err := d.advanceTo(d.elapsed + w.Unit/4); err != nil {
			return d.outcome, err
		}
	}
	return d.outcome, nil
}

type driver struct {
	scenarios.Backend
	ctx            context.Context
	workload       *Workload
	procs          []trace.Node
	elapsed        time.Duration
	faultedLeader  string   // server with an active leader fault, or ""
	faultedHolders []string // processes with an active holder fault, oldest first
	outcome        RunStats
}

// advanceTo runs the backend until the given time has elapsed since the start.
func (d *driver) advanceTo(until time.Duration) error {
	for d.elapsed < until {
		step := min(until-d.elapsed, d.workload.Unit/4)
		if err := d.RunFor(d.ctx, step); err != nil {
			return fmt.Errorf("after %v: %w", d.elapsed, err)
		}
		d.elapsed += step
		d.restartFailed()
	}
	return nil
}

// restartFailed restarts the failed processes, as long as rounds remain.
func (d *driver) restartFailed() {
	for _, n := range d.procs {
		p := d.Trace().Head().Procs[n]
		if p.Phase != trace.Failed || p.Health != trace.Alive || !d.workload.HasRounds() {
			continue
		}
		name := d.Trace().Name(n)
		if d.Inject(fault.Fault{Kind: fault.Crash, Node: name}) == nil &&
			d.Inject(fault.Fault{Kind: fault.Restart, Node: name}) == nil {
			d.outcome.Restarts++
		}
	}
}

// inject injects or clears a fault, if the current state allows it.
func (d *driver) inject(f fault.Fault) {
	role := f.Node
	if !d.resolveTarget(&f) || d.Check(f) != nil || d.Inject(f) != nil {
		return
	}
	if f.Kind.IsRecovery() || f.Kind == fault.Delay && f.By == 0 {
		return
	}
	d.outcome.Faults[f.Kind]++
	switch role {
	case scenarios.TheLeader:
		d.faultedLeader = f.Node
		d.outcome.LeaderFaults++
	case scenarios.TheHolder:
		d.faultedHolders = append(d.faultedHolders, f.Node)
	}
}

// resolveTarget replaces the selector "leader" or "holder" in f with a node name. A new fault targets the node that
// currently has that role, and a recovery targets the node that the fault affected. It returns false if there is no
// such node, or if a new leader fault would overlap with an active one.
func (d *driver) resolveTarget(f *fault.Fault) bool {
	switch recovers := f.Kind.IsRecovery(); {
	case f.Node == scenarios.TheLeader && recovers:
		f.Node, d.faultedLeader = d.faultedLeader, ""
	case f.Node == scenarios.TheLeader && d.faultedLeader != "":
		return false // one server at a time, to keep a quorum
	case f.Node == scenarios.TheLeader:
		name, err := d.Leader()
		if err != nil {
			return false
		}
		f.Node = name
	case f.Node == scenarios.TheHolder && recovers && len(d.faultedHolders) > 0:
		f.Node, d.faultedHolders = d.faultedHolders[0], d.faultedHolders[1:]
	case f.Node == scenarios.TheHolder && recovers:
		return false
	case f.Node == scenarios.TheHolder:
		f.Node = d.awaitHolder()
	}
	return f.Node != ""
}

// awaitHolder returns the name of a running process that holds the lock, or "" if there is none within a session
// timeout. If several consider themselves holders, it picks the one that acquired the lock last.
func (d *driver) awaitHolder() string {
	const tries = 20
	for range tries {
		for _, n := range slices.Backward(d.Trace().Summary().Holders) {
			if d.Trace().Head().Procs[n].Health == trace.Alive {
				return d.Trace().Name(n)
			}
		}
		if d.advanceTo(d.elapsed+d.workload.Unit/tries) != nil {
			return "" // the next step of the run reports the error
		}
	}
	return ""
}

// clearFaults restarts, resumes and reconnects all nodes, and removes their delays. It reads the active faults from the
// trace's state, so each recovery is possible.
func (d *driver) clearFaults() error {
	var errs []error
	for n, info := range d.Trace().Nodes {
		at := trace.Node(n)
		clearIf := func(active bool, k fault.Kind) {
			if active {
				errs = append(errs, d.Inject(fault.Fault{Kind: k, Node: info.Name}))
			}
		}
		life := d.Trace().Head().Procs[n].Health
		clearIf(life == trace.Crashed, fault.Restart)
		clearIf(life == trace.Paused, fault.Resume)
		clearIf(d.anyServerLink(at, func(l trace.Link) bool { return l.Partitioned }), fault.Heal)
		clearIf(d.anyServerLink(at, func(l trace.Link) bool { return l.Delay > 0 }), fault.Delay) // a zero delay clears it
	}
	return errors.Join(errs...)
}

// anyServerLink reports whether any link from a node to a server satisfies match.
func (d *driver) anyServerLink(process trace.Node, match func(trace.Link) bool) bool {
	for n, info := range d.Trace().Nodes {
		if info.Role == trace.Server && match(d.Trace().Head().Links[trace.NewLinkKey(process, trace.Node(n))]) {
			return true
		}
	}
	return false
}

// finished reports whether all rounds have started and every process has finished or failed.
func (d *driver) finished() bool {
	for _, n := range d.procs {
		if p := d.Trace().Head().Procs[n]; p.Phase != trace.Done && p.Phase != trace.Failed {
			return false
		}
	}
	return !d.workload.HasRounds()
}
