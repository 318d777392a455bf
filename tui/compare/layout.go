package compare

import (
	"strconv"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/look"
	"lockstep/tui/pane"
)

// The smallest screen that two runs can be followed on, and where there is room for more.
const (
	leastWidth, leastHeight = 60, 18
	besideWidth             = 100 // below it the runs stand one above the other, if that leaves room
	leastSide               = 8   // lines that a run needs, to be of use with its lanes
	leastSentences          = 6   // and without
	lanesWidth, lanesHeight = 34, 3
	roundHeight             = 32 // from here on, the outcome of the latest release is shown below the topology
	topologyHeight          = 8
)

// View draws the screen: h lines of w cells.
func (m *Model) View() string { return strings.Join(m.lines(), "\n") }

func (m *Model) lines() []string {
	if m.w < leastWidth || m.h < leastHeight {
		return m.needs()
	}
	body := m.h - 2
	below := m.below(body)
	lines := append([]string{m.header()}, m.runs(body-len(below))...)
	lines = append(lines, below...)
	if m.help {
		lines = append(lines[:1], look.Over(lines[1:], m.helpBox(body), m.w)...)
	}
	return append(lines, m.bar())
}

// below draws what stands below the runs, of which all together have so many lines.
func (m *Model) below(body int) []string {
	room := body - m.least(m.w/len(m.sides))
	if m.asking != nil {
		return m.asking.View(m.w, room)
	}
	if len(m.sides) > 2 && m.over() { // the table matters more than the last step
		room = max(room, body-leastSentences)
	}
	if len(m.sides) > 2 && m.stacked(body) {
		room = body
		for _, s := range m.sides {
			room -= m.frame(s, m.w)
		}
	}
	return m.figures(room)
}

// least is how many lines a run needs in so many cells, frame and all.
func (m *Model) least(w int) int {
	said := 0
	for _, s := range m.sides {
		said = max(said, m.frame(s, w))
	}
	if m.topology && m.asking == nil {
		return said + topologyHeight
	}
	if w-4 < lanesWidth {
		return max(leastSentences, said)
	}
	return max(leastSide, said+lanesHeight)
}

// frame is how many lines a run takes without its lanes.
func (m *Model) frame(s *side, w int) int { return len(m.said(s, w-4)) + 2 }

// needs says how large the screen must be.
func (m *Model) needs() []string {
	var lines []string
	for _, key := range []string{"small.now", "small.needs"} {
		lines = append(lines, look.Wrap(m.say(key, "w", strconv.Itoa(m.w), "h", strconv.Itoa(m.h),
			"least_w", strconv.Itoa(leastWidth), "least_h", strconv.Itoa(leastHeight)), max(1, m.w))...)
	}
	return m.look.FitAll(lines, m.w, m.h)
}

// header says which runs these are, and where the reader is, and as there is room the program's name,
// what keeps the two in step, and whether they differ.
func (m *Model) header() string {
	by, place := "by.landmarks", m.say("place", "i", strconv.Itoa(m.place+1), "of", strconv.Itoa(len(m.pairs)))+" "
	if m.byTime {
		by, place = "by.time", m.say("place.time", "t", m.now().String())+" "
	}
	full := m.look.Paint(look.Faint, m.say(by)) + "  " + place
	if m.differ == never && m.w >= besideWidth { // elsewhere a notice has said so, and d says it again
		full = m.look.Paint(look.Note, m.say("same")) + "  " + full
	}
	var left, right string
	for _, form := range []struct{ title, right string }{{"title", full}, {"title.short", full}, {"title.short", place}} {
		left, right = " "+m.look.Paint(look.Title, m.say(form.title, "left", m.left.name, "right", m.right.name)), form.right
		if len(m.sides) > 2 {
			left = " " + m.look.Paint(look.Title, m.look.Spell(i18n.Text(m.left.rec.Plan.Scenario.Title)))
		}
		if look.Width(left)+1+look.Width(right) <= m.w {
			break
		}
	}
	return m.look.Fit(m.look.Fit(left, max(0, m.w-look.Width(right)-1))+" "+right, m.w)
}

