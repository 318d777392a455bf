package check

import (
	"math/bits"
	"slices"
	"time"

	"lockstep/check/internal/client"
	"lockstep/check/internal/store"
	"lockstep/trace"
)

// The model has no clock: a timer may fire and a lease may expire at any step. That alone would break every lease, so
// the functions here ask what a client would do if it ran on time, by running it alone with its real durations.

const (
	soloRoundTrip = 2 * time.Millisecond
	maxSoloMoves  = 500 // beyond this, each caller assumes the answer that adds behaviours
)

// solo runs one client on time while the others stand still.
type solo struct {
	*model
	w         *world
	client    int
	now       time.Duration
	due       []time.Duration // of its timers
	path      []move
	slept     bool
	abandoned bool // an acquire has failed
	kept      func(timers uint64)
}

func (m *model) runAlone(from *world, i int) *solo {
	s := &solo{model: m, w: m.newWorld().set(from), client: i, due: dueTimes(nil, 0, from.clients[i].Timers, 0)}
	s.w.alone = true
	s.w.observe = func(k int, t *client.Transition) {
		if k != i {
			return
		}
		s.due = dueTimes(s.due, t.Kept, t.To.Timers, s.now)
		s.abandoned = s.abandoned || slices.ContainsFunc(t.Events, func(e client.Event) bool { return e.Kind == client.Abandoned })
		if s.kept != nil {
			s.kept(t.Kept)
		}
	}
	return s
}

// dueTimes updates the due times of a client's timers after a transition.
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

// next advances the time to the client's next move. It reports false if the client is blocked or holds the lock
// with nothing else to do, or if the run is too long.
func (s *solo) next(limit int) (move, bool) {
	c, mv := &s.w.clients[s.client], move{client: uint8(s.client)}
	timerDue := len(s.due) > 0 && slices.Min(s.due) <= s.now
	switch {
	case len(s.path) >= limit || s.ctx.Err() != nil:
		return mv, false
	case c.CanReceive:
		mv.kind = receive
	case c.Offline:
		mv.kind = reconnect
	case c.Access != nil:
		mv.kind = access
	case len(c.Calls) > 0 && !timerDue && s.w.canServe(s.client):
		mv.kind, s.now = serve, s.now+soloRoundTrip
	case !timerDue && s.w.canTimeOut(s.client):
		mv.kind, s.slept = timeOut, true
		s.now += time.Duration(s.w.server.Wait(s.w.session(s.client)).Limit) * time.Millisecond
	case len(s.due) > 0:
		first := slices.Min(s.due)
		mv.kind, mv.arg, s.now, s.slept = fire, uint16(slices.Index(s.due, first)), max(s.now, first), true
	default:
		return mv, false
	}
	s.path = append(s.path, mv)
	return mv, true
}

// timingQuery identifies a question about a solo run.
type timingQuery struct {
	client clientState
	server *store.State
	move   move
}

func (m *model) cachedDuration(w *world, mv move, compute func(*solo) time.Duration) time.Duration {
	q := timingQuery{w.clients[mv.client], w.server, mv}
	answer, known := m.timing[q]
	if !known {
		answer = compute(m.runAlone(w, int(mv.client)))
		m.timing[q] = answer
	}
	return answer
}

func (m *model) cachedTiming(w *world, mv move, compute func(*solo) bool) bool {
	return m.cachedDuration(w, mv, func(s *solo) time.Duration { return time.Duration(bit(compute(s))) }) > 0
}

// renews reports whether a move extends or removes a record.
func (s *solo) renews(mv move, name string) bool {
	if mv.kind != serve || closes(s.w.clients[s.client].Calls[0]) {
		return false
	}
	e := s.preview(s.w, s.client)
	return slices.Contains(e.Extends, name) || store.Find(e.To.Records, name) < 0
}

// age accounts for a timer that fires while a holder depends on renewing its lease, so that a missed renewal counts.
// With several timers pending, their order in the model says nothing about the time that has passed.
func (m *model) age(w *world, i, timer int) {
	c := &w.clients[i]
	if c.leased == "" || c.Timers[timer].Deadline {
		return
	}
	m.sleptOnLease = m.sleptOnLease || len(c.Holds) > 0 || !w.disturbed
	for k, t := range c.Timers {
		if k != timer && !t.Deadline {
			return
		}
	}
	m.ageSleeper(w, i, c.Timers[timer].After)
	var limit time.Duration
	for _, r := range w.server.Records {
		if c.leased.has(r.Name) && (r.OpenEnded || r.TTL <= m.hold) {
			limit = max(limit, min(r.TTL, m.hold))
		}
	}
	c.leaseAge = min(c.leaseAge+c.Timers[timer].After, limit)
}

