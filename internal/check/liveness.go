package check

import (
	"cmp"
	"iter"
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
)

// This file detects livelocks. Because jobs are finite, a client that returns to an earlier state has made no progress.
// A cycle of states is therefore a livelock if some client is busy on it and the cycle is weakly fair, meaning that no
// obligatory move stays enabled throughout without being taken.

func (w *world) busyClient() int {
	for i := range w.clients {
		if w.clients[i].Busy {
			return i
		}
	}
	return -1
}

// isObligatory reports whether a move that stays enabled must eventually be taken. A client may idle forever, but may
// not hold the lock forever. Only a client's oldest timer is obligatory, because any timer that never fires eventually
// becomes the oldest.
func (w *world) isObligatory(mv move) bool {
	switch mv.kind {
	case serve, timeOut, receive, reconnect, access, expireRecord, expireSession:
		return true
	case fire:
		return mv.arg == 0
	case proceed:
		return w.mustRelease(int(mv.client))
	}
	return false
}

// releaseIsDue reports whether a holder is able and obliged to continue its job.
func (w *world) releaseIsDue() bool {
	for i := range w.clients {
		if w.clients[i].CanProceed && w.mustRelease(i) {
			return true
		}
	}
	return false
}

// Reduction: livelocks on a fast network.
//
// Invariant: the graph keeps only the edges that can repeat forever when messages are fast; see canRecurOnTime. A cycle
// counts only if each long sleep on it lasts as long as the recipe says; see livelock_timing.go. Every state is still
// explored.
//
// Soundness: a fault uses up its budget and a proceed move advances a finite job, so neither lies on a cycle. Safety
// and deadlocks do not depend on the edges.
//
// Weakens: a PASS does not exclude a livelock that needs a request to be late in every lap: past a deadline, until the
// end of a TTL, or until a long sleep ends. The verdict lists the last of these when it occurs.
//
// Tests: TestLivelocksOnAFastNetworkFail, TestLivelocksFollowTheLengthsOfPauses,
// TestNoRequestOutlastsALongSleep, TestRestlessClientsDoNotStopTheClocks, TestToleratedBehaviorIsListedOnlyWhenItOccurs.

// mayRecur reports whether a move can lie on a fair cycle.
func (m *model) mayRecur(w *world, mv move) bool {
	_, isFault := mv.fault()
	repeatable := !isFault && mv.kind != proceed && mv.kind != serveLate && mv.kind != serveSlowly
	return repeatable && !m.blocksClockAdvance(w, mv) && m.canRecurOnTime(w, mv)
}

// obligation identifies an obligatory move across states.
type obligation struct {
	move   move
	record recordIdentity
}

func (w *world) obligationOf(mv move) obligation {
	if mv.kind == serve {
		mv.arg = 0 // the server must answer, but in no particular order
	}
	if mv.hasClient() {
		return obligation{move: mv}
	}
	return obligation{move{kind: mv.kind}, identify(w.server.Records, int(mv.arg))}
}

// removedObligations returns the obligations to expire the records that a move has removed. Another record may take
// over their identity.
func removedObligations(before, after *store.State) (list []obligation) {
	for k, r := range before.Records {
		if r.CanExpire() && store.Find(after.Records, r.Name) < 0 {
			list = append(list, obligation{move{kind: expireRecord}, identify(before.Records, k)})
		}
	}
	return list
}

// arc is a move within a strongly connected component.
type arc struct {
	move
	to         uint32
	fulfils    []obligation
	isDeadline bool
	isTick     bool             // time passes instead of a move; see timedCycles
	keptSleeps [MaxClients]bool // the clients whose main task stays in the same sleep
}

type component struct {
	arcs    map[uint32][]arc
	pending map[uint32][]obligation
}

func (s *searcher) findLivelock() {
	if s.done() || s.clockFrozen() {
		return
	}
	var candidates [][]uint32 // the components with a busy client, each in ascending order
	w := s.newWorld()
	for states := range s.components(s.graph.size, s.graph.successors) {
		s.graph.load(int(slices.Min(states)), w)
		if w.busyClient() >= 0 && !w.releaseIsDue() && s.buildComponent(states).fairCycle(slices.Min(states), true) != nil {
			candidates = append(candidates, slices.Sorted(slices.Values(states)))
		}
	}
	slices.SortFunc(candidates, func(a, b []uint32) int { return cmp.Compare(a[0], b[0]) })
	for _, states := range candidates {
		if s.done() || s.unconfirmed[Stuck] == maxReplays {
			return
		}
		if entry, cycle := s.findTimedCycle(states); cycle != nil {
			v := violation{kind: Stuck, client: s.graph.load(int(entry), w).busyClient()}
			s.confirm(v, int(entry), counterexample{cycle: cycle})
		}
	}
}

