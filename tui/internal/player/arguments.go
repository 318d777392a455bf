package player

import "lockstep/internal/presentation/look"

// This file gives each part what it needs of the player. The results describe the branch on the screen, so they are built for each
// call. Only a question, pager or job about the lock code keeps one: it blocks a change of branch, and a live run, which replaces
// its branch, cannot be edited.

func (m *Model) currentLook() *look.Look { return m.look }

func (m *Model) moveSource() moveSource {
	return moveSource{ctx: m.opts.Context, look: m.look, item: m.opts.Item, tree: m.tree, branch: m.currentBranch(),
		moment: m.moment(), height: m.h, injectsLive: m.injectsLive()}
}

func (m *Model) task() task {
	return task{look: m.look, item: m.opts.Item, original: m.tree.original(), branch: m.currentBranch(), progress: m.progress}
}

func (m *Model) lockFiles() lockFiles {
	return lockFiles{look: m.look, store: m.files, dir: m.opts.Locks, original: m.tree.original(), branch: m.currentBranch()}
}

func (m *Model) workbench() workbench {
	return workbench{task: m.task(), files: m.lockFiles(), help: m.help.Action(), height: m.h, isTooSmall: m.tooSmall(),
		hasFoldedWindow: m.hasFoldedWindow(), awaitsGrade: m.awaitsGrade(), showsAnswer: m.showsAnswer()}
}

func (m *Model) predictions() predictions {
	return predictions{look: m.look, branch: m.currentBranch(), isSkipped: m.opts.NoQuiz}
}

func (m *Model) stepFilter() stepFilter {
	return stepFilter{branch: m.currentBranch(), text: m.filter, skipsQuiz: m.opts.NoQuiz}
}

func (m *Model) narration() narration {
	n := narration{look: m.look, item: m.opts.Item, tree: m.tree, branch: m.currentBranch(), moment: m.moment(),
		why: m.explanation, predictions: m.predictions(), notice: m.notice}
	if m.panes.topologyVisible() {
		n.picture = &m.panes.topology
	}
	return n
}

func (m *Model) runEnd() runEnd {
	return runEnd{task: m.task(), text: m.summaryText(), tree: m.tree, opts: m.opts, replay: &m.replay, width: m.w,
		usualHeight: m.geometry().steadyHeight(), withKeyStepLabel: m.withKeyStepLabel}
}

func (m *Model) summaryText() summaryText {
	return summaryText{look: m.look, branch: m.currentBranch(), isChecking: m.checker.run == m.Recording()}
}

func (m *Model) geometry() geometry {
	return geometry{
		w: m.w, h: m.h, windowHeight: m.windowHeight,
		item: m.opts.Item, panes: m.panes, branch: m.scannedBranch(), predictions: m.predictions(),
		hasOverlay:        m.overlay != nil,
		overlayHasColumns: m.isEditing() || m.visibleVerdict() != nil,
		hidesRun:          m.hidesRun(),
	}
}

func (m *Model) headerLine() headerLine {
	h := headerLine{look: m.look, item: m.opts.Item, tree: m.tree, branch: m.currentBranch(), moment: m.moment(),
		stops: m.stepFilter(), autoplay: m.autoplay, width: m.geometry().headerWidth()}
	if m.isEditing() || m.hidesRun() {
		h.hidesPosition = true
		h.offer = m.replay.counterexampleOffer(m.look, m.opts, h.branch, m.overlay)
		return h
	}
	h.isSummary = m.showsSummary()
	h.shownEvents = h.branch.eventCount()
	if m.inTimeLapse() {
		h.shownEvents = m.shownMoment().N()
	}
	if m.inTimeLapse() || h.branch.present != nil {
		h.clock = m.shownMoment().Now().String()
	}
	return h
}
