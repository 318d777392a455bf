package compare

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/text/keys"
	"lockstep/trace"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/keybar"
)

// The minimum screen size, and the size thresholds of the layout.
const (
	minWidth, minHeight               = 60, 18
	sideBySideWidth                   = 100 // on narrower screens, stack the runs if they fit
	minSideHeight                     = 8   // lines that a run needs with its sequence diagram
	minTextHeight                     = 6   // lines that a run needs without a diagram
	minDiagramWidth, minDiagramHeight = 34, 3
	minSummaryHeight                  = 32 // minimum height for showing the round summary below a topology
	minChartAndExplanationHeight      = 36
	chartHeight                       = 9 // including its frame
)

// View renders the whole screen.
func (m *Model) View() string {
	return strings.Join(m.help.Over(m.look, m.lines(), m.w, m.screen(), nil, m.unavailableActions()...), "\n")
}

func (m *Model) isTooSmall() bool { return !chrome.FitsFolded(m.w, m.h, minWidth, minHeight) }

// lines renders the screen. A notice takes its room from the runs, so that it covers no narration and no choice.
func (m *Model) lines() []string {
	if m.isTooSmall() {
		return m.drawTooSmall()
	}
	return slices.Concat([]string{m.header()}, m.look.FitAll(m.drawBody(), m.w, m.bodyHeight()), []string{m.statusBar()})
}

func (m *Model) drawBody() []string {
	if m.isFolded() && !m.showsBars() {
		return m.drawFolded()
	}
	text, notice := m.drawBottom(), m.noticeRows()
	top := m.textTop(len(text))
	if len(text) > 0 && chrome.IsBottomBorder(m.look, text[len(text)-1]) {
		text = chrome.Stretch(m.look, text, m.textBottom()-top, m.prompt != nil)
	}
	lines := append(m.drawTop(top), text...)
	return append(m.look.FitAll(lines, m.w, max(len(lines), m.bodyHeight()-len(notice))), notice...)
}

// drawTop renders the bars or the runs in h lines.
func (m *Model) drawTop(h int) []string {
	if m.showsBars() {
		return m.drawBars(h)
	}
	return m.drawRuns(h)
}

func (m *Model) noticeRows() []string { return keybar.NoticeRows(m.look, m.notice, m.w, m.h) }

// drawBottom renders the area below the runs, which shows the quiz question, the chart or the explanation.
func (m *Model) drawBottom() []string {
	room := m.textRoom(m.minRunHeight(m.runWidth()))
	if m.prompt != nil {
		return m.prompt.View(m.textWidth(), room)
	}
	if m.narrates() {
		pages := m.pages()
		return pages[min(m.page, len(pages)-1)]
	}
	lines := m.drawChart(room)
	hasOnlyChart := lines != nil && !m.withholdsChart()
	if hasOnlyChart && m.h >= minChartAndExplanationHeight && room-len(lines) >= minExplanationHeight {
		lines = append(m.drawExplanation(min(room-len(lines), maxExplanationHeight)), lines...)
	}
	return lines
}

// minRunHeight returns the number of lines that a run needs at width w, including its frame.
func (m *Model) minRunHeight(w int) int {
	if m.topologyVisible {
		return m.minPictureRunHeight(w)
	}
	frame := 0
	for _, s := range m.sides {
		frame = max(frame, m.frameHeight(s, w))
	}
	if w-4 < minDiagramWidth {
		return max(minTextHeight, frame)
	}
	return max(minSideHeight, frame+minDiagramHeight)
}

// frameHeight returns the height of a run's box without its diagram, that is, of its border and status lines.
func (m *Model) frameHeight(s *side, w int) int { return len(m.statusLines(s, w-4)) + 2 }

// drawTooSmall renders a notice with the minimum screen size.
func (m *Model) drawTooSmall() []string {
	now := m.format("small.now", "w", strconv.Itoa(m.w), "h", strconv.Itoa(m.h))
	needs := m.format("small.needs", "least_w", strconv.Itoa(minWidth), "least_h", strconv.Itoa(minHeight))
	return keybar.TooSmall(m.look, now+"\n"+needs, m.w, m.h)
}

