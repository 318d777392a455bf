// Package player steps forward and backward through a recorded run. Users can answer quiz questions, inject faults to
// create branches, and edit the lock code.
//
// [New] returns a [Model] for a recording, which package tui shows as a screen. [Model.Grow] extends a live run. The model asks
// for another screen with a message, such as [Compare] or [Quit]. The top of model.go describes its parts.
package player
