package pane

import (
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/scenarios"
)

// Lanes is the sequence diagram of a run up to the current moment. Its columns are nodes, and its rows show events such
// as messages, faults and narration. Clients that do not fit share a column, and related events may share a row.
type Lanes struct {
	offset     int // lines scrolled up from the newest row
	pageHeight int // number of diagram lines in the last view

	// rec and eventCount identify the moment at which offset was set. The offset is reset when the user moves to
	// another moment.
	rec        *scenarios.Recording
	eventCount int
	maxOffset  int // upper limit of offset, once View has determined it
}

// NewLanes returns a Lanes pane.
func NewLanes() *Lanes { return &Lanes{} }

// Name implements [Pane].
func (l *Lanes) Name() string { return paneText.T("lane.name") }

// Help implements [Pane].
func (l *Lanes) Help() string {
	s := look.Unicode
	return paneText.T("lane.help", "fresh", s.Point, "fly", s.Dotted+"▷", "lost", s.Lost, "paused", pausedSign(s),
		"folded", s.Folded, "changed", s.ToLeft, "holds", s.Holds, "first", s.Violation, "cut", partitionSign(s), "believes", holderSign(s))
}

// Key implements [Keyed]. It scrolls the diagram. It leaves a page key to the caller if there is nothing to scroll.
func (l *Lanes) Key(m *Moment, key string) bool {
	l.resetIfMoved(m)
	page := max(1, l.pageHeight-1)
	switch keys.Player.ActionOf(key) {
	case keys.Up:
		l.offset++
	case keys.Down:
		l.offset--
	case keys.PageUp:
		if l.maxOffset == 0 {
			return false
		}
		l.offset += page
	case keys.PageDown:
		if l.offset == 0 {
			return false
		}
		l.offset -= page
	default:
		return false
	}
	l.offset = max(0, min(l.offset, l.maxOffset))
	return true
}

// resetIfMoved scrolls back to the newest row if the user has moved to another moment.
func (l *Lanes) resetIfMoved(m *Moment) {
	if l.rec != m.Rec || l.eventCount != m.N() {
		l.rec, l.eventCount, l.offset, l.maxOffset = m.Rec, m.N(), 0, 1<<30
	}
}

// View draws the column headings and the rows up to m.
func (l *Lanes) View(m *Moment, w, h int) []string {
	if w < 1 || h < 1 {
		return m.Look.FitAll(nil, w, h)
	}
	l.resetIfMoved(m)
	l.pageHeight = h - 1
	s := newSeqRenderer(m, w, h-1+l.offset)
	lines := s.draw()
	if len(lines) < h-1+l.offset { // reached the oldest row
		l.maxOffset = max(0, len(lines)-(h-1))
		l.offset = min(l.offset, l.maxOffset)
	}
	end := len(lines) - l.offset
	lines = lines[max(0, end-(h-1)):end]
	if more := h - 1 - len(lines); more > 0 {
		lines = append(lines, slices.Repeat([]string{s.emptyLine().render()}, more)...)
	}
	return append([]string{s.header()}, lines...)
}

// A seqRenderer holds the rows and columns for one rendering of the sequence diagram.
type seqRenderer struct {
	rowGrouper
	width      int
	walker     *walker
	causeMarks []string
}

// newSeqRenderer lays out the columns in w cells and collects enough rows to fill the given number of lines, or as many
// as are available.
func newSeqRenderer(m *Moment, w, lines int) *seqRenderer {
	s := &seqRenderer{width: w, walker: newWalker(m)}
	raw, inFlight := s.walker.recentRows(lines)
	s.rowGrouper = rowGrouper{m: m, cols: m.layoutColumns(w, raw)}
	if s.cols.overflow >= 0 && m.From > 0 {
		before := m.beforeStep()
		earlier, _ := newWalker(before).recentRows(lines)
		s.cols.markChanged(before.layoutColumns(w, earlier))
	}
	// The causal chain starts at the newest row that is neither in flight nor narration. Narration has no cause.
	if i := slices.IndexFunc(raw[inFlight:], func(r row) bool { return r.shape != shapeNarration }); i >= 0 && m.Causes {
		s.chain = m.causalChain(raw[inFlight+i].event)
	}
	for _, r := range raw {
		s.add(r)
	}
	for len(s.rows) < lines+mergeWindow { // older rows may still merge into the top visible row
		r, ok := s.walker.next()
		if !ok {
			break
		}
		s.add(r)
	}
	s.causeMarks = m.causeMarks(s.rows, s.chain)
	return s
}

// recentRows returns the rows for messages in flight (see inFlightRows), followed by at most limit rows for past
// events, newest first. It also returns the number of rows for messages in flight.
func (w *walker) recentRows(limit int) (rows []row, inFlight int) {
	rows = w.m.inFlightRows()
	slices.Reverse(rows)
	inFlight = len(rows)
	for ; limit > 0; limit-- {
		r, ok := w.next()
		if !ok {
			break
		}
		rows = append(rows, r)
	}
	return rows, inFlight
}

// draw renders the rows, oldest first. It works backwards from the newest row and undoes state changes as it goes, so
// that each row shows the lifelines of its own time.
func (s *seqRenderer) draw() []string {
	state := s.currentState()
	undone := 0
	var lines []string // newest first
	for i := range s.rows {
		r := &s.rows[i]
		if r.shape != shapeInFlight {
			for ; undone < len(s.walker.undos) && s.walker.undos[undone].event > r.event; undone++ {
				state.undo(s.walker.undos[undone])
			}
		}
		drawn := s.drawRow(r, state)
		for j, line := range slices.Backward(drawn) {
			s.drawMargin(line, i, j == 0)
			lines = append(lines, line.render())
		}
	}
	slices.Reverse(lines)
	return lines
}

// drawMargin marks row i in the left margin of c if the row is part of the causal chain or of the current step. first
// reports whether c is the row's first line.
func (s *seqRenderer) drawMargin(c lineCanvas, i int, first bool) {
	switch r := &s.rows[i]; {
	case s.causeMarks[i] != "" && first:
		c.put(0, s.causeMarks[i], look.Key)
	case s.causeMarks[i] != "":
		c.put(0, s.m.Look.Signs.Vertical, look.Key)
	case r.event >= s.m.From && first:
		c.put(0, s.m.Look.Signs.Point, look.Fresh)
	}
}

// header renders the column headings: each node's name and status symbol.
func (s *seqRenderer) header() string {
	c := newLineCanvas(s.m.Look, s.width)
	for i, l := range s.cols.columns {
		role, name := look.Title, l.name
		x := l.x
		if i == s.cols.overflow {
			c.put(x, name, look.Faint)
			continue
		}
		sign, signRole := s.m.columnSign(&l)
		if l.node == s.m.Follow {
			role = look.Focus
		}
		if sign != "" {
			c.put(x-1, sign, signRole)
		}
		c.put(x, name, role)
		if l.changed {
			c.put(x+look.Width(name), s.m.Look.Signs.ToLeft, look.Fresh)
		}
	}
	return c.render()
}

// narrationLines wraps the narrator's text into lines.
func (s *seqRenderer) narrationLines(text string) []lineCanvas {
	lead := strings.Repeat(s.m.Look.Signs.Horizontal, 2) + " "
	const indent = 2
	var out []lineCanvas
	for i, line := range look.Wrap(strings.Join(strings.Fields(text), " "), max(1, s.width-indent-3)) {
		c := newLineCanvas(s.m.Look, s.width)
		if i == 0 {
			c.put(indent, lead, look.Voice)
		}
		c.put(indent+3, line, look.Voice)
		out = append(out, c)
	}
	return out
}
