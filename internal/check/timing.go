package check

import (
	"math/bits"
	"slices"
	"time"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/service/account"
	"lockstep/trace"
)

// The model does not track elapsed time, so a timer may fire and a lease may expire at any step. Without a restriction,
// every lease-based lock would appear unsafe. The functions in this file supply that restriction: they run one client
// alone, with its real durations, to determine what it would do if it were not delayed.

const (
	soloRoundTrip = 2 * time.Millisecond
	// maxSoloMoves limits the length of a solo run. If a run reaches the limit, the caller assumes the outcome that
	// allows more behaviors.
	maxSoloMoves = 500
	// maxSoloRecords ends a solo run that keeps creating records, because each move takes time quadratic in their number.
	maxSoloRecords = 100
)

// soloRun runs one client with its real durations while the other clients are suspended.
type soloRun struct {
	*model
	state         *world
	client        int
	now           time.Duration
	due           []time.Duration // due times of the client's timers
	path          []move
	maxRecords    int           // the run ends once the server has more
	listened      time.Duration // time spent waiting for a notification; set only by acquireAlone
	slept         bool
	acquireFailed bool
	onKeptTimers  func(timers uint64)
}

func (m *model) newSoloRun(from *world, i int) *soloRun {
	s := &soloRun{model: m, state: m.newWorld().copyFrom(from), client: i, due: dueTimes(nil, 0, from.clients[i].Timers, 0)}
	s.maxRecords = maxSoloRecords
	s.state.inSoloRun = true
	s.state.onTransition = func(k int, t *client.Transition) {
		if k != i {
			return
		}
		s.due = dueTimes(s.due, t.KeptTimers, t.To.Timers, s.now)
		abandonsAcquire := func(e client.Event) bool { return e.Kind == client.AcquireAbandoned }
		s.acquireFailed = s.acquireFailed || slices.ContainsFunc(t.Events, abandonsAcquire)
		if s.onKeptTimers != nil {
			s.onKeptTimers(t.KeptTimers)
		}
	}
	return s
}

// dueTimes returns the due times of a client's timers after a transition. kept is the bit set of the earlier timers
// that are still pending.
func dueTimes(before []time.Duration, kept uint64, timers []client.Timer, now time.Duration) (due []time.Duration) {
	for k, at := range before {
		if kept&(1<<k) != 0 {
			due = append(due, at)
		}
	}
	for _, t := range timers[min(len(due), len(timers)):] {
		due = append(due, now+t.After)
	}
	return due[:len(timers)]
}

// next advances the time to the client's next move and returns that move. It returns false if the client is blocked, or
// holds the lock and has nothing else to do. It also returns false once the run has made maxMoves moves or the context
// is done.
func (s *soloRun) next(maxMoves int) (move, bool) {
	c := &s.state.clients[s.client]
	mv := move{client: uint8(s.client)}
	timerDue := len(s.due) > 0 && slices.Min(s.due) <= s.now
	atLimit := len(s.path) >= maxMoves || len(s.state.server.Records) > s.maxRecords || c.Tasks > tallTaskPile
	switch {
	case atLimit || s.ctx.Err() != nil:
		return mv, false
	case c.CanReceive:
		mv.kind = receive
	case c.Offline:
		mv.kind = reconnect
	case c.Access != nil:
		mv.kind = access
	case len(c.Calls) > 0 && !timerDue && s.state.canServe(s.client):
		mv.kind = serve
		s.now += soloRoundTrip
	case !timerDue && s.state.canTimeOut(s.client):
		mv.kind = timeOut
		s.slept = true
		s.now += time.Duration(s.state.server.Wait(s.state.session(s.client)).Limit) * time.Millisecond
	case len(s.due) > 0:
		first := slices.Min(s.due)
		mv.kind = fire
		mv.arg = uint16(slices.Index(s.due, first))
		s.now = max(s.now, first)
		s.slept = true
	default:
		return mv, false
	}
	s.path = append(s.path, mv)
	return mv, true
}

// Reduction: cached solo runs.
//
// Invariant: the answer of a solo run is kept for each question and each state of the client, the server and the
// account. The key's move names the question and its client, so each caller must use a kind of its own. If the question
// lets another client move, the key also holds that client's state.
//
// Soundness: nothing else moves during the run. The client's history matters only for whether it wrote the record in
// question, which every caller has established.
//
// Tests: TestTimingCacheAgreesWithFreshRuns.

// timingQuery is the cache key for the result of a solo run.
type timingQuery struct {
	client  clientState
	server  *store.State
	account account.Account
	move    move
	other   *client.State // nil unless another client moves too; see noteStaleReadings
}

func (w *world) timingQuery(mv move) timingQuery {
	return timingQuery{client: w.clients[mv.client], server: w.server, account: w.account, move: mv}
}

func (m *model) cachedDuration(w *world, mv move, compute func(*soloRun) time.Duration) time.Duration {
	q := w.timingQuery(mv)
	answer, known := m.timingCache[q]
	if !known {
		answer = compute(m.newSoloRun(w, int(mv.client)))
		m.timingCache[q] = answer
	}
	return answer
}