// header renders the names of the runs and the current position. If there is room, it adds the program's name, and a note that the
// runs do not differ.
func (m *Model) header() string {
	position := m.format("place", "i", m.coveredPositions(), "of", strconv.Itoa(len(m.positions))) + " "
	if label := m.headerNote(); label != "" {
		position = label + "  " + position
	}
	position = m.look.Paint(look.Faint, m.format(m.backendKey())) + "  " + position
	full := position
	if m.firstDiff == diffNone && m.w >= sideBySideWidth { // narrower screens report identical runs only in a notice
		full = m.look.Paint(look.Voice, m.format("same")) + "  " + full
	}
	sides := m.format("title.sides", "left", m.left.shortLabel(), "right", m.right.shortLabel())
	subject := sides
	if name := m.left.rec.Plan.Scenario.Name(); name == m.right.rec.Plan.Scenario.Name() && m.left.shortLabel() != name {
		subject = m.format("title.variants", "scenario", name, "sides", sides)
	}
	var left, right string
	for _, form := range []struct{ title, right string }{{m.format("title", "sides", subject), full}, {subject, full}, {sides, position}} {
		left, right = " "+m.look.Paint(look.Title, form.title), form.right
		if m.opts.Item != nil {
			left = " " + m.look.Paint(look.Title, m.look.Transliterate(m.opts.Item.Heading()))
		}
		if look.Width(left)+1+look.Width(right) <= m.w {
			break
		}
	}
	return m.look.Fit(m.look.Fit(left, max(0, m.w-look.Width(right)-1))+" "+right, m.w)
}

// coveredPositions returns the number of the current position, as a range if stepping passes over those before it.
func (m *Model) coveredPositions() string {
	first := m.index
	for m.isPassedOver(first - 1) {
		first--
	}
	if first == m.index {
		return strconv.Itoa(m.index + 1)
	}
	return strconv.Itoa(first+1) + m.look.Transliterate("–") + strconv.Itoa(m.index+1)
}

// headerNote says what the screen shows, if that is not the current step, or what it is waiting for.
func (m *Model) headerNote() string {
	switch {
	case m.repetition != nil:
		return m.plural("repeat.running", m.repetition.clients)
	case !m.showsSummary():
		return ""
	case !m.hasBars():
		return m.format("place.summary")
	case m.clients() > 0:
		return m.plural("clients", m.clients())
	}
	return ""
}

// isStacked reports whether the runs are drawn one above the other in h lines. Topologies are never stacked. Other runs
// are stacked on a narrow screen if all fit that way, or if they do not fit side by side either.
func (m *Model) isStacked(h int) bool {
	if m.topologyVisible || m.runsWidth() >= sideBySideWidth {
		return false
	}
	fitsStacked := h >= len(m.sides)*m.minRunHeight(m.runsWidth())
	fitsSideBySide := h >= m.minRunHeight(m.runWidth())
	return fitsStacked || !fitsSideBySide
}

// fitsDiagrams reports whether two runs both have room for a sequence diagram in h lines, ignoring their status lines.
func (m *Model) fitsDiagrams(h int) bool {
	w := m.runsWidth() / 2
	if m.isStacked(h) {
		w, h = m.runsWidth(), h/2
	}
	return w-4 >= minDiagramWidth && h >= minSideHeight
}

// drawRuns renders the runs side by side or stacked.
func (m *Model) drawRuns(h int) []string {
	if !m.isStacked(h) {
		return m.columns(m.runsWidth(), func(s *side, w int) []string { return m.drawRun(s, w, h) })
	}
	var lines []string
	for i, s := range m.sides {
		height := h - len(lines)
		if rest := m.sides[i+1:]; len(rest) > 0 {
			height = min(height, max(m.frameHeight(s, m.runsWidth()), min(height/(len(rest)+1), height-m.frameHeight(rest[0], m.runsWidth()))))
		}
		lines = append(lines, m.drawRun(s, m.runsWidth(), height)...)
	}
	return lines
}

// columns divides w cells among the runs, calls draw for each, and joins the results side by side.
func (m *Model) columns(w int, draw func(s *side, w int) []string) []string {
	var columns [][]string
	for i, s := range m.sides {
		columns = append(columns, draw(s, m.columnWidth(w, i)))
	}
	return look.Beside(columns...)
}

// columnWidth returns the share of run i in w cells.
func (m *Model) columnWidth(w, i int) int { return (i+1)*w/len(m.sides) - i*w/len(m.sides) }

