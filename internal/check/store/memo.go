package store

// A Memo holds the transitions from one state, by input. Most states have only a few, and comparing those is faster than
// hashing an input. The zero value is empty.
type Memo[K comparable, V any] struct {
	first []memoEntry[K, V]
	rest  map[K]*V
}

type memoEntry[K comparable, V any] struct {
	input      K
	transition *V
}

// maxCompared is the number of transitions that a Memo keeps outside its map.
const maxCompared = 8

// Get returns the transition for an input, or nil.
func (m *Memo[K, V]) Get(input K) *V {
	for i := range m.first {
		if m.first[i].input == input {
			return m.first[i].transition
		}
	}
	return m.rest[input]
}

// Add stores the transition for an input that has none.
func (m *Memo[K, V]) Add(input K, transition *V) {
	if len(m.first) < maxCompared {
		m.first = append(m.first, memoEntry[K, V]{input, transition})
		return
	}
	if m.rest == nil {
		m.rest = map[K]*V{}
	}
	m.rest[input] = transition
}

// All yields the transitions in no particular order.
func (m *Memo[K, V]) All(yield func(*V) bool) {
	for _, entry := range m.first {
		if !yield(entry.transition) {
			return
		}
	}
	for _, transition := range m.rest {
		if !yield(transition) {
			return
		}
	}
}
