package player

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/tui/look"
	"lockstep/tui/prose"
)

// A guide is the panel next to the built-in editor. The task stays at its top. Below the task, the user pages through
// the last error, the hints revealed so far (newest first) and the function reference.
type guide struct {
	top  int // first visible line below the task
	next int // value of top for the next page
}

// guideBesideWidth is the minimum screen width for showing the guide beside the editor instead of below it.
const guideBesideWidth = 120

// size returns the guide's share of an area of w by h cells.
func (*guide) size(m *Model, w, h int) (width, height int) {
	switch {
	case w >= guideBesideWidth:
		return max(48, min(w/3, 64)), h
	case m.report().NeedsFix():
		return w, max(7, min(h*2/5, 14))
	}
	return w, max(4, min(h/4, 10))
}

func (g *guide) view(m *Model, w, h int) []string {
	report, inner := m.report(), w-4
	markdown := func(text string) []string { return prose.New(m.look).Draw(text, inner) }
	var task, rest []string
	if problem := m.currentBranch().lastError; problem != "" {
		rest = m.look.Wrap(look.Bad, m.look.Transliterate(problem), inner)
	}
	if report.NeedsFix() {
		task = markdown(i18n.WithLabel("**"+m.format("guide.task")+"**", i18n.Text(report.Plan.Mend.Ask)))
		for _, hint := range slices.Backward(m.revealedHints()) {
			for _, line := range markdown(hint) {
				rest = append(rest, m.look.Paint(look.Note, line))
			}
		}
	}
	for _, entry := range report.Reference() {
		for i, line := range prose.New(m.look).Draw(entry, inner-2) {
			rest = append(rest, strings.Repeat("  ", min(i, 1))+line)
		}
	}
	const minRows = 2
	if len(task) > h-2-minRows { // the task is too long to stay in place
		task, rest = nil, append(task, rest...)
	}
	rows := max(1, h-2-len(task))
	if g.top >= len(rest) {
		g.top = 0
	}
	g.next = min(g.top+rows, len(rest))
	return m.look.Box(g.title(m), m.inset(append(task, rest[g.top:g.next]...)), w, h, false)
}

// title lists the guide's keys.
func (*guide) title(m *Model) string {
	var title string
	if m.report().NeedsFix() && m.nextHint() != "" {
		title = m.format("keys.guide.hint")
	}
	if m.report().HasSolution() {
		title += m.format("keys.guide.solution")
	}
	return cmp.Or(title, m.format("title.guide")) + m.format("keys.guide")
}