// oldestAge returns how old record k gets before a holder renews it or releases the lock.
func (m *model) oldestAge(w *world, i, k int) time.Duration {
	return m.cachedDuration(w, move{work, uint8(i), uint16(k)}, func(s *solo) time.Duration {
		for age := w.clients[i].leaseAge; ; {
			mv, ok := s.next(maxSoloMoves)
			if !ok || age+s.now >= m.hold {
				return m.hold
			}
			if s.renews(mv, w.server.Records[k].Name) {
				return (age + s.now).Truncate(10 * soloRoundTrip)
			}
			s.apply(s.w, mv)
		}
	})
}

// leastTTL returns the least time that a client can find left on a key.
func (m *model) leastTTL(w *world) time.Duration {
	least := store.ClockJump
	for k, r := range w.server.Records {
		if r.Kind != store.Volatile {
			continue
		}
		if !m.protected(w, k) {
			return store.AlmostExpired
		}
		for i := range w.clients {
			if len(w.clients[i].Holds) > 0 && w.history[i].wrote.has(r.Name) {
				least = min(least, m.timeLeft(&w.clients[i], &r)-m.oldestAge(w, i, k))
			}
		}
	}
	return max(least, store.AlmostExpired)
}

// protected reports whether record k can expire only through a fault: some client that wrote it would renew it, or
// finish with it, in time.
func (m *model) protected(w *world, k int) bool {
	r := &w.server.Records[k]
	for i := range w.clients {
		if r.Kind != store.Container && w.history[i].wrote.has(r.Name) && !m.stalled(w, i) && m.protectedBy(w, i, k) {
			return true
		}
	}
	return false
}

// stalled reports whether a client has lost a lease after an Expiry fault. The same stall can outlast its other leases.
func (m *model) stalled(w *world, i int) bool {
	return int(w.left[Expiry]) < m.expiries && w.history[i].lost != ""
}

func (m *model) protectedBy(w *world, i, k int) bool {
	return m.cachedTiming(w, move{expireRecord, uint8(i), uint16(k)}, func(s *solo) bool { return s.keepsAlive(&w.server.Records[k]) })
}

func (s *solo) keepsAlive(r *store.Record) bool {
	c := &s.w.clients[s.client]
	left := s.timeLeft(c, r)
	if left <= 0 {
		return false
	}
	age, acquiring := c.leaseAge, c.Proc.Phase == trace.Acquiring && len(c.Holds) == 0
	for {
		// A lease that the client has only joined may be of any age. If it cannot last, it expires during the hold.
		if c.Proc.Phase == trace.Holding && (acquiring && !s.slept || c.leased.has(r.Name) && s.now+s.hold < left) {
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
		if s.apply(s.w, mv); busy && !s.slept && !s.w.history[s.client].wrote.has(r.Name) {
			return true
		}
	}
}

// timely reports whether a move can recur forever once the network is fast. That excludes a deadline that the client
// would meet if it ran on time, which would otherwise make a livelock of every "too slow, try again".
func (m *model) timely(w *world, mv move) bool {
	if mv.kind != fire || !w.clients[mv.client].Timers[mv.arg].Deadline {
		return true
	}
	return m.cachedTiming(w, mv, func(s *solo) bool {
		index := int(mv.arg)
		s.kept = func(kept uint64) { index = indexAfter(index, kept) }
		for index >= 0 {
			next, ok := s.next(maxSoloMoves)
			if !ok || next.kind == fire && int(next.arg) == index {
				return true
			}
			s.apply(s.w, next)
		}
		return false
	})
}

// indexAfter returns the index of a timer after a transition, or -1 if it is gone.
func indexAfter(index int, kept uint64) int {
	if index < 0 || kept&(1<<index) == 0 {
		return -1
	}
	return bits.OnesCount64(kept & (1<<index - 1))
}

// workTime returns how far the server's clock may advance while a client holds the lock by a timestamp. The recipe
// decides when a timestamp is too old, and this shows whether that can be during a normal hold.
func (m *model) workTime(w *world, i int) (d time.Duration) {
	if c := &w.clients[i]; !c.CanProceed || c.worked || len(c.Holds) == 0 || len(c.Calls) > 0 || !serviceOf(m.plan).Leases {
		return 0
	}
	if slices.ContainsFunc(w.clients, func(c clientState) bool { return c.worked }) && w.competingTimestamps() {
		return 0 // another holder would exceed its hold time
	}
	for k := range w.server.Records {
		if w.server.Records[k].Kind == store.Timestamp && m.protected(w, k) {
			d = max(d, m.oldestAge(w, i, k))
		}
	}
	return d
}

// competingTimestamps reports whether timestamps of different ages may exist. The model expires all of them at once.
func (w *world) competingTimestamps() bool {
	records, writers, nested := 0, 0, false
	var wrote [MaxClients]bool
	for _, r := range w.server.Records {
		if r.Kind != store.Timestamp {
			continue
		}
		records, nested = records+1, nested || r.Nested
		for i := range w.history {
			if !wrote[i] && w.history[i].wrote.has(r.Name) {
				wrote[i], writers = true, writers+1
			}
		}
	}
	return writers > 1 && (records > 1 || nested)
}
