package check

import (
	"context"
	"errors"
	"slices"
	"time"

	"lockstep/scenarios"
	"lockstep/trace"
)

const (
	// stallTime is how long no client may make progress before a random run counts as stuck.
	stallTime = 10 * time.Minute
	// maxRunSteps abandons a run, and stepsPerRun bounds their average, so that busy loops end soon.
	maxRunSteps, stepsPerRun = 150_000, 2_500
)

// randomRuns adds the outcome of seeded runs in the ordinary simulator to a result. If the search has proved progress,
// a stall only means that the recipe waits for longer than stallTime.
func randomRuns(ctx context.Context, p *scenarios.Plan, o *Options, runs int, progressProved bool, r *Result) error {
	hold := holdTime(p)
	p = deployed(p, o)
	if o.Partitions > 0 {
		hold = max(hold, 2*p.World.Timeout)
	}
	rules, steps := newRules(p, o), 0
	for seed := 1; seed <= runs && steps < runs*stepsPerRun && r.Mistake == nil && ctx.Err() == nil; seed++ {
		s, wantFencing := drawSchedule(p, o, hold, uint64(seed)), r.Fencing == nil
		run, err := runSchedule(ctx, p, rules, s, wantFencing)
		if err != nil {
			return err
		}
		if reason := unsupportedReason(run.world.Broken()); reason != "" {
			r.doubt(reason)
			break
		}
		steps += run.steps
		what := run.found.what
		if run.finished {
			r.Runs++
		}
		for f, fired := range run.fired {
			r.firedAtRandom[f] = r.firedAtRandom[f] || fired
		}
		if what == Nothing || *r.slot(what) != nil || what == Stuck && progressProved {
			continue
		}
		s = s.shrink(what != Stuck, func(s schedule) bool {
			simpler, err := runSchedule(ctx, p, rules, s, what == NeedsFencing)
			if err == nil && simpler.found.what == what {
				run = simpler
			}
			return run == simpler
		})
		f := &Finding{steps: len(run.script), random: true}
		if *r.slot(what) = f.record(ctx, run.monitor, run.plan, s.seed); *r.slot(what) == nil && ctx.Err() == nil {
			r.doubt(msg.T("doubt.unrecorded", "violation", what.describe(p)))
		}
	}
	r.acquired = r.acquired || rules.acquired
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		r.doubt(msg.T("limit.time"))
		return nil
	}
	return ctx.Err()
}

// timedRun follows a schedule in simulated real time.
type timedRun struct {
	*monitor
	schedule
	agenda    []action // by time
	releaseAt []time.Duration
	ordered   []bool        // a release is on the agenda
	scripted  time.Duration // the time that the script has reached
	messages  int
	steps     int
	fired     [allFaults]bool
	finished  bool
}

type action struct {
	at time.Duration
	do func()
}

func runSchedule(ctx context.Context, plan *scenarios.Plan, rules *rules, s schedule, stopAtFencing bool) (*timedRun, error) {
	p, deletions := *plan, 0
	p.World.Jitter = s.jitter
	for _, f := range s.faults {
		if f.kind == Deletion {
			deletions++
		}
	}
	m, err := newMonitor(&p, rules, s.seed, deletions)
	if err != nil {
		return nil, err
	}
	defer m.close()
	s.faults = slices.Clone(s.faults)
	r := &timedRun{monitor: m, schedule: s, releaseAt: make([]time.Duration, len(s.clients)), ordered: make([]bool, len(s.clients))}
	if deletions > 0 {
		r.order(scenarios.Start, len(s.clients))
	}
	for i, c := range s.clients {
		if !c.absent {
			r.after(c.start, func() { r.order(scenarios.Start, i) })
		}
	}
	r.run(ctx, stopAtFencing)
	return r, nil
}

