package player

import "lockstep/internal/course"

// This file lays out the start of a lesson. In a window of any size, that is the picture and the explanation. A large window
// has them near its middle, and opens the other panes only at the user's request.

// isLesson reports whether the branch is a built-in lesson, with or without the user's moves.
func (b *branch) isLesson() bool { return course.IsLesson(b.rec.Plan.Scenario) && !b.isCounterexample }

// isCalm reports whether the sequence diagram and the side panes are closed. The code opens without them.
func (g geometry) isCalm() bool {
	hasAskedForMore := g.panes.expanded || g.panes.zoomed || !g.panes.topologyVisible()
	return g.branch.isLesson() && !hasAskedForMore
}

// showsOnlyPicture reports whether the picture and the explanation have the window to themselves.
func (g geometry) showsOnlyPicture() bool { return g.isCalm() && !g.panes.asksForPanes() }

// topMargin returns the number of blank lines above the picture. It never takes lines that the picture or the usual text need.
func (g geometry) topMargin() int {
	const usualHeight = 24 // of a picture with lifelines, and the text
	if !g.showsOnlyPicture() {
		return 0
	}
	body := g.windowHeight - frameRows
	free := body - g.pictureHeight(g.w) - easyTextHeight
	if g.panes.topology.IsOutline(g.branch.rec) { // it may be much taller than usual
		free /= 2
	}
	return max(0, min(free, (body-usualHeight)/2))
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
