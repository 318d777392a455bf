package program

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// A strategy chooses the steps of a run. Uniformly random choices rarely build a full queue, so each strategy delays
// some kinds of step.
type strategy struct {
	rng    *rand.Rand
	rounds []int // acquires that each client has left after the script
	faults []plannedFault
	tour   *tour  // nil in a random run
	pause  *pause // nil if none is to come

	slowHolder   bool // lets a queue form
	slowWatches  bool // lets a znode disappear before it is watched
	slowVictim   bool // lets the others proceed before a client recovers from a fault
	lateReplies  bool // lets a reply and a notification arrive together
	holdsLong    bool // the next holder that has a waiter takes a long hold
	watchesQueue bool // a holder releases only once each waiter has fallen silent, or has shown that it polls
	triesLong    bool // every acquire is a tryLong
	questions    bool // a holder whose session has expired gets time to step down before it releases
	hidesExpiry  bool // a session expires between two requests of a call
	surveysTasks bool // the first holder keeps the lock until its background tasks are known
	hitsTask     bool // the first fault is a lost message, and is kept for a background task of the first holder
	holdsRetries bool // the retry of a lost request or reply is held back; see recovery
	callsInFault bool // clients begin their calls during an outage, and a holder its release during its partition
	slowStart    bool // the others get the lock and queue for it while the last client opens
	awaited      int  // the step of the latest timed acquire for which a holder has waited
}

// An aim is the situation in which a random run injects a fault.
type aim int

const (
	atWaiter aim = iota // the first waiter of a full queue
	atHolder            // the holder of a full queue
	atRandom
	numAims
)

type plannedFault struct {
	action  action
	aim     aim
	after   int      // for atRandom, the number of steps that must precede it
	op      trace.Op // near a user's schedule, the operation that the fault hit there
	session int      // see step
}

// defaultFaults are injected in turn, one in each schedule, if the user has not chosen any.
var defaultFaults = []action{noAction, crash, loseReply, try, expire, loseRequest, disconnect}

// turns returns the plan of each schedule in one cycle of a search. With a budget, the faults only count the turns.
func (l *layout) turns() (all []plannedFault) {
	for _, a := range defaultFaults {
		all = append(all, plannedFault{action: a})
	}
	for _, session := range sessionChoices(l.sessions)[1:] {
		all = append(all, plannedFault{action: expire, session: session})
	}
	if l.hasContainers {
		all = append(all, plannedFault{action: sweep})
	}
	if l.startsTogether() {
		all = append(all, plannedFault{action: openTogether})
	}
	return all
}

// plainStrategy returns a strategy that injects no faults, for clients with the given numbers of rounds.
func plainStrategy(rounds ...int) *strategy {
	return &strategy{rng: rand.New(rand.NewPCG(0, 0)), rounds: rounds}
}

// plan returns the first steps of random schedule number n of the search, and the strategy that continues them.
func (ch *checker) plan(n int) (script Schedule, s *strategy) {
	rng := rand.New(rand.NewPCG(uint64(n)+ch.Seed<<32, uint64(n)*0x9e3779b97f4a7c15))
	s = &strategy{rng: rng, slowVictim: rng.IntN(4) > 0}
	turns := ch.layout.turns()
	switch {
	case ch.Schedule != nil:
		script = s.planNear(ch.Schedule, n)
	case n == 5*len(turns): // one of the schedules without faults checks that try can succeed at all
		script = Schedule{{action: open}, {action: tryLong}}
	default:
		script = s.planRandom(&ch.Options, turns, n)
	}
	losesMessage := len(s.faults) > 0 && s.faults[0].action.losesOneMessage()
	if losesMessage && ch.tasks.any() && rng.IntN(3) == 0 {
		s.hitsTask = true
		s.slowHolder = true // so that a queue forms, and the task reacts during the hold
	}
	// Only the schedules that start first hold long, so that the rest of the search overlaps them.
	mayHoldLong := s.holdsLong
	s.holdsLong = mayHoldLong && ch.Hold > 0 && n < ch.overlap()
	// The later ones show how clients wait, in every round: state from an earlier round can turn a wait into a busy loop.
	if mayHoldLong && !s.holdsLong && ch.Schedule == nil {
		s.watchesQueue = true
		s.rounds = slices.Repeat([]int{ch.Rounds}, len(s.rounds))
	}
	return script, s
}

