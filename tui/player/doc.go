// Package player steps forward and backward through a recorded run. Users can answer quiz questions, inject faults to
// create branches, and edit the lock code. The package is intended for Lockstep's own use.
//
// # Parts
//
// [Model] routes messages, runs background jobs and puts the screen together. Each of these parts has its own state, keys and
// view:
//
//	picker*.go        the menu of moves
//	editor*.go        the built-in editor
//	verdict*.go       the verdict on the user's lock, with its board
//	quiz.go           predictions
//	real_replay.go    the offer to repeat a run on real servers, and their verdict
//	pager.go          scrollable text
//
// A part never refers to Model, which TestPartsDoNotReferToModel checks. It gets what it needs as arguments (arguments.go). It
// may change them, as when it records a reply. To change the overlay, the notice or the position, it returns a request (request.go).
//
// These types have no keys, and do not refer to Model either:
//
//	branch, branchTree                    the runs, and the user's position in each
//	task, lockFiles, checker              the exercise, the user's files and the background check
//	paneSet, geometry, sidebar            which panes are open, and their sizes
//	headerLine, narration, summaryText    the text around the picture
//	stepFilter, autoplay                  which step comes next, and when
//
// The summary and the feedback on a lock are not parts. They leave most of the player's keys working, and offer the actions of
// nearly every part, so their arguments would amount to Model. The small dialogs (menu, prompt, confirmDialog and job) take
// Model, to pass it to their callbacks.
package player
