package realclock

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend/realclock/schedule"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const (
	pollInterval = 2 * time.Millisecond
	// catchUpLimit is the time by which real servers may fall behind in one leg, for example while a JVM starts.
	catchUpLimit = 20 * time.Second
	// heldLimit replaces it in the wait for a run to settle while a fault holds messages back. A real backend cannot always tell
	// those from messages in flight, and a long wait would prolong the fault.
	heldLimit = 500 * time.Millisecond
	// lastLook is the least time for which the end of a run is observed, so that clients that poll can react to the last change.
	lastLook = 2 * time.Second
)

// A runner performs a replay on one backend.
type runner struct {
	*Replay
	backend scenarios.Backend
	report  func(string) // may be nil

	events  []int         // length of the backend's trace before each action so far
	delay   time.Duration // the longest by which an action was late
	victims renaming      // the real target of each simulated client's latest fault
}

// Run performs the replay on a backend that was opened for its plan, and returns that run, whose result has a verdict. server names
// the backend in the verdict. If report is not nil, it receives a line of progress before each action, and during the wait
// for the outcome.
func (r *Replay) Run(ctx context.Context, b scenarios.Backend, server string, report func(string)) (*scenarios.Recording, error) {
	run := &runner{Replay: r, backend: b, report: report, victims: renaming{}}
	var last leg
	for i := range r.legs {
		last = r.legs[i]
		if report != nil && last.Kind != schedule.End {
			report(messages.T("timed.progress", "done", i, "total", len(r.legs)-1))
		}
		if err := run.approach(ctx, last); err != nil {
			return nil, err
		}
		if run.hasDiverged(last) {
			break
		}
		run.events = append(run.events, b.Trace().Len())
		if err := run.perform(ctx, last); err != nil {
			return nil, err
		}
	}
	return r.simulated.Repeated(b, run.verdict(server, last), run.eventOf), nil
}

// approach lets the backend run until the action of a leg is due. Real elections and expiries take their own time, so it waits for
// what the simulator had done by then, and only afterwards for the idle time.
func (r *runner) approach(ctx context.Context, l leg) error {
	master := masterOf(r.backend.Trace().Head())
	r.reportWait(l, master)
	least := l.busy
	if l.hasProgressed && l.idle < precision {
		least = 0 // the action reacts to an event, so it comes at once even if that event is early
	}
	if err := r.wait(ctx, least); err != nil {
		return err
	}
	r.reportWait(l, master)
	catchingUp, err := r.await(ctx, l.busy-least+catchUpLimit, func() bool { return r.hasCaughtUp(l, master) })
	if err != nil {
		return err
	}
	r.reportWait(l, master)
	if err := r.wait(ctx, l.idle); err != nil {
		return err
	}
	settling, err := r.settle(ctx, l)
	if l.Kind != schedule.End {
		r.delay = max(r.delay, least+catchingUp+settling-l.busy)
	}
	return err
}

// reportWait says what the run waits for once all actions are done. master is the backend's at the leg's start.
func (r *runner) reportWait(l leg, master trace.Node) {
	if r.report == nil || l.Kind != schedule.End {
		return
	}
	switch real := r.progress(); {
	case r.hasCaughtUp(l, master):
		r.report(messages.T("timed.wait.changes"))
	case l.hasNewMaster && masterOf(r.backend.Trace().Head()) == master:
		r.report(messages.T("timed.wait.failover"))
	case real.expired < l.progress.expired:
		r.report(messages.T("timed.wait.expiry"))
	case real.acquisitions < l.progress.acquisitions:
		r.report(messages.T("timed.wait.acquisition"))
	case real.isBehind(l.progress):
		r.report(messages.T("timed.wait.clients"))
	default:
		r.report(messages.T("timed.wait.connection"))
	}
}

// wait lets the backend run for a duration. Nothing runs between two actions of the same instant.
func (r *runner) wait(ctx context.Context, d time.Duration) error {
	if d == 0 {
		return ctx.Err()
	}
	return r.backend.RunFor(ctx, d)
}

// hasCaughtUp reports whether the backend has done what the simulator did in a leg. master is the backend's at the leg's start.
func (r *runner) hasCaughtUp(l leg, master trace.Node) bool {
	state := r.backend.Trace().Head()
	switch {
	case l.hasProgressed && r.progress().isBehind(l.progress):
		return false
	case l.hasConnected && countSeeking(state) > l.seeking:
		return false
	case l.hasNewMaster && masterOf(state) == master:
		return master == l.master // its failover came in an earlier leg
	}
	return true
}

