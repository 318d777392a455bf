package trace

import (
	"maps"
	"slices"
	"sync"
)

// An eventSet is a set of event numbers. It is safe for concurrent use, because narration can be withdrawn while
// another goroutine takes a snapshot of the trace.
type eventSet struct {
	mu     sync.RWMutex
	events map[int]bool
}

func (s *eventSet) add(n int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.events == nil {
		s.events = map[int]bool{}
	}
	s.events[n] = true
}

func (s *eventSet) contains(n int) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.events[n]
}

func (s *eventSet) clone() *eventSet {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return &eventSet{events: maps.Clone(s.events)}
}

// Withdraw marks the [Say] event with index n as text that does not describe this run. The event itself does not
// change, but views describe the state of the run in its place.
func (t *Trace) Withdraw(n int) { t.withdrawn.add(n) }

// Withdrawn reports whether the event with index n was passed to [Trace.Withdraw].
func (t *Trace) Withdrawn(n int) bool { return t.withdrawn.contains(n) }

// WithdrawnEvents returns the indexes of the withdrawn events in increasing order.
func (t *Trace) WithdrawnEvents() []int { return slices.Sorted(maps.Keys(t.withdrawn.clone().events)) }
