// Package player steps forward and backward through a recorded run. Users can answer quiz questions, inject faults to
// create branches, and edit the lock code. The package is intended for Lockstep's own use.
//
// # Parts
//
// [Model] routes messages, runs background jobs and puts the screen together. Each dialog is a part with its own state, keys and
// view, and all of them implement one interface (overlay.go):
//
//	picker*.go      the menu of moves
//	editor*.go      the built-in editor
//	verdict*.go     the verdict on the user's lock, with its board
//	feedback.go     the task of an exercise, and errors in the user's lock
//	quiz.go         predictions
//	summary*.go     the end of a run
//	pager.go        scrollable text
//	menu.go         a list of choices
//	prompt.go       a line of input, and a yes-or-no question
//	job.go          the progress of background work
//
// A part never refers to Model, which TestPartsDoNotReferToModel checks. It asks its host for what it needs (arguments.go). It
// may change that, as when it records a reply. To change the overlay, the notice or the position, it returns a request (request.go).
//
// These types have no keys, and do not refer to Model either:
//
//	branch, branchTree                    the runs, and the user's position in each
//	task, lockFiles, checker              the exercise, the user's files and the background check
//	paneSet, geometry, sidebar            which panes are open, and their sizes
//	headerLine, narration, summaryText    the text around the picture
//	stepFilter, autoplay                  which step comes next, and when
//	realReplay                            the offer to repeat a run on real servers
package player