// drawRun renders one run's topology (its picture) if topologies are visible, or else a box
// with its status lines and its sequence diagram.
func (m *Model) drawRun(s *side, w, h int) []string {
	if m.topologyVisible {
		return m.drawPictureRun(s, w, h)
	}
	inner := w - 4
	status := m.statusLines(s, inner)
	if verdicts := m.verdicts(s, inner); len(status) > h-2 && len(verdicts) > 0 {
		status = verdicts
		if len(verdicts) > h-2 {
			status = m.verdicts(s.withoutReasons(), inner)
		}
	}
	lines := look.Indent(status)
	if room := h - 2 - len(lines); inner >= minDiagramWidth && room >= minDiagramHeight {
		lines = append(lines, s.sequence.View(m.moment(s), w-2, room)...)
	}
	return m.look.Box(m.title(s, w-4), lines, w, h, m.atDifference)
}

// statusLines returns the text lines of a run's box: the summary of its latest round, its request counts so far, the
// cost of a release, and the verdicts on the user's predictions. The topology view omits the counts if the picture has them, and
// the summary on a short screen. There, the verdicts replace the rest.
func (m *Model) statusLines(s *side, w int) []string {
	var lines []string
	switch {
	case m.order == asStory: // its text tells the round
	case m.hasRoundLines():
		lines = m.look.Wrap(look.Fresh, m.roundSummary(s), w)
		lines = m.look.FitAll(lines, w, max(len(lines), roundHeight))
	case !m.topologyVisible:
		lines = m.look.Wrap(look.Fresh, m.roundSummary(s), w)
		explainsDifference := m.atDifference && m.opts.Item == nil // the course compares only the cost of a release
		if m.showsTotals() || explainsDifference {
			lines = append(lines, m.look.Wrap(look.Faint, m.counts(s, w), w)...)
		}
	}
	if m.topologyVisible && m.hasTotalsLine() && !s.isKeyStep { // the summary has the counts of the whole run
		lines = append(lines, m.totalsLine(s, w))
	}
	if m.comparesCosts() {
		lines = append(m.costLines(s, w), lines...) // first, so that the costs are on the same line
	}
	if m.narrates() { // the pages have the verdicts
		return lines
	}
	verdicts := m.verdicts(s, w)
	const minSharedHeight = 24
	if len(verdicts) > 0 && m.h < minSharedHeight {
		return verdicts
	}
	return append(lines, verdicts...)
}

// roundHeight is the least height of a round's summary beneath a picture, so that the text below stays in place if it wraps.
const roundHeight = 2

// hasRoundLines reports whether the pictures have the summaries of their rounds beneath them.
func (m *Model) hasRoundLines() bool {
	return m.order != asStory && m.topologyVisible && m.h >= minSummaryHeight
}

// withoutReasons returns a copy of s whose verdicts give only the answers, for a box that would cut the reasons short.
func (s *side) withoutReasons() *side {
	sheet := *s.quiz
	sheet.Questions = slices.Clone(sheet.Questions)
	for i := range sheet.Questions {
		sheet.Questions[i].Because = ""
	}
	brief := *s
	brief.quiz = &sheet
	return &brief
}

// verdicts renders the quiz answers that the current step reveals. If the last step reveals no answer, it renders the
// user's scores there instead, unless they would crowd out the results.
func (m *Model) verdicts(s *side, w int) []string {
	verdicts := s.quiz.Verdicts(m.look, s.cursor.N(), w)
	if !m.atLastStep() || verdicts != nil {
		return verdicts
	}
	isTall := func(s *side) bool { return len(m.scores(s, w)) > m.h/4 }
	if slices.ContainsFunc(m.sides, isTall) {
		return nil
	}
	return m.scores(s, w)
}

// title returns the run's label and time, in w cells if possible. A story has no times, because they do not show a cost.
func (m *Model) title(s *side, w int) string {
	times := m.look.Transliterate(playback.StepTime(s.cursor, s.shown.From, s.shown.End))
	if m.isCatchingUp(s) {
		times = s.cursor.State().At.String()
	}
	if title := m.format("side.title", "name", s.shortLabel(), "t", times); m.order != asStory && look.Width(title) <= w {
		return title
	}
	return s.shortLabel()
}

