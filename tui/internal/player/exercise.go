package player

import (
	"cmp"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/mistake"
)

// openExercise opens the run's exercise in the built-in editor. If the user has an external editor, which cannot show
// the task, it shows the task instead. If there is an earlier answer without unsaved changes, it shows the verdict on that.
func (m *Model) openExercise() tea.Cmd {
	drafted := m.lockFiles().draftedCopy()
	if m.hasExternalEditor() {
		cmd := m.resumeExercise()
		if drafted != "" {
			m.notice = cmp.Or(m.lockFiles().draftNotice(drafted), m.notice)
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
	files := m.lockFiles()
	file := files.resumableCopy()
	if file == "" || !files.isChanged(file) {
		m.showExercise()
		_, m.notice = files.startingCode()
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
	return m.task().isCourseExercise() && !m.currentBranch().isCounterexample && m.overlay != nil
}

// answerView renders the saved answer in h lines of w cells.
func (lf lockFiles) answerView(w, h int) []string {
	code, _ := i18n.TranslateRecipe(lf.savedCode())
	var lines []string
	for line := range strings.SplitSeq(code, "\n") {
		lines = append(lines, lf.look.Transliterate(mistake.Visible(line)))
	}
	return lf.look.Box(format(lf.look, "title.answer"), look.Indent(lines), w, h, false)
}

// awaitsGrade reports whether the answer to an exercise is being checked.
func (m *Model) awaitsGrade() bool { return m.task().isExercise() && m.checker.run == m.Recording() }

// showExercise shows the instructions for the lesson's exercise, and the hints revealed so far.
func (m *Model) showExercise() *feedback {
	f := &feedback{showsHints: true, text: func() []paragraph {
		return []paragraph{{Text: i18n.Text(m.Recording().Plan.Exercise.Ask)}, {Role: look.Faint, Text: m.format("mend.how")}}
	}}
	m.overlay = f
	return f
}

// offerHint shows the task with its next hint, if the run has an exercise.
func (m *Model) offerHint() tea.Cmd {
	if !m.task().hasOpenExercise() {
		return nil
	}
	m.autoplay.pause()
	m.task().revealHint()
	m.showExercise().endsWithHint = true
	return nil
}

// restartExercise edits a fresh copy of the exercise's original lock. Earlier answers stay on disk.
func restartExercise(m *Model) tea.Cmd {
	files := m.lockFiles()
	m.closeOverlay()
	code, _ := files.startingCodeFor(m.tree.original().rec)
	file, err := files.newCopy(m.tree.original().rec.Plan, code)
	if err != nil {
		m.notice = m.format("notice.lock.fixed", "why", i18n.ErrorText(err))
		return nil
	}
	b := m.currentBranch()
	b.lockFile = file
	b.setError(nil)
	return editLock(m)
}