func (m *model) cachedBool(w *world, mv move, compute func(*soloRun) bool) bool {
	return m.cachedDuration(w, mv, func(s *soloRun) time.Duration { return time.Duration(boolToUint32(compute(s))) }) > 0
}

// renews reports whether the move would extend the lifetime of the named record or remove the record.
func (s *soloRun) renews(mv move, name string) bool {
	if mv.kind != serve || isCloseRequest(s.state.clients[s.client].Calls[0]) {
		return false
	}
	e := s.preview(s.state, s.client)
	return slices.Contains(e.Renewals, name) || store.Find(e.To.Records, name) < 0
}

// ageLeases adds the duration of a fired timer to the age of client i's leases, so that a missed renewal is detected.
// Deadlines do not age a lease. Neither does a timer that is one of several, because their order in the model does not
// determine the elapsed time.
func (m *model) ageLeases(w *world, i, timer int) {
	c := &w.clients[i]
	if c.leases == "" || c.Timers[timer].Deadline {
		return
	}
	m.observed.sleptWithLease = m.observed.sleptWithLease || len(c.Holds) > 0 || !w.sawFault
	for k, t := range c.Timers {
		if k != timer && !t.Deadline {
			return
		}
	}
	m.ageSleeperLeases(w, i, c.Timers[timer].After)
	var limit time.Duration
	for _, r := range w.server.Records {
		mayEndDuringHold := r.OpenEnded || r.TTL <= m.maxHold[i]
		if mayEndDuringHold && c.leases.has(r.Name) {
			limit = max(limit, min(r.TTL, m.maxHold[i]))
		}
	}
	c.leaseAge = min(c.leaseAge+c.Timers[timer].After, limit)
}

// peakAge returns the age that record k reaches before client i, which holds the lock, renews the record or releases
// the lock. The result is at most maxHold.
func (m *model) peakAge(w *world, i, k int) time.Duration {
	return m.cachedDuration(w, move{advanceClock, uint8(i), uint16(k)}, func(s *soloRun) time.Duration {
		age := w.clients[i].leaseAge
		for {
			mv, ok := s.next(maxSoloMoves)
			if !ok || age+s.now >= m.maxHold[i] {
				return m.maxHold[i]
			}
			if s.renews(mv, w.server.Records[k].Name) {
				return (age + s.now).Truncate(10 * soloRoundTrip)
			}
			s.apply(s.state, mv)
		}
	})
}

// minTTL returns the smallest remaining TTL that a client can observe on a key, but no less than store.MinTTL.
func (m *model) minTTL(w *world) time.Duration {
	least := store.ClockJump
	for k, r := range w.server.Records {
		if r.Kind != store.Volatile {
			continue
		}
		if !m.isProtected(w, k) {
			return store.MinTTL
		}
		for i := range w.clients {
			if len(w.clients[i].Holds) > 0 && w.history[i].writtenRecords.has(r.Name) {
				least = min(least, m.timeLeft(w, i, &r)-m.peakAge(w, i, k))
			}
		}
	}
	return max(least, store.MinTTL)
}

// Reduction: protected leases.
//
// Invariant: without an Expiry fault, a lease expires only if no client that wrote it would renew it or finish with it
// in time when running alone. A solo run that reaches its limit protects nothing. One fault stalls a client, so that
// all of its leases may expire.
//
// Weakens: a PASS assumes that no client is delayed beyond its hold time, which the verdict prints. Apart from this
// rule, leases expire and timers fire in any order, which only adds runs.
//
// Tests: TestWatchdogRenewalPeriod, TestOneStallOutlastsSeveralLeases.

// isProtected reports whether record k can expire only through a fault. That is the case if a client that wrote the
// record is not stalled and would renew it, or finish using it, before it expires. A container znode is never
// protected.
func (m *model) isProtected(w *world, k int) bool {
	r := &w.server.Records[k]
	for i := range w.clients {
		reliesOnRecord := r.Kind != store.Container && w.history[i].writtenRecords.has(r.Name)
		if reliesOnRecord && !m.isStalled(w, i) && m.isProtectedBy(w, i, k) {
			return true
		}
	}
	return false
}

// isStalled reports whether client i has lost a lease after an Expiry fault. Such a client is assumed to have stalled,
// so its other leases may expire too.
func (m *model) isStalled(w *world, i int) bool {
	return int(w.faultsLeft[Expiry]) < m.budget[Expiry] && w.history[i].lostRecords != ""
}

func (m *model) isProtectedBy(w *world, i, k int) bool {
	return m.cachedBool(w, move{expireRecord, uint8(i), uint16(k)}, func(s *soloRun) bool { return s.keepsAlive(&w.server.Records[k]) })
}

