package check

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

// counterexample is a violation in the model, which may or may not be possible in real time.
type counterexample struct {
	violation
	path  []move
	cycle []move // repeating moves of a livelock; nil otherwise

	idleTime    time.Duration // see Counterexample
	awaitsLease bool
}

// replay applies the moves of a counterexample to both the model and the simulator, one move at a time.
type replay struct {
	*monitor
	pacing
	model *model
	state *world
	due   [][]time.Duration // due times of each client's timers in the model

	sawOrphan bool // a SQL statement has outlived its connection
}

// pacing specifies the durations that a replay uses where the model leaves them open.
type pacing struct {
	gracePeriod  time.Duration // assumed delay before the recipe treats a stored timestamp as expired
	fullHolds    int           // number of holds, counting from the last, that last as long as they may; the others end at once
	lateArrivals bool          // while no client uses the lock, time passes until a lease is about to run out
	skippedWait  time.Duration // time that passes at once in a lock-out; see awaitGivingUp
	relaxed      bool          // longLease and half of it replace the default lease and hold time
}

// maxRecordedTick keeps the session timeout of a very long counterexample within what a scenario and the protocol allow.
const maxRecordedTick = 100 * time.Hour

var errDiverged = errors.New("the simulator diverged from the model")

// reproduce returns the finding for a counterexample, or nil if the simulator does not reproduce it within the bounds.
func (m *model) reproduce(c *counterexample, o *Options) *Counterexample {
	for _, grace := range []time.Duration{0, time.Minute, time.Hour, store.ClockJump} {
		if f := m.replayWithinBounds(c, o, grace); f != nil {
			return f
		}
		if !m.observed.sawTimestamps {
			break
		}
	}
	if later := m.postponeExpiries(c, o); later != nil {
		return m.reproduce(later, o)
	}
	isBug := c.kind != NeedsFencing // the need for fencing only qualifies a pass, so it does not justify other bounds
	if !isBug || !m.mayRelax(o) {
		return nil
	}
	f, _ := m.replay(c, o, pacing{relaxed: true})
	return f
}

// replayWithinBounds replays a counterexample in as little time as possible. If that makes a hold too long, because a
// lease must run out during it, it tries to let that time pass earlier: before clients arrive, or during other holds.
func (m *model) replayWithinBounds(c *counterexample, o *Options, grace time.Duration) *Counterexample {
	f, excess := m.replay(c, o, pacing{gracePeriod: grace})
	if excess == "" {
		return f
	}
	m.observed.outOfBounds[c.kind] = cmp.Or(m.observed.outOfBounds[c.kind], excess)
	for n := countReleases(c.path); n > 0 && f == nil; n-- {
		f, _ = m.replay(c, o, pacing{gracePeriod: grace, fullHolds: n})
	}
	if f == nil {
		f, _ = m.replay(c, o, pacing{gracePeriod: grace, lateArrivals: true})
	}
	return f
}

func countReleases(path []move) (n int) {
	for _, mv := range path {
		if mv.kind == proceed {
			n++
		}
	}
	return n
}

// mayRelax reports whether a counterexample may use a longer lease and longer holds, which the verdict then prints as
// its bounds. That requires that both have their default values and that the recipe does not set a lease of its own.
func (m *model) mayRelax(o *Options) bool {
	setsOwnLease := m.observed.sawLeases && !m.recipe.Mentions(".lease")
	hasDefaultLease := m.plan.World.Redis.Lease == defaultLease && !setsOwnLease
	isChosen := func(hold time.Duration) bool { return hold != defaultHold }
	hasDefaultHolds := m.bounds.maxHolds != nil && !slices.ContainsFunc(m.bounds.maxHolds, isChosen)
	return !o.HoldChosen && hasDefaultLease && hasDefaultHolds
}

