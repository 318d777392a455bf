package check

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"sort"
	"time"

	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
)

const (
	// stallTime is how long a random run may go without progress by any client before it counts as stuck.
	stallTime = 10 * time.Minute
	// maxRunSteps limits the number of steps in one random run, and avgRunSteps limits the average over all runs. They
	// keep a recipe with a busy loop from making the check slow.
	maxRunSteps, avgRunSteps = 150_000, 2_500
)

// Reduction: random schedules.
//
// Invariant: a random run is a run of the simulator, and it samples the start times, holds, delays, faults and one
// order of children. Its length is limited. A schedule is shrunk only while it keeps its kind of violation and obeys
// the bounds.
//
// Soundness: no PASS rests on random runs, which can only add a finding or a doubt. A violation overrules the search.
// So does a stall, but a stall may end: see timedRun.mayBeOnlySlow.
//
// Tests: TestRandomRunsFindAndShrinkViolations, TestRandomRunsOverruleTheSearch, TestEnginesAgreeOnGeneratedRecipes.

// randomRuns performs seeded runs in the ordinary simulator and adds their outcome to r. progressProved means that the
// search has found no cycle without progress.
func randomRuns(ctx context.Context, p *scenarios.Plan, o *Options, runs int, progressProved bool, r *Result) error {
	holds := holdTimes(p)
	bounds := newTimeBounds(p, o)
	p = randomRunPlan(p, o)
	if o.Partitions > 0 {
		for i := range holds {
			holds[i] = max(holds[i], 2*p.World.Timeout)
		}
	}
	rules := newRules(p, o)
	steps := 0
	shuffle := p.World.Servers == 1 && observesChildOrder(p)
	mustStop := func() bool { return steps >= runs*avgRunSteps || r.Mistake != nil || ctx.Err() != nil }
	for seed := 1; seed <= runs && !mustStop(); seed++ {
		s := randomSchedule(p, o, holds, uint64(seed))
		wantFencing := r.Fencing == nil
		if shuffle {
			s.order = randomChildOrder(s.seed)
		}
		s.outwaitsStalls = progressProved
		s.stopsAtPile = r.piledUp || o.piledUp
		run, err := runSchedule(ctx, p, rules, bounds, s, wantFencing)
		if err != nil {
			return err
		}
		r.observations.merge(observations{everAcquired: run.observed.everAcquired})
		if reason := unsupportedReason(run.world.Err()); reason != "" {
			r.addDoubt(reason)
			r.runsUnsupported = true
			break
		}
		steps += run.steps
		kind := run.violation.kind
		if run.finished {
			r.Runs++
		}
		r.observations.merge(observations{firedInRandomRuns: run.faultsFired})
		if run.endsInStall && ctx.Err() == nil {
			r.addDoubt(msg.T("doubt.stalled", "minutes", stallTime.Minutes()))
		}
		if !run.finished && run.hasPiledUp() {
			break
		}
		if kind == NoViolation || *r.findingSlot(kind) != nil {
			continue
		}
		if excess := run.outOfBounds(); excess != "" {
			r.rejectRun(kind.describe(p), excess)
			continue
		}
		s = s.shrink(kind != Stuck, func(s schedule) bool {
			simpler, err := runSchedule(ctx, p, rules, bounds, s, kind == NeedsFencing)
			if err == nil && simpler.violation.kind == kind && simpler.outOfBounds() == "" {
				run = simpler
			}
			return run == simpler
		})
		f := &Counterexample{steps: len(run.script)}
		recorded := f.record(ctx, run.monitor, run.plan, s.seed)
		*r.findingSlot(kind) = recorded
		if recorded == nil && ctx.Err() == nil {
			r.addDoubt(msg.T("doubt.unrecorded", "violation", kind.describe(p)))
		}
	}
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		r.addDoubt(msg.T("limit.time"))
		return nil
	}
	return ctx.Err()
}

// timedRun executes a schedule in the simulator, with timers that fire at their due times.
type timedRun struct {
	*monitor
	schedule
	agenda           []action // sorted by due time
	releaseAt        []time.Duration
	releaseScheduled []bool        // for each client, whether a release is on the agenda
	scriptTime       time.Duration // time that the recorded script has reached
	messages         int
	steps            int
	faultsFired      [numAllFaults]bool
	finished         bool
	endsInStall      bool       // the run has reached its limit on steps during a stall; see mayBeOnlySlow
	piles            *pileMeter // nil unless the schedule stops at a pile

	// onRequest, if set, is called when a server has received a client's request.
	onRequest func(client trace.Node, op trace.Op)
}