// planNear plans a variation of a schedule with the same acquires and faults. Every other one begins with a part of the
// original, which planNear returns.
func (s *strategy) planNear(original Schedule, n int) Schedule {
	cut := n % 2 * s.rng.IntN(len(original))
	for i, st := range original {
		if st.action.isScripted() {
			cut = max(cut, i+1)
		}
	}
	s.rounds = make([]int, original.clients())
	for _, st := range original[cut:] {
		if st.action.acquires() {
			s.rounds[st.client]++
		}
		if st.action == longHold {
			s.holdsLong = true
		} else if st.action.isFault() {
			after := cut + s.rng.IntN(len(original)-cut)
			s.faults = append(s.faults, plannedFault{st.action, aim(n/2) % numAims, after, st.op, st.session})
		}
	}
	s.chooseDelays(n / 2)
	s.triesLong = original.has(tryLong)
	s.questions = original.has(awaitStepDown)
	s.hidesExpiry = slices.ContainsFunc(original, func(st step) bool { return st.action == expire && st.after != 0 })
	s.holdsRetries = n%4 >= 2
	return original[:cut]
}

// planRandom plans schedule number n of a search, and returns its first steps.
func (s *strategy) planRandom(o *Options, turns []plannedFault, n int) Schedule {
	rng := s.rng
	for range o.Clients {
		s.rounds = append(s.rounds, 1+rng.IntN(o.Rounds))
	}
	// A cycle has one schedule for each fault, and one without. Successive cycles take the aims in turn.
	cycle := n / len(turns)
	turn := n % len(turns)
	target := aim(cycle) % numAims
	plan := func(a action, target aim) {
		if a.hitsRequest() { // the probes already put a loss at every site
			target = atRandom
		}
		f := plannedFault{action: a, aim: target, after: o.Clients + rng.IntN(6*o.Clients)}
		if a == expire {
			f.session = turns[turn].session
		}
		s.faults = append(s.faults, f)
	}
	switch {
	case turn == 0, turns[turn].action == openTogether:
	case turns[turn].action == sweep: // a healthy server does that, so it needs no budget
		s.planPause(o, cycle%2 == 0)
	case o.Budget == nil:
		plan(turns[turn].action, target)
	default:
		for f, count := range o.Budget {
			for range count {
				if rng.IntN(4) > 0 {
					plan(faultActions[f], aim(rng.IntN(int(numAims))))
				}
			}
		}
	}
	s.chooseDelays(int(target))
	s.holdsLong = turn == 0 && s.slowHolder
	isEvenPass := cycle/int(numAims)%2 == 0 // over the aims, so that each is tried both with and without these options
	s.questions = isEvenPass
	s.hidesExpiry = isEvenPass
	s.holdsRetries = !isEvenPass

	if turns[turn].action == openTogether {
		return s.planJointStart(o.Clients, cycle%2 == 1)
	}

	// Long timeouts and high sequence numbers are not faults and have no turn, so they share every other schedule
	// without faults.
	if turn == 0 && cycle%2 == 1 {
		s.triesLong = true
		return Schedule{{action: open}, {action: highSequence}}
	}
	return nil
}

// planJointStart returns the steps with which the clients start together. If one is slow, its open meets a lock that is in use.
func (s *strategy) planJointStart(clients int, hasSlowOne bool) (script Schedule) {
	s.slowStart = hasSlowOne
	s.slowHolder = s.slowHolder || hasSlowOne
	for i := range clients {
		script = append(script, step{client: i, action: openTogether})
	}
	return script
}

// partitionedClients returns the clients that a script, or the strategy after it, cuts off.
func (s *strategy) partitionedClients(script Schedule) (clients []int) {
	if s.tour != nil && s.tour.probe.action == partition {
		return []int{0}
	}
	for _, st := range script {
		if st.action == partition {
			clients = append(clients, st.client)
		}
	}
	return clients
}

// chooseDelays selects the steps to delay. Schedules without faults try each kind in turn.
func (s *strategy) chooseDelays(turn int) {
	if len(s.faults) == 0 {
		s.slowHolder = turn%3 == 0
		s.slowWatches = turn%3 == 1
		s.lateReplies = turn%3 == 2
	} else {
		s.slowHolder = s.faults[0].aim != atRandom || s.rng.IntN(2) == 0
	}
}

