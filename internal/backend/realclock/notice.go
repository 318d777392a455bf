package realclock

import (
	"cmp"
	"context"
	"slices"
	"time"

	"lockstep/internal/backend/realclock/schedule"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A Notice holds what the user should know before a run is repeated on the real clock.
type Notice struct {
	Fault string // the first fault that fell between messages, or ""

	// Settled is the same what-if with that fault at the nearest settled step, or nil if there is none. Step is that step, from 1.
	Settled *scenarios.Recording
	Step    int
}

// Warning says in the display language that a fault fell between messages. It returns "" if none did.
func (n Notice) Warning() string {
	if n.Fault == "" {
		return ""
	}
	return messages.T("timed.notice", "fault", n.Fault)
}

// Preview returns the notice for a run, which is empty unless the package [Applies]. It runs the simulator, and fails like [Prepare].
func Preview(ctx context.Context, rec *scenarios.Recording) (Notice, error) {
	if !Applies(rec) {
		return Notice{}, nil
	}
	r, err := Prepare(ctx, rec)
	if err != nil {
		return Notice{}, err
	}
	var notice Notice
	if i := r.firstImprecise(); i >= 0 {
		notice.Fault = r.legs[i].String()
		notice.Settled, notice.Step, err = r.atSettledStep(ctx, i)
	}
	return notice, err
}

// firstImprecise returns the index of the first leg whose action interrupts an exchange of messages, or -1. A client accepts the order
// "go on" only when it is ready, so that order interrupts nothing.
func (r *Replay) firstImprecise() int {
	return slices.IndexFunc(r.legs, func(l leg) bool {
		givesUp := l.Kind == schedule.Order && l.Order != scenarios.GoOn
		interrupts := givesUp || l.Kind == schedule.Inject
		return interrupts && l.isBetweenMessages
	})
}

// isBetweenMessages reports whether a message that matters is about to arrive at the cursor's position.
func isBetweenMessages(p *scenarios.Plan, c *trace.Cursor) bool {
	for n := range c.State().InFlight {
		if send := c.At(n); affectsLock(c.State(), &send) && isFast(p, c.State(), &send) {
			return true
		}
	}
	return false
}

// affectsLock reports whether a message is more than a heartbeat, a retry, a vote or the upkeep of a connection.
func affectsLock(state *trace.State, send *trace.Event) bool {
	switch m := &send.Msg; {
	case m.Again, m.Class.Heartbeat():
		return false
	case m.Class.ManagesConnection():
		return m.New && m.Class == trace.Opened // a client that gets no session simply tries again
	case m.Class == trace.Peer:
		return replicates(state, send.Node) && replicates(state, send.Peer)
	}
	return true
}

func replicates(state *trace.State, server trace.Node) bool {
	return slices.Contains([]trace.ServerRoleKind{trace.Leading, trace.Following, trace.Master, trace.Replica}, state.ServerRoles[server].Kind)
}

// isFast reports whether a message would arrive too soon on real servers for an action to come first. The Redis backend adds the
// scenario's latency and replication lag.
func isFast(p *scenarios.Plan, state *trace.State, send *trace.Event) bool {
	link := state.Links[trace.NewLinkKey(send.Node, send.Peer)]
	if link.Partitioned || state.Procs[send.Peer].Health != trace.Alive {
		return false
	}
	transit := time.Duration(link.Delay)
	if usesRedis(p) {
		transit += p.World.Latency
		if send.Msg.Class == trace.Peer {
			transit += p.World.Redis.Lag
		}
	}
	return send.At.Add(transit).Sub(state.At) < precision
}

// expiryMargin allows for Redis, which looks for expired keys only ten times a second.
const expiryMargin = 250 * time.Millisecond

// isNearExpiry reports whether a lease ends so soon after a time that, on the real clock, it may end before it.
func isNearExpiry(state *trace.State, now trace.Time) bool {
	for at, key := range state.Keys {
		if state.Procs[at.Server].Health == trace.Alive && now <= key.Expires && key.Expires < now.Add(expiryMargin) {
			return true
		}
	}
	return false
}

// maxCandidates limits the settled steps that are tried, because each takes a simulation for every move.
const maxCandidates = 6

// atSettledStep returns the what-if with the action of leg i at the nearest settled step, and that step. The later moves follow,
// each once the run is idle. It returns nil if there is no such what-if.
func (r *Replay) atSettledStep(ctx context.Context, i int) (*scenarios.Recording, int, error) {
	s, err := r.shiftOf(ctx, i)
	if err != nil || s.moves == nil {
		return nil, 0, err
	}
	for _, l := range r.legs[:i] {
		if l.Kind == schedule.Inject { // the earlier faults must remain
			s.earliest = max(s.earliest, l.Event+1)
		}
	}
	for _, step := range settledSteps(s.base, r.legs[i].Event, s.earliest, s.latest) {
		if moved := branchAt(ctx, s.base, step, s.moves); moved != nil {
			return moved, step + 1, nil
		}
	}
	return nil, 0, ctx.Err()
}

// A shift describes how an action can be moved to another step.
type shift struct {
	base             *scenarios.Recording // the run from which to branch
	moves            []scenarios.Move     // the action and the later ones; nil if it cannot be moved
	earliest, latest int                  // the events of base between which it can go
}

// shiftOf returns the shift of the action of leg i. A user's move can go anywhere after the previous move. A script's fault can only
// come earlier, because the script would otherwise inject it first.
func (r *Replay) shiftOf(ctx context.Context, i int) (shift, error) {
	rec, action := r.simulated, r.legs[i]
	isAction := func(m scenarios.Move) bool {
		return rec.Boundary(m.At) == action.Event && m.String() == action.String()
	}
	n := slices.IndexFunc(rec.Moves, isAction)
	if n < 0 {
		return shift{base: rec, moves: r.scriptedMove(i), latest: action.Event}, nil
	}
	base, err := scenarios.Record(ctx, rec.Plan, rec.Seed, rec.Moves[:n], nil)
	if err != nil {
		return shift{}, err
	}
	s := shift{base: base, moves: rec.Moves[n:], latest: base.Trace.Len()}
	if n > 0 {
		s.earliest = rec.Moves[n-1].At + 1
	}
	return s, nil
}

// scriptedMove returns the move that can replace the rest of a script from leg i on, as in a saved branch. There is one if that leg
// injects a fault, and only arrivals follow.
func (r *Replay) scriptedMove(i int) []scenarios.Move {
	intervenes := func(l leg) bool { return l.Kind == schedule.Order || l.Kind == schedule.Inject }
	if len(r.simulated.Moves) > 0 || r.legs[i].Kind != schedule.Inject || slices.ContainsFunc(r.legs[i+1:], intervenes) {
		return nil
	}
	return []scenarios.Move{scenarios.FaultAt(0, scenarios.DrivingFaultMove, r.legs[i].Fault)}
}

// settledSteps returns the indexes of the settled steps that end between two events, the nearest to the given event first.
func settledSteps(rec *scenarios.Recording, event, earliest, latest int) (steps []int) {
	c := rec.Trace.Cursor()
	for i, shown := range rec.Steps() {
		c.Seek(rec.Boundary(shown.End))
		if earliest <= c.N() && c.N() <= latest && !isBetweenMessages(rec.Plan, c) {
			steps = append(steps, i)
		}
	}
	own := rec.StepOf(event - 1)
	distance := func(step int) int { return max(step-own, own-step) }
	slices.SortStableFunc(steps, func(a, b int) int { return cmp.Compare(distance(a), distance(b)) })
	return steps[:min(len(steps), maxCandidates)]
}

// branchAt makes the first move after a step, and each other move after the last step. It returns nil if a move is not possible
// there, or real servers could not repeat the result exactly.
func branchAt(ctx context.Context, rec *scenarios.Recording, step int, moves []scenarios.Move) *scenarios.Recording {
	for _, m := range moves {
		m.At = rec.Steps()[step].End
		if rec.Driven() { // the last step may come after an idle holder has lost its lease
			m.At = min(m.At, rec.FinishMove().At)
		}
		var err error
		if rec, err = rec.Branch(ctx, m, nil); err != nil {
			return nil
		}
		step = len(rec.Steps()) - 1
	}
	if r, err := Prepare(ctx, rec); err != nil || r.firstImprecise() >= 0 {
		return nil
	}
	return rec
}
