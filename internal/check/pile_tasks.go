package check

import "slices"

// A client that starts a background task at each retry repeats no state either. The steps of its tasks can interleave in any
// order, so the search would run out of memory with a dozen of them. See pile_search.go for the effect of such a pile.

// tallTaskPile is the number of times that a client's tasks must grow to stop a search. It stays below the 64 timers that a client's
// state can hold.
const tallTaskPile = smallPile

// Limits on the work that a pile of tasks causes. Each task adds moves to a state, and makes each of them slower.
const (
	levelsAfterTaskPile = 12 // like levelsAfterPile
	maxSideTasks        = 12 // like maxSidePeaks
)

// mostTasks returns the largest number of background tasks that one client has.
func (w *world) mostTasks() (n int) {
	for i := range w.clients {
		n = max(n, w.clients[i].Tasks)
	}
	return n
}

// findTaskPile looks for a pile of tasks if a client in w has more of them than any before, and more than in an ordinary lock.
func (s *searcher) findTaskPile(state int, w *world) error {
	const ordinaryTasks = 2 // a watchdog, and that of the previous hold
	p := &s.piles
	hasPile := p.found != nil && !p.isBounded
	if !s.hasBackground || hasPile || !s.looksForPiles() {
		return nil
	}
	for i := range w.clients {
		if w.clients[i].Tasks <= max(p.mostTasks, ordinaryTasks) {
			continue
		}
		p.mostTasks = w.clients[i].Tasks
		if err := s.preparePileModel(); err != nil {
			return err
		}
		if built := p.model.pileUpTasks(s.copyToPileModel(state), i); built.height == tallTaskPile {
			s.recordPile(pileOrigin{pile: built, state: state, clients: []int{i}})
			break
		}
	}
	return nil
}

// pileUpTasks runs client i alone in w, until its tasks form a tall pile or stop growing.
func (m *model) pileUpTasks(w *world, i int) pile {
	built := pile{addsTasks: true}
	most := w.clients[i].Tasks
	for levelSteps := 0; levelSteps < maxLevelSteps && built.height < tallTaskPile; levelSteps++ {
		mv, ok := m.moveTowardsTasks(w, i)
		if !ok {
			break
		}
		m.apply(w, mv)
		if c := &w.clients[i]; c.Tasks > most {
			most = c.Tasks
			built.height++
			built.source = position(m.recipe, c.NewestTask)
			levelSteps = 0
		}
	}
	return built
}

// moveTowardsTasks chooses a move of client i. It ends the pauses of the tasks last, because a task may finish after its pause.
func (m *model) moveTowardsTasks(w *world, i int) (move, bool) {
	moves := m.clientMoves(w, i, nil)
	timers := w.clients[i].Timers
	preferences := []func(move) bool{
		func(mv move) bool { return mv.kind == fire && timers[mv.arg].OfMain() },
		func(mv move) bool { return mv.kind == serve || mv.kind == receive },
		func(mv move) bool { return mv.kind == fire && timers[mv.arg].OfTask },
	}
	for _, isPreferred := range preferences {
		if k := slices.IndexFunc(moves, isPreferred); k >= 0 {
			return moves[k], true
		}
	}
	return move{}, false
}
