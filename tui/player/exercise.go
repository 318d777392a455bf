package player

import (
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course/exercise"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/i18n"
	"lockstep/internal/text/keys"
	"lockstep/internal/text/textfile"
	"lockstep/mistake"
	"lockstep/tui/look"
)

// openExercise opens the run's exercise in the built-in editor. If the user has an external editor, which cannot show
// the task, it shows the task instead. If there is an earlier answer without unsaved changes, it shows the verdict on that.
func (m *Model) openExercise() tea.Cmd {
	drafted := m.draftedCopy()
	if m.hasExternalEditor() {
		cmd := m.resumeExercise()
		if drafted != "" {
			m.mentionDraft(drafted)
		}
		return cmd
	}
	if drafted == "" {
		if cmd := m.resumeExercise(); cmd != nil {
			return cmd
		}
	}
	return editLock(m)
}

// resumeExercise grades the answer that an earlier session saved, which restores its verdict. If there is no such
// answer, it shows the task and returns nil.
func (m *Model) resumeExercise() tea.Cmd {
	file := m.resumableCopy()
	if file == "" || !m.isChanged(file) {
		m.showExercise()
		_, m.notice = m.startingCode()
		return nil
	}
	m.currentBranch().lockFile = file
	return m.rerun()
}

// returnToCode opens the built-in editor. If the user has an external editor, it shows the code with the task instead.
func (m *Model) returnToCode() tea.Cmd {
	if !m.hasExternalEditor() {
		return editLock(m)
	}
	m.showExercise()
	return nil
}

// showsAnswer reports whether the answer's code is behind the overlay. In an exercise of the course, the lesson's run
// would have nothing to do with the task.
func (m *Model) showsAnswer() bool {
	return m.isCourseExercise() && !m.currentBranch().isCounterexample && m.overlay != nil
}

// answerView renders the saved answer in h lines of w cells.
func (m *Model) answerView(w, h int) []string {
	code, _ := i18n.TranslateRecipe(m.savedCode())
	var lines []string
	for line := range strings.SplitSeq(code, "\n") {
		lines = append(lines, m.look.Transliterate(mistake.Visible(line)))
	}
	return m.look.Box(m.format("title.answer"), m.inset(lines), w, h, false)
}

// handleExerciseAction performs the actions that the task and the verdict share, and reports whether action is one of them.
func (m *Model) handleExerciseAction(action keys.Action) (cmd tea.Cmd, ok bool) {
	switch {
	case action == keys.Reference:
		m.showReference()
	case action == keys.Solution && m.report().HasSolution():
		m.showSolution(m.savedCode())
	case action == keys.Restart && m.currentBranch().needsFix && m.branches[0].rec.Plan.LockFile() == "":
		m.closeOverlay()
		return restartExercise(m), true
	default:
		return nil, false
	}
	return nil, true
}

// isExercise reports whether the player was opened on a lock that the user is asked to fix or write.
func (m *Model) isExercise() bool { return m.branches[0].needsFix }

// isCourseExercise reports whether the player was opened for an exercise of the course. The grade then takes priority
// over the run, and Enter leads to the next thing to do.
func (m *Model) isCourseExercise() bool { return m.opts.Item != nil && m.opts.Item.IsExercise() }

// awaitsGrade reports whether the answer to an exercise is being checked.
func (m *Model) awaitsGrade() bool { return m.isExercise() && m.checking == m.Recording() }

// showExercise shows the instructions for the lesson's exercise, and the hints revealed so far.
func (m *Model) showExercise() *feedback {
	f := &feedback{showsHints: true, text: func() []paragraph {
		return []paragraph{{Text: i18n.Text(m.Recording().Plan.Mend.Ask)}, {Role: look.Faint, Text: m.format("mend.how")}}
	}}
	m.overlay = f
	return f
}

// offerHint shows the task with its next hint, if the run has an exercise.
func (m *Model) offerHint() tea.Cmd {
	if !m.hasOpenExercise() {
		return nil
	}
	m.pause()
	m.revealHint()
	m.showExercise().endsWithHint = true
	return nil
}

