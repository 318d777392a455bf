package pane

import "strconv"

// maxChainLength limits the length of a causal chain.
const maxChainLength = 64

// causalChain follows the chain of causes back from the given event, for at most maxChainLength events. It returns a
// map from the number of each event in the chain to its distance from the given event.
func (m *Moment) causalChain(event int) map[int]int {
	chain := map[int]int{}
	for n := event; n >= 0 && len(chain) < maxChainLength; {
		chain[n] = len(chain)
		n = m.Cursor.At(n).Cause
	}
	return chain
}

// causeMarks returns the margin mark for each of rows, which are ordered newest first. The newest row in chain has no
// mark, and the older ones are numbered from 1 to 9 and then marked "+". A vertical line joins them. It continues to
// the top if the chain starts before the oldest row.
func (m *Moment) causeMarks(rows []row, chain map[int]int) []string {
	marks := make([]string, len(rows))
	if len(chain) < 2 {
		return marks
	}
	started, lastInChain, count := false, 0, 0
	for i, r := range rows {
		distance, ok := chain[r.event]
		switch {
		case ok && distance == 0:
			started = true
		case ok:
			count++
			if count < 10 {
				marks[i] = strconv.Itoa(count)
			} else {
				marks[i] = "+"
			}
			lastInChain = i
		case started:
			marks[i] = m.Look.Signs.Vertical
		}
	}
	if first := m.oldestDrawn(chain); len(rows) > 0 && rows[len(rows)-1].event <= first {
		for i := lastInChain + 1; i < len(rows); i++ {
			marks[i] = ""
		}
	}
	return marks
}

// oldestDrawn returns the number of the oldest event in chain that has a row, or m.N() if there is none.
func (m *Moment) oldestDrawn(chain map[int]int) int {
	oldest := m.N()
	w := newWalker(m)
	for n := range chain {
		if n < oldest {
			e := m.Cursor.At(n)
			if _, ok := w.row(&e); ok {
				oldest = n
			}
		}
	}
	return oldest
}
