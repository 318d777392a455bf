package check

import (
	"slices"
	"time"

	"lockstep/internal/check/client"
)

// The search lets timers fire in any order. Clients that back off would then appear to livelock, because the attempt of
// one could always last through the pause of another. This file explores a cyclic part of the graph again, and gives
// each sleeper a clock, as on a fast network:
//
//   - A long sleep of a client's main task ends exactly when its time is up, unless something else wakes the task first.
//   - Time passes only while no client's main task is waiting for a message, unless it keeps repeating its requests.
//
// The second rule assumes that a series of requests that does not repeat is over within longSleep. It loses no livelock of
// such a network. Consider a stretch of that length in which no long sleep ends. The graph is finite, so the run either comes
// to a state without messages, or goes around a cycle. Messages are fast, so each client that waits for one on that cycle also
// moves on it. In both cases, the run has reached a state in which the rule lets all of that time pass.
//
// All other timers still fire in any order, so a background task hides no livelock. It is enough to let time pass in
// multiples of the greatest common divisor of the sleeps, because simultaneous moves occur in any order.

const (
	// longSleep is a delay that outlasts the attempts of all clients on a fast network. Longer ones are rounded to a
	// multiple of it, because such attempts can make up for a smaller difference.
	longSleep = 50 * time.Millisecond
	// maxTimedStates limits the states with clocks for one component.
	maxTimedStates = 100_000
	// unknownRest stands for the rest of a sleep that began before the run entered the component.
	unknownRest = -1
)

// longSleepOf returns the index of the timer that ends a long pause or wait of a client's main task, or -1.
func longSleepOf(c *client.State) int {
	return slices.IndexFunc(c.Timers, func(t client.Timer) bool { return t.OfMain() && t.After >= longSleep })
}

// sleepView is what the clocks need to know about a state of the graph.
type sleepView struct {
	timers   [MaxClients]int   // result of longSleepOf
	lengths  [MaxClients]int32 // length of that sleep in units of longSleep, or 0
	active   uint16            // bit set of the clients whose main task has a message in flight
	spinning uint16            // bit set of the clients that can repeat their requests while time passes; see spins and markRestless
}

func (w *world) sleepView() (v sleepView) {
	for i := range w.clients {
		c := &w.clients[i]
		v.timers[i] = longSleepOf(c.State)
		if k := v.timers[i]; k >= 0 {
			v.lengths[i] = int32(c.Timers[k].After.Round(longSleep) / longSleep)
		}
		isBlocked := len(c.Calls) > 0 && !w.canServe(i)
		if c.CanReceive || c.MainHasRequest && !isBlocked {
			v.active |= 1 << i
		}
	}
	return v
}

// endsSleep reports whether a move fires the timer of its client's long sleep.
func (v *sleepView) endsSleep(mv move) bool {
	return mv.kind == fire && int(mv.arg) == v.timers[mv.client]
}

// timedState is a state of the graph, together with the rest of each client's long sleep in units of longSleep.
type timedState struct {
	state uint32
	rest  [MaxClients]int32
}

// timedCycles is a component of the graph with clocks.
type timedCycles struct {
	untimed  *component
	views    map[uint32]*sleepView
	sleepers uint16 // bit set of the clients that have a long sleep end within the component
	tick     int32  // greatest common divisor of their sleeps

	states []timedState
	index  map[timedState]uint32
	arcs   [][]arc // indexed like states; they lead to such indexes

	hasTicks bool // time passes in some state, so the lengths of the sleeps matter
}

// findTimedCycle returns a fair cycle that can repeat on a fast network, and the state in which it starts. The given
// states, in ascending order, must form a component that has a fair cycle. If no such cycle is found, findTimedCycle
// adds an assumption or a doubt to the result.
func (s *searcher) findTimedCycle(states []uint32) (entry uint32, cycle []move) {
	t := s.newTimedCycles(states)
	if t.sleepers == 0 {
		return states[0], t.untimed.bestFairCycle(states[0])
	}
	for len(t.arcs) < len(t.states) && len(t.states) < maxTimedStates {
		if len(t.arcs)%64 == 0 && s.stopsSidePass(len(t.states), t.memoryUsage()) {
			break
		}
		t.expandNext()
	}
	for members := range s.components(len(t.states), t.successors) {
		first := slices.Min(members)
		isEarlier := cycle == nil || t.states[first].state < entry
		if !isEarlier {
			continue
		}
		if found := t.subgraph(members).bestFairCycle(first); found != nil {
			entry = t.states[first].state
			cycle = found
		}
	}
	switch {
	case cycle != nil, s.sideLimit != "":
	case t.hasTicks && s.recipe.IgnoresDelays(): // later pauses may have other lengths than the states show
		s.tooCoarse = true
	case len(t.arcs) < len(t.states):
		s.noteUnmodelled(msg.T("doubt.timed-cycles"))
	default:
		s.result.slowLivelock = true
	}
	return entry, cycle
}

