package check

import (
	"cmp"
	"slices"
	"time"

	"lockstep/internal/check/client"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/sim"
	"lockstep/trace"
)

const (
	// maxLockOutSteps limits the steps that a replay takes while it waits for a client to give up.
	maxLockOutSteps = 40_000
	// maxLockOutRecords ends such a replay if the client keeps creating records, which makes each step slower.
	maxLockOutRecords = 3 * maxSoloRecords
	// maxShownSteps limits how many of those steps a counterexample keeps, so that a polling loop stays readable.
	maxShownSteps = 15
)

// awaitGivingUp lets the clients run with their real timers, and reports a violation if one of them gives up or is
// still busy after many steps. The script keeps only the first steps. awaitGivingUp returns the time at which it ends,
// and how much later the client gave up.
//
// With pacing.skippedWait, it skips that time after the first steps instead, so that the script can show the timeout.
func (r *replay) awaitGivingUp() (elapsed, omitted time.Duration) {
	r.runWhileProgressing()
	if r.skippedWait > 0 {
		r.narrate(msg.English().T("run.repeats"))
		r.skipTime(r.skippedWait)
		r.runUntilGivingUp(maxShownSteps)
	}
	elapsed = r.now()
	shown := len(r.script)
	keepsRunning := r.skippedWait == 0 && r.runUntilGivingUp(maxLockOutSteps)
	r.script = r.script[:shown]
	switch {
	case r.gaveUpLast.kind != NoViolation:
		r.report(r.gaveUpLast)
		return elapsed, r.now() - elapsed
	case keepsRunning && r.busyClient() >= 0 && r.model.isFaithful():
		r.report(violation{kind: Stuck, client: r.busyClient(), symptom: cannotFinish})
	}
	return elapsed, 0
}

// runWhileProgressing takes steps for as long as clients acquire or release, and then the first of those that repeat.
func (r *replay) runWhileProgressing() {
	r.gaveUpLast = violation{}
	for progress := -1; progress != r.progress; {
		progress = r.progress
		r.runUntilGivingUp(maxShownSteps)
	}
}

// isFaithful reports whether the model has represented every operation so far. Otherwise a state that seems not to be
// solvable may be waiting for something that the model omits, such as the passing of time.
func (m *model) isFaithful() bool {
	return m.observed.unmodelledReasons == nil && m.observed.clockRead == nil
}

// runUntilGivingUp takes up to the given number of steps. It returns false if it stops early, because a client has given
// up or none can go on.
func (r *replay) runUntilGivingUp(steps int) bool {
	for range steps {
		hasFailed := r.err != nil || r.model.ctx.Err() != nil
		isTooSlow := len(r.records[0]) > maxLockOutRecords
		if hasFailed || isTooSlow || r.gaveUpLast.kind != NoViolation || !r.takeEarliestStep() {
			return false
		}
	}
	return true
}

// lockOut returns the violation for an event in which client i gives up although the state was not solvable.
func (m *monitor) lockOut(i int, e *client.Event) violation {
	v := violation{kind: Stuck, client: i, failure: e.Failure, symptom: lockedOut}
	switch {
	case e.Failure.Function != "acquire":
		v.kind = UnexpectedError
		v.symptom = plainViolation
	case m.hasRival(i):
		v.symptom = blockedByWaiters
	case e.Time == client.Paused:
		v.symptom = failsOnFreeLock
	}
	return v
}

// hasRival reports whether a client other than i holds the lock or is trying to acquire it.
func (m *monitor) hasRival(i int) bool {
	for k := range m.trackers {
		if k != i && (len(m.holds[k]) > 0 || m.proc(k).WantsLock()) {
			return true
		}
	}
	return false
}

// takeEarliestStep lets a holder release the lock, or else takes the step of a client that is due first. It returns
// false if there is no such step.
func (r *replay) takeEarliestStep() bool {
	var steps []sim.Choice
	for i, node := range r.nodes.clients {
		if r.isHolding(i) && !r.goal.mustShare(i) {
			r.performAt(scenarios.Release, node)
			return true
		}
		if r.proc(i).Health == trace.Alive {
			steps = append(steps, r.pendingSteps(node)...)
		}
	}
	if len(steps) == 0 {
		return false
	}
	r.take(slices.MinFunc(steps, func(a, b sim.Choice) int { return cmp.Compare(a.Due, b.Due) }))
	return true
}

// pendingSteps returns the messages to and from a client, and the timers that can wake it. It omits heartbeats.
func (r *replay) pendingSteps(node trace.Node) []sim.Choice {
	messages := slices.DeleteFunc(r.world.Choices(), func(c sim.Choice) bool {
		involvesClient := c.Node == node || c.From == node
		return c.Message == nil || !involvesClient
	})
	wakes := r.world.Timers(node, label.WakeTimer)
	retries := r.world.Timers(node, label.RetryTimer)
	return slices.Concat(messages, wakes, retries, r.world.BlockTimers(node))
}

// take performs one of the results of pendingSteps.
func (r *replay) take(c sim.Choice) {
	switch role, _ := r.nodes.roleOf(c.Node); {
	case c.Message != nil:
		r.deliverNext(c.Node, c.From)
	case role == serverRole:
		blocked := r.world.Node(c.Node).(sim.Blocker).BlockedClient(c.Timer)
		r.fireOnServer(slices.Index(r.nodes.clients, blocked), r.world.TimerLabel(c))
	case r.world.TimerLabel(c) == label.RetryTimer:
		r.fireTimer(c.Node, scenarios.ScriptStep{Text: label.RetryTimer})
	default:
		r.fireTimer(c.Node, scenarios.ScriptStep{Count: 1 + slices.Index(r.world.Timers(c.Node, label.WakeTimer), c)})
	}
}
