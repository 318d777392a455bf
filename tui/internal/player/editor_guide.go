package player

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/prose"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// A guide is the panel next to the built-in editor. The task stays at its top. Below the task, the user pages through
// the last error, the hints revealed so far (newest first), the verdict, the course's
// introduction and the function reference. A page holds whole entries.
type guide struct {
	top  int // index of the first entry below the task
	next int // value of top for the next page

	seeksHint bool // the next view turns to the newest hint, if that is not on its page

	omitsError bool // the editor shows it whole

	verdict  exercise.AnswerVerdict // on the code that was last checked; its Headline is "" if there is none
	outdated bool                   // the editor's text differs from that code
}

// guideBesideWidth is the minimum screen width for showing the guide beside the editor instead of below it.
const guideBesideWidth = 120

// size returns the guide's usual share of an area of w by h cells.
func (*guide) size(t task, w, h int) (width, height int) {
	switch {
	case w >= guideBesideWidth:
		return max(48, min(w/3, 64)), h
	case t.branch.needsFix:
		return w, max(7, min(h*2/5, 14))
	}
	return w, max(4, min(h/4, 10))
}

// view renders the current page in a box of w by h cells. The box grows up to maxHeight if one entry needs the room.
func (g *guide) view(t task, w, h, maxHeight int) []string {
	const border, minRows = 2, 2
	taskLines, entries, hintEntry := g.content(t, w-4)
	if len(taskLines) > h-border-minRows { // the task is too long to stay in place
		taskLines, entries = nil, slices.Insert(entries, 0, taskLines)
		hintEntry++
	}
	var parts [][]string // only an entry that no page can hold is split
	hintPart := 0
	for i, entry := range entries {
		if i == hintEntry {
			hintPart = len(parts)
		}
		parts = slices.AppendSeq(parts, slices.Chunk(entry, max(h, maxHeight)-border-len(taskLines)))
	}
	if g.top >= len(parts) {
		g.top = 0
	}
	page := g.page(taskLines, parts, h-border)
	if g.seeksHint && hintPart >= g.next {
		g.top = hintPart
		page = g.page(taskLines, parts, h-border)
	}
	g.seeksHint = false
	return t.look.Box(g.title(t, w-4), look.Indent(page), w, max(h, len(page)+border), false)
}

// page returns the task and as many parts from g.top on as fit in the rows, but at least one. It sets g.next.
func (g *guide) page(taskLines []string, parts [][]string, rows int) []string {
	page := slices.Concat(taskLines, parts[g.top])
	for g.next = g.top + 1; g.next < len(parts) && len(page)+len(parts[g.next]) <= rows; g.next++ {
		page = append(page, parts[g.next]...)
	}
	return page
}

// content returns the lines of the task and of each entry, wrapped to w cells, and the index of the newest hint.
func (g *guide) content(t task, w int) (taskLines []string, entries [][]string, hintEntry int) {
	markdown := func(text string) []string { return prose.New(t.look).Draw(text, w) }
	if problem := t.branch.lastError; problem != "" && !g.omitsError {
		entries = append(entries, t.look.Wrap(look.Bad, t.look.Transliterate(problem), w))
	}
	hintEntry = len(entries)
	if report := t.branch.report(t.look); t.branch.needsFix {
		taskLines = markdown(i18n.WithLabel("**"+format(t.look, "guide.task")+"**", i18n.Text(report.Plan.Exercise.Ask)))
		if stages := exercise.Stages(report.Plan, t.progress.grade); stages != nil && t.progress.grade != nil {
			taskLines = []string{t.stageStrip(stages, w)} // leaves more room for the hints
		}
		for _, hint := range slices.Backward(t.revealedHints()) {
			entries = append(entries, drawHint(t.look, hint, w))
		}
	}
	if v := g.verdict; v.Headline != "" {
		role, sign := resultStyle(t.look, v.Result)
		text := sign + " " + i18n.JoinSentences(v.Headline, v.Cause)
		if g.outdated {
			role, text = look.Faint, format(t.look, "guide.outdated", "verdict", text)
		}
		var lines []string
		for _, line := range wrapWithSource(t.look.Transliterate(text), w) { // a fix may have lines of code
			lines = append(lines, t.look.Paint(role, line))
		}
		entries = append(entries, lines)
	}
	if it := t.item; it != nil && it.Kind == course.Fix && strings.Contains(it.Introduction(), "`") { // it explains code
		entries = append(entries, markdown(it.Introduction()))
	}
	needed, others := exercise.Reference(t.branch.rec)
	entries = append(entries, referenceEntries(t.look, needed, w)...)
	if others != nil {
		entries = append(entries, t.look.Wrap(look.Faint, format(t.look, "guide.others"), w))
	}
	return taskLines, entries, hintEntry
}

// drawHint renders a hint, which is in Markdown and may be "", in lines of at most w cells.
func drawHint(l *look.Look, hint string, w int) (lines []string) {
	if hint == "" {
		return nil
	}
	for _, line := range prose.New(l).Draw(hint, w) {
		lines = append(lines, l.Paint(look.Voice, line))
	}
	return lines
}

// referenceEntries returns the lines of each entry of a function reference, wrapped to w cells.
func referenceEntries(l *look.Look, reference []string, w int) (entries [][]string) {
	for _, entry := range reference {
		lines := prose.New(l).Draw(entry, w-2)
		for i := 1; i < len(lines); i++ {
			lines[i] = "  " + lines[i]
		}
		entries = append(entries, lines)
	}
	return entries
}

// title lists the guide's keys, as far as they fit in w cells.
func (*guide) title(t task, w int) string {
	var offers []keys.Action
	if t.branch.needsFix && t.nextHint() != "" {
		offers = append(offers, keys.Hint)
	}
	if t.branch.report(t.look).HasSolution() {
		offers = append(offers, keys.Solution)
	}
	join := func(more ...keys.Action) string {
		return keybar.Join(t.look, keybar.Hints(keys.Editor, slices.Concat(offers, more)...)...)
	}
	if all := join(keys.Reference, keys.Guide); look.Width(all) <= w {
		return all
	}
	return join(keys.Guide)
}
