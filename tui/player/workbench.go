package player

import (
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/help"
)

// A workbench is what the editor, the verdict and the feedback need of the player.
type workbench struct {
	task
	files           lockFiles
	help            help.Action // opens the list of keys
	height          int         // of the screen
	isTooSmall      bool        // the screen only asks for a larger window
	hasFoldedWindow bool        // the window is wide and low
	awaitsGrade     bool        // the answer to an exercise is being checked
	showsAnswer     bool        // the code of that answer is behind the overlay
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
