package check

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/check/store"
	"lockstep/trace"
)

// Reduction: lease aging.
//
// Invariant: the time charged to a lease since its last renewal is the sum of its owner's sleeps and of the holds for
// which it has waited. Overlapping holds count once. Round trips, polls for another client's release, and timers that
// are pending together count as no time.
//
// Weakens: a PASS assumes that a lease has room for the time that is not charged. Charging too much only adds runs,
// which their replay rejects.
//
// Tests: TestTTLAgesWhileClientsWait, TestSleepsConsumeLease, TestSleepInTransaction.

// leaseUsage records how much time has elapsed on a client's leases, not counting the time for which it holds the lock.
type leaseUsage struct {
	timeUsed       durationMap // time used, keyed by record name
	countedHolders uint64      // bit set of the clients whose holds overlap a hold that timeUsed already includes
}

// durationMap is a comparable map from names to durations. Missing names have the value 0.
type durationMap nameSet

func (d durationMap) rawValue(name string) string {
	if d == "" {
		return ""
	}
	_, rest, _ := strings.Cut(string(d), "\x00"+name+"\x02")
	value, _, _ := strings.Cut(rest, "\x01")
	return value
}

func (d durationMap) get(name string) time.Duration {
	var n int64
	if value := d.rawValue(name); value != "" {
		n, _ = strconv.ParseInt(value, 10, 64) // cannot fail: durationMap.with formatted the value
	}
	return time.Duration(n)
}

func (d durationMap) with(name string, value time.Duration) durationMap {
	set := nameSet(d)
	if old := d.rawValue(name); old != "" {
		set = set.without(name + "\x02" + old)
	}
	if value != 0 {
		set = set.with(name + "\x02" + strconv.FormatInt(int64(value), 10))
	}
	return durationMap(set)
}

func (u *leaseUsage) charge(name string, d time.Duration) {
	u.timeUsed = u.timeUsed.with(name, u.timeUsed.get(name)+d)
}

// timeLeft returns what remains of a record's TTL for a client. The client's current hold is deducted only once it is
// releasing the lock; see elapsedHold.
func (m *model) timeLeft(w *world, i int, r *store.Record) time.Duration {
	return r.TTL - w.clients[i].timeUsed.get(r.Name) - m.elapsedHold(w, i)
}

// elapsedHold returns the hold time to deduct from a client's leases. It is maxHold if the client is releasing the lock
// and the recipe has no background task that could have renewed them, and 0 otherwise.
func (m *model) elapsedHold(w *world, i int) time.Duration {
	if w.clients[i].Proc.Phase == trace.Releasing && !m.hasBackground {
		return m.maxHold[i]
	}
	return 0
}

// noteRenewal resets the age of a record whose lifetime client i has started or extended.
func (m *model) noteRenewal(w *world, i int, name string) {
	w.clients[i].leases = w.clients[i].leases.with(name)
	w.clients[i].leaseAge = 0
	for k := range w.clients {
		if c := &w.clients[k]; c.leases.has(name) {
			c.timeUsed = c.timeUsed.with(name, 0)
			c.countedHolders = 0
		}
	}
	w.clients[i].charge(name, -m.elapsedHold(w, i)) // the elapsed hold does not count against the new lease
}

// ageWaiterLeases adds the duration of a finished hold to the time used on each waiter's leases. This affects a TTL
// that the waiter started earlier, such as that of a shared queue, unless the waiter or the holder renews it.
//
// Holds that overlap are counted only once. Nothing is added to the leases of a holder that arrived later, because it
// has either restarted the TTL or does not protect it at all.
func (m *model) ageWaiterLeases(w *world, holder int) {
	if w.inSoloRun || len(w.clients[holder].Holds) != 1 { // nested holds count once
		return
	}
	admitted := m.admittedClients(w)
	for i := range w.clients {
		c := &w.clients[i]
		c.countedHolders &= admitted // holds that overlap a counted one are already in timeUsed
		waits := w.history[i].acquiring && len(c.Holds) == 0 && admitted&(1<<i) == 0
		if !waits || c.leases == "" || c.countedHolders != 0 {
			continue
		}
		for k, r := range w.server.Records {
			outlastsOwnHold := r.Kind == store.Volatile && c.leases.has(r.Name) && m.timeLeft(w, i, &r) > m.maxHold[i]
			if outlastsOwnHold && !m.isProtectedBy(w, i, k) && m.peakAge(w, holder, k) == m.maxHold[holder] {
				c.charge(r.Name, m.maxHold[holder])
				c.countedHolders = admitted
			}
		}
	}
}

