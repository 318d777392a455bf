package player

import (
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/help"
)

// A workbench is a snapshot of the player's state, for the editor, the verdict and the feedback.
type workbench struct {
	task
	files  lockFiles
	help   help.Action // opens the list of keys
	height int         // of the screen

	isTooSmall      bool // the window is below the minimum size, so no dialog is visible
	hasFoldedWindow bool // the window has two columns; see chrome.Folds
	awaitsGrade     bool // the answer to an exercise is being checked
	showsAnswer     bool // the answer's code has taken the place of the run, behind the overlay
}

// exerciseRequest returns the request for an action that the screens of the task and the verdict share. It returns nil for any other
// action, and for one that is not available.
func (wb workbench) exerciseRequest(action keys.Action) request {
	switch {
	case action == keys.Reference:
		return wb.showReference()
	case action == keys.Solution && wb.branch.report(wb.look).HasSolution():
		return wb.showSolution(wb.files.savedCode())
	case action == keys.Restart && wb.canStartAgain():
		return startAgain{}
	}
	return nil
}

// canStartAgain reports whether the exercise can begin with a fresh copy of its lock. The user's own file has no such copy.
func (wb workbench) canStartAgain() bool {
	return wb.branch.needsFix && wb.original.rec.Plan.LockFile() == ""
}
