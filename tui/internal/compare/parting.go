package compare

import (
	"slices"

	"lockstep/trace"
)

// Unless it has a story (see story.go), a comparison begins where its runs diverge. The earlier steps are the same in every run, and can be reached
// by going back.

// maxSharedEvents limits the search for that place, which delays the first screen.
const maxSharedEvents = 100_000

// nextAction returns the number of the first event from n on that a picture can show, or the length of the trace. Narration
// and the upkeep of a session differ long before they matter.
func nextAction(c *trace.Cursor, n int) int {
	for ; n < c.Trace().Len(); n++ {
		e := c.At(n)
		isUpkeep := e.Msg.Class.Heartbeat() || e.Msg.Class == trace.Open || e.Msg.Class == trace.Opened
		if e.Kind != trace.Say && !isUpkeep {
			break
		}
	}
	return n
}

func isSameAction(a, b trace.Event) bool {
	return a.At == b.At && a.Kind == b.Kind && a.Node == b.Node && a.Peer == b.Peer && a.Msg == b.Msg && a.Fault == b.Fault
}

// partingEvents returns the number of the first action of each run that the other does not share. It reports false if there is none.
func partingEvents(left, right *trace.Trace) (l, r int, ok bool) {
	a, b := left.Cursor(), right.Cursor()
	for {
		l = nextAction(a, l)
		r = nextAction(b, r)
		leftEnds := l == left.Len()
		rightEnds := r == right.Len()
		if leftEnds || rightEnds {
			return l, r, leftEnds != rightEnds
		}
		if l >= maxSharedEvents || !isSameAction(a.At(l), b.At(r)) {
			return l, r, true
		}
		l++
		r++
	}
}

// partingIndex returns the index of the first position that shows a difference between the runs, or 0 if none does.
func (m *Model) partingIndex() int {
	first := len(m.positions)
	for i, s := range m.sides[1:] {
		l, r, ok := partingEvents(m.left.rec.Trace, s.rec.Trace)
		index := slices.IndexFunc(m.positions, func(p position) bool { return m.left.eventsAt(p[0]) > l || s.eventsAt(p[i+1]) > r })
		if !ok || index < 0 {
			return 0
		}
		first = min(first, index)
	}
	return first
}

// goToParting moves to the position at which the runs diverge, or to an earlier question that their difference decides.
func (m *Model) goToParting() {
	start := m.partingIndex()
	if start == 0 {
		return
	}
	shared := m.positions[start-1]
	isUndecided := func(q questionRef) bool {
		return q.run.quiz.Pending(q.index, q.run.eventsAt(shared[slices.Index(m.sides, q.run)]))
	}
	for index := range start + 1 {
		m.seek(index) // the shared steps count as seen
		if slices.ContainsFunc(m.dueQuestions(index), isUndecided) {
			break
		}
	}
	if !m.hasNews() { // a question needs its context
		m.seek(m.index - 1)
	}
	m.start = m.position()
}

// partingNote says why the comparison begins at a later step.
func (m *Model) partingNote(_ *side, w int) []string {
	if m.index == 0 || m.position() != m.start {
		return nil
	}
	return m.wrap(msg.T("parting"), w)
}
