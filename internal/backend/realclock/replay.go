package realclock

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/backend/realclock/schedule"
	"lockstep/internal/backend/replayable"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const (
	// precision is the shortest interval that an action on the real clock can be relied on to hit.
	precision = 50 * time.Millisecond
	// minIdleLimit is the idle time that is never shortened. It allows for an election after a silent leader.
	minIdleLimit = 30 * time.Second
	// maxDuration is the length of the longest replay that is started.
	maxDuration = 10 * time.Minute
)

// A Replay is a simulated run, prepared for the real clock.
type Replay struct {
	// Plan is the plan for which to open the backend.
	Plan *scenarios.Plan

	simulated *scenarios.Recording
	legs      []leg
	skipped   time.Duration // idle time that the legs leave out
	isRace    bool          // the order of acquisitions is left to chance
}

// A leg is an action with the part of the simulated run that leads to it from the previous action.
type leg struct {
	schedule.Action
	busy time.Duration // until the last key event, connection or change of master
	idle time.Duration // from then until the action

	progress      progress
	hasProgressed bool       // during this leg
	hasConnected  bool       // a client has connected during this leg
	hasNewMaster  bool       // a failover has completed during this leg
	seeking       int        // clients that are trying to connect at its end
	master        trace.Node // at its end
	haveAllEnded  bool       // at its end
	holdsMessages bool       // at its end

	isBetweenMessages bool // the action came while messages were in flight
	isNearExpiry      bool // it came just before a lease ended
}

// Prepare returns the replay of a run to which the package [Applies]. It returns an [*replayable.Refusal] if there can be none.
func Prepare(ctx context.Context, rec *scenarios.Recording) (*Replay, error) {
	if err := Check(rec); err != nil {
		return nil, err
	}
	r, err := newReplay(ctx, rec)
	if err != nil {
		return nil, err
	}
	if r, err = r.shortened(ctx); err != nil {
		return nil, err
	}
	if d := r.Duration(); d > maxDuration {
		return nil, replayable.Refuse(replayable.TooLong, "duration", fault.Duration(d.Round(time.Second)), "limit", fault.Duration(maxDuration))
	}
	return r, nil
}

func newReplay(ctx context.Context, rec *scenarios.Recording) (*Replay, error) {
	actions, plan, err := rec.Schedule(ctx)
	if err != nil {
		return nil, err
	}
	r := &Replay{Plan: plan, simulated: rec, isRace: isRace(plan, rec.Trace)}
	c := rec.Trace.Cursor()
	var previous leg
	for _, a := range actions {
		l := nextLeg(c, previous, a)
		l.isBetweenMessages = isBetweenMessages(plan, c)
		r.legs = append(r.legs, l)
		previous = l
	}
	r.trimEnd()
	return r, nil
}

// trimEnd shortens the idle times after the last client has ended, in which nothing can change the outcome.
func (r *Replay) trimEnd() {
	for i, l := range slices.Backward(r.legs) {
		if !l.haveAllEnded {
			return
		}
		r.legs[i].idle = min(l.idle, lastLook)
		if l.hasProgressed {
			return
		}
	}
}

// nextLeg advances the cursor from the previous action to a.
func nextLeg(c *trace.Cursor, previous leg, a schedule.Action) leg {
	t := c.Trace()
	l := leg{Action: a}
	changed := previous.At // when the busy part of the leg ends
	master := masterOf(c.State())
	for c.N() < a.Event {
		e, _ := c.Next()
		if e.Kind == trace.Recv && e.Msg.Class == trace.Opened && c.State().Procs[e.Node].Session != 0 {
			l.hasConnected = true
			changed = e.At
		}
		if current := masterOf(c.State()); current != master && master != trace.NoNode && !l.hasNewMaster {
			l.hasNewMaster = true
			changed = e.At
		}
	}
	if landmarks := landmarksBefore(t, a.Event); len(landmarks) > 0 {
		changed = max(changed, landmarks[len(landmarks)-1].At)
	}
	l.busy = changed.Sub(previous.At)
	l.idle = a.At.Sub(changed)
	l.progress = progressAt(t, c.State(), a.Event)
	l.hasProgressed = previous.progress.isBehind(l.progress)
	l.master = masterOf(c.State())
	l.isNearExpiry = isNearExpiry(c.State(), a.At)
	l.haveAllEnded = haveAllEnded(t, c.State())
	l.seeking = countSeeking(c.State())
	l.holdsMessages = holdsMessages(c.State())
	return l
}

// isRace reports whether the order of a run's acquisitions is left to chance. Even a FIFO lock leaves open the order of clients that
// may enter together, such as readers.
func isRace(p *scenarios.Plan, t *trace.Trace) bool {
	isFIFO := p.Recipe.InOrder || p.Promises.FIFO
	isShared := t.Summary().MaxHolders > 1 && len(t.Summary().Violations) == 0
	return !isFIFO || isShared || len(p.Locks) > 1 || arriveTogether(t)
}

// arriveTogether reports whether two clients ever ask for the lock before either has taken its place in the queue.
func arriveTogether(t *trace.Trace) bool {
	c := t.Cursor()
	arriving := map[trace.Node]bool{}
	for e, ok := c.Next(); ok && len(arriving) < 2; e, ok = c.Next() {
		if e.Node == trace.NoNode {
			continue
		}
		switch p := c.State().Procs[e.Node]; {
		case p.Phase != trace.Acquiring, p.Waiting, p.Health == trace.Crashed:
			delete(arriving, e.Node)
		case e.Kind == trace.Phase:
			arriving[e.Node] = true
		}
	}
	return len(arriving) >= 2
}

// Duration returns how long the replay takes on servers that are as fast as the simulated ones.
func (r *Replay) Duration() (total time.Duration) {
	for _, l := range r.legs {
		total += l.busy + l.idle
	}
	return total + lastLook
}

// quietPeriod returns the idle time within which the servers expire a session or a lease, or replace a master.
func (r *Replay) quietPeriod() time.Duration {
	w := r.Plan.World
	if usesRedis(r.Plan) {
		return max(w.Redis.Lease, w.Redis.DownAfter)
	}
	return w.TimeoutRange.Negotiate(w.Timeout, w.Tick) + w.Tick
}

// shortened returns the replay without its long idle times, such as the minutes for which a finish waits. A timer may be running
// meanwhile, so it returns r itself unless the shorter replay has the same outcome in the simulator.
func (r *Replay) shortened(ctx context.Context) (*Replay, error) {
	short := *r
	short.legs = slices.Clone(r.legs)
	limit := max(minIdleLimit, r.quietPeriod()+lastLook)
	for i, l := range r.legs {
		short.legs[i].idle = min(l.idle, limit)
		short.skipped += l.idle - short.legs[i].idle
	}
	if short.skipped == 0 {
		return r, nil
	}
	simulation, err := scenarios.Simulate(r.Plan.Setup(r.simulated.Seed, true))
	if err != nil {
		return nil, err
	}
	defer simulation.Close()
	rehearsal, err := short.Run(ctx, simulation, "", nil)
	if err == nil && rehearsal.Result.Verdict.Agrees() {
		return &short, nil
	}
	return r, ctx.Err()
}