// advance takes an enabled step or injects a fault. It may instead wait for more steps to become enabled.
func (s *strategy) advance(r *run, st step) {
	c := r.clients[st.client]
	if r.isOffline(c) { // options has left no choice
		r.apply(st)
		return
	}
	if s.tour != nil {
		if detour, due := s.tour.detour(r, st); due {
			r.apply(detour)
			return
		}
	}
	if st.action == release && s.slowHolder && s.awaitTimeout(r) {
		return
	}
	if st.action == release && s.watchesQueue && r.awaitWaiters() {
		return
	}
	if st.action == acquire && s.surveysTasks {
		r.awaitTaskStart()
		if r.over() {
			return
		}
	}
	if st.action == release && s.surveysTasks {
		s.surveysTasks = false
		r.surveyTasks(c)
		return
	}
	if st.action == release && s.hitsTask {
		s.hitsTask = false
		s.hitTask(r, c)
		return
	}
	if s.tour != nil {
		if injected, due := s.tour.visit(r, st); due {
			s.inject(r, injected)
			return
		}
	}
	for i, f := range s.faults {
		if i == 0 && s.hitsTask {
			continue
		}
		if injected, due := s.place(r, f, st); due && r.can(injected) {
			s.faults = slices.Delete(s.faults, i, i+1)
			if f.action == expire && s.hidesExpiry {
				injected.after = r.clients[injected.client].pendingInCall()
			}
			s.inject(r, injected)
			return
		}
	}
	switch {
	case st.action == release && s.mustQuestion(r, c):
		st.action = awaitStepDown
		s.questions = false
	case st.action == release && r.mustLearnHolds(c):
		r.learnHolds(c)
		if !r.can(st) {
			return
		}
	case st.action == release && s.holdsLong && len(r.waiters()) > 0:
		st.action = longHold
		s.holdsLong = false
	case st.action == acquire && r.GiveUp > 0 && !r.noTimeouts.Load():
		st.action = try
	case st.action == acquire && s.triesLong && !r.noTimeouts.Load():
		st.action = tryLong
	case st.action == serve && s.lateReplies && c.next().Watch:
		st.action = serveLate
	}
	r.apply(st)
	r.throttle()
}

// inject takes the step of a fault, and follows the recovery of a call that it interrupts.
func (s *strategy) inject(r *run, st step) {
	c := r.clients[st.client]
	failsRequest := st.action.losesOneMessage() || st.action == expire || st.action == outage
	isFollowed := s.tour != nil || s.holdsRetries
	if failsRequest && isFollowed && !c.In(trace.Holding) { // a delay could cost a holder its lease
		r.followRecovery(c, st.op, s.holdsRetries)
	}
	r.apply(st)
}

// hitTask injects the first fault into the next background request of c, if one comes in time.
func (s *strategy) hitTask(r *run, c *client) {
	r.exposeTask(c, trace.NoOp)
	st := step{client: c.Index, action: s.faults[0].action, op: c.next().Op}
	if r.over() || !r.can(st) {
		return
	}
	s.faults = s.faults[1:]
	r.apply(st)
}

// mustQuestion reports whether c is a holder whose session has expired, and that has yet to get its time to step down.
func (s *strategy) mustQuestion(r *run, c *client) bool {
	return s.questions && r.can(step{client: c.Index, action: awaitStepDown})
}

// options returns the steps that the strategy may take now, at most one for each client. A client's messages come first,
// unless it keeps repeating them: a task that renews a lease must not put off a call forever.
func (s *strategy) options(r *run) (steps []step) {
	if r.downtime.isOn {
		return s.outageOptions(r)
	}
	r.updateRecovery()
	rec := &r.recovery
	if rec.victim != nil && rec.victim.IsCut && !rec.isHeldBack {
		return []step{s.stepInPartition(r, rec.victim)}
	}
	isOutOfTurn := func(st step) bool {
		switch {
		case rec.defers(st):
			return true
		case rec.isHeldBack: // the others must not wait for the victim
			return false
		case st.action == release && s.outwaitsPauses(r) && !r.haveAllSettled():
			return true
		}
		return s.tour != nil && !s.tour.permits(r, st)
	}
	isNew := func(st step) bool { return !r.isRepeat(st) }
	for _, c := range r.clients {
		possible := slices.DeleteFunc(r.possibleSteps(c), isOutOfTurn)
		if len(possible) == 0 {
			continue
		}
		st := possible[0]
		if i := slices.IndexFunc(possible, isNew); i >= 0 && c.repeats >= judge.MinRepeats {
			st = possible[i]
		}
		steps = append(steps, st)
	}
	return steps
}

// choose returns a random step, usually one of those with the shortest delay.
func (s *strategy) choose(r *run, steps []step) step {
	s.rng.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
	if s.tour == nil && s.rng.IntN(20) == 0 {
		return steps[0]
	}
	return slices.MinFunc(steps, func(a, b step) int { return cmp.Compare(s.delay(r, a), s.delay(r, b)) })
}

