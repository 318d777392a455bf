package compare

import (
	"slices"
	"sort"

	"lockstep/trace"
)

// A position holds the index of a step in each run. If only two runs are compared, the last element is zero.
type position [3]int

// An alignment is the sequence of positions through which the user steps.
type alignment struct {
	positions     []position
	keyEventSteps []int // indexes of the positions that reach a key event
}

// An order selects one of the alignments of a comparison.
type order int

const (
	byKeyEvent order = iota
	byTime
	asStory
)

// alignByKeyEvents aligns the runs so that each reaches its k-th key event (acquisition or release) at the same
// position. Between key events the runs advance together, and those with fewer steps wait for the others. If the next
// key event is a release in every run, they wait just before it, so that all release the lock in the same step.
// Otherwise they wait just after it. Once any run has no more key events, the remaining steps are not aligned.
func alignByKeyEvents(sides ...*side) alignment {
	var last position
	at := openingPosition(sides)
	all, ends := []position{at}, []int(nil)
	advance := func(to position, together bool) {
		steps := 0
		for i := range sides {
			steps = max(steps, to[i]-at[i])
		}
		for ; steps > 0; steps-- {
			for i := range sides {
				if waits := together && at[i]+1 == to[i] && steps > 1; at[i] < to[i] && !waits {
					at[i]++
				}
			}
			all = append(all, at)
		}
	}
	marks := len(sides[0].keyEvents)
	for i, s := range sides {
		marks, last[i] = min(marks, len(s.keyEvents)), s.last()
	}
	for k := range marks {
		to, release := position{}, true
		for i, s := range sides {
			to[i], release = s.keyEvents[k].step, release && s.keyEvents[k].release
		}
		advance(to, release)
		ends = append(ends, len(all)-1)
	}
	advance(last, false)
	return alignment{all, slices.Compact(ends)}
}

// openingPosition returns the first position of an alignment. A lesson may open with its clients already queued, but it loses that
// opening with another lock. Such a run catches up with the one beside it, without passing a further fault.
func openingPosition(sides []*side) (at position) {
	var opening trace.Time
	var faults int
	for _, s := range sides {
		opening = max(opening, s.timeAt(0))
		faults = max(faults, s.faultsBy(0))
	}
	for i, s := range sides {
		for s.rec.Plan.OtherLock() != "" && s.nextTime(at[i]) <= opening && s.faultsBy(at[i]+1) <= faults {
			at[i]++
		}
	}
	return at
}

// alignByTime aligns the runs by the times of their steps.
func alignByTime(sides ...*side) alignment {
	at := openingPosition(sides)
	a := alignment{positions: []position{at}}
	for {
		t := trace.Forever
		for i, s := range sides {
			t = min(t, s.nextTime(at[i]))
		}
		if t == trace.Forever {
			return a
		}
		to := positionAt(t, at, sides)
		atKeyEvent := false
		for i, s := range sides {
			atKeyEvent = atKeyEvent || s.passesKeyEvent(at[i], to[i])
		}
		if atKeyEvent {
			a.keyEventSteps = append(a.keyEventSteps, len(a.positions))
		}
		at = to
		a.positions = append(a.positions, at)
	}
}

// positionAt returns the position after from in which each run has taken its next step, if that ends by time t. No run
// takes two steps at once, because only the second would be told.
func positionAt(t trace.Time, from position, sides []*side) (to position) {
	for i, s := range sides {
		to[i] = from[i]
		if s.nextTime(from[i]) <= t {
			to[i]++
		}
	}
	return to
}

// position returns the index of each run's current step.
func (m *Model) position() (at position) {
	for i, s := range m.sides {
		at[i] = s.index
	}
	return at
}

// usualOrder returns the order of runs that are not aligned by time. Sequence diagrams show every step.
func (m *Model) usualOrder() order {
	if m.hasStory() && m.topologyVisible {
		return asStory
	}
	return byKeyEvent
}