// stacked reports whether the runs stand one above the other in h lines: if both have room there, or have none beside
// each other.
func (m *Model) stacked(h int) bool {
	if len(m.sides) > 2 {
		return !m.topology && m.w/len(m.sides)-4 < lanesWidth && m.asking == nil && !m.over()
	}
	return !m.topology && m.w < besideWidth && (h >= 2*m.least(m.w) || h < m.least(m.w/len(m.sides)))
}

// hasLanes reports whether both runs have room for their lanes in h lines, whatever is said above
// them.
func (m *Model) hasLanes(h int) bool {
	w := m.w / 2
	if m.stacked(h) {
		w, h = m.w, h/2
	}
	return w-4 >= lanesWidth && h >= leastSide
}

// runs draws the runs, beside each other or one above the other.
func (m *Model) runs(h int) []string {
	if !m.stacked(h) {
		return m.columns(func(s *side, w int) []string { return m.run(s, w, h) })
	}
	var lines []string
	for i, s := range m.sides {
		own := h - len(lines)
		if rest := m.sides[i+1:]; len(rest) > 0 {
			own = min(own, max(m.frame(s, m.w), min(own/(len(rest)+1), own-m.frame(rest[0], m.w))))
		}
		lines = append(lines, m.run(s, m.w, own)...)
	}
	return lines
}

// columns divides the width of the screen among the runs.
func (m *Model) columns(draw func(s *side, w int) []string) []string {
	var columns [][]string
	for i, s := range m.sides {
		columns = append(columns, draw(s, (i+1)*m.w/len(m.sides)-i*m.w/len(m.sides)))
	}
	return look.Beside(columns...)
}

// run draws one run: what there is to say of it, and the lanes.
func (m *Model) run(s *side, w, h int) []string {
	inner := w - 4
	var lines []string
	said := m.said(s, inner)
	if verdicts := m.verdicts(s, inner); len(said) > h-2 && len(verdicts) > 0 {
		said = verdicts
	}
	for _, l := range said {
		lines = append(lines, " "+l)
	}
	if room := h - 2 - len(lines); m.topology {
		lines = append(s.topology.View(m.moment(s), w-2, max(0, room)), lines...)
	} else if inner >= lanesWidth && room >= lanesHeight {
		lines = append(lines, s.lanes.View(m.moment(s), w-2, room)...)
	}
	return m.look.Box(m.title(s, w-4), lines, w, h, m.differsHere())
}

// said are what came of the newest release, what was asked for so far, and how good the reader's guess was: where the run has
// shown that, and at the end of both.
func (m *Model) said(s *side, w int) []string {
	var lines []string
	switch {
	case m.topology && m.h >= roundHeight: // the topology has its own counters, and should not move when this text wraps
		if lines = m.look.Wrap(look.Fresh, m.round(s), w); len(lines) == 1 {
			lines = append(lines, "")
		}
	case !m.topology:
		lines = append(m.look.Wrap(look.Fresh, m.round(s), w), m.look.Wrap(look.Faint, m.counts(s, w), w)...)
	}
	if len(m.sides) > 2 { // the columns are too narrow for verdicts, which go below them
		return lines
	}
	return append(lines, m.verdicts(s, w)...)
}

// verdicts scores the predictions that the current step answers, or all of them at the end.
func (m *Model) verdicts(s *side, w int) []string {
	verdicts := s.quiz.Verdicts(m.look, s.cursor.N(), w)
	if m.over() && verdicts == nil {
		verdicts = s.quiz.Results(m.look, w)
	}
	return verdicts
}

// title says which run it is, and where the reader is in it, in w cells if that is possible.
func (m *Model) title(s *side, w int) string {
	mark, label := "", s.label
	if len(m.sides) > 2 {
		label = s.value()
	}
	if m.differsHere() {
		mark = m.look.Spell("≠ ")
	}
	for _, key := range []string{"side.title", "side.short"} {
		title := mark + m.say(key, "name", label, "i", strconv.Itoa(s.at+1), "of", strconv.Itoa(len(s.stops)), "t", s.time(s.at).String())
		if look.Width(title) <= w {
			return title
		}
	}
	return mark + label
}