type action struct {
	due time.Duration
	run func()
}

// runSchedule performs one random run. It stops at the first violation, but goes on after one of kind NeedsFencing
// unless stopAtFencing is true, so that a bug later in the run is still found.
func runSchedule(ctx context.Context, plan *scenarios.Plan, rules *rules, bounds timeBounds, s schedule, stopAtFencing bool) (*timedRun, error) {
	p := *plan
	deletions := 0
	p.World.Jitter = s.jitter
	p.Jobs = maps.Clone(p.Jobs)
	for i, c := range s.clients {
		if name := p.Processes[i]; c.stays {
			p.Jobs[name] = withIdleEnd(plan).Job(name)
		}
	}
	for _, f := range s.faults {
		if f.kind == Deletion {
			deletions++
		}
	}
	m, err := newMonitor(&p, rules, bounds, s.seed, deletions)
	if err != nil {
		return nil, err
	}
	defer m.close()
	s.faults = slices.Clone(s.faults)
	r := &timedRun{
		monitor:          m,
		schedule:         s,
		releaseAt:        make([]time.Duration, len(s.clients)),
		releaseScheduled: make([]bool, len(s.clients)),
	}
	if s.stopsAtPile {
		r.piles = newPileMeter(r.records[0])
	}
	if s.order != nil {
		r.setChildOrder(s.order)
	}
	if deletions > 0 {
		r.performAt(scenarios.Start, r.nodes.operator)
	}
	for i, c := range s.clients {
		if !c.absent {
			r.runAfter(c.start, func() { r.performAt(scenarios.Start, r.nodes.clients[i]) })
		}
	}
	if s.direct != nil {
		s.direct(r)
	}
	r.run(ctx, stopAtFencing)
	return r, nil
}

// runAfter schedules an action to run after d. The delay is at least a microsecond, because a script cannot act between
// two events that have the same time.
func (r *timedRun) runAfter(d time.Duration, run func()) {
	a := action{r.now() + max(d, time.Microsecond), run}
	at := sort.Search(len(r.agenda), func(i int) bool { return r.agenda[i].due > a.due })
	r.agenda = slices.Insert(r.agenda, at, a)
}

func (r *timedRun) waitUntil(t time.Duration) {
	if t > r.scriptTime {
		r.script = append(r.script, scenarios.ScriptStep{Kind: scenarios.Wait, For: t - r.scriptTime})
		r.scriptTime = t
	}
}

func (r *timedRun) run(ctx context.Context, stopAtFencing bool) {
	progress := 0
	lastProgress := time.Duration(0)
	stallLimit := stallTime
	stepped := false // the world has taken a step since the last action
	for ; r.steps < cmp.Or(r.maxSteps, maxRunSteps) && r.err == nil && ctx.Err() == nil; r.steps++ {
		isTolerated := r.violation.kind == NeedsFencing && !stopAtFencing
		if r.violation.kind != NoViolation && !isTolerated {
			r.finished = true
			r.endsInStall = false
			if stepped { // even at the instant of the last action, as after a resume, the script must wait for the step
				r.waitUntil(max(r.now(), r.scriptTime+time.Microsecond))
			}
			return
		}
		if r.hasPiledUp() {
			return
		}
		r.scheduleTriggered()
		if r.progress != progress || len(r.agenda) > 0 {
			progress = r.progress
			lastProgress = r.now()
			stallLimit = stallTime
			r.endsInStall = false
		}
		next, pending := r.world.Next()
		stalled := max(r.now(), time.Duration(next.Due))-lastProgress > stallLimit
		atRest := func() bool { return r.sim.Settled() || stalled || !pending }
		precedesStep := func(a action) bool { return !pending || a.due < time.Duration(next.Due) }
		switch {
		case len(r.agenda) > 0 && precedesStep(r.agenda[0]):
			a := r.agenda[0]
			r.agenda = r.agenda[1:]
			r.noteContention(a.due)
			r.world.Advance(trace.Time(a.due))
			r.waitUntil(a.due)
			a.run()
			stepped = false
		case len(r.agenda) == 0 && r.busyClient() < 0 && atRest():
			r.finished = true
			return
		case stalled && stallLimit == stallTime: // allow time for the remaining leases and sleeps to end
			stallLimit += r.longestLease() + r.longestSleep() + 2*time.Minute
		case stalled && pending && r.mayBeOnlySlow():
			r.endsInStall = true
			stallLimit *= 2
		case stalled || !pending:
			// Do not report a stall if a step is still pending and the run has stored a timestamp, because the recipe
			// may treat the timestamp as expired at any later time.
			r.finished = !r.sawTimestamps || !pending
			if r.finished {
				r.report(violation{kind: Stuck, client: r.busyClient(), symptom: stalledRun})
				r.waitUntil(lastProgress + max(r.plan.World.Redis.Lease, r.plan.World.Timeout)*3/2)
			}
			return
		default:
			r.step(next)
			stepped = true
		}
	}
}