// setOrder selects an alignment. It then moves to the closest position in it, preferring one that keeps the left run at its
// current step.
func (m *Model) setOrder(o order) {
	m.order = o
	switch o {
	case byKeyEvent:
		m.alignment = m.keyEventAlignment
	case byTime:
		m.alignment = m.timeAlignment
	case asStory:
		m.alignment = m.storyAlignment
		m.seek(lastNotAfter(m.positions, m.position()))
		return
	}
	at := m.position()
	i := sort.Search(len(m.positions), func(i int) bool { return slices.Compare(m.positions[i][:], at[:]) >= 0 })
	if i > 0 && m.positions[i][0] > at[0] && m.positions[i-1][0] == at[0] {
		i--
	}
	m.seek(i)
}

// lastNotAfter returns the index of the last of the positions that does not follow at, or -1.
func lastNotAfter(positions []position, at position) int {
	return sort.Search(len(positions), func(i int) bool { return slices.Compare(positions[i][:], at[:]) > 0 }) - 1
}

// seek moves all runs to the position with the given index.
func (m *Model) seek(index int) {
	m.index = max(0, min(index, len(m.positions)-1))
	m.page = 0
	if m.topologyVisible && m.atLastStep() {
		m.swapped = false // the chart would hide the summary
	}
	for i, s := range m.sides {
		s.seek(m.positions[m.index][i])
	}
	m.seen[m.index] = true
}

// hasAdvanced reports whether the current position shows more of run i than the previous one.
func (m *Model) hasAdvanced(i int) bool {
	return m.index == 0 || m.positions[m.index-1][i] != m.positions[m.index][i]
}

// seekLastPage moves to the last page of the position with the given index.
func (m *Model) seekLastPage(index int) {
	m.seek(index)
	m.page = m.lastPage()
}

// forward advances to m.positions[target]. If a quiz question is due on the way, it stops there.
func (m *Model) forward(target int) {
	if m.ask(m.dueQuestions(m.index)) {
		return
	}
	target = min(target, len(m.positions)-1)
	for index := m.index + 1; index <= target; index++ {
		if len(m.dueQuestions(index)) > 0 {
			m.seek(index)
			m.askUnlessTelling()
			return
		}
	}
	if target > m.index {
		m.seek(target)
	}
}

// step moves one screen forwards (delta 1) or backwards (delta -1).
func (m *Model) step(delta int) {
	lastPage := m.lastPage()
	page := min(m.page, lastPage) + delta // the window may have grown
	index := m.index + delta
	for m.isPassedOver(index) {
		index += delta
	}
	switch {
	case 0 <= page && page <= lastPage:
		m.page = page
	case index < 0:
		m.notice = m.format("notice.start")
	case index == len(m.positions) && m.opts.Item != nil:
		m.notice = m.format("notice.continue")
	case index == len(m.positions):
		m.notice = m.format("notice.end")
	case delta > 0:
		m.forward(index)
	default:
		m.seekLastPage(index)
	}
}

// atLastStep reports whether every run is at its last step.
func (m *Model) atLastStep() bool { return m.index == len(m.positions)-1 }

// seekKeyEvent moves to the next acquisition or release, or to the previous one if delta is negative. If there is none,
// it moves to the last or first step.
func (m *Model) seekKeyEvent(delta int) {
	i, found := slices.BinarySearch(m.keyEventSteps, m.index)
	if delta > 0 && found {
		i++
	}
	switch {
	case delta < 0 && i > 0:
		m.seek(m.keyEventSteps[i-1])
	case delta < 0:
		m.seek(0)
	case i < len(m.keyEventSteps):
		m.forward(m.keyEventSteps[i])
	default:
		m.forward(len(m.positions) - 1)
	}
}

// toggleAlignment switches between the usual order and alignment by time.
func (m *Model) toggleAlignment() {
	if m.order == byTime {
		m.setOrder(m.usualOrder())
		m.notice = m.format("notice.landmarks")
		return
	}
	m.setOrder(byTime)
	m.notice = m.format("notice.time")
}

// toggleView switches between the pictures and the sequence diagrams.
func (m *Model) toggleView() {
	m.topologyVisible = !m.topologyVisible
	m.expanded = true
	if m.order != byTime && m.order != m.usualOrder() {
		m.setOrder(m.usualOrder())
	}
}