// settle waits until no message is in flight, if that was so in the simulator. It returns the time taken.
func (r *runner) settle(ctx context.Context, l leg) (time.Duration, error) {
	switch {
	case !l.IsSettled:
		return 0, nil
	case l.holdsMessages, l.Kind == schedule.End:
		return r.await(ctx, heldLimit, r.backend.Settled)
	}
	return r.await(ctx, catchUpLimit, r.backend.Settled)
}

// await lets the backend run until a condition holds or the limit has passed, and returns the time taken on the backend's clock.
func (r *runner) await(ctx context.Context, limit time.Duration, condition func() bool) (elapsed time.Duration, err error) {
	_, isLive := r.backend.(scenarios.LiveBackend)
	for start := time.Now(); err == nil && elapsed < limit && !condition(); {
		err = r.backend.RunFor(ctx, pollInterval)
		elapsed += pollInterval
		if isLive {
			elapsed = time.Since(start)
		}
	}
	return elapsed, err
}

func (r *runner) progress() progress {
	t := r.backend.Trace()
	return progressAt(t, t.Head(), t.Len())
}

// hasDiverged reports whether the runs already differ so that the remaining actions would mean something else, or hide the difference.
func (r *runner) hasDiverged(l leg) bool {
	real := r.progress().acquisitions
	if real < l.progress.acquisitions {
		return true
	}
	wasBlocked := l.idle >= r.quietPeriod() // so another acquisition is more than a matter of speed
	if wasBlocked && real > l.progress.acquisitions {
		return true
	}
	want, got := r.winners(l)
	return !r.isRace && !slices.Equal(want, got[:len(want)])
}

// winners returns the client of each acquisition so far, in the simulator and on the backend.
func (r *runner) winners(l leg) (simulated, real []string) {
	s, t := r.simulated.Trace, r.backend.Trace()
	return s.Names(s.Summary().Acquired[:l.progress.acquisitions]), t.Names(t.Summary().Acquired)
}

// perform performs the action of a leg. What was done to the winner of a race is done to the client that won it on the backend.
func (r *runner) perform(ctx context.Context, l leg) error {
	names := matchWinners(r.winners(l))
	switch l.Kind {
	case schedule.Start:
		return r.backend.Start(l.Client)
	case schedule.Order:
		return r.backend.Order(names.of(l.Client), l.Order)
	case schedule.Inject:
		return r.backend.Inject(r.retarget(l.Fault, names))
	}
	_, err := r.await(ctx, lastLook-l.idle, r.isLeaseEnding)
	return err
}

// retarget returns a fault with the names of the backend's clients. A recovery goes to the client that had the fault.
func (r *runner) retarget(f fault.Fault, names renaming) fault.Fault {
	if !f.EndsFault() {
		r.victims[f.Node] = names.of(f.Node)
		r.victims[f.Peer] = names.of(f.Peer)
	}
	f.Node = r.victims.of(f.Node)
	f.Peer = r.victims.of(f.Peer)
	return f
}

// isLeaseEnding reports whether a key may expire during the last look. The simulated run stops before an idle holder loses its lease.
func (r *runner) isLeaseEnding() bool {
	state := r.backend.Trace().Head()
	for at, key := range state.Keys {
		if state.Procs[at.Server].Health == trace.Alive && key.Expires < state.At.Add(2*lastLook) {
			return true
		}
	}
	return false
}

// verdict compares the backend's run with the simulated one up to the action of the last leg that was run.
func (r *runner) verdict(server string, last leg) *realverdict.Comparison {
	t := r.backend.Trace()
	timed := compare(fullStandingAt(r.simulated.Trace, last.Event), fullStandingAt(t, t.Len()), r.isRace)
	timed.StoppedBefore = last.String()
	timed.DelayMS = r.delay.Milliseconds()
	timed.SkippedMS = r.skipped.Milliseconds()
	if i := r.firstImprecise(); i >= 0 && i < len(r.events) {
		timed.BetweenMessages = r.legs[i].String()
	}
	timed.NearExpiry = slices.ContainsFunc(r.legs[:len(r.events)], func(l leg) bool { return l.isNearExpiry })
	v := realverdict.OfTimed(server, timed)
	v.SimulatedAccount = len(t.Summary().Accesses) > 0
	return v
}

// eventOf returns the position in the backend's trace of the first action at or after a simulated event.
func (r *runner) eventOf(simulated int) int {
	for i, events := range r.events {
		if l := r.legs[i]; l.Event >= simulated && l.Kind != schedule.End {
			return events
		}
	}
	return r.backend.Trace().Len()
}