// after puts an action on the agenda. It is never due at once, since a script can only act between two instants.
func (r *timedRun) after(d time.Duration, do func()) {
	a := action{r.now() + max(d, time.Microsecond), do}
	at := slices.IndexFunc(r.agenda, func(other action) bool { return other.at > a.at })
	if at < 0 {
		at = len(r.agenda)
	}
	r.agenda = slices.Insert(r.agenda, at, a)
}

func (r *timedRun) waitUntil(t time.Duration) {
	if t > r.scripted {
		r.script, r.scripted = append(r.script, scenarios.Step{Kind: scenarios.Wait, For: t - r.scripted}), t
	}
}

func (r *timedRun) run(ctx context.Context, stopAtFencing bool) {
	progress, lastProgress, patience := 0, time.Duration(0), stallTime
	for ; r.steps < maxRunSteps && r.err == nil && ctx.Err() == nil; r.steps++ {
		if what := r.found.what; what != Nothing && (what != NeedsFencing || stopAtFencing) {
			r.finished = true
			r.waitUntil(r.now())
			return
		}
		r.react()
		if r.progress != progress || len(r.agenda) > 0 {
			progress, lastProgress, patience = r.progress, r.now(), stallTime
		}
		next, pending := r.world.Next()
		stalled := max(r.now(), time.Duration(next.Due))-lastProgress > patience
		switch {
		case len(r.agenda) > 0 && (!pending || time.Duration(next.Due) > r.agenda[0].at):
			a := r.agenda[0]
			r.agenda = r.agenda[1:]
			r.world.Advance(trace.Time(a.at))
			r.waitUntil(a.at)
			a.do()
		case len(r.agenda) == 0 && r.busyClient() < 0 && (r.sim.Settled() || stalled || !pending):
			r.finished = true
			return
		case stalled && patience == stallTime: // give the remaining leases and sleeps their time
			patience += r.longestLease() + r.longestSleep() + 2*time.Minute
		case stalled || !pending:
			// A recipe may accept a stored timestamp as expired at any later time.
			if r.finished = !r.timestamps || !pending; r.finished {
				r.report(violation{what: Stuck, client: r.busyClient()})
				r.waitUntil(lastProgress + max(r.plan.World.Redis.Lease, r.plan.World.Timeout)*3/2)
			}
			return
		default:
			if next.Message != nil && !next.Message.Tag().Routine() {
				r.messages++
			}
			r.observe(next, func() { r.world.Step() })
		}
	}
}

// longestSleep returns the time until the last timer of any client fires.
func (r *timedRun) longestSleep() (d time.Duration) {
	for i := range r.clients {
		for _, t := range append(r.world.Timers(trace.Node(i), "wake"), r.world.BlockTimers(trace.Node(i))...) {
			d = max(d, time.Duration(t.Due)-r.now())
		}
	}
	return d
}

// react schedules the releases and faults that the latest step has triggered.
func (r *timedRun) react() {
	for i := range r.clients {
		if r.proc(i).Holds == "" {
			r.releaseAt[i] = 0
		}
		if r.ordered[i] || !r.world.AwaitsOrder(trace.Node(i), scenarios.GoOn) {
			continue
		}
		if r.ordered[i] = true; r.releaseAt[i] == 0 { // nested holds share the time
			r.releaseAt[i] = r.now() + r.clients[i].hold
		}
		r.after(r.releaseAt[i]-r.now(), func() {
			if r.ordered[i] = false; r.world.AwaitsOrder(trace.Node(i), scenarios.GoOn) {
				r.order(scenarios.Release, i)
			}
		})
	}
	r.faults = slices.DeleteFunc(r.faults, func(f scheduledFault) bool {
		triggered := r.messages >= f.messages
		if f.kind == partition {
			triggered, f.delay = r.queueSettled(), 0
		}
		if triggered {
			r.after(f.delay, func() { r.fired[f.kind] = r.strike(f) || r.fired[f.kind] })
		}
		return triggered
	})
}