// hasPiledUp reports whether the run has built a pile like the one that stopped the search. Each further step would be slower than
// the last, and the verdict already names the pile.
func (r *timedRun) hasPiledUp() bool { return r.piles != nil && r.piles.tallest.height >= unrankedPile }

// mayBeOnlySlow reports whether a run that has stalled must go on. If the search has found no cycle without progress, a
// client that still has a timer may be waiting for longer than stallTime on purpose.
func (r *timedRun) mayBeOnlySlow() bool {
	return r.outwaitsStalls && !r.sawTimestamps && r.hasActiveClient()
}

// hasActiveClient reports whether a client has a timer, or is waiting for a reply.
func (r *timedRun) hasActiveClient() bool {
	for i := range r.clients {
		if r.nextDue(i) != forever {
			return true
		}
	}
	return r.longestSleep() > 0
}

// step delivers the next message, or fires the next timer.
func (r *timedRun) step(next sim.Choice) {
	var tag trace.Tag // read before the step, after which the message may be reused
	isMessage := next.Message != nil
	if isMessage {
		tag = next.Message.Tag()
	}
	if isMessage && !tag.Routine() {
		r.messages++
	}
	r.noteContention(max(r.now(), time.Duration(next.Due)))
	r.observe(next, func() { r.world.Step() })
	if r.piles != nil {
		r.piles.measure(r.records[0])
	}
	if isMessage && tag.Class == trace.Request && r.onRequest != nil {
		r.onRequest(next.From, tag.Op)
	}
}

// longestSleep returns the time until the last timer of any client fires.
func (r *timedRun) longestSleep() (d time.Duration) {
	for i := range r.clients {
		for _, t := range append(r.world.Timers(r.nodes.clients[i], label.WakeTimer), r.world.BlockTimers(r.nodes.clients[i])...) {
			d = max(d, time.Duration(t.Due)-r.now())
		}
	}
	return d
}

// scheduleTriggered schedules the releases and faults that the latest step has triggered.
func (r *timedRun) scheduleTriggered() {
	for i := range r.clients {
		if r.proc(i).Holds == "" {
			r.releaseAt[i] = 0
		}
		if r.releaseScheduled[i] || r.staysIdle(i) || !r.world.AwaitsOrder(r.nodes.clients[i], scenarios.GoOn) {
			continue
		}
		r.releaseScheduled[i] = true
		if r.releaseAt[i] == 0 { // nested holds share one release time
			r.releaseAt[i] = r.now() + r.clients[i].hold
		}
		r.runAfter(r.releaseAt[i]-r.now(), func() {
			r.releaseScheduled[i] = false
			if r.world.AwaitsOrder(r.nodes.clients[i], scenarios.GoOn) {
				r.performAt(scenarios.Release, r.nodes.clients[i])
			}
		})
	}
	r.faults = slices.DeleteFunc(r.faults, func(f scheduledFault) bool {
		triggered := r.messages >= f.afterMessages
		if f.kind == partition {
			triggered = r.queueSettled()
			f.delay = 0
		}
		if triggered {
			r.runAfter(f.delay, func() { r.faultsFired[f.kind] = r.injectScheduled(f) || r.faultsFired[f.kind] })
		}
		return triggered
	})
}
