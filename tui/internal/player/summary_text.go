package player

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/cmdline"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/confirm"
)

// A summaryText words the outcome of a branch.
type summaryText struct {
	look       *look.Look
	branch     *branch
	isChecking bool // the verdict on its lock is pending
}

// lines renders the summary in lines of at most w cells.
func (s summaryText) lines(w int, short bool) []string {
	return wrapParagraphs(s.look, s.paragraphs(short), w)
}

// sections renders the whole summary, divided where the run's figures start and end.
func (s summaryText) sections(w int) (sections [][]string) {
	paragraphs, start := s.paragraphs(false), 0
	for i, p := range paragraphs {
		isLast := i == len(paragraphs)-1
		if isLast || (p.Role == look.Fresh) != (paragraphs[i+1].Role == look.Fresh) {
			sections = append(sections, wrapParagraphs(s.look, paragraphs[start:i+1], w))
			start = i + 1
		}
	}
	return sections
}

// paragraphs returns the text of the summary: the run's outcome and the quiz score.
func (s summaryText) paragraphs(short bool) []paragraph {
	if s.branch.isConfirmed() { // nothing else is known to hold for the real run
		return confirm.Paragraphs(s.look, s.branch.rec)
	}
	parts, outcome := s.partParagraphs(short), s.branch.report(s.look).Summary(short)
	all := slices.Concat(parts, outcome)
	if s.branch.rec.PlayedOut() { // the ending answers the user's question
		all = slices.Concat(outcome, parts)
	}
	if s.isChecking {
		all = slices.Insert(all, 0, paragraph{Role: look.Faint, Text: walkthrough.Format(s.look, "verify.running")})
	}
	if score := s.branch.score(s.look, s.branch.eventCount()); score != "" {
		all = append(all, paragraph{Text: walkthrough.Format(s.look, "end.score", "score", score)})
	}
	return all
}

// partParagraphs returns the outcome of each part of the script, if it has parts, followed by their caveat. If short is true, it
// omits the evidence that the lock held.
func (s summaryText) partParagraphs(short bool) (all []paragraph) {
	rec := s.branch.rec
	if rec.Result.Parts == nil {
		return nil
	}
	detail := parttable.AllReasons
	if short {
		detail = parttable.ProblemReasons
	}
	add := func(role look.Role, text string) {
		all = append(all, paragraph{Role: role, Text: s.look.Transliterate(text)})
	}
	table := parttable.NewTable(parttable.ColumnOf(&rec.FinishedRun)).Advise(rec.Plan, cmdline.Current().Runnable("lockstep"))
	for _, row := range table.Rows {
		cell := row.Cells[0]
		add(parttable.StatusRole(cell.Status), parttable.StatusSign(s.look, cell.Status)+" "+i18n.WithLabel(row.Title, cell.Text))
		for _, reason := range row.Reasons {
			if detail.Shows(reason) {
				add(parttable.ReasonRole(reason), "  "+reason.Text)
			}
		}
	}
	add(look.Normal, i18n.JoinSentences(table.Notes...))
	add(look.Focus, "  "+table.Command)
	return all
}

// details renders the whole summary. For a user's scenario, it adds the results of
// the expectations. Those of a lesson are tests of Lockstep, and mean nothing to a learner.
func (s summaryText) details(w int) []string {
	rec := s.branch.rec
	lines := s.lines(w, false)
	showsExpectations := !course.IsLesson(rec.Plan.Scenario) && !rec.Edited() && !rec.Driven() && !s.branch.isConfirmed()
	if s.branch.report(s.look).Changed && showsExpectations {
		lines = append(lines, wrapParagraphs(s.look, s.branch.report(s.look).FailedExpectations(false), w)...)
		lines = append(lines, s.look.Wrap(look.Faint, format(s.look, "end.branch"), w)...)
	}
	if n := len(rec.LeftOut); n > 0 {
		texts := make([]string, n)
		for i, l := range rec.LeftOut {
			texts[i] = l.Text
		}
		lines = append(lines, look.Wrap(format(s.look, "end.leftout", "what", strings.Join(texts, "; ")), w)...)
	}
	for _, e := range rec.Result.Expectations {
		if e.OK && showsExpectations {
			lines = append(lines, s.look.Wrap(look.Faint, "  "+s.look.Signs.Recovery+" "+e.Text, w)...)
		}
	}
	return lines
}

func wrapParagraphs(l *look.Look, paragraphs []paragraph, w int) (lines []string) {
	for _, p := range paragraphs {
		lines = append(lines, chrome.WrapProse(l.Paint(p.Role, p.Text), w)...)
	}
	return lines
}
