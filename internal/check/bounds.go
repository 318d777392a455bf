package check

import (
	"math"
	"slices"
	"time"

	"lockstep/internal/check/store"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/trace"
)

// The search has no clock, so it finds runs that need more time than the printed bounds allow. This file measures each
// simulated run against those bounds. The other bounds need no check, because a run executes the plan's own clients and
// jobs, and draws its faults from the budget.

const (
	// defaultHold and defaultLease apply to a check that does not choose a hold time or a lease.
	defaultHold, defaultLease = 5 * time.Second, 10 * time.Second
	// longLease replaces defaultLease in a counterexample that does not fit into the defaults; see model.mayRelax.
	longLease = 10 * time.Minute
	// holdTolerance allows for the round trips that other clients need to act at the very end of a hold.
	holdTolerance = 100 * time.Millisecond
	// forever is a duration that no run reaches. The sum of two such durations does not overflow.
	forever = time.Duration(math.MaxInt64 / 2)
)

// timeBounds holds the limits on time that a counterexample must obey.
type timeBounds struct {
	maxHolds []time.Duration // indexed by client; nil if holds may last arbitrarily long
	timeouts []time.Duration // each client's longest acquire timeout, or forever
	stalls   int             // number of times that a fault may extend holds
}

// newTimeBounds returns the bounds for a plan whose jobs still have their durations.
func newTimeBounds(p *scenarios.Plan, o *Options) timeBounds {
	b := timeBounds{stalls: o.Budget[Expiry]}
	for _, name := range p.Processes {
		b.timeouts = append(b.timeouts, acquireTimeout(p.Job(name)))
	}
	if o.limitsHolds(p) {
		b.maxHolds = holdTimes(p)
	}
	return b
}

// limitsHolds reports whether a counterexample must obey the plan's hold times. A client with a session may hold the
// lock for arbitrarily long, unless the user has chosen a hold time. To span a partition, it must be able to.
func (o *Options) limitsHolds(p *scenarios.Plan) bool {
	if !serviceOf(p).Sessions {
		return true
	}
	return o.HoldChosen && o.Partitions == 0
}

// acquireTimeout returns the longest timeout of the acquires in a job, or forever if one of them has none.
func acquireTimeout(job []scenarios.JobTask) (longest time.Duration) {
	for _, t := range job {
		if t.Does == "acquire" && t.For == 0 {
			return forever
		} else if t.Does == "acquire" {
			longest = max(longest, t.For)
		}
		longest = max(longest, acquireTimeout(t.Do), acquireTimeout(t.Else))
	}
	return longest
}

// stopwatch measures a simulated run against its timeBounds.
//
// A hold includes any time by which the client is late in releasing the lock. It also includes the time by which the
// client is late in acquiring a free lock, once it has written a record that may block the others.
// A client is late while one of its messages or timers is overdue, so the recipe's own sleeps never count.
type stopwatch struct {
	clients       []clientTimes
	measuredTo    time.Duration
	stalls        int    // number of steps in which a hold exceeded its limit
	liveExpiry    bool   // the lease of a live client has run out
	longHold      string // description of the latest hold that exceeded its limit
	missedTimeout string // description of a sleep that ended after the acquire should have timed out
}

type clientTimes struct {
	acquireStart time.Duration
	held         time.Duration // length of the current hold
	countFrom    time.Duration // time from which the next step adds to held, or forever
}

// outOfBounds returns a description of how the run so far exceeds the bounds, or "" if it obeys them.
func (m *monitor) outOfBounds() string {
	if m.stopwatch.stalls > m.bounds.stalls {
		return m.stopwatch.longHold
	}
	return m.stopwatch.missedTimeout
}

// rejectRun records that a run had a violation but exceeded the bounds. See monitor.outOfBounds for excess.
func (r *Result) rejectRun(violation, excess string) {
	r.holdLimited = true
	r.addDoubt(msg.T("doubt.out-of-bounds", "violation", violation, "excess", excess))
}

// startAcquire records that client i starts an acquire. Unless the acquire is nested, a new hold begins.
func (m *monitor) startAcquire(i int, nested bool) {
	m.measureHolds()
	c := &m.stopwatch.clients[i]
	c.acquireStart = m.now()
	if !nested {
		c.held = 0
	}
}

// measureHolds adds the time since its previous call to the holds that were in progress.
func (m *monitor) measureHolds() {
	s := &m.stopwatch
	stalled := false
	for i, limit := range m.bounds.maxHolds {
		c := &s.clients[i]
		within := c.held <= limit+holdTolerance
		c.held += max(0, m.now()-max(s.measuredTo, c.countFrom))
		if within && c.held > limit+holdTolerance {
			stalled = true
			s.longHold = msg.T("exceeds.hold", "who", m.plan.Processes[i], "held", c.held.Round(holdTolerance), "hold", limit)
		}
		c.countFrom = forever
		if m.isHolding(i) {
			c.countFrom = 0
		}
	}
	s.measuredTo = m.now()
	if stalled {
		s.stalls++
	}
}

// isHolding reports whether client i holds the lock and is free to release it.
func (m *monitor) isHolding(i int) bool {
	return len(m.holds[i]) > 0 && m.world.AwaitsOrder(m.nodes.clients[i], scenarios.GoOn)
}