// counts says what has been asked for so far, by kind where there is room, and how many were told
// something.
func (m *Model) counts(s *side, w int) string {
	c := &s.cursor.State().Counts
	requests := map[string]int{"total": c.Total()}
	for _, op := range trace.Ops() {
		requests[op.String()] = c.Requests[op]
	}
	total, events := m.count("requests", c.Total()), m.count("events", c.Notices)
	if kinds := story.RequestKinds(requests, nil); kinds != "" {
		if text := m.say("asked.kinds", "requests", total, "kinds", kinds, "events", events); look.Width(text) <= w {
			return text
		}
	}
	return m.say("asked", "requests", total, "events", events)
}

func (m *Model) moment(s *side) *pane.Moment {
	return &pane.Moment{Rec: s.rec, Cursor: s.cursor, From: s.stops[s.at].From, Told: s.stops[s.at].Told, Alike: s.stops[s.at].Alike, Look: m.look,
		Teller: story.Of(s.rec.Trace), Follow: trace.NoNode}
}

// figures draws the chart into at most h lines, or what there is to say without one.
func (m *Model) figures(h int) []string {
	switch {
	case m.hidden || h < 4:
		return nil
	case m.chart == nil:
		return m.explained(h)
	}
	lines := m.chart.Lines(m.look, story.Catalogue(msg.All()), m.w-4, m.log)
	rows := min(h-3, len(lines)-1)
	title := "chart.title"
	if m.log {
		title = "chart.log"
	}
	text := m.say(title)
	if body := m.h - 2; !m.topology && m.hasLanes(body) && !m.hasLanes(body-rows-3) {
		text += "  " + m.say("chart.hide")
	}
	if m.counting != "" {
		text += "  " + m.counting
	}
	if len(lines)-1 > rows {
		m.scrolled = min(m.scrolled, len(lines)-1-rows)
		lines = append(lines[:1:1], lines[1+m.scrolled:1+m.scrolled+rows]...)
	} else {
		m.scrolled = 0
	}
	for i, l := range lines {
		lines[i] = " " + l
	}
	return m.look.Box(text, lines, m.w, len(lines)+2, false)
}

// bar is the line of keys, or what there is to say instead.
func (m *Model) bar() string {
	switch {
	case m.notice != "":
		return m.look.Fit(" "+m.look.Paint(look.Fresh, m.notice), m.w)
	case m.asking != nil:
		return m.look.Fit(" "+m.look.Paint(look.Faint, m.asking.Keys()), m.w)
	case m.help:
		return m.look.Fit(" "+m.look.Paint(look.Faint, m.say("keys.help")), m.w)
	case m.differsHere():
		return m.look.Fit(" "+m.look.Paint(look.Note, m.say("difference.here")), m.w)
	}
	last := m.hint("?", "key.help") + m.hint("q", "key.quit") // what leads out of here is always there
	line := ""
	for _, b := range bindings {
		if hint := m.hint(b.shown, b.short); b.short != "" && look.Width(line)+look.Width(hint)+look.Width(last) <= m.w {
			line += hint
		}
	}
	return m.look.Fit(line+last, m.w)
}

func (m *Model) hint(key, text string) string {
	if text == "" {
		return ""
	}
	return "  " + m.look.Paint(look.Key, m.look.Spell(key)) + " " + m.look.Paint(look.Faint, m.say(text))
}

// helpBox lists the keys.
func (m *Model) helpBox(h int) []string {
	var lines []string
	wide := 0
	for _, b := range append(bindings[:len(bindings):len(bindings)],
		binding{shown: "q", help: "help.quit"}) {
		if b.help == "" {
			continue
		}
		line := " " + m.look.Paint(look.Key, m.look.Fit(m.look.Spell(b.shown), 8)) + m.say(b.help)
		lines = append(lines, line)
		wide = max(wide, look.Width(line))
	}
	return m.look.Box(m.say("title.help"), lines, min(m.w, wide+3), min(h, len(lines)+2), true)
}
