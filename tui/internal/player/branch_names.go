package player

import (
	"fmt"
	"strconv"
	"strings"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/record/usermove"
)

// name returns a short description of branch i.
func (t *branchTree) name(l *look.Look, i int) string {
	b := t.branches[i]
	overrides := setupChanges(b.rec.Plan)
	switch {
	case b.isCounterpart:
		return counterpartText.T("name")
	case HasCounterpart(b.rec):
		return counterpartText.T("name.real")
	case b.isCounterexample:
		return format(l, "move.found")
	case t.changesLock(i) && !t.changesSetup(i):
		return format(l, "move.lock", "file", b.rec.Plan.Lock)
	case t.changesSetup(i) && overrides != nil:
		return strings.Join(overrides, " ")
	case b.parent < 0 || len(b.rec.Moves) == 0:
		return format(l, "branch.main")
	}
	return l.Transliterate(playback.Label(b.rec.Moves[b.namingMove()]))
}

// detail describes the user's position in branch i and, if the branch has a move, its time. It counts several
// consecutive moves instead.
func (t *branchTree) detail(l *look.Look, i int) string {
	b := t.branches[i]
	position := format(l, "branch.place", "step", strconv.Itoa(b.stepIndex()+1), "of", strconv.Itoa(b.steps.count()))
	if b.parent < 0 || len(b.rec.Moves) == 0 {
		return position
	}
	named := b.namingMove()
	if added := named + 1 - len(t.branches[b.parent].rec.Moves); added > 1 && b.rec.Driven() {
		return fmt.Sprintf("%s, %s", format(l, "branch.moves", "n", strconv.Itoa(added)), position)
	}
	at := b.rec.Trace.Cursor().At(min(b.rec.Moves[named].At, b.rec.Trace.Len()-1)).At
	return fmt.Sprintf("%s, %s", format(l, "branch.at", "t", at.String()), position)
}

// backLabel names the run that Esc returns to.
func (t *branchTree) backLabel(l *look.Look) string {
	if t.branches[t.scriptedBranch()].rec.Real() {
		return counterpartText.T("back")
	}
	if !course.IsLesson(t.shown().rec.Plan.Scenario) {
		return format(l, "back.scenario")
	}
	return format(l, "back.lesson")
}

// namingMove returns the index of the move after which the branch is named. Playing a run out only shows what the move before
// leads to, so the branch keeps that name.
func (b *branch) namingMove() int {
	last := len(b.rec.Moves) - 1
	if last > 0 && usermove.IsFinish(b.lastMove().Act) && playback.Label(b.rec.Moves[last-1]) != "" {
		return last - 1
	}
	return last
}
