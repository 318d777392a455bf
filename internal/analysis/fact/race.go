package fact

import (
	"cmp"
	"slices"
	"time"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// A Race is what follows a change that notifies several clients: each makes requests until it acquires the lock or waits again.
// Simulated clients do so in step, but real ones interleave in any order.
type Race struct {
	Trigger int // the event that fires the watches
	Last    int // the last event of the race
}

// Races holds the race to which each event belongs, if any.
type Races map[int]*Race

// maxRaceHop is the longest time between a cause and its effect within a race. A client that is slower, because it is paused or
// its messages are delayed, takes no part.
const maxRaceHop = time.Second

type raceIndex struct {
	events int
	races  Races
}

var raceIndexes traceindex.Cache[raceIndex]

// RealRaces returns the races of a trace from real ZooKeeper servers, and nil for any other.
func RealRaces(t *trace.Trace) Races {
	if !hindsight.Applies(t) {
		return nil
	}
	return raceIndexes.Update(t, func(x *raceIndex) {
		if x.events != t.Len() {
			*x = raceIndex{t.Len(), findRaces(t)}
		}
	}).races
}

func findRaces(t *trace.Trace) Races {
	c := t.Cursor()
	notifications := map[int]int{}
	for n := range t.Len() {
		if e := c.At(n); isSent(&e, trace.Notice) && e.Cause >= 0 {
			notifications[e.Cause]++
		}
	}
	races := Races{}
	continued := Races{} // the events whose effects belong to a race too
	for n := range t.Len() {
		e := c.At(n)
		isCall := e.Kind.HasMsg() && slices.Contains([]trace.Class{trace.Notice, trace.Request, trace.Reply}, e.Msg.Class)
		settles := e.Kind == trace.Phase || e.Kind == trace.Wait
		race := continued[e.Cause]
		isPrompt := race != nil && e.At.Sub(c.At(e.Cause).At) <= maxRaceHop
		if isPrompt && (isCall || settles) {
			races[n] = race
			race.Last = n
		}
		switch {
		case notifications[n] > 1:
			continued[n] = &Race{Trigger: n, Last: n}
		case isCall:
			continued[n] = races[n]
		}
	}
	return races
}

// The stages of a race, in the order in which they are told.
const (
	waking = iota
	winning
	losing
	waitingAgain
)

// orderRaces puts the facts of each real race in the order of its stages, so that the clients that do the same share a sentence,
// and the winner comes before those that it has beaten. No fact moves past one that is not about the race and could be told.
func (s *scanner) orderRaces() {
	if s.races == nil {
		return
	}
	for rest := s.facts; len(rest) > 0; {
		race := s.raceOf(&rest[0])
		length := 1
		for race != nil && length < len(rest) && s.continuesRace(&rest[length], race) {
			length++
		}
		if race != nil {
			s.orderRace(rest[:length])
		}
		rest = rest[length:]
	}
}

func (s *scanner) continuesRace(f *Fact, race *Race) bool {
	return s.raceOf(f) == race || f.Kind.Importance < Detail
}

// raceOf returns the race in which a client brings about f, or nil. A fact at a server describes the trigger.
func (s *scanner) raceOf(f *Fact) *Race {
	if race := s.races[f.Event]; race != nil && !s.isServer(s.cursor.At(f.Event).Node) {
		return race
	}
	return nil
}

func (s *scanner) orderRace(facts []Fact) {
	winners := map[trace.Node]bool{}
	for i := range facts {
		facts[i].isOfRace = true
		if facts[i].Kind.General() == Acquired {
			winners[facts[i].subject()] = true
		}
	}
	stage := func(f Fact) int {
		switch e := s.cursor.At(f.Event); {
		case slices.Contains(wakeups, f.Kind):
			return waking
		case winners[e.Node]:
			return winning
		case e.Kind == trace.Wait:
			return waitingAgain
		}
		return losing
	}
	slices.SortStableFunc(facts, func(a, b Fact) int { return cmp.Compare(stage(a), stage(b)) })
}

// racesInLaterStep reports whether the client that a notification wakes in e makes its first request after the step that tells
// the trigger. Its wakeup is then told with those of its rivals, by [scanner.earlierWakeup].
func (s *scanner) racesInLaterStep(e *trace.Event) bool {
	race := s.races[e.N]
	if race == nil || race.Trigger < s.first {
		return false
	}
	for n := s.cursor.N(); n <= race.Last; n++ {
		if later := s.cursor.At(n); later.Cause == e.N && isSent(&later, trace.Request) {
			return true
		}
	}
	return false
}

// earlierWakeup reports the wakeup that makes a client send its first request of a race in e, if that precedes the step.
func (s *scanner) earlierWakeup(e *trace.Event) {
	if s.races[e.N] == nil || e.Cause >= s.first || s.single {
		return
	}
	if notification := s.cause(e); isReceived(notification, trace.Notice) {
		s.addWakeup(e, notification)
	}
}
