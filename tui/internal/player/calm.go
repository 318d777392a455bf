package player

import "lockstep/internal/course"

// This file decides what a lesson starts with. In a window of any size, that is the picture and the explanation. Outside the
// course, the lock's code follows them if it has room. The other panes open only at the user's request.

// minOfferedCodeHeight holds a short function and the start of the next. Less of the code would only be clutter.
const minOfferedCodeHeight = 9

// isLesson reports whether the branch is a built-in lesson, with or without the user's moves.
func (b *branch) isLesson() bool { return course.IsLesson(b.rec.Plan.Scenario) && !b.isCounterexample }

// isCalm reports whether the sequence diagram and the side panes are closed. The code opens without them.
func (g geometry) isCalm() bool {
	hasAskedForMore := g.panes.expanded || g.panes.zoomed || !g.panes.topologyVisible()
	return g.branch.isLesson() && !hasAskedForMore
}

// showsOnlyPicture reports whether the picture and the explanation have the window to themselves.
func (g geometry) showsOnlyPicture() bool {
	return g.isCalm() && !g.panes.asksForPanes() && !g.showsOfferedCode()
}

// startsWithCode reports whether the lesson opens with its code in this window. That stays true after the user has closed it.
func (g geometry) startsWithCode() bool {
	return g.item == nil && g.branch.isLesson() && g.branch.rec.Plan.UsesLock() && g.hasRoomForPanes()
}

// showsOfferedCode reports whether the code is open although the user has not asked for it.
func (g geometry) showsOfferedCode() bool {
	isWanted := g.isCalm() && !g.panes.asksForPanes() && !g.panes.all[sourcePane].closed
	return isWanted && g.startsWithCode() && g.codeFitsBeneathText()
}

// codeFitsBeneathText reports whether the branch leaves enough lines for the code, in a window with room for panes. Its
// lifelines or its longest text may take too many.
func (g geometry) codeFitsBeneathText() bool {
	return g.hasRoomForPanes() && g.windowRowsBeneathPicture()-g.wholeTextHeight() >= minOfferedCodeHeight
}

// layoutCalmCode gives the code all of h lines, starting at line top. It shares them only with the picture, if that is the pane at
// the left.
func (g geometry) layoutCalmCode(left, top, h int) []rect {
	if left != mainPane {
		return []rect{{sourcePane, 0, top, g.w, h}}
	}
	code := g.sidebarWidth()
	if g.w >= sourceColumnWidth {
		code = g.codeColumnWidth()
	}
	return []rect{{mainPane, 0, top, g.w - code, h}, {sourcePane, g.w - code, top, code, h}}
}

// showsOfferedCode reports whether the screen has the code although the user has not asked for it. A summary or the menu of moves
// takes its place.
func (m *Model) showsOfferedCode() bool {
	_, isPicking := m.overlay.(*picker)
	return m.geometry().showsOfferedCode() && !m.showsSummary() && !isPicking
}

// commentsWouldSpoil reports whether the code's comments could answer a question or solve an exercise, although the user has not
// asked for them.
func (m *Model) commentsWouldSpoil() bool {
	plan := m.Recording().Plan
	hasBugToFind := plan.Recipe.Faulty || plan.Exercise.Ask != ""
	return m.showsOfferedCode() && (hasBugToFind || m.awaitsPrediction())
}

// toggleCode closes the code if the user can see it, and otherwise opens it.
func (m *Model) toggleCode() {
	if m.showsOfferedCode() {
		m.panes.close(m.scannedBranch(), sourcePane)
		return
	}
	m.panes.toggleCode(m.scannedBranch())
}

// AskForCode handles the key for the code if the user has pressed it on a screen that hid the offered code. That then stays open.
func (m *Model) AskForCode() {
	if !m.showsOfferedCode() {
		m.toggleCode()
	}
}