// hasOpenExercise reports whether the current run has an exercise that its lock does not solve yet.
func (m *Model) hasOpenExercise() bool {
	return m.currentBranch().needsFix && !m.solvesExercise(m.currentBranch())
}

// solvesExercise reports whether a branch's lock is a confirmed solution to the exercise.
func (m *Model) solvesExercise(b *branch) bool {
	return b.verdict != nil && b.verdict.err == nil && m.branchReport(b).Solved(b.verdict.Outcome)
}

func (m *Model) revealedHints() []string {
	hints := exercise.Hints(m.Recording().Plan, m.grade)
	return hints[:min(m.hintsShown[m.stage()], len(hints))]
}

// stage returns the index of the exercise's current stage.
func (m *Model) stage() int { return exercise.Current(m.Recording().Plan, m.grade) }

// nextHint returns the next hint for the exercise, or "" if there are no more.
func (m *Model) nextHint() string {
	if hints, n := exercise.Hints(m.Recording().Plan, m.grade), m.hintsShown[m.stage()]; n < len(hints) {
		return hints[n]
	}
	return ""
}

// revealHint reveals the exercise's next hint, if there is one. It returns the latest hint, or "" if there is none.
func (m *Model) revealHint() string {
	if m.currentBranch().needsFix && m.nextHint() != "" {
		m.hintsShown[m.stage()]++
	}
	return m.latestHint()
}

func (m *Model) latestHint() string {
	hints := m.revealedHints()
	if len(hints) == 0 {
		return ""
	}
	return hints[len(hints)-1]
}

// savedCode returns the user's latest saved answer, or the run's lock code if there is none.
func (m *Model) savedCode() string {
	file := m.currentBranch().lockFile
	if file == "" {
		file = m.resumableCopy()
	}
	if text, err := m.files.Read(file); err == nil {
		return textfile.ExpandTabs(textfile.Decode(text))
	}
	code, _ := m.startingCode()
	return code
}

// showSolution shows a diff from code to the exercise's solution, if it has one. Closing the diff restores the current
// overlay.
func (m *Model) showSolution(code string) {
	if !m.report().HasSolution() {
		return
	}
	m.overlay = &pager{title: m.phrase("title.solution"), maxWidth: 120, previous: m.overlay, text: func(m *Model, w int) []string {
		legend, diff := m.report().SolutionDiff(code)
		lines := append(m.look.Wrap(look.Faint, m.look.Transliterate(legend), w), "")
		for _, line := range diff {
			for _, row := range wrapDiffLine(m.look.Transliterate(line.Text), w) {
				lines = append(lines, m.look.Paint(line.Role, row))
			}
		}
		if l := locklimits.OfRecipe(m.Recording().Plan.Mend.Solution); l != nil {
			lines = slices.Concat(lines, []string{"", m.look.Paint(look.Title, m.format("title.limits.solution"))}, m.limitLines(l, w))
		}
		return lines
	}}
}

// showReference shows the function reference. Closing it restores the current overlay.
func (m *Model) showReference() {
	m.overlay = &pager{title: m.phrase("title.reference"), maxWidth: 100, closeKey: keys.Editor.Key(keys.Reference), previous: m.overlay,
		text: func(m *Model, w int) []string {
			return slices.Concat(referenceEntries(m, m.report().Reference(), w)...)
		}}
}

// wrapDiffLine wraps a line of a diff to w cells. Continuation lines are indented beyond the line's code.
func wrapDiffLine(line string, w int) []string {
	if look.Width(line) <= w {
		return []string{line}
	}
	const extra = 4
	indent := min(len(line)-len(strings.TrimLeft(line[1:], " ")), w/2)
	rows := look.Wrap(line[indent:], w-indent-extra)
	prefix := line[:indent]
	for i := range rows {
		rows[i] = prefix + rows[i]
		prefix = strings.Repeat(" ", indent+extra)
	}
	return rows
}