// postponeExpiries returns a variant of c in which each expiry occurs as late as the violation allows, or nil if no
// expiry can be postponed. The variant is more likely to replay, because waiting for an expiry in the simulator can
// pass deadlines that the later moves depend on.
func (m *model) postponeExpiries(c *counterexample, o *Options) (later *counterexample) {
	for k := 0; k+1 < len(c.path) && c.kind != Stuck; k++ {
		if !c.path[k].expiresRecord() || c.path[k+1].expiresRecord() {
			continue
		}
		swapped := *c
		w := m.initialState(o.Budget)
		swapped.path = slices.Clone(c.path)
		swapped.path[k], swapped.path[k+1] = c.path[k+1], c.path[k]
		for _, mv := range swapped.path {
			if !slices.Contains(m.enabledMoves(w, nil), mv) {
				break
			}
			m.apply(w, mv)
		}
		if w.violation.kind == c.kind {
			c = &swapped
			later = &swapped
		}
	}
	return later
}

// replay returns the finding for a counterexample. If the simulator reproduces the violation but exceeds the bounds, it
// returns a description of the excess instead.
func (m *model) replay(c *counterexample, o *Options, pace pacing) (f *Counterexample, excess string) {
	p := new(*m.plan)
	bounds := m.bounds
	if pace.relaxed {
		p.World.Redis.Lease = longLease
		bounds.maxHolds = slices.Repeat([]time.Duration{longLease / 2}, len(p.Processes))
	}
	r, err := m.newReplay(p, o, bounds, c.path)
	if err != nil {
		return nil, ""
	}
	defer r.close()
	r.pacing = pace
	// The model starts every client at once. Do the same if invariants or session IDs could reveal the difference.
	if len(p.Invariants) > 0 || m.server.SessionID(0) != 0 {
		r.startAll(func() bool { return false })
	}
	kind := c.kind
	reproduced := func() bool { return r.violation.kind == kind }
	for k := 0; k < len(c.path) && !reproduced(); k++ {
		r.passTime(c.path[k:])
		r.applyMove(c.path[k])
	}
	if c.symptom == rescued && len(r.holds[c.client]) > 0 {
		r.report(c.violation)
	}
	r.startAll(reproduced)
	f = &Counterexample{steps: len(c.path) + len(c.cycle), symptom: c.symptom, idleTime: c.idleTime, awaitsLease: c.awaitsLease}
	if pace.relaxed && m.observed.sawLeases {
		f.timing = relaxedLease
	}
	elapsed := r.now()
	var omitted time.Duration // time at the end of the run that its script leaves out
	excess = r.outOfBounds()
	switch {
	case c.cycle != nil:
		f.symptom = livelock
		f.cycleNarration = r.announceCycle()
		elapsed = r.confirmLivelock(c)
	case c.symptom == pilesUp:
		f.pile, elapsed = r.awaitPile()
	case c.symptom == lockedOut:
		elapsed, omitted = r.awaitGivingUp()
		f.symptom = r.violation.symptom
		kind = cmp.Or(r.gaveUpLast.kind, kind)
	case c.kind == Stuck && c.symptom != rescued && r.deadlocked():
		r.report(c.violation)
	}
	// With longer holds, any lock that takes over from a slow holder would fail.
	lockWasTakenOver := r.stopwatch.liveExpiry || r.deletion != (deletion{})
	blamesSlowHolder := pace.relaxed && lockWasTakenOver
	if r.err != nil || !reproduced() || blamesSlowHolder {
		return nil, ""
	}
	if excess != "" {
		return nil, excess
	}
	if omitted > 0 {
		pace.skippedWait = omitted
		if whole, _ := m.replay(c, o, pace); whole != nil { // a skip ends a deadline, but not a number of tries
			return whole, ""
		}
	}
	// The recorded script sends no heartbeats, so the session timeout must outlast it.
	recorded := *r.plan
	if w := &recorded.World; serviceOf(p).Sessions && 3*elapsed > min(w.Timeout, w.TimeoutRange.Negotiate(w.Timeout, w.Tick)) {
		w.Tick = min((elapsed + time.Second).Truncate(time.Second), maxRecordedTick)
		w.Timeout = 3 * w.Tick
		w.TimeoutRange = zk.TimeoutRange{}
	}
	return f.record(m.ctx, r.monitor, &recorded, 1), ""
}

