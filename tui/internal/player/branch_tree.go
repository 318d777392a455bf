package player

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/scenarios"
	"lockstep/trace"
)

// A branchTree holds the original run and the runs that the user has derived from it.
type branchTree struct {
	branches []*branch // branches[0] is the original run
	current  int       // index of the branch on the screen
	isLive   bool      // the original run is still in progress
}

// newBranchTree returns a tree that shows rec. A modified run becomes a branch of its original.
func newBranchTree(rec *scenarios.Recording) *branchTree {
	t := &branchTree{branches: []*branch{newBranch(rec.Origin(), -1)}}
	if rec.Parent != nil {
		t.enter(newBranch(rec, 0))
		t.shown().saved = true
	}
	return t
}

func (t *branchTree) original() *branch { return t.branches[0] }

func (t *branchTree) shown() *branch { return t.branches[t.current] }

// enter adds a branch and shows it.
func (t *branchTree) enter(b *branch) {
	t.current = len(t.branches)
	t.branches = append(t.branches, b)
}

// extends reports whether rec only adds a move to those with which the user has driven the current branch.
func (t *branchTree) extends(rec *scenarios.Recording) bool {
	b := t.shown()
	if b.rec.PlayedOut() { // it keeps its ending
		return false
	}
	return b.rec.Driven() && b.parent >= 0 && !t.changesLock(t.current) && len(rec.Moves) > len(b.rec.Moves)
}

// extend replaces the run of the current branch with rec, and shows its last move.
func (t *branchTree) extend(rec *scenarios.Recording) {
	t.branches[t.current] = t.branchAtMove(rec, t.shown().parent)
}

// add adds a branch of the current run and shows the move that created it.
func (t *branchTree) add(rec *scenarios.Recording) {
	from := t.current // index of the parent branch; an ancestor if the new branch forks earlier
	for t.branches[from].parent >= 0 && !t.changesLock(from) && t.forksBefore(from, rec) {
		from = t.branches[from].parent
	}
	t.enter(t.branchAtMove(rec, from))
}

// forksBefore reports whether rec has kept none of the moves that branch i added to its parent.
func (t *branchTree) forksBefore(i int, rec *scenarios.Recording) bool {
	kept := len(rec.Moves) - 1
	return kept <= len(t.branches[t.branches[i].parent].rec.Moves)
}

// branchAtMove returns a branch that follows from the current one, positioned at its last move. The argument from is the index
// of its parent.
func (t *branchTree) branchAtMove(rec *scenarios.Recording, from int) *branch {
	parent := t.shown()
	b := newBranch(rec, from)
	if parent.follow != trace.NoNode { // an added client changes the numbers of other nodes
		if n, ok := rec.Trace.NodeNamed(parent.rec.Trace.Name(parent.follow)); ok {
			b.follow = n
		}
	}
	if parent.rec.Edited() {
		b.lockFile = parent.lockFile
	}
	b.inheritExplanations(parent)
	at := b.lastMove().At
	b.quiz.Inherit(parent.quiz, at) // do not repeat questions from before the fork
	if b.lastMove().Kind != scenarios.PickMove {
		b.seekStep(b.rec.StepOf(at))
	} else { // show only the chosen message or timer
		b.seek(scenarios.Step{From: at, End: at + 1})
	}
	return b
}

// changesLock reports whether branch i reruns its parent with edited lock code.
func (t *branchTree) changesLock(i int) bool {
	b := t.branches[i]
	return b.parent >= 0 && b.rec.Plan != t.branches[b.parent].rec.Plan
}

// changesSetup reports whether branch i starts the scenario again with other parameters or another lock.
func (t *branchTree) changesSetup(i int) bool {
	b := t.branches[i]
	if t.changesLock(i) { // a link or --lock opens such a run as a branch of the scenario's own
		return b.rec.Plan.OtherLock() != "" && !b.rec.Edited()
	}
	return i > 0 && b.parent < 0
}

// reordersEvents reports whether the user has made branch i by choosing the next message or timer.
func (t *branchTree) reordersEvents(i int) bool {
	b := t.branches[i]
	if b.parent < 0 || b.isCounterexample || len(b.rec.Moves) == 0 || t.changesLock(i) {
		return false
	}
	last := b.lastMove()
	return !last.IsFault() && last.Kind != scenarios.ActMove
}

// scriptedBranch returns the index of the branch that the user has left by a move or by changing the set-up, or -1 if the
// current branch is no such departure.
func (t *branchTree) scriptedBranch() int {
	i := t.current
	for t.branches[i].rec.Driven() && t.branches[i].parent >= 0 {
		i = t.branches[i].parent
	}
	switch {
	case t.branches[i].isCounterpart: // it only stands in for the real run
		return 0
	case i != t.current:
		return i
	case t.changesSetup(i):
		return 0
	case t.reordersEvents(i):
		return t.branches[i].parent
	}
	return -1
}

// enterCounterexample switches to a verdict's run, which becomes a branch on first use.
func (t *branchTree) enterCounterexample(run *scenarios.Recording) {
	if i := slices.IndexFunc(t.branches, func(b *branch) bool { return b.rec == run }); i >= 0 {
		t.current = i
		return
	}
	b := newBranch(run, t.current)
	b.isCounterexample = true
	b.saved = true // the check can reproduce it
	t.enter(b)
}

// leaveCounterexample returns from a counterexample to the run whose lock was checked.
func (t *branchTree) leaveCounterexample() {
	for t.shown().isCounterexample && t.shown().parent >= 0 {
		t.current = t.shown().parent
	}
}

// ended reports whether the user has reached the end of a finished run.
func (t *branchTree) ended() bool { return t.shown().atEnd() && !t.showsLiveRun() }

// showsLiveRun reports whether the run on the screen is still in progress. Its branches are simulated, and so complete.
func (t *branchTree) showsLiveRun() bool { return t.isLive && t.current == 0 }

// maxEvents limits the total number of events in all branches. That many events use about 800 MB of memory.
const maxEvents = 24_000_000

// eventBudget returns the number of events that a new branch may have.
func (t *branchTree) eventBudget() int {
	events := maxEvents
	for _, b := range t.branches {
		events -= b.rec.Trace.Len()
	}
	return events
}

// hasConcluded reports whether the lesson has made its point, so that the remaining steps only finish the run.
func (t *branchTree) hasConcluded() bool {
	b := t.shown()
	return !t.showsLiveRun() && b.finalConclusion >= 0 && b.eventCount() > b.finalConclusion
}

// proceed handles Enter. After the conclusion, it skips to the summary, and the remaining steps count as visited.
func proceed(m *Model) tea.Cmd {
	if !m.tree.hasConcluded() {
		return proceedOrOfferMoves(m)
	}
	b := m.currentBranch()
	for i := b.stepIndex(); i < b.steps.count(); i++ {
		b.markVisited(i)
	}
	return m.Finish()
}
