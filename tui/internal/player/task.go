package player

import (
	"slices"
	"strings"

	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/course/locklimits"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// A task describes what the user is asked to do with the lock of a branch, if anything, and how their answer was judged.
type task struct {
	look     *look.Look
	item     *course.Item // may be nil
	original *branch
	branch   *branch
	progress *exerciseProgress
}

// exerciseProgress records how far the user has got with the lesson's exercise. All branches share it.
type exerciseProgress struct {
	hintsShown map[int]int        // number of hints revealed so far, by stage
	grade      *check.LockVerdict // the latest grade of an answer, or nil
	isSolved   bool
}

func isExerciseItem(item *course.Item) bool { return item != nil && item.IsExercise() }

// isExercise reports whether the player was opened on a lock that the user is asked to fix or write.
func (t task) isExercise() bool { return t.original.needsFix }

// isCourseExercise reports whether the player was opened for an exercise of the course. The grade then takes priority
// over the run, and Enter leads to the next thing to do.
func (t task) isCourseExercise() bool { return isExerciseItem(t.item) }

// exerciseFollows reports whether the course's next item is the exercise of this lesson.
func (t task) exerciseFollows() bool {
	if t.item == nil {
		return false
	}
	next := t.item.Next()
	return next != nil && next.IsExercise() && next.Name == t.branch.rec.Plan.Scenario.Lesson()
}

// exerciseIsOpen reports whether the course's item is an exercise that the user has yet to solve, or has broken again.
func (t task) exerciseIsOpen() bool {
	return t.isCourseExercise() && (!t.progress.isSolved || t.branch.isCounterexample)
}

// hasOpenExercise reports whether the current run has an exercise that its lock does not solve yet.
func (t task) hasOpenExercise() bool {
	return t.branch.needsFix && !t.branch.solvesExercise(t.look)
}

// solvesExercise reports whether the branch's lock is a confirmed solution to the exercise.
func (b *branch) solvesExercise(l *look.Look) bool {
	return b.verdict != nil && b.verdict.err == nil && b.report(l).Solved(b.verdict.LockVerdict)
}

// judge puts the verdict on the current branch into words.
func (t task) judge() exercise.AnswerVerdict {
	v := t.branch.verdict
	judged := t.branch.report(t.look).Judge(v.LockVerdict, v.err)
	if judged.Result == exercise.Passed && t.original.isCounterexample && t.branch != t.original {
		judged.Notes = append(slices.Clip(judged.Notes), format(t.look, "verdict.recheck"))
	}
	return judged
}

// stage returns the index of the exercise's current stage.
func (t task) stage() int { return exercise.Current(t.branch.rec.Plan, t.progress.grade) }

func (t task) revealedHints() []string {
	hints := exercise.Hints(t.branch.rec.Plan, t.progress.grade)
	return hints[:min(t.progress.hintsShown[t.stage()], len(hints))]
}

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

// assistanceHints returns the keys for the next hint and the solution, as far as the exercise has them.
func (t task) assistanceHints() (hints []look.KeyHint) {
	if t.nextHint() != "" && !t.branch.solvesExercise(t.look) {
		hints = append(hints, keybar.For(keys.Task, keys.Hint))
	}
	if t.branch.report(t.look).HasSolution() {
		hints = append(hints, keybar.For(keys.Task, keys.Solution))
	}
	return hints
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
		if limits := locklimits.OfRecipe(t.branch.rec.Plan.Exercise.Solution); limits != nil {
			lines = slices.Concat(lines, []string{"", t.look.Paint(look.Title, format(t.look, "title.limits.solution"))}, limitLines(t.look, limits, w))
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