// newReplay starts a simulation of p in which the moves of a path can be applied. The caller must close it.
func (m *model) newReplay(p *scenarios.Plan, o *Options, bounds timeBounds, path []move) (*replay, error) {
	operations := 0
	for _, mv := range path {
		if mv.needsOperator() {
			operations++
		}
	}
	mon, err := newMonitor(p, newRules(p, o), bounds, 1, operations)
	if err != nil {
		return nil, err
	}
	r := &replay{monitor: mon, model: m, state: m.initialState(o.Budget), due: make([][]time.Duration, len(p.Processes))}
	r.state.onTransition = func(i int, t *client.Transition) { r.due[i] = dueTimes(r.due[i], t.KeptTimers, t.To.Timers, r.now()) }
	return r, nil
}

// passTime advances the clock before the first of the remaining moves, as the replay's pacing specifies.
func (r *replay) passTime(remaining []move) {
	switch {
	case r.lateArrivals:
		r.skipTime(r.spareIdleTime())
	case remaining[0].kind == proceed && countReleases(remaining) <= r.fullHolds:
		r.skipTime(r.spareHoldTime())
	}
}

func (r *replay) startAll(done func() bool) {
	for i := range r.trackers {
		if !done() {
			r.start(i)
		}
	}
}

func (r *replay) deadlocked() bool {
	for i := range r.trackers {
		_, sending := r.inFlight(r.nodes.standalone(), r.nodes.clients[i])
		canGoOn := sending || len(r.world.Timers(r.nodes.clients[i], label.WakeTimer)) > 0
		if canGoOn && r.proc(i).Health != trace.Crashed {
			return false
		}
	}
	return r.busyClient() >= 0
}

// announceCycle narrates the start of a cycle, and returns the number of narrations so far.
func (r *replay) announceCycle() (narrations int) {
	r.narrate(msg.English().T("run.cycle"))
	for _, step := range r.script {
		if step.Kind == scenarios.Say {
			narrations++
		}
	}
	return narrations
}

// minLaps and maxLaps bound the number of times that a replay repeats a cycle while checking that no lease expiry ends
// the livelock.
const minLaps, maxLaps = 3, 20_000

// confirmLivelock repeats the counterexample's cycle, and reports the violation if no client makes progress. It keeps
// only the first repetition in the script, and returns the time at which that repetition ends.
func (r *replay) confirmLivelock(c *counterexample) (elapsed time.Duration) {
	progress := r.progress
	end := r.now() + 2*r.longestLease()
	scriptLen := 0
	needsLap := func(lap int) bool {
		if lap < minLaps {
			return true
		}
		leaseMayExpire := r.now() < end
		return leaseMayExpire && lap < maxLaps
	}
	for lap := 0; r.err == nil && r.progress == progress && needsLap(lap); lap++ {
		for _, mv := range c.cycle {
			r.applyMove(mv)
		}
		if lap == 0 {
			scriptLen = len(r.script)
			elapsed = r.now()
		}
		r.script = r.script[:scriptLen]
	}
	if r.progress == progress && r.busyClient() >= 0 {
		r.report(c.violation)
	}
	return elapsed
}

func (r *replay) applyMove(mv move) {
	if r.err == nil {
		r.err = r.model.ctx.Err()
	}
	if r.err != nil {
		return
	}
	r.simulate(mv)
	r.resumeOrphans()
	r.model.apply(r.state, mv)
	for i := range r.trackers {
		if !r.model.delayedDelivery && !r.state.clients[i].CanReceive {
			r.deliver(i)
		}
		c, sent := r.inFlight(r.nodes.standalone(), r.nodes.clients[i])
		isClosing := sent && c.Message.Tag().Class == trace.Close
		if isClosing && r.state.clients[i].Finished { // the model may close a session without a move; see model.normalize
			r.exchange(r.nodes.clients[i], func(trace.Class) bool { return true })
		}
	}
}