// admittedClients returns a bit set of the clients that do not have to wait for a shared lock. A client is included if
// it has a lease, and either holds the lock or can finish its acquire or release alone. The set is empty if the lock
// cannot be shared.
func (m *model) admittedClients(w *world) (set uint64) {
	for i := range w.clients {
		c := &w.clients[i]
		mayShare := m.sharedLock && c.leases != ""
		if !mayShare {
			continue
		}
		if len(c.Holds) > 0 || m.canFinishAlone(w, i) {
			set |= 1 << i
		}
	}
	return set
}

// ageSleeperLeases accounts for a sleep of duration d during client i's acquire or release. It adds d to the time used
// on each of the client's leases that could expire as a result. It ignores a sleep between polls for another client's
// release, because the model allows any number of polls during one hold.
func (m *model) ageSleeperLeases(w *world, i int, d time.Duration) {
	c := &w.clients[i]
	onlySleeps := !w.inSoloRun && len(c.Holds) == 0 && !w.canMove(i)
	if !onlySleeps || !serviceOf(m.plan).Leases {
		return
	}
	for k, r := range w.server.Records {
		if !c.leases.has(r.Name) || m.timeLeft(w, i, &r) <= 0 {
			continue
		}
		mayExpire := !m.isProtectedBy(w, i, k) || m.expiresDuringRelease(w, i, k)
		if mayExpire && m.canFinishAlone(w, i) {
			c.charge(r.Name, min(d, m.timeLeft(w, i, &r)))
		}
	}
}

// canMove reports whether client i can receive a message or have a request served without waiting for a timer.
func (w *world) canMove(i int) bool {
	c := &w.clients[i]
	if c.CanReceive {
		return true
	}
	requestInFlight := len(c.Calls) > 0 && !c.Offline
	return requestInFlight && w.canServe(i)
}

// canFinishAlone reports whether client i would complete its acquire or release without any move by another client.
func (m *model) canFinishAlone(w *world, i int) bool {
	phase := w.clients[i].Proc.Phase
	if phase != trace.Acquiring && phase != trace.Releasing {
		return false
	}
	return m.cachedBool(w, move{kind: proceed, client: uint8(i)}, func(s *soloRun) bool {
		s.finishPhase(maxSoloMoves, nil)
		return s.state.clients[i].Proc.Phase != phase && !s.acquireFailed
	})
}

// expiresDuringRelease reports whether record k would expire before client i has finished releasing the lock. The
// caller has already established that the record outlasts the hold itself.
func (m *model) expiresDuringRelease(w *world, i, k int) bool {
	return !m.hasBackground && m.cachedBool(w, move{expireEarly, uint8(i), uint16(k)}, func(s *soloRun) bool {
		c := &s.state.clients[i]
		r := &w.server.Records[k]
		left := m.timeLeft(s.state, i, r)
		held := false // the run has passed the hold
		for c.leases.has(r.Name) {
			mv, ok := s.next(maxSoloMoves)
			if c.CanProceed && !held {
				mv, ok = move{kind: proceed, client: uint8(i)}, true
				held = true
				s.now += m.maxHold[i]
			}
			if !ok || s.now >= left || s.renews(mv, r.Name) {
				return s.now >= left
			}
			s.apply(s.state, mv)
		}
		return false
	})
}

// noteSleepInTransaction makes the check inconclusive if client i sleeps in a transaction and then writes a lease that
// is too short for both the sleep and the hold. Such a lease is computed from now(), which is the time of BEGIN, so the
// sleep uses up part of it. The model would miss this, because its clock ignores sleeps.
func (m *model) noteSleepInTransaction(w *world, i int) {
	if w.inSoloRun || !w.server.InTransaction(w.session(i)) {
		return
	}
	m.cachedBool(w, move{kind: timeOut, client: uint8(i)}, func(s *soloRun) bool {
		for s.state.server.InTransaction(w.session(i)) {
			mv, ok := s.next(maxSoloMoves)
			if !ok {
				break
			}
			if mv.kind == serve && s.slept {
				e := s.preview(s.state, i)
				isTooShort := func(r store.Record) bool {
					return slices.Contains(e.Renewals, r.Name) && r.TTL+e.ClockLag <= s.now+m.maxHold[i]
				}
				if slices.ContainsFunc(e.To.Records, isTooShort) {
					m.noteUnmodelled(msg.T("unmodelled.transaction-time", "at", position(m.recipe, s.state.clients[i].Calls[0].At)))
					return true
				}
			}
			s.apply(s.state, mv)
		}
		return false
	})
}
