package check

import (
	"time"

	"lockstep/internal/check/client"
)

// This file builds a pile by running clients without a search; see pile_search.go.

// pileUp lets the given clients take one step each in turn from a state, until their pile has the given height or stops growing.
func (s *searcher) pileUp(state int, clients []int, height int) pile {
	m := s.piles.model
	w := s.copyToPileModel(state)
	var source string
	runs := m.newJointRuns(w, clients)
	meter := newPileMeter(w.server.Records)
	blocked := 0 // turns in a row without a move
	for turn := 0; blocked < len(runs) && meter.isGrowing() && meter.tallest.height < height; turn++ {
		run := runs[turn%len(runs)]
		run.postponeDeadlines()
		mv, ok := run.next(height * maxLevelSteps)
		if !ok {
			blocked++
			continue
		}
		blocked = 0
		calls := run.state.clients[run.client].Calls
		run.apply(run.state, mv)
		before := meter.tallest.height
		meter.measure(run.state.server.Records)
		if meter.tallest.height > before && len(calls) > 0 {
			source = position(m.recipe, calls[0].At)
		}
	}
	built := meter.tallest
	built.source = source
	return built
}

// copyToPileModel returns the equivalent of a state of the search in the model that builds piles.
func (s *searcher) copyToPileModel(state int) *world {
	m := s.piles.model
	w := m.initialState(s.options.Budget)
	for _, mv := range s.graph.path(state) {
		m.apply(w, mv)
	}
	return w
}

// newJointRuns returns a run for each of the clients. The runs share one copy of the state, but each has its own time.
func (m *model) newJointRuns(from *world, clients []int) (runs []*soloRun) {
	var observers []func(int, *client.Transition) // each keeps the timers of one run up to date
	for _, i := range clients {
		run := m.newSoloRun(from, i)
		run.maxRecords = maxPileRecords
		observers = append(observers, run.state.onTransition)
		runs = append(runs, run)
	}
	shared := runs[0].state
	shared.onTransition = func(i int, t *client.Transition) {
		for _, observe := range observers {
			observe(i, t)
		}
	}
	for _, run := range runs {
		run.state = shared
	}
	return runs
}

// postponeDeadlines lets the client's pauses end before its deadlines. The search tries that order too, so a deadline does not
// bound its states.
func (s *soloRun) postponeDeadlines() {
	const never = 24 * time.Hour // longer than any pause
	for k, t := range s.state.clients[s.client].Timers {
		if t.Deadline || t.OfJob {
			s.due[k] = s.now + never
		}
	}
}