// A delay ranks the enabled steps. A step waits while another has a shorter delay.
type delay int

const (
	goesFirst delay = iota
	noDelay
	afterOthers   // the other clients get ahead
	whenIdle      // no client has anything new to do
	afterQuestion // the stale holder has had its time to step down
)

// delay returns the delay of a step. The first case that applies decides.
func (s *strategy) delay(r *run, st step) delay {
	c := r.clients[st.client]
	releases := st.action == release
	mustQuestion := func(o *client) bool { return s.mustQuestion(r, o) }
	switch {
	case releases && !c.Stale && slices.ContainsFunc(r.clients, mustQuestion): // the survey needs the new holder too
		return afterQuestion
	case r.isRepeat(st) && c.repeats >= judge.MinRepeats: // a client that polls must not starve the others
		return whenIdle
	case releases && s.slowHolder:
		return whenIdle
	case releases && c.Robbed: // the theft may lead to a second holder
		return whenIdle
	case s.slowVictim && c.Fault != 0:
		return afterOthers
	case s.slowStart && c.In(trace.NotStarted) && c.Index == len(r.clients)-1:
		return afterOthers
	case s.slowWatches && c.next().Watch:
		return afterOthers
	case c.held(trace.Reply) > 0 && c.held(trace.Notice) == 0: // a late reply waits for a notification to join it
		return afterOthers
	case s.tour != nil && s.tour.follows(r, c): // it wins each race, and so makes the same requests in every tour
		return goesFirst
	}
	return noDelay
}

// awaitTimeout lets a timed acquire run out before the holder releases the lock. It reports whether it has waited.
func (s *strategy) awaitTimeout(r *run) bool {
	for _, c := range r.clients {
		waitsInTry := c.In(trace.Acquiring) && c.Timed && len(c.requests) == 0
		if waitsInTry && c.callStep > s.awaited {
			s.awaited = c.callStep
			limit := toTicks(r.timeout()) + 4*r.quiet // the lock may ignore its timeout
			r.wait(func() bool { return !c.Busy() || len(c.requests) > 0 || r.silence(c) > limit })
			return true
		}
	}
	return false
}

// awaitWaiters gives the waiters time to send another request, because a watch does not show that a client has stopped to
// wait for it. It reports false if each has fallen silent, or has repeated itself often enough to count as polling.
func (r *run) awaitWaiters() bool {
	hasRequest := func(c *client) bool { return len(c.requests) > 0 }
	isUndecided := func(c *client) bool {
		isActive := hasRequest(c) || r.silence(c) <= r.quiet
		return c.In(trace.Acquiring) && isActive && c.repeats < 2*judge.MinRepeats
	}
	if !slices.ContainsFunc(r.clients, isUndecided) {
		return false
	}
	r.wait(func() bool {
		return slices.ContainsFunc(r.clients, hasRequest) || !slices.ContainsFunc(r.clients, isUndecided)
	})
	return true
}

// place returns the step that would inject f instead of next, and whether this is the situation that f aims at.
func (s *strategy) place(r *run, f plannedFault, next step) (st step, due bool) {
	st = step{client: next.client, action: f.action, session: f.session}
	due = len(r.steps) >= f.after
	switch f.action {
	case try:
		return st, next.action == acquire && !r.noTimeouts.Load() && r.suitsTry(f.aim)
	case loseRequest, loseReply, burst:
		st.op = r.clients[next.client].next().Op
		switch f.aim {
		case atHolder: // at the first request with that operation
			due = st.op == f.op
		case atWaiter: // at a random one
			due = st.op == f.op && s.rng.IntN(2) == 0
		}
		return st, due
	}
	waiters := r.waiters()
	switch {
	case f.aim == atRandom:
		st.client = s.rng.IntN(len(r.clients))
		return st, due
	case f.aim == atWaiter && len(waiters) > 0:
		st.client = slices.MinFunc(waiters, func(a, b *client) int { return a.QueueAt - b.QueueAt }).Index
	}
	return st, next.action == release
}

// suitsTry reports whether enough clients are using the lock for the next one to make a timed acquire with an aim.
func (r *run) suitsTry(target aim) bool {
	ahead := len(r.filter((*client).Active))
	switch {
	case target == atRandom:
		return true
	case ahead == len(r.clients)-1: // the queue cannot get longer
		return true
	case target == atWaiter: // it queues behind the holder
		return ahead >= 1
	}
	return ahead >= 2 // it queues behind another waiter
}