// counts describes the requests and notifications so far. Requests are broken down by type if that fits in w cells.
func (m *Model) counts(s *side, w int) string {
	c := &hindsight.State(s.cursor).Counts
	requests := map[string]int{"total": c.Total()}
	for _, op := range trace.Ops() {
		requests[op.String()] = c.Requests[op]
	}
	total, events := m.plural("requests", c.Total()), m.plural("events", c.Notices)
	if kinds := story.RequestKinds(requests, nil); kinds != "" {
		text := m.format("asked.kinds", "requests", total, "kinds", kinds, "events", events)
		if look.Width(text) <= w {
			return text
		}
		if look.Width(text)-look.Width(events) <= w { // the notifications get their own line
			return strings.Replace(text, events, "\n"+events, 1)
		}
	}
	return m.format("asked", "requests", total, "events", events)
}

// moment returns the current step of a run. A story has a question of its own, in place of those of the runs.
func (m *Model) moment(s *side) *pane.Moment {
	return &pane.Moment{Rec: s.rec, Cursor: s.cursor, From: s.shown.From, NarrateFrom: s.shown.NarrateFrom, Repeaters: s.shown.Repeaters, Look: m.look,
		Narrator: story.Of(s.rec.Trace), Follow: trace.NoNode, NoQuestions: m.omitsQuestions()}
}

// showsExplanation reports whether the explanation takes the chart's place. By default, it does so until the end.
// Sequence diagrams have their own narration, so they open with the chart, and keep it if the screen has room for both.
func (m *Model) showsExplanation() bool {
	if m.topologyVisible {
		if m.showsSummary() {
			return !m.summaryHasChart()
		}
		return m.chart != nil && m.narrates()
	}
	if !m.comparesCosts() {
		return m.withholdsChart()
	}
	return m.h < minChartAndExplanationHeight && (m.index > 0 && !m.atLastStep()) != m.swapped
}

// withholdsChart reports whether there is no chart, or one that the user has yet to ask for. Unless the runs do the same work, their
// costs are not the subject, and the chart would give away how they end.
func (m *Model) withholdsChart() bool {
	if m.chart == nil {
		return true
	}
	return !m.comparesCosts() && !m.swapped
}

// drawChart renders the chart or the explanation in at most h lines. It returns nil if the user has hidden this area or
// h is too small.
func (m *Model) drawChart(h int) []string {
	switch {
	case m.chartHidden || h < 4:
		return nil
	case m.withholdsChart():
		return m.drawExplanation(h)
	case m.showsExplanation():
		if lines := m.drawExplanation(h); lines != nil {
			return lines
		}
	}
	return m.drawChartBox(h)
}

func (m *Model) chartLines() []string {
	return m.chart.Lines(m.look, msg.All(), m.textWidth()-4, m.logScale)
}

// drawChartBox renders the chart in at most h lines.
func (m *Model) drawChartBox(h int) []string {
	lines := m.chartLines()
	rows := min(h-3, len(lines)-1)
	title := "chart.title"
	if m.logScale {
		title = "chart.log"
	}
	text := m.format(title)
	if m.hasRealRun() && m.opts.RecordReal == nil {
		text = m.format("chart.simulated", "title", text)
	}
	if body := m.bodyHeight(); !m.topologyVisible && m.fitsDiagrams(body) && !m.fitsDiagrams(body-rows-3) {
		text += "  " + click.Key(m.look, keys.Comparison.Key(keys.Chart), m.format("chart.hide"))
	}
	if m.progress != "" {
		text += "  " + m.progress
	}
	if len(lines)-1 > rows {
		m.chartOffset = min(m.chartOffset, len(lines)-1-rows)
		lines = append(lines[:1:1], lines[1+m.chartOffset:1+m.chartOffset+rows]...)
	} else {
		m.chartOffset = 0
	}
	return m.look.Box(text, look.Indent(lines), m.textWidth(), len(lines)+2, false)
}

// backendKey returns the key of the label that says which backend produced the runs.
func (m *Model) backendKey() string {
	switch {
	case !m.hasRealRun():
		return "backend.simulated"
	case slices.ContainsFunc(m.sides, func(s *side) bool { return !s.rec.Real() }):
		return "backend.mixed"
	}
	return "backend.real"
}

func (m *Model) hasRealRun() bool {
	return slices.ContainsFunc(m.sides, func(s *side) bool { return s.rec.Real() })
}
