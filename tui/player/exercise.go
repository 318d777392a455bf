package player

import (
	"cmp"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/check"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/i18n"
	"lockstep/internal/text/keys"
	"lockstep/internal/text/textfile"
	"lockstep/mistake"
	"lockstep/tui/internal/help"
	"lockstep/tui/look"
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

// A workbench is what the editor and the verdict need of the player.
type workbench struct {
	task
	files      lockFiles
	help       help.Action // opens the list of keys
	height     int         // of the screen
	isTooSmall bool        // the screen only asks for a larger window
	isFolded   bool        // the window is wide and low
}

// exerciseRequest returns the request for an action that the screens of the task and the verdict share, or nil for any other.
func (wb workbench) exerciseRequest(action keys.Action) request {
	switch {
	case action == keys.Reference:
		return wb.showReference()
	case action == keys.Solution && wb.branch.report(wb.look).HasSolution():
		return wb.showSolution(wb.files.savedCode())
	case action == keys.Restart && wb.branch.needsFix && wb.original.rec.Plan.LockFile() == "":
		return startAgain{}
	}
	return nil
}

// exerciseProgress records how far the user has got with the lesson's exercise. All branches share it.
type exerciseProgress struct {
	hintsShown map[int]int    // number of hints revealed so far, by stage
	grade      *check.Outcome // the latest grade of an answer, or nil
	isSolved   bool
}

// A task describes what the user is asked to do with the lock of a branch, if anything, and how their answer was judged.
type task struct {
	look     *look.Look
	item     *course.Item // may be nil
	original *branch
	branch   *branch
	progress *exerciseProgress
}

func isExerciseItem(item *course.Item) bool { return item != nil && item.IsExercise() }

// isExercise reports whether the player was opened on a lock that the user is asked to fix or write.
func (t task) isExercise() bool { return t.original.needsFix }

// isCourseExercise reports whether the player was opened for an exercise of the course. The grade then takes priority
// over the run, and Enter leads to the next thing to do.
func (t task) isCourseExercise() bool { return isExerciseItem(t.item) }

// awaitsGrade reports whether the answer to an exercise is being checked.
func (m *Model) awaitsGrade() bool { return m.task().isExercise() && m.checker.run == m.Recording() }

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
	if !m.task().hasOpenExercise() {
		return nil
	}
	m.autoplay.pause()
	m.task().revealHint()
	m.showExercise().endsWithHint = true
	return nil
}

// hasOpenExercise reports whether the current run has an exercise that its lock does not solve yet.
func (t task) hasOpenExercise() bool {
	return t.branch.needsFix && !t.branch.solvesExercise(t.look)
}

// solvesExercise reports whether the branch's lock is a confirmed solution to the exercise.
func (b *branch) solvesExercise(l *look.Look) bool {
	return b.verdict != nil && b.verdict.err == nil && b.report(l).Solved(b.verdict.Outcome)
}

func (t task) revealedHints() []string {
	hints := exercise.Hints(t.branch.rec.Plan, t.progress.grade)
	return hints[:min(t.progress.hintsShown[t.stage()], len(hints))]
}

// stage returns the index of the exercise's current stage.
func (t task) stage() int { return exercise.Current(t.branch.rec.Plan, t.progress.grade) }

// nextHint returns the next hint for the exercise, or "" if there are no more.
func (t task) nextHint() string {
	if hints, n := exercise.Hints(t.branch.rec.Plan, t.progress.grade), t.progress.hintsShown[t.stage()]; n < len(hints) {
		return hints[n]
	}
	return ""
}

// revealHint reveals the exercise's next hint, if there is one. It returns the latest hint, or "" if there is none.
func (t task) revealHint() string {
	if t.branch.needsFix && t.nextHint() != "" {
		t.progress.hintsShown[t.stage()]++
	}
	return t.latestHint()
}

func (t task) latestHint() string {
	hints := t.revealedHints()
	if len(hints) == 0 {
		return ""
	}
	return hints[len(hints)-1]
}

// savedCode returns the user's latest saved answer, or the run's lock code if there is none.
func (lf lockFiles) savedCode() string {
	file := lf.branch.lockFile
	if file == "" {
		file = lf.resumableCopy()
	}
	if text, err := lf.store.Read(file); err == nil {
		return textfile.ExpandTabs(textfile.Decode(text))
	}
	code, _ := lf.startingCode()
	return code
}

// showSolution shows a diff from code to the exercise's solution, which must exist.
func (t task) showSolution(code string) request {
	return showPager{&pager{title: phraseOf(t.look, "title.solution"), maxWidth: 120, text: func(w int) []string {
		legend, diff := t.branch.report(t.look).SolutionDiff(code)
		lines := append(t.look.Wrap(look.Faint, t.look.Transliterate(legend), w), "")
		for _, line := range diff {
			for _, row := range wrapDiffLine(t.look.Transliterate(line.Text), w) {
				lines = append(lines, t.look.Paint(line.Role, row))
			}
		}
		if l := locklimits.OfRecipe(t.branch.rec.Plan.Mend.Solution); l != nil {
			lines = slices.Concat(lines, []string{"", t.look.Paint(look.Title, format(t.look, "title.limits.solution"))}, limitLines(t.look, l, w))
		}
		return lines
	}}}
}

// showReference shows the function reference.
func (t task) showReference() request {
	return showPager{&pager{title: phraseOf(t.look, "title.reference"), maxWidth: 100, closeKey: keys.Editor.Key(keys.Reference),
		text: func(w int) []string {
			return slices.Concat(referenceEntries(t.look, t.branch.report(t.look).Reference(), w)...)
		}}}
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
