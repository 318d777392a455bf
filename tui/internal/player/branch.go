package player

import (
	"cmp"
	"context"
	"slices"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/internal/confirm"
)

// A branch holds a recorded run and the user's position in it.
type branch struct {
	rec              *scenarios.Recording
	parent           int // index of the parent branch, or -1 for the original run
	cursor           *trace.Cursor
	steps            stepList
	paneOpensAt      walkthrough.PaneSchedule
	stepsNeeding     [numPanes]int // how many of the scanned steps need each pane
	neededPanes      []bool        // which panes the current step needs; see [Model.scannedBranch]
	terms            []course.Term
	finalConclusion  int            // the event of a conclusion that no other text follows, or -1
	step             scenarios.Step // the current step, which ends at the cursor
	follow           trace.Node
	quiz             *quiz.Sheet
	isCounterexample bool              // the run is a counterexample for the parent's lock
	isCounterpart    bool              // the run simulates the original one, which is from real servers
	needsFix         bool              // the scenario asks the user to fix the run's lock
	saved            bool              // quitting does not lose the branch, so no warning is needed
	lockFile         string            // the file in which the user edits the lock, or ""
	verdict          *checkResult      // result of checking the lock, or nil
	copyText         string            // the first contents of lockFile if it is a new copy, which may not exist yet
	lastError        string            // why the code in lockFile did not run, or ""
	lineError        *mistake.Error    // that error, if it has a position in lockFile
	visited          []bool            // for each step, whether the user has visited it
	numVisited       int               // number of steps visited
	passesOverSteps  bool              // some screen covers several steps; see [playback.IsPassedOver]
	hasQuestionStep  bool              // without the quiz, stepping passes over some step that only asks
	explanations     explanationCache  // cached explanations of the steps
	alternative      *scenarios.Result // result of the run that the summary suggests, or nil
	moment           pane.Moment       // reused by [Model.moment]
	keyStep          *keyStep          // the step that the summary is about; computed lazily
	present          *present          // what the panes show instead of the step, or nil
	costs            releaseCosts

	runOffer, counterexampleOffer confirm.Offer // for the run itself, and for that of its verdict

	maxZnodes, maxSessions int // largest numbers of child znodes and of sessions in the scanned steps
}

// newBranch returns a branch for rec, positioned at its first step.
func newBranch(rec *scenarios.Recording, parent int) *branch {
	b := &branch{rec: rec, parent: parent, cursor: rec.Trace.Cursor(), steps: playback.Steps(rec), follow: trace.NoNode,
		paneOpensAt: walkthrough.NewPaneSchedule(rec), terms: walkthrough.Terms(rec), finalConclusion: -1}
	if event, isLastText := rec.Conclusion(); isLastText {
		b.finalConclusion = event
	}
	b.needsFix = (&walkthrough.End{Recording: rec}).NeedsFix()
	b.quiz = quiz.New(rec.Questions, b.steps)
	b.visited = make([]bool, b.steps.count())
	for i := range b.steps {
		b.passesOverSteps = b.passesOverSteps || playback.IsPassedOver(rec, i)
	}
	b.hasQuestionStep = slices.ContainsFunc(rec.Questions, func(q scenarios.AskedQuestion) bool {
		return playback.IsPassedOverWithoutQuiz(rec, rec.StepOf(q.Event))
	})
	b.seekStep(0)
	return b
}

// eventCount returns the number of events up to the cursor.
func (b *branch) eventCount() int { return b.cursor.N() }

// playedEvents returns the number of events that the user can reach.
func (b *branch) playedEvents() int {
	n, _ := b.rec.PlayedEvents()
	return n
}

// seek moves the cursor to the end of the given range of events, which is a step or part of one. It marks that step as
// visited.
func (b *branch) seek(to scenarios.Step) {
	to.End = max(b.steps.start(), min(to.End, b.playedEvents()))
	to.From = max(0, min(to.From, to.End))
	b.cursor.Seek(to.End)
	b.step, b.neededPanes = to, nil
	b.present = nil
	b.markVisited(b.stepIndex())
}

func (b *branch) markVisited(step int) {
	if !b.visited[step] {
		b.visited[step] = true
		b.numVisited++
	}
}

// seekStep moves the cursor to the end of step i, counting from 0.
func (b *branch) seekStep(i int) {
	b.seek(b.shownStep(i))
}

// shownStep returns step i, together with the steps that were passed over before it.
func (b *branch) shownStep(i int) scenarios.Step {
	if playback.IsPassedOver(b.rec, i-1) {
		return playback.Shown(b.rec, i)
	}
	return b.steps.at(i)
}

// stepIndex returns the index of the step that contains the cursor.
func (b *branch) stepIndex() int { return b.steps.indexOf(b.eventCount()) }

// firstShownIndex returns the index of the first step that the screen covers.
func (b *branch) firstShownIndex() int {
	i := b.stepIndex()
	if b.step.From >= b.steps.at(i).From {
		return i
	}
	return playback.NextShown(b.rec, i-1, -1) + 1
}

// mostlyVisited reports whether the user has visited at least half of the steps. It distinguishes stepping through a
// run from jumping to its end.
func (b *branch) mostlyVisited() bool { return 2*b.numVisited >= len(b.visited) }

// atEnd reports whether the cursor has reached the end of the last step.
func (b *branch) atEnd() bool { return b.eventCount() >= b.steps.end() }

// lastMove returns the move that created the branch.
func (b *branch) lastMove() scenarios.Move { return b.rec.Moves[len(b.rec.Moves)-1] }

// timeAt returns the time of the last of the first n events, or 0 if n is 0.
func (b *branch) timeAt(n int) trace.Time {
	if n == 0 {
		return 0
	}
	return b.cursor.At(min(n, b.rec.Trace.Len()) - 1).At
}

// processes returns the client nodes of the run.
func (b *branch) processes() []trace.Node {
	var nodes []trace.Node
	for n, info := range b.rec.Trace.Nodes {
		if info.Role == trace.Process {
			nodes = append(nodes, trace.Node(n))
		}
	}
	return slices.Clip(nodes)
}

// report returns the end-of-run report.
func (b *branch) report(l *look.Look) *walkthrough.End {
	return &walkthrough.End{Recording: b.rec, Look: l, Tried: b.alternative, Changed: b.parent >= 0 && !b.isCounterexample}
}

// openingNotice returns what the user must know before stepping through the run, or "".
func (b *branch) openingNotice(ctx context.Context, l *look.Look) string {
	rec := b.rec
	if b.isConfirmed() {
		return l.Transliterate(i18n.JoinSentences(rec.Result.Verdict.Sentences()[0], caveat.SimulatedEnsemble(rec)))
	}
	return cmp.Or(b.report(l).StopReason(), walkthrough.AcquireFailure(rec.Result), caveat.Notice(ctx, rec))
}
