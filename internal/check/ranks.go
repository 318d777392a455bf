package check

import (
	"encoding/binary"
	"fmt"
	"regexp"
	"slices"

	"lockstep/internal/check/store"
)

// Reduction: counters by rank.
//
// This makes the search finite for a ZooKeeper recipe whose retries consume sequence numbers, versions or zxids. It
// starts only once a counter has grown more than it would without retries; see counterMonitor.
//
// Invariant: two states are equivalent if they differ only in those numbers, and the numbers are in the same order. The
// graph keeps the first state of each class, so every path from the initial state remains an actual run.
//
// Soundness: equivalent states behave alike under two conditions. The recipe must only compare the numbers with each
// other; see [recipe.Unobserved]. And a counter may be incremented only while no number of its kind is greater, because
// the order does not tell how soon it would catch up. If the recipe cuts a number's digits or a counter may catch up,
// checkCounters starts the search over with exact numbers.
//
// Weakens: a counter never overflows, and never gains a digit. withLaterSequence tries one such gain.
//
// Tests: TestRanksKeepTheOrderOfCounters, TestRanksGiveWayToExactCounters, TestUnobserved.

// rankIndex finds the state of a graph that is equivalent to a new one.
type rankIndex struct {
	graph           *graph
	states          map[string]int
	templates       map[string]uint32
	clients, shared []pattern // indexed like the graph's interned values
	bytes           int
}

// pattern is a part of a state, split into its counters and everything else.
type pattern struct {
	template uint32
	counters []store.Counter
}

func (x *rankIndex) memoryUsage() int {
	if x == nil {
		return 0
	}
	return x.bytes
}

// digitByte matches an ASCII digit in a byte slice that is formatted with %#v, such as the data in a request.
var digitByte = regexp.MustCompile(`0x3([0-9])\b(?:, )?`)

func (x *rankIndex) newPattern(text string) pattern {
	template, counters := store.ExtractCounters(digitByte.ReplaceAllString(text, "$1"))
	id, known := x.templates[template]
	if !known {
		id = uint32(len(x.templates))
		x.templates[template] = id
		x.bytes += len(template)
	}
	return pattern{id, counters}
}

// patterns returns the patterns of the values in a row of the graph.
func (x *rankIndex) patterns(row []uint32) (all []pattern) {
	for _, c := range x.graph.clients.values[len(x.clients):] {
		key := c.Key
		c.State = nil
		x.clients = append(x.clients, x.newPattern(fmt.Sprintf("%#v %s", c, key)))
	}
	for _, s := range x.graph.shared.values[len(x.shared):] {
		key := s.server.Key
		s.server = nil
		x.shared = append(x.shared, x.newPattern(fmt.Sprintf("%#v %s %d", s, key, store.InitialVersion())))
	}
	last := x.graph.width - 1
	for _, id := range row[:last] {
		all = append(all, x.clients[id])
	}
	return append(all, x.shared[row[last]])
}

func sortedCounters(patterns []pattern) (all []store.Counter) {
	for _, p := range patterns {
		all = append(all, p.counters...)
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// find returns the state that is equivalent to a row. If there is none, it assumes that the row becomes the graph's
// next state.
func (x *rankIndex) find(row []uint32) (state int, found bool) {
	patterns := x.patterns(row)
	sorted := sortedCounters(patterns)
	var key []byte
	for _, p := range patterns {
		key = binary.AppendUvarint(key, uint64(p.template))
		for _, c := range p.counters {
			rank, _ := slices.BinarySearch(sorted, c)
			key = binary.AppendUvarint(key, uint64(rank))
		}
	}
	state, found = x.states[string(key)]
	if !found {
		x.states[string(key)] = x.graph.size
		x.bytes += len(key) + 48
	}
	return state, found
}

// areHighest reports whether a state has no greater number of the same kind as any of the given counters.
func (x *rankIndex) areHighest(counters []store.Counter, state int) bool {
	return len(counters) == 0 || !slices.ContainsFunc(sortedCounters(x.patterns(x.graph.row(state))), func(other store.Counter) bool {
		return slices.ContainsFunc(counters, func(c store.Counter) bool { return c.Kind() == other.Kind() && c < other })
	})
}

var recordNumbers = regexp.MustCompile(`#[0-9]+|[0-9]{10}$`)

// withoutNumbers returns a record's name without its sequence number and the numbers of its tokens.
func withoutNumbers(name string) string { return recordNumbers.ReplaceAllString(name, "#") }

// recordIdentity identifies a record without the numbers of its tokens and its sequence number. Those differ between
// equivalent states, and between the model and the simulator.
type recordIdentity struct {
	name  string
	older int // number of earlier records with the same name
}

func identify(records []store.Record, k int) recordIdentity {
	id := recordIdentity{name: withoutNumbers(records[k].Name)}
	for _, r := range records[:k] {
		if withoutNumbers(r.Name) == id.name {
			id.older++
		}
	}
	return id
}