func (s *soloRun) keepsAlive(r *store.Record) bool {
	c := &s.state.clients[s.client]
	left := s.timeLeft(s.state, s.client, r)
	if left <= 0 {
		return false
	}
	age := c.leaseAge
	acquiring := c.Proc.Phase == trace.Acquiring && len(c.Holds) == 0
	hold := s.maxHold[s.client]
	if len(c.Holds) > 0 { // while the client releases one of several holds, left already allows for all of them
		hold -= s.elapsedHold(s.state, s.client)
	}
	for {
		// The age of a lease that the client shares but did not start is unknown. Assume that the lease lasts until the
		// client acquires the lock. If it is too short, it will expire during the hold instead.
		acquiredAtOnce := acquiring && !s.slept
		outlastsHold := s.now+hold < left && c.leases.has(r.Name)
		lastsLongEnough := acquiredAtOnce || outlastsHold
		if c.Proc.Phase == trace.Holding && lastsLongEnough {
			return true
		}
		mv, ok := s.next(maxSoloMoves)
		if !ok || age+s.now >= left {
			return false
		}
		if s.renews(mv, r.Name) {
			return true
		}
		busy := c.Busy
		s.apply(s.state, mv)
		if busy && !s.slept && !s.state.history[s.client].writtenRecords.has(r.Name) {
			return true
		}
	}
}

// maxWidenedMoves limits a solo run that waits for the end of a widened loop. Such a loop never ends by running out of
// time, so a few iterations tell as much as many.
const maxWidenedMoves = 60

// canRecurOnTime reports whether a move can recur forever on a fast network. It returns false for the expiry of a
// deadline that the client would meet if it were not delayed. Without this rule, every recipe that retries a slow
// attempt would appear to livelock.
func (m *model) canRecurOnTime(w *world, mv move) bool {
	if mv.kind != fire || !w.clients[mv.client].Timers[mv.arg].Deadline {
		return true
	}
	limit := maxSoloMoves
	if w.clients[mv.client].Timers[mv.arg].After == recipe.LoopDeadline {
		limit = maxWidenedMoves
	}
	return m.cachedBool(w, mv, func(s *soloRun) bool {
		index := int(mv.arg)
		s.onKeptTimers = func(kept uint64) { index = indexAfter(index, kept) }
		for index >= 0 {
			next, ok := s.next(limit)
			missesDeadline := next.kind == fire && int(next.arg) == index
			if !ok || missesDeadline {
				return true
			}
			s.apply(s.state, next)
		}
		return false
	})
}

// indexAfter returns the new index of a timer after a transition, or -1 if the timer is no longer pending. kept is the
// bit set of the timers that are still pending.
func indexAfter(index int, kept uint64) int {
	if index < 0 || kept&(1<<index) == 0 {
		return -1
	}
	return bits.OnesCount64(kept & (1<<index - 1))
}

// Reduction: three ages of a timestamp.
//
// Invariant: the server's clock advances only by the age that a stored timestamp reaches during a hold, or by
// store.ClockJump when one expires. A recipe therefore sees a timestamp when it is new, one hold old and long out of
// date.
//
// Weakens: a PASS covers recipes that compare an age with one threshold below store.ClockJump. Timestamps of several
// clients would need separate ages, so they make the check inconclusive; see hasCompetingTimestamps.
//
// Tests: TestSearchWithoutRandomRuns.

// clockAdvance returns how far the server's clock may advance while client i holds a lock that is based on a stored
// timestamp. The recipe decides when a timestamp is too old, and advancing the clock reveals whether that can happen
// during a normal hold.
func (m *model) clockAdvance(w *world, i int) (d time.Duration) {
	c := &w.clients[i]
	holdsIdly := c.CanProceed && len(c.Holds) > 0 && len(c.Calls) == 0
	if !holdsIdly || c.clockAdvanced || !serviceOf(m.plan).Leases {
		return 0
	}
	if slices.ContainsFunc(w.clients, func(c clientState) bool { return c.clockAdvanced }) && w.hasCompetingTimestamps() {
		return 0 // advancing again would stretch another holder's hold beyond its limit
	}
	for k := range w.server.Records {
		if w.server.Records[k].Kind == store.Timestamp && m.isProtected(w, k) {
			d = max(d, m.peakAge(w, i, k))
		}
	}
	return d
}

// hasCompetingTimestamps reports whether several clients may have stored timestamps of different ages. The model cannot
// represent that faithfully, because it expires all timestamps at once.
func (w *world) hasCompetingTimestamps() bool {
	records := 0
	writers := 0
	nested := false
	var wrote [MaxClients]bool
	for _, r := range w.server.Records {
		if r.Kind != store.Timestamp {
			continue
		}
		records++
		nested = nested || r.Composite
		for i := range w.history {
			if !wrote[i] && w.history[i].writtenRecords.has(r.Name) {
				wrote[i] = true
				writers++
			}
		}
	}
	mayHaveSeveral := records > 1 || nested // a composite record can hold a timestamp in each field or row
	return writers > 1 && mayHaveSeveral
}