func (s *searcher) newTimedCycles(states []uint32) *timedCycles {
	t := &timedCycles{untimed: s.buildComponent(states), views: map[uint32]*sleepView{}, index: map[timedState]uint32{}}
	w := s.newWorld()
	for _, state := range states {
		v := new(s.graph.load(int(state), w).sleepView())
		t.views[state] = v
		for _, a := range t.untimed.arcs[state] {
			if v.endsSleep(a.move) {
				t.sleepers |= 1 << a.client
				t.tick = gcd(t.tick, v.lengths[a.client])
			}
		}
	}
	for _, state := range states {
		for i := range w.clients {
			if t.spins(state, i) {
				t.views[state].spinning |= 1 << i
			}
		}
		start := timedState{state: state}
		for i, length := range t.views[state].lengths {
			if length > 0 {
				start.rest[i] = unknownRest
			}
		}
		t.add(start)
	}
	if t.sleepers != 0 {
		s.markRestless(t, states)
	}
	return t
}

// markRestless marks the clients other than sleepers as spinning wherever they exchange messages on a cycle that ends no long
// sleep. The cycle may need several clients, such as two that keep waking each other. In an exercise, it marks them everywhere.
func (s *searcher) markRestless(t *timedCycles, states []uint32) {
	if isExercise(s.plan) {
		for _, state := range states {
			t.views[state].spinning |= ^t.sleepers
		}
		return
	}
	successors := make([][]uint32, len(states)) // as indexes into states
	for k, state := range states {
		for _, a := range t.untimed.arcs[state] {
			if !t.views[state].endsSleep(a.move) {
				to, _ := slices.BinarySearch(states, a.to)
				successors[k] = append(successors[k], uint32(to))
			}
		}
	}
	for members := range s.components(len(states), func(k uint32) []uint32 { return successors[k] }) {
		var part []uint32
		for _, k := range slices.Sorted(slices.Values(members)) {
			part = append(part, states[k])
		}
		restless := t.messagingClients(part) &^ t.sleepers
		for _, state := range part {
			t.views[state].spinning |= restless
		}
	}
}

// messagingClients returns the bit set of the clients whose messages lead from one of the sorted states to another.
func (t *timedCycles) messagingClients(states []uint32) (clients uint16) {
	for _, state := range states {
		for _, a := range t.untimed.arcs[state] {
			if _, inside := slices.BinarySearch(states, a.to); inside && a.hasClient() && !a.isTimer() {
				clients |= 1 << a.client
			}
		}
	}
	return clients
}

// spins reports whether the requests of client i lead from a state back to it, while its main task never sleeps.
func (t *timedCycles) spins(start uint32, i int) bool {
	const maxLap = 32 // requests
	isRequest := func(a arc) bool { return a.hasClient() && int(a.client) == i && !a.isTimer() }
	state := start
	for range maxLap {
		k := slices.IndexFunc(t.untimed.arcs[state], isRequest)
		if k < 0 || t.views[state].active&(1<<i) == 0 {
			return false
		}
		state = t.untimed.arcs[state][k].to
		if state == start {
			return true
		}
	}
	return false
}

func gcd(a, b int32) int32 {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

func (t *timedCycles) memoryUsage() int {
	const perState = 600 // the state, its entry in the index, and a few arcs
	return perState * len(t.states)
}

func (t *timedCycles) add(s timedState) uint32 {
	id, known := t.index[s]
	if !known {
		id = uint32(len(t.states))
		t.index[s] = id
		t.states = append(t.states, s)
	}
	return id
}

// expandNext computes the arcs of the first state that has none yet.
func (t *timedCycles) expandNext() {
	from := t.states[len(t.arcs)]
	view := t.views[from.state]
	var arcs []arc
	for _, a := range t.untimed.arcs[from.state] {
		if view.endsSleep(a.move) && from.rest[a.client] > 0 {
			continue
		}
		to := timedState{state: a.to, rest: t.views[a.to].lengths}
		for i, kept := range a.keptSleeps {
			if kept {
				to.rest[i] = from.rest[i]
			}
		}
		a.to = t.add(to)
		arcs = append(arcs, a)
	}
	if later, canPass := t.passTime(from); canPass {
		arcs = append(arcs, arc{to: t.add(later), isTick: true})
		t.hasTicks = true
	}
	t.arcs = append(t.arcs, arcs)
}

// passTime returns the state at the next moment at which a sleep can end. It returns false if a client must move first,
// or if no clock is running.
func (t *timedCycles) passTime(s timedState) (timedState, bool) {
	view := t.views[s.state]
	if view.active&^view.spinning != 0 {
		return s, false
	}
	var running []int32
	for i, rest := range s.rest {
		switch {
		case view.lengths[i] == 0:
		case rest == unknownRest:
			running = append(running, t.tick)
		default:
			running = append(running, rest)
		}
	}
	if len(running) == 0 || slices.Min(running) == 0 {
		return s, false
	}
	later := s
	for i, rest := range s.rest {
		if rest > 0 {
			later.rest[i] -= slices.Min(running)
		}
	}
	return later, later != s
}

func (t *timedCycles) successors(id uint32) (list []uint32) {
	if int(id) < len(t.arcs) {
		for _, a := range t.arcs[id] {
			list = append(list, a.to)
		}
	}
	return list
}

// subgraph returns the component that consists of the given states with clocks.
func (t *timedCycles) subgraph(members []uint32) *component {
	c := &component{arcs: map[uint32][]arc{}, pending: map[uint32][]obligation{}}
	for _, id := range members {
		c.pending[id] = t.untimed.pending[t.states[id].state]
	}
	for _, id := range members {
		for _, a := range t.arcs[id] {
			if _, inside := c.pending[a.to]; inside {
				c.arcs[id] = append(c.arcs[id], a)
			}
		}
	}
	return c
}
