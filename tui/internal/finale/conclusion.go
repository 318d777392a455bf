package finale

import (
	"slices"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/text/cells"
	"lockstep/tui/internal/chrome"
)

// conclusion renders the complete table and what it means. If h lines do not hold it all, it drops the blank lines and the
// frame, then the evidence that the lock held, and then text from the end.
func (m *Model) conclusion(w, h int) []string {
	origin := m.paragraph(look.Normal, m.lock.String(), w)
	meaning, problem := m.meaning(w), m.problemLines(w)
	button := []string{m.button(w)}
	gap := []string{""}
	table := m.framedTable(w, parttable.AllReasons)
	for _, lines := range [][]string{
		slices.Concat(origin, table, meaning, gap, problem, gap[:min(1, len(problem))], button),
		slices.Concat(origin, table, meaning, problem, button),
		slices.Concat(origin, m.unframedTable(w, parttable.AllReasons), meaning, problem, button),
	} {
		if len(lines) <= h {
			return lines
		}
	}
	lines := slices.Concat(origin, m.framedTable(w, parttable.ProblemReasons), meaning, problem)
	if overflowsBeforeProblem := len(lines)-len(problem) >= h; overflowsBeforeProblem { // the caveat must stay in view
		lines = slices.Concat(m.unframedTable(w, parttable.ProblemReasons), meaning, problem)
	}
	return append(lines[:min(len(lines), h-1)], button...)
}

func (m *Model) button(w int) string { return " " + chrome.Button(m.look, messages.T("continue"), w-2) }

// meaning says what the table shows, and what it cannot show.
func (m *Model) meaning(w int) []string {
	if m.simulated == nil {
		return nil
	}
	return slices.Concat(m.verdict(w), m.gradeLines(w), m.caveat(w))
}

func (m *Model) framedTable(w int, detail parttable.Detail) []string {
	if m.simulated == nil {
		return nil
	}
	rows := m.table(w, detail)
	return m.look.Box("", rows, w, len(rows)+frame, false)
}

func (m *Model) unframedTable(w int, detail parttable.Detail) []string {
	if m.simulated == nil {
		return nil
	}
	return m.table(w+frame, detail)
}

// verdict says whether the lock has survived, and whether the two runs agree. Five moments prove little, so the band of a
// success needs a lock that also passes the exercise. Without one, the grade has the last word, and this is empty.
func (m *Model) verdict(w int) []string {
	hasBoth := m.real != nil && m.problem == nil
	switch summary := parttable.Summary(m.simulated.Result.Parts); {
	case hasBoth && !slices.EqualFunc(m.simulated.Result.Parts, m.real.Result.Parts, parttable.Agree):
		return m.paragraph(look.Waiter, messages.T("verdict.differ"), w)
	case m.simulated.Stopped != nil:
		return nil // problemLines says why
	case summary == parttable.Broken:
		return m.paragraph(look.Bad, messages.T("verdict.broken"), w)
	case summary == parttable.Untested:
		return m.paragraph(look.Waiter, messages.T("verdict.untested"), w)
	case m.lock.origin == ownAnswer && !m.grade.passes():
		return nil
	case hasBoth:
		return chrome.Band(m.look, messages.T("verdict.both"), w)
	}
	return chrome.Band(m.look, messages.T("verdict.simulator"), w)
}

func (m *Model) gradeLines(w int) []string {
	if m.lock.origin != ownAnswer {
		return nil
	}
	role, text := m.grade.describe(m.lock.exercise.Title())
	if text == "" {
		return nil
	}
	return m.paragraph(role, text, w)
}

func (m *Model) caveat(w int) []string {
	everyMoment := messages.T("every-moment", "exercise", course.FinaleExercise().Title())
	return m.paragraph(look.Normal, i18n.JoinSentences(parttable.Caveat(), everyMoment), w)
}

// problemLines says why a run is missing. If real servers did not start, the error says how to get them.
func (m *Model) problemLines(w int) (lines []string) {
	if m.problem == nil {
		return nil
	}
	key := "problem.real"
	if m.simulated == nil || m.simulated.Stopped != nil {
		key = "problem.simulator"
	}
	problem, _, _ := strings.Cut(i18n.ErrorText(m.problem), "\n  ") // without a quoted line of code
	text, start := messages.T(key, "why", problem), 0
	for _, end := range append(cells.SentenceEnds(text), len(text)) { // each system's advice starts a line
		if sentence := strings.TrimSpace(text[start:end]); sentence != "" {
			lines = append(lines, m.paragraph(look.Normal, sentence, w)...)
		}
		start = end
	}
	return lines
}
