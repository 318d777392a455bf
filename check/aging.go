package check

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/check/internal/store"
	"lockstep/trace"
)

// aging records how much of its leases a client has used up outside its own hold.
type aging struct {
	spent   durations // by record
	counted uint64    // bit set of the clients whose hold overlaps one that is included in spent
}

// durations is a comparable map from names to durations. Missing names have the value 0.
type durations nameSet

func (d durations) text(name string) string {
	if d == "" {
		return ""
	}
	_, rest, _ := strings.Cut(string(d), "\x00"+name+"\x02")
	value, _, _ := strings.Cut(rest, "\x01")
	return value
}

func (d durations) get(name string) time.Duration {
	var n int64
	if value := d.text(name); value != "" {
		n, _ = strconv.ParseInt(value, 10, 64) // written by with
	}
	return time.Duration(n)
}

func (d durations) with(name string, value time.Duration) durations {
	set := nameSet(d)
	if old := d.text(name); old != "" {
		set = set.without(name + "\x02" + old)
	}
	if value != 0 {
		set = set.with(name + "\x02" + strconv.FormatInt(int64(value), 10))
	}
	return durations(set)
}

func (a *aging) spend(name string, d time.Duration) {
	a.spent = a.spent.with(name, a.spent.get(name)+d)
}

// timeLeft returns what remains of a record's TTL for a client, not counting a hold that is in progress.
func (m *model) timeLeft(c *clientState, r *store.Record) time.Duration {
	return r.TTL - c.spent.get(r.Name) - m.pastHold(c)
}

// pastHold returns how long a client that is releasing the lock has held it without any renewal.
func (m *model) pastHold(c *clientState) time.Duration {
	if c.Proc.Phase == trace.Releasing && !m.background {
		return m.hold
	}
	return 0
}

// renewed restarts the age of a record whose lifetime client i has started or extended.
func (m *model) renewed(w *world, i int, name string) {
	w.clients[i].leased, w.clients[i].leaseAge = w.clients[i].leased.with(name), 0
	for k := range w.clients {
		if c := &w.clients[k]; c.leased.has(name) {
			c.spent, c.counted = c.spent.with(name, 0), 0
		}
	}
	w.clients[i].spend(name, -m.pastHold(&w.clients[i])) // that hold preceded the renewal
}

// ageWaiters accounts for a hold that ends. It has used up part of each TTL that a waiter started earlier and that
// neither of them renews, such as that of a shared queue.
//
// Overlapping holds count once. A holder that arrived later either restarted the TTL or does not protect it at all.
func (m *model) ageWaiters(w *world, holder int) {
	if w.alone || len(w.clients[holder].Holds) != 1 { // nested holds share their time
		return
	}
	admitted := m.admitted(w)
	for i := range w.clients {
		c := &w.clients[i]
		c.counted &= admitted // while one of them remains, no more time has passed than is already spent
		if c.leased == "" || !w.history[i].acquiring || len(c.Holds) > 0 || c.counted != 0 || admitted&(1<<i) != 0 {
			continue
		}
		for k, r := range w.server.Records {
			if r.Kind == store.Volatile && c.leased.has(r.Name) && m.timeLeft(c, &r) > m.hold &&
				!m.protectedBy(w, i, k) && m.oldestAge(w, holder, k) == m.hold {
				c.spend(r.Name, m.hold)
				c.counted = admitted
			}
		}
	}
}

// admitted returns the bit set of the clients with a lease that hold a shared lock, or are free to enter or leave it.
func (m *model) admitted(w *world) (set uint64) {
	for i := range w.clients {
		if c := &w.clients[i]; m.shared && c.leased != "" && (len(c.Holds) > 0 || m.unblocked(w, i)) {
			set |= 1 << i
		}
	}
	return set
}

// ageSleeper accounts for a sleep in acquire or release, if it puts a lease at risk. Polling for another client does
// not count here, because the model allows any number of polls during one hold.
func (m *model) ageSleeper(w *world, i int, d time.Duration) {
	c := &w.clients[i]
	if w.alone || len(c.Holds) > 0 || w.canMove(i) || !serviceOf(m.plan).Leases {
		return
	}
	for k, r := range w.server.Records {
		if c.leased.has(r.Name) && m.timeLeft(c, &r) > 0 && (!m.protectedBy(w, i, k) || m.lapsesInRelease(w, i, k)) && m.unblocked(w, i) {
			c.spend(r.Name, min(d, m.timeLeft(c, &r)))
		}
	}
}

// canMove reports whether a client has something to do before its next timer.
func (w *world) canMove(i int) bool {
	c := &w.clients[i]
	return c.CanReceive || len(c.Calls) > 0 && !c.Offline && w.canServe(i)
}

// unblocked reports whether a client would complete its acquire or release without any move by another client.
func (m *model) unblocked(w *world, i int) bool {
	phase := w.clients[i].Proc.Phase
	if phase != trace.Acquiring && phase != trace.Releasing {
		return false
	}
	return m.cachedTiming(w, move{kind: proceed, client: uint8(i)}, func(s *solo) bool {
		for s.w.clients[i].Proc.Phase == phase {
			mv, ok := s.next(maxSoloMoves)
			if !ok {
				return false
			}
			s.apply(s.w, mv)
		}
		return !s.abandoned
	})
}

// lapsesInRelease reports whether record k, which lasts through a client's coming hold, expires before its release is done.
func (m *model) lapsesInRelease(w *world, i, k int) bool {
	return !m.background && m.cachedTiming(w, move{expireEarly, uint8(i), uint16(k)}, func(s *solo) bool {
		c, r := &s.w.clients[i], &w.server.Records[k]
		for left, held := m.timeLeft(c, r), false; c.leased.has(r.Name); {
			mv, ok := s.next(maxSoloMoves)
			if c.CanProceed && !held {
				mv, ok, held = move{kind: proceed, client: uint8(i)}, true, true
				s.now += m.hold
			}
			if !ok || s.now >= left || s.renews(mv, r.Name) {
				return s.now >= left
			}
			s.apply(s.w, mv)
		}
		return false
	})
}

// noteSleepInTransaction prevents a pass if a client sleeps after BEGIN and then writes a lease that cannot cover both
// the sleep and the hold. In a transaction now() is the time of BEGIN, but the model's clock ignores sleeps.
func (m *model) noteSleepInTransaction(w *world, i int) {
	if w.alone || !w.server.InTransaction(w.session(i)) {
		return
	}
	m.cachedTiming(w, move{kind: timeOut, client: uint8(i)}, func(s *solo) bool {
		for s.w.server.InTransaction(w.session(i)) {
			mv, ok := s.next(maxSoloMoves)
			if !ok {
				break
			}
			if mv.kind == serve && s.slept {
				e := s.preview(s.w, i)
				if slices.ContainsFunc(e.To.Records, func(r store.Record) bool {
					return slices.Contains(e.Extends, r.Name) && r.TTL+e.ClockLag <= s.now+m.hold
				}) {
					m.cannotModel(msg.T("unmodelled.transaction-time", "at", position(m.recipe, s.w.clients[i].Calls[0].At)))
					return true
				}
			}
			s.apply(s.w, mv)
		}
		return false
	})
}
