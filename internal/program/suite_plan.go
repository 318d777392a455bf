package program

import "slices"

// This file sorts the probes and the random schedules of a search into the subtests of a Go test. It has no schedule of its own.

// A Situation is a group of schedules.
type Situation int

// The situations. Package locktest describes them.
const (
	Contention Situation = iota
	SecondRound
	HolderCrash
	WaiterCrash
	LostRequest
	LostReply
	Burst
	LostConnection
	SessionExpiry
	LongHold
	Timeout
	Outage
	Partition
	Delete
)

// situationOfFault holds the situation of each fault, apart from a crash of the holder.
var situationOfFault = map[action]Situation{
	crash:       WaiterCrash,
	loseRequest: LostRequest,
	loseReply:   LostReply,
	burst:       Burst,
	disconnect:  LostConnection,
	expire:      SessionExpiry,
	expireInGap: SessionExpiry,
	try:         Timeout,
	outage:      Outage,
	partition:   Partition,
	removal:     Delete,
}

// stagingActions holds the action without which a run has not put the lock in a situation.
var stagingActions = map[Situation]action{
	Contention:     acquire,
	SecondRound:    acquire,
	HolderCrash:    crash,
	WaiterCrash:    crash,
	LostRequest:    loseRequest,
	LostReply:      loseReply,
	Burst:          burst,
	LostConnection: disconnect,
	SessionExpiry:  expire,
	LongHold:       longHold,
	Timeout:        awaitTimeout,
	Outage:         outage,
	Partition:      partition,
	Delete:         removal,
}

// isIn reports whether a random schedule belongs to a situation. Those without faults serve for one round and for two.
func (s *strategy) isIn(c Situation) bool {
	switch {
	case s.pause != nil:
		return c == SecondRound
	case s.holdsLong:
		return c == LongHold
	case s.triesLong && c == Timeout:
		return true
	case len(s.faults) == 0:
		return c == Contention || c == SecondRound
	case s.faults[0].action == crash && s.faults[0].aim == atHolder:
		return c == HolderCrash
	}
	return c == situationOfFault[s.faults[0].action]
}

// mayExpire reports whether the strategy may expire a session.
func (s *strategy) mayExpire() bool {
	if s.tour != nil {
		return s.tour.probe.action == expireInGap
	}
	return s.isIn(SessionExpiry)
}

// probesOf returns the probes of a situation.
func (s *Suite) probesOf(c Situation) []probe {
	return slices.DeleteFunc(s.coverage.probes(), func(p probe) bool { return p.situation() != c })
}

func (p probe) situation() Situation {
	switch {
	case p.site.route.hasCleanup() && p.action != outage:
		return Timeout
	case p.action == lateRetry:
		return situationOfFault[p.site.loss()]
	}
	return situationOfFault[p.action]
}

// turnsOf returns the numbers of a situation's random schedules, in as many cycles as a search needs to try each of its choices.
func (ch *checker) turnsOf(c Situation) (numbers []int) {
	if c == Timeout && ch.noTimeouts.Load() {
		return nil
	}
	const cycles = 2 * int(numAims)
	for n := range cycles * len(ch.layout.turns()) {
		script, st := ch.plan(n)
		isSolo := script.has(tryLong) // the suite has run it to learn about the lock
		if st.isIn(c) && !isSolo {
			numbers = append(numbers, n)
		}
	}
	return numbers
}

// Seeds returns the number of seeds with which a situation tries each probe and each kind of random schedule once.
func (s *Suite) Seeds(c Situation) int {
	if s.broken != nil {
		return 1
	}
	return len(s.probesOf(c)) + len(s.newChecker(suiteClients).turnsOf(c))
}

// plan plans the schedule of a seed, counting from 1. The first seeds are the probes. The situation must have a seed.
func (s *Suite) plan(ch *checker, c Situation, seed uint64) (Schedule, *strategy) {
	probes, turns := s.probesOf(c), ch.turnsOf(c)
	i := seed - 1
	if i < uint64(len(probes)) || len(turns) == 0 {
		return nil, ch.tourStrategy(probes[i%uint64(len(probes))])
	}
	i -= uint64(len(probes))
	switch c {
	case Contention:
		ch.Rounds = 1
	case SecondRound: // it requires reuse, even of a lock that seems to allow only one use
		ch.Rounds = 2
		ch.layout.singleUse = false
	}
	ch.Seed = i / uint64(len(turns))
	script, st := ch.plan(turns[i%uint64(len(turns))])
	st.triesLong = st.triesLong && c == Timeout // no other situation ends a context
	if c == SecondRound && st.pause == nil {
		st.rounds = slices.Repeat([]int{ch.Rounds}, ch.Clients)
	}
	return script, st
}
