package check

import (
	"slices"

	"lockstep/internal/check/store"
	"lockstep/scenarios"
	"lockstep/zk"
)

// counterMonitor decides when a search must start over to compare counters in the other way. A search uses exact
// numbers until a counter grows more than it would without retries.
type counterMonitor struct {
	rankable     store.CounterSet // counters that are part of the state, but whose values do not matter
	maxGrowth    int
	newestServer uint32   // ID of the newest server state whose growth was checked
	restartWith  *Options // nil while the search can continue
}

func (s *searcher) monitorCounters() {
	p, o := s.plan, s.options
	if s.graph.ranks != nil || !serviceOf(p).Tree || o.exactCounters {
		return
	}
	unobserved := s.recipe.Unobserved()
	visible := visibleStat(s.recipe, o)
	s.counters.rankable = store.CounterSet{
		store.Sequence: unobserved.Sequences && visible.Sequence && !visible.Cversion && !fixesSequenceNumbers(p),
		store.Version:  unobserved.Versions && visible.Version,
		store.Zxid:     unobserved.Zxids && visible.AnyZxid(),
	}
	s.counters.maxGrowth = totalAcquires(p) + 1
	for _, n := range o.Budget {
		s.counters.maxGrowth += n
	}
}

// fixesSequenceNumbers reports whether a plan may refer to particular sequence numbers, or starts near their overflow.
func fixesSequenceNumbers(p *scenarios.Plan) bool {
	const maxStart = 10_000
	fixesNumber := func(z zk.Znode) bool { return isSequential(z.Path) || z.Next < 0 || z.Next > maxStart }
	deletesByName := func(name string) bool { return hasTask(p.Job(name), "delete") }
	return slices.ContainsFunc(p.Setup(0, false).Tree, fixesNumber) || slices.ContainsFunc(p.Processes, deletesByName)
}

// checkCounters examines a move from the given state, which changed the server from before to after.
func (s *searcher) checkCounters(state int, before, after *store.State) {
	switch c := &s.counters; {
	case s.graph.ranks != nil:
		readsDigits := s.options.ranked[store.Sequence] && s.recipe.CutsSequence()
		mayCatchUp := before != after && !s.graph.ranks.areHighest(before.Incremented(after), state)
		if readsDigits || mayCatchUp {
			c.restartWith = new(*s.options)
			c.restartWith.ranked = store.CounterSet{}
			c.restartWith.exactCounters = true
		}
	case c.rankable != store.CounterSet{} && after.ID > c.newestServer:
		c.newestServer = after.ID
		if s.server.Growth(after, c.rankable) > c.maxGrowth {
			c.restartWith = new(*s.options)
			c.restartWith.ranked = c.rankable
		}
	}
}
