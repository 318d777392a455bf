package check

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// reachability decides from which states some sequence of allowed moves reaches an aim. It searches forward and
// depth-first, and remembers its answers. It has a graph of its own, so that it can run ahead of the main search without
// disturbing the breadth-first order.
type reachability struct {
	*searcher
	allows func(*world, move) bool
	aim    aim

	states  *graph
	answers []answer // indexed by state
	heights []uint32 // for each state, its position in the current search's list of open states, plus one
	steps   int      // number of moves applied so far
	w, next *world

	metPile bool // a limited search has ended because the server kept growing
}

// An aim says which runs a reachability looks for.
type aim uint8

const (
	avoidGivingUp   aim = iota // no client is busy any more, and none has given up
	acceptGivingUp             // no client is busy any more, or one gives up
	requireGivingUp            // a client gives up
)

type answer uint8

const (
	undecided answer = iota // a limit has ended the search
	reachable
	unreachable
)

const unlimitedSteps = math.MaxInt

// reachFrame is a state on the path of the depth-first search.
type reachFrame struct {
	state  int
	moves  []move // not yet tried
	lowest uint32 // lowest height among the open states that this one is known to reach
}

// newReachability returns a search whose states count towards the searcher's limit on memory.
func (s *searcher) newReachability(allows func(*world, move) bool, a aim) *reachability {
	r := &reachability{searcher: s, allows: allows, aim: a, states: s.newGraph(), w: s.newWorld(), next: s.newWorld()}
	s.sideSearches = append(s.sideSearches, r)
	return r
}

func (r *reachability) memoryUsage() int {
	const perState = 5 // its answer and its height
	return r.states.memoryUsage() + perState*r.states.size
}

// from decides whether the aim can be reached from a state, within the given number of moves.
//
// It follows Tarjan's algorithm, in which a state stays open until its strongly connected component is complete. A
// complete component has no way to the aim. Every open state reaches the current path, and so shares its answer.
func (r *reachability) from(start *world, maxSteps int) (result answer) {
	root := r.add(start, 0)
	if r.answers[root] != undecided {
		return r.answers[root]
	}
	if r.isAim(start) {
		return reachable
	}
	var open []int
	var path []reachFrame
	enter := func(state int, w *world) {
		open = append(open, state)
		r.heights[state] = uint32(len(open))
		path = append(path, reachFrame{state: state, moves: r.orderedMoves(w), lowest: r.heights[state]})
	}
	settle := func(from uint32, a answer) {
		for _, state := range open[from:] {
			r.answers[state] = a
			r.heights[state] = 0
		}
		open = open[:from]
	}
	defer func() { settle(0, result) }()

	var growth peakCounter
	enter(root, start)
	for first := r.steps; len(path) > 0; {
		f := &path[len(path)-1]
		if len(f.moves) == 0 {
			path = path[:len(path)-1]
			if f.lowest == r.heights[f.state] {
				settle(f.lowest-1, unreachable)
			} else {
				path[len(path)-1].lowest = min(path[len(path)-1].lowest, f.lowest)
			}
			continue
		}
		if r.steps-first == maxSteps || r.steps%64 == 0 && r.isExhausted() {
			return undecided
		}
		r.steps++
		r.apply(r.states.load(f.state, r.next), f.moves[0])
		f.moves = f.moves[1:]
		if r.next.gaveUp && r.aim == avoidGivingUp {
			continue
		}
		if r.next.gaveUp || r.isAim(r.next) {
			return reachable
		}
		if maxSteps != unlimitedSteps && len(r.next.server.Records) > maxSoloRecords {
			return undecided
		}
		growth.add(r.next.server)
		followsPile := growth.peaks > maxSidePeaks || r.next.mostTasks() > maxSideTasks
		if maxSteps != unlimitedSteps && followsPile && r.looksForPiles() {
			r.metPile = true
			return undecided
		}
		switch to := r.add(r.next, f.state); {
		case r.answers[to] == reachable:
			return reachable
		case r.answers[to] == unreachable:
		case r.heights[to] > 0:
			f.lowest = min(f.lowest, r.heights[to])
		default:
			enter(to, r.states.load(to, r.w))
		}
	}
	return unreachable
}

func (r *reachability) isAim(w *world) bool { return r.aim != requireGivingUp && w.busyClient() < 0 }

// isExhausted reports whether this search has reached one of the caller's limits.
func (r *reachability) isExhausted() bool { return r.stopsSidePass(r.states.size, 0) }

// add returns the index of a state, which is probably similar to the state with the index parent.
func (r *reachability) add(w *world, parent int) int {
	state := r.states.add(w, parent, move{})
	if state == len(r.answers) {
		r.answers = append(r.answers, undecided)
		r.heights = append(r.heights, 0)
	}
	return state
}

// orderedMoves returns the allowed moves in the order that usually leads to a solution soonest: timers last, with the
// shortest first.
func (r *reachability) orderedMoves(w *world) []move {
	moves := slices.DeleteFunc(r.enabledMoves(w, nil), func(mv move) bool { return !r.allows(w, mv) })
	slices.SortStableFunc(moves, func(a, b move) int { return cmp.Compare(w.delayOf(a), w.delayOf(b)) })
	return moves
}

// delayOf ranks a move by how long it takes. A timer that no call depends on directly comes after all others.
func (w *world) delayOf(mv move) time.Duration {
	switch {
	case mv.kind == timeOut:
		return time.Nanosecond
	case mv.kind != fire:
		return 0
	}
	t := w.clients[mv.client].Timers[mv.arg]
	if !t.OfMain() {
		return forever
	}
	return t.After + time.Nanosecond
}
