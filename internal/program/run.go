package program

import (
	"context"
	"slices"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const maxStepsPerRound = 100 // steps that make progress, for each client and round

// A run executes one schedule against its own server. Its state belongs to the goroutine that calls execute; other
// goroutines use post.
type run struct {
	*checker
	pace
	result
	ctx     context.Context
	host    *host
	server  *zkserver.Manual
	clients []*client
	events  chan event
	arrived []event // taken from events, and not yet handled
	done    chan struct{}
	stall   stall

	lastTick ticks // that the record has
	restStep int   // the length of the schedule when a client got its last chance, or 0

	seen      *judge.State           // what the record shows so far, without knowledge from other runs
	znodes    map[string]trace.Znode // as last recorded
	surveying bool
	halted    *client       // see Connector.Halt
	announced []requestKind // the background requests that the trace has explained

	mostSessions int // that one client has had at a time
	watch        reconnectionWatch

	downtime    downtime
	recovery    recovery
	partitioned []int // the clients that the schedule is to cut off

	mayBackOff     bool  // a burst, an outage or a partition has made the retries of a client fail
	longestBackoff ticks // of a client's silences since then

	sendsInOpen bool // the lock has sent a request of its own during open
}

// A result is the outcome of a run. The run was clean if it has neither a violation nor a reason for being abandoned.
type result struct {
	steps     Schedule
	record    *judge.Record
	verdict   judge.RecordVerdict // on the record, given what was known when the run ended
	abandoned string
	trace     *trace.Trace
	locations locations
	missedGap bool // an expiry was to fall between two requests, but the client has sent the second one before it noticed

	reconnection reconnection // after that expiry

	exit        error // describes a process that has exited, even if that was allowed
	allowedExit error // the exit, if it followed an expiry
	closeErr    error // from the cleanup of real servers
}

// execute replays script, and then lets s choose the steps until all clients have finished.
func (ch *checker) execute(ctx context.Context, h *host, p pace, script Schedule, s *strategy) *run {
	r := ch.newRun(ctx, h, p)
	defer r.close()
	r.racing = script.has(awaitTimeout)
	r.partitioned = s.partitionedClients(script)
	for _, st := range script {
		r.replay(st)
	}
	r.complete(s, len(script))
	return r
}

// complete lets s choose the steps until all clients have finished. scripted is the number of steps that were asked for before.
func (r *run) complete(s *strategy, scripted int) {
	r.assignRounds(s.rounds)
	for r.settle(); !r.over(); r.settle() {
		r.wait(func() bool { return len(s.options(r)) > 0 || r.finished() || r.stalled() })
		switch steps := s.options(r); {
		case r.over():
		case r.finished() && s.pause != nil:
			r.takePause(s.pause)
			s.pause = nil
		case r.finished():
			if s.tour != nil {
				r.awaitReconnection()
			}
			r.add(judge.Event{Kind: judge.Finished})
			return
		case r.stalled() && r.isDone():
			r.giveLastChance(r.clients[r.seen.LockedOut.Index])
		case r.stalled():
			r.observeStall()
		case r.stall.progress > scripted+r.maxSteps():
			r.abandon(msg.T("abandoned.long"))
		case len(steps) > 0:
			s.advance(r, s.choose(r, steps))
		}
	}
	if r.ctx.Err() != nil {
		r.abandon(msg.T("abandoned.stopped"))
	}
}

// assignRounds gives each client its remaining acquires, and opens the clients that the script has not opened.
func (r *run) assignRounds(rounds []int) {
	for i, n := range rounds {
		if i >= len(r.clients) {
			r.replay(step{client: i, action: open})
		}
		if !r.over() {
			c := r.clients[i]
			c.rounds = n
			c.spareRounds = min(1, r.Rounds-1)
			c.retries = r.Again
		}
	}
}

// maxSteps returns the number of steps after the script at which a run that keeps making progress is abandoned.
func (r *run) maxSteps() int { return maxStepsPerRound * len(r.clients) * (r.Rounds + r.Again) }

// giveLastChance calls acquire once more on a client that has given up on a free lock. Whatever was in its way has had the
// patience to go away.
func (r *run) giveLastChance(c *client) {
	rest := r.sinceProgress().duration()
	r.observe(c, judge.Event{Kind: judge.Rested, Took: rest})
	r.say(english.T("run.last-chance", "who", c.name, "time", rest.Truncate(time.Second)))
	r.restStep = len(r.steps)
	st := step{client: c.Index, action: acquire}
	if r.GiveUp > 0 && !r.noTimeouts.Load() {
		st.action = tryLong
	}
	r.apply(st)
}

func (r *run) over() bool { return r.seen.Violation != nil || r.abandoned != "" || r.ctx.Err() != nil }

func (r *run) abandon(reason string) {
	if r.seen.Violation == nil && r.abandoned == "" {
		r.abandoned = reason
	}
}

func (r *run) state() *trace.State { return r.server.Trace().Head() }

func (r *run) filter(match func(*client) bool) []*client {
	return slices.DeleteFunc(slices.Clone(r.clients), func(c *client) bool { return !match(c) })
}

func (r *run) waiters() []*client {
	return r.filter(func(c *client) bool { return c.In(trace.Acquiring) })
}

// holder returns a client that holds the lock, or nil.
func (r *run) holder() *client {
	if holders := r.filter(func(c *client) bool { return c.In(trace.Holding) }); len(holders) > 0 {
		return holders[0]
	}
	return nil
}

// clientAt returns the index of the client that has the given trace node, or -1.
func (r *run) clientAt(n trace.Node) int {
	return slices.IndexFunc(r.clients, func(c *client) bool { return c.node == n })
}

// possibleSteps returns the fault-free steps that c can take now, its messages first.
func (r *run) possibleSteps(c *client) (steps []step) {
	for _, a := range []action{serve, deliver, release, acquire, lapse} {
		st := step{client: c.Index, action: a}
		outOfRounds := a == acquire && c.rounds <= 0 && !r.mayRetry(c)
		if r.can(st) && !outOfRounds {
			steps = append(steps, st)
		}
	}
	return steps
}

// enabled returns the first possible step of each client that has one.
func (r *run) enabled() (steps []step) {
	for _, c := range r.clients {
		if possible := r.possibleSteps(c); len(possible) > 0 {
			steps = append(steps, possible[0])
		}
	}
	return steps
}

// can reports whether a step other than open is possible now.
func (r *run) can(st step) bool {
	c := r.clients[st.client]
	switch st.action {
	case acquire, try, tryLong:
		if r.seen.MayHaveKeptLock(c.Client) { // another round could remove the znode, but a service may never start one
			return false
		}
		return c.In(trace.Idle) || c.In(trace.Failed)
	case awaitTimeout:
		return !c.In(trace.Acquiring) || !c.Timed
	case awaitGiveUp:
		return c.In(trace.Acquiring) && r.holder() != nil
	case release, longHold:
		return c.In(trace.Holding) && !c.asked
	case partition:
		return c.Holds() && c.recovered()
	case removal:
		return r.canRemoveClaim(c)
	case outage:
		hasRequest := c.next().Class == trace.Request && c.next().Op == st.op
		return !r.downtime.isOn && (hasRequest || st.op == trace.NoOp)
	case awaitStepDown:
		return r.layout.Holds && c.In(trace.Holding) && c.Stale
	case highSequence, awaitServers, heal:
		return true
	case sweep:
		return !slices.ContainsFunc(r.clients, (*client).Active)
	case lapse:
		return r.sinceProgress() >= r.patienceFor(c) && !r.isOffline(c) && r.hasAbandonedSession(c)
	case serve, serveLate:
		return len(c.requests) > 0 && !c.IsCut
	case loseRequest, loseReply, burst:
		return c.next().Class == trace.Request && c.next().Op == st.op && !c.IsCut
	case deliver:
		return !c.Crashed && !c.IsCut && c.held(trace.Notice)+c.held(trace.Reply) > 0
	}
	return c.Active() && c.connected() && st.session <= len(c.sessions())
}

// hasAbandonedSession reports whether c has a session that owns ephemeral znodes but has no connection.
func (r *run) hasAbandonedSession(c *client) bool { return r.server.Abandoned(c.node) != nil }

// apply executes a step that is possible.
func (r *run) apply(st step) {
	switch {
	case st.action == awaitTimeout: // handleAnswer has recorded it
		return
	case st.action == awaitServers && !r.downtime.isOn, st.action == heal && !r.clients[st.client].IsCut:
		return
	}
	r.steps = append(r.steps, st)
	r.perform(st)
}

// perform is like apply, but does not add the step to the schedule.
func (r *run) perform(st step) {
	c := r.clients[st.client]
	r.countStep(st)
	switch st.action {
	case acquire, try, tryLong, release:
		r.startCall(c, st.action)
	case longHold:
		r.holdLong(c)
	case awaitGiveUp:
		r.awaitGiveUp(c)
	case awaitStepDown:
		r.awaitStepDown(c)
	case burst:
		at := len(r.steps) - 1
		losses := r.burst(c, st.losses)
		r.steps[at].losses = losses // so that a replay loses as many, however fast it runs
	case outage:
		r.beginOutage(st, time.Now().Add(outageTime))
	case awaitServers:
		r.locateOfflineCalls()
		r.wait(func() bool { return !r.downtime.isOn })
	case partition:
		r.partition(c)
	case heal:
		r.heal(c)
	case removal:
		r.removeClaim(c)
	case lapse: // a newer session of the client is not affected
		r.observe(c, judge.Event{Kind: judge.Lapse, Recovered: c.connected()})
		r.say(english.T("run.lapse", "who", c.name))
		r.server.Expire(r.server.Abandoned(c.node))
		r.observeZnodes(c)
		c.reconnecting = false
	case highSequence:
		r.observe(c, judge.Event{Kind: judge.HighSequence})
		r.say(english.T("run.high-sequence"))
	case sweep:
		r.sweep()
	case serveLate:
		r.serve(c, 0)
	case serve:
		r.serve(c, 0)
		r.flush(c)
	case deliver:
		r.flush(c)
	case expire:
		r.expireAfter(c, st)
	default:
		r.inject(c, st.action)
	}
	r.serveRoutine(c)
}

// serveUntil serves the clients in turn until a condition holds. It takes only the steps that allowed accepts, and calls
// before first; both may be nil. The steps are not part of the schedule, because their number depends on timing.
func (r *run) serveUntil(allowed func(step) bool, done func() bool, before func(step)) {
	excluded := func(st step) bool {
		if !st.action.passesMessage() {
			return true
		}
		return allowed != nil && !allowed(st)
	}
	for turn := 0; ; turn++ {
		var next []step
		r.wait(func() bool {
			next = slices.DeleteFunc(r.enabled(), excluded)
			return len(next) > 0 || done()
		})
		if r.over() || done() {
			return
		}
		st := next[turn%len(next)]
		if before != nil {
			before(st)
		}
		r.perform(st)
		r.throttle()
	}
}

// holdLong serves the other clients while holder keeps the lock. The hold is measured in real time, as a lock's own
// timeouts are.
func (r *run) holdLong(holder *client) {
	r.observe(holder, judge.Event{Kind: judge.LongHold})
	r.say(english.T("run.holds", "who", holder.name, "time", r.Hold))
	start := time.Now()
	r.serveUntil(nil, func() bool { return time.Since(start) >= r.Hold }, func(st step) {
		if !r.isRepeat(st) && r.clients[st.client].WaitsOn == "" {
			start = time.Now() // the client had not yet begun to wait
		}
	})
}

// inject applies a fault to a client.
func (r *run) inject(c *client, a action) {
	r.observe(c, judge.Event{Kind: eventKinds[a], Msg: c.next()})
	c.reconnecting = a != crash
	clear(c.polls)
	c.background.notePrompt()
	c.discard()
	switch a {
	case crash: // its connections stay open and silent
		c.requests = nil
		r.server.Inject(c.node, fault.Crash)
	case expire:
		r.server.Inject(c.node, fault.Expire)
	case disconnect:
		r.server.Inject(c.node, fault.Disconnect)
	case loseRequest:
		r.serve(c, fault.DropRequest)
	case loseReply:
		r.serve(c, fault.DropReply)
	}
	r.observeZnodes(c)
	c.discard() // the messages that the fault itself has caused are lost too
	if a != crash {
		r.flush(c)
		r.stopWaiting(c)
	}
}

func (r *run) say(text string) {
	r.server.Record(trace.Event{Kind: trace.Say, Node: trace.NoNode, Text: text})
}
