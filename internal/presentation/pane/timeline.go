package pane

import (
	"sort"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// Timeline shows a run on one line, with its key events and the user's position. It is scaled by beats (see
// [scenarios.Recording]) instead of time, so idle periods take no space.
type Timeline struct{}

// Widths, in cells, of the margins to the left and right of the bar.
const timelineLeft, timelineRight = 2, 2

// Priorities of the timeline's marks. If several fall in one cell, the highest weight is shown.
const (
	acquiredWeight = 1 + iota
	failedWeight
	questionWeight
	expiryWeight
	faultWeight
	violationWeight
)

// timelineMark returns the symbol, role and weight of a key event. Events of weight 0 are not shown.
func timelineMark(s *look.Signs, mark trace.LandmarkKind) (sign string, role look.Role, weight int) {
	switch mark {
	case trace.ViolationMark:
		return s.Violation, look.Bad, violationWeight
	case trace.CrashMark, trace.FaultMark:
		return s.Fault, look.Bad, faultWeight
	case trace.ExpiryMark:
		return s.Expiry, look.Bad, expiryWeight
	case trace.FailedMark:
		return s.Fault, look.Bad, failedWeight
	case trace.AcquiredMark:
		return s.Holds, look.Holder, acquiredWeight
	}
	return "", look.Normal, 0
}

// scale maps beats to the cells of a bar and back.
type scale struct{ beats, cells int }

func newScale(m *Moment, w int) scale {
	played, _ := m.Rec.PlayedEvents()
	return scale{1 + beatIndex(m, played-1), max(0, w-timelineLeft-timelineRight)}
}

func (s scale) cell(beat int) int {
	if s.beats < 2 || s.cells < 2 {
		return 0
	}
	return (beat*(s.cells-1) + (s.beats-1)/2) / (s.beats - 1)
}

func (s scale) beat(cell int) int {
	if s.cells < 2 {
		return 0
	}
	cell = max(0, min(cell, s.cells-1))
	return (cell*(s.beats-1) + (s.cells-1)/2) / (s.cells - 1)
}

// beatIndex returns the index in m.Rec.Beats of the beat that contains the given event.
func beatIndex(m *Moment, event int) int {
	return max(0, sort.Search(len(m.Rec.Beats), func(i int) bool { return m.Rec.Beats[i] > event })-1)
}

// At returns the number of the first event of the beat at column x of a timeline that is w cells wide.
func (Timeline) At(m *Moment, w, x int) int {
	if len(m.Rec.Beats) == 0 {
		return 0
	}
	return m.Rec.Beats[newScale(m, w).beat(x-timelineLeft)]
}

// A tick is the mark in one cell of the bar.
type tick struct {
	sign   string
	role   look.Role
	weight int
	event  int
	node   trace.Node // client that acquired the lock, or NoNode
}

// View renders the timeline in w cells.
func (Timeline) View(m *Moment, w int) string {
	s := newScale(m, w)
	if s.cells < 3 {
		return m.Look.Fit("", max(0, w))
	}
	ticks := timelineTicks(m, s)
	current := beatIndex(m, m.N()-1)
	c := newLineCanvas(m.Look, w)
	signs := m.Look.Signs
	c.put(timelineLeft-1, signs.FromLeft, look.Faint)
	c.put(timelineLeft+s.cells, signs.FromRight, look.Faint)
	for x := range s.cells {
		c.put(timelineLeft+x, signs.Horizontal, look.Faint)
	}
	at := s.cell(current)
	free := s.cells // index of the nearest occupied cell to the right
	for x := s.cells - 1; x >= 0; x-- {
		t := ticks[x]
		if x == at {
			c.put(timelineLeft+x, signs.Position, look.Focus)
			free = x
			continue
		}
		if t.weight == 0 {
			continue
		}
		c.put(timelineLeft+x, t.sign, t.role)
		// Name only past holders, because a future one could reveal a quiz answer.
		if name := m.Trace().Name(t.node); t.node != trace.NoNode && t.event < m.N() && x+2+look.Width(name) <= free {
			c.put(timelineLeft+x+1, name, t.role)
		}
		free = x
	}
	return c.render()
}

// timelineTicks returns the most important mark for each cell of the bar.
func timelineTicks(m *Moment, s scale) []tick {
	// ends[x] is the number of the first event after those of cell x.
	ends := make([]int, s.cells)
	beat := 0
	for x := range ends {
		beat = max(beat, sort.Search(s.beats, func(b int) bool { return s.cell(b) > x }))
		ends[x] = m.Trace().Len()
		if beat < len(m.Rec.Beats) {
			ends[x] = m.Rec.Beats[beat]
		}
	}
	return m.ticks(ends)
}

// Marks returns the symbol of the most important key event or question in each segment of the run. Segment i ends just
// before event ends[i]. Violations that lie ahead of m are not shown.
func (Timeline) Marks(m *Moment, ends []int) []Part {
	marks := make([]Part, len(ends))
	for i, t := range m.ticks(ends) {
		marks[i] = Part{t.role, t.sign}
	}
	return marks
}

// ticks returns the most important mark in each segment of the run, in a single pass over the key events.
func (m *Moment) ticks(ends []int) []tick {
	ticks, x := make([]tick, len(ends)), 0
	played, _ := m.Rec.PlayedEvents()
	for _, l := range m.Trace().Summary().Landmarks {
		if l.Event >= played {
			break
		}
		for x < len(ends)-1 && l.Event >= ends[x] {
			x++
		}
		sign, role, weight := timelineMark(m.Look.Signs, l.Kind)
		if l.Kind == trace.ViolationMark && l.Event >= m.N() {
			continue // a future violation could reveal a quiz answer
		}
		if weight <= ticks[x].weight {
			continue
		}
		ticks[x] = tick{sign, role, weight, l.Event, trace.NoNode}
		if l.Kind == trace.AcquiredMark {
			ticks[x].node = l.Node
		}
	}
	for _, q := range m.Rec.Questions {
		x := min(sort.SearchInts(ends, q.Event+1), len(ends)-1) // the segment that contains the question
		if !q.Withdrawn && !m.NoQuestions && questionWeight > ticks[x].weight {
			ticks[x] = tick{"?", look.Voice, questionWeight, q.Event, trace.NoNode}
		}
	}
	const maxDecoded = 32 // limits the cost of decoding events to detect repairs
	for decoded, x := 0, 0; x < len(ticks) && decoded < maxDecoded; x++ {
		if ticks[x].weight != faultWeight {
			continue
		}
		decoded++
		if e := m.Cursor.At(ticks[x].event); story.IsRepair(&e) {
			ticks[x].sign, ticks[x].role = m.Look.Signs.Recovery, look.Recovery
		}
	}
	return ticks
}