// components yields the strongly connected components that contain a cycle, by Tarjan's algorithm. The graph has the
// given number of states.
func (s *searcher) components(size int, successors func(uint32) []uint32) iter.Seq[[]uint32] {
	const finished = ^uint32(0)
	type frame struct{ state, height, edge uint32 }
	return func(yield func([]uint32) bool) {
		low := make([]uint32, size) // lowest reachable stack height; 0 if unvisited, finished once popped
		var stack []uint32
		var calls []frame
		visit := func(state uint32) {
			stack = append(stack, state)
			low[state] = uint32(len(stack))
			calls = append(calls, frame{state: state, height: low[state]})
		}
		for root := range uint32(len(low)) {
			if low[root] == 0 {
				visit(root)
			}
			for len(calls) > 0 {
				f := &calls[len(calls)-1]
				next := successors(f.state)
				if int(f.edge) < len(next) {
					if to := next[f.edge]; low[to] == 0 {
						visit(to)
					} else {
						low[f.state] = min(low[f.state], low[to])
						f.edge++
					}
					continue
				}
				calls = calls[:len(calls)-1]
				if low[f.state] != f.height {
					continue
				}
				members := stack[f.height-1:]
				stack = stack[:f.height-1]
				for _, state := range members {
					low[state] = finished
				}
				if s.done() {
					return
				}
				hasCycle := len(members) > 1 || slices.Contains(next, f.state)
				if hasCycle && !yield(members) {
					return
				}
			}
		}
	}
}

// buildComponent recomputes the moves between the given states, together with their obligations.
func (s *searcher) buildComponent(states []uint32) *component {
	c := &component{map[uint32][]arc{}, map[uint32][]obligation{}}
	for _, state := range states {
		c.arcs[state] = nil
	}
	w, next := s.newWorld(), s.newWorld()
	var fulfils []obligation
	var keptSleeps [MaxClients]bool
	var sleeps [MaxClients]int // index of each client's long sleep during the move, or -1
	next.onTransition = func(i int, t *client.Transition) {
		sleeps[i] = indexAfter(sleeps[i], t.KeptTimers)
		if t.KeptTimers&1 == 0 { // the oldest timer has fired or was canceled
			fulfils = append(fulfils, obligation{move: move{kind: fire, client: uint8(i)}})
		}
	}
	for _, state := range states {
		if s.done() {
			break
		}
		successors := s.graph.successors(state)
		for _, mv := range s.enabledMoves(s.graph.load(int(state), w), nil) {
			if w.isObligatory(mv) {
				c.pending[state] = append(c.pending[state], w.obligationOf(mv))
			}
			if !s.mayRecur(w, mv) {
				continue
			}
			to := successors[0]
			successors = successors[1:]
			if _, inside := c.arcs[to]; inside {
				fulfils = []obligation{w.obligationOf(mv)}
				for i := range w.clients {
					sleeps[i] = longSleepOf(w.clients[i].State)
				}
				s.apply(next.copyFrom(w), mv)
				for i := range w.clients {
					keptSleeps[i] = sleeps[i] >= 0
				}
				fulfils = append(fulfils, removedObligations(w.server, next.server)...)
				isDeadline := mv.kind == fire && w.clients[mv.client].Timers[mv.arg].Deadline
				c.arcs[state] = append(c.arcs[state], arc{move: mv, to: to, fulfils: fulfils, isDeadline: isDeadline, keptSleeps: keptSleeps})
			}
		}
	}
	return c
}

// fairCycle returns a cycle that starts and ends in the entry state, or nil if there is no fair one. A cycle is fair if
// every obligation that is pending in the entry state is fulfilled or disabled along the way.
func (c *component) fairCycle(entry uint32, allowDeadlines bool) (cycle []move) {
	open := slices.Clone(c.pending[entry])
	for at := entry; len(open) > 0 || at != entry; {
		resolvedBy := func(a arc) func(obligation) bool {
			return func(o obligation) bool { return slices.Contains(a.fulfils, o) || !slices.Contains(c.pending[a.to], o) }
		}
		isGoal := func(a arc) bool {
			if len(open) == 0 {
				return a.to == entry // only the way back remains
			}
			return slices.ContainsFunc(open, resolvedBy(a))
		}
		path := c.shortestPath(at, allowDeadlines, isGoal)
		if path == nil {
			return nil
		}
		for _, a := range path {
			if !a.isTick {
				cycle = append(cycle, a.move)
			}
			at = a.to
			open = slices.DeleteFunc(open, resolvedBy(a))
		}
	}
	return cycle
}

// bestFairCycle is like fairCycle, but prefers a cycle without deadlines, during which leases could expire.
func (c *component) bestFairCycle(entry uint32) []move {
	if cycle := c.fairCycle(entry, false); cycle != nil {
		return cycle
	}
	return c.fairCycle(entry, true)
}

// shortestPath returns a shortest path from the given state whose last arc satisfies isGoal, or nil if there is none.
func (c *component) shortestPath(from uint32, allowDeadlines bool, isGoal func(arc) bool) []arc {
	type visit struct {
		arc
		parent int
	}
	queue := []visit{{to: from}}
	seen := map[uint32]bool{from: true}
	for i := 0; i < len(queue); i++ {
		for _, a := range c.arcs[queue[i].to] {
			switch {
			case a.isDeadline && !allowDeadlines:
			case isGoal(a):
				path := []arc{a}
				for ; i > 0; i = queue[i].parent {
					path = append(path, queue[i].arc)
				}
				slices.Reverse(path)
				return path
			case !seen[a.to]:
				queue = append(queue, visit{a, i})
				seen[a.to] = true
			}
		}
	}
	return nil
}