// measureDelays must be called before a script step. If the step advances the clock past overdue messages and timers,
// it makes the next call of measureHolds count the delay.
func (m *monitor) measureDelays(step *scenarios.ScriptStep) {
	if step.Kind != scenarios.Skip && step.Kind != scenarios.Fire {
		return
	}
	m.measureHolds()
	d := step.For
	if i := slices.Index(m.clientNames, step.Pick.Node); step.Kind == scenarios.Fire && i >= 0 {
		d = m.measureSleep(i, step)
	}
	live, abandoned := m.leasesEndingWithin(d)
	m.stopwatch.liveExpiry = m.stopwatch.liveExpiry || live
	// While a hold or an abandoned lease takes up the time, it does not matter whether a waiter is late.
	awaitsAbandonedLease := abandoned && !live
	holdInProgress := slices.ContainsFunc(m.stopwatch.clients, func(c clientTimes) bool { return c.countFrom == 0 })
	waitersMatter := !awaitsAbandonedLease && !holdInProgress
	for i := range m.bounds.maxHolds {
		c := &m.stopwatch.clients[i]
		p := m.proc(i)
		usesLock := len(m.holds[i]) > 0 || p.Phase == trace.Releasing
		blocksAsWaiter := waitersMatter && m.history[i].writtenRecords != ""
		blocksOthers := usesLock || blocksAsWaiter
		if p.Health == trace.Alive && blocksOthers {
			c.countFrom = min(c.countFrom, m.nextDue(i))
		}
	}
}

// measureSleep returns the time until the sleep or blocking request that a Fire step ends for client i is due. It
// records whether the client's acquire times out before then.
func (m *monitor) measureSleep(i int, step *scenarios.ScriptStep) time.Duration {
	node := m.nodes.clients[i]
	timers := m.world.Timers(node, label.WakeTimer)
	var due time.Duration
	if step.Count > 0 && step.Count <= len(timers) {
		due = time.Duration(timers[step.Count-1].Due)
	}
	for _, t := range m.world.BlockTimers(node) {
		if m.world.TimerLabel(t) == step.Text {
			due = time.Duration(t.Due)
		}
	}
	timeout := m.bounds.timeouts[i]
	timeoutPending := m.history[i].acquiring && len(timers) > 0 && time.Duration(timers[0].Due) < due // it is the oldest timer
	if timeoutPending && due-m.stopwatch.clients[i].acquireStart > timeout {
		m.stopwatch.missedTimeout = msg.T("exceeds.timeout", "who", m.plan.Processes[i], "timeout", timeout)
	}
	return max(0, due-m.now())
}

// leasesEndingWithin reports whether a lease that a live client relies on runs out within d, and whether any other
// lease does.
func (m *monitor) leasesEndingWithin(d time.Duration) (live, abandoned bool) {
	for _, r := range m.records[0] {
		if r.CanExpire() && r.Kind != store.Container && m.timeLeft(0, &r) <= d {
			reliedOn := slices.ContainsFunc(m.history, func(c clientHistory) bool { return c.writtenRecords.has(r.Name) })
			live = live || reliedOn
			abandoned = abandoned || !reliedOn
		}
	}
	return live, abandoned
}

// nextDue returns the time at which client i's next message, sleep or step of a SQL statement is due, or forever.
func (m *monitor) nextDue(i int) time.Duration {
	node := m.nodes.clients[i]
	pending := m.world.Timers(node, label.WakeTimer)
	for _, c := range m.world.Choices() {
		involvesClient := c.From == node || c.Node == node
		if c.Message != nil && involvesClient {
			pending = append(pending, c)
		}
	}
	for _, c := range m.world.BlockTimers(node) {
		if m.world.TimerLabel(c) == label.ResumeTimer {
			pending = append(pending, c)
		}
	}
	first := forever
	for _, c := range pending {
		first = min(first, time.Duration(c.Due))
	}
	return first
}

// spareHoldTime returns how much time can pass before a hold reaches its limit or a lease is about to run out. It
// returns 0 if no hold with a limit is in progress.
func (m *monitor) spareHoldTime() time.Duration {
	spare := forever
	for i, limit := range m.bounds.maxHolds {
		if m.isHolding(i) {
			spare = min(spare, limit-m.stopwatch.clients[i].held)
		}
	}
	if spare == forever {
		return 0
	}
	return min(spare, m.spareLeaseTime())
}

// spareIdleTime returns how much time can pass before a lease is about to run out or, if there is none, until the
// server's next sweep of expired znodes. It returns 0 if a client is using the lock or relies on a record.
func (m *monitor) spareIdleTime() time.Duration {
	for i := range m.history {
		if len(m.holds[i]) > 0 || m.proc(i).Phase == trace.Releasing || m.history[i].writtenRecords != "" {
			return 0
		}
	}
	if spare := m.spareLeaseTime(); spare != forever {
		return spare
	}
	if sweeps := m.world.Timers(m.nodes.standalone(), label.SweepTimer); len(sweeps) > 0 {
		return time.Duration(sweeps[0].Due) - m.now()
	}
	return 0
}

func (m *monitor) spareLeaseTime() time.Duration {
	spare := forever
	for _, r := range m.records[0] {
		if r.CanExpire() {
			spare = min(spare, m.timeLeft(0, &r)-holdTolerance)
		}
	}
	return spare
}
