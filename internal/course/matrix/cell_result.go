package matrix

import "lockstep/internal/i18n"

// A cellResult is the one result that a cell has room for.
type cellResult uint8

const (
	baseline  cellResult = iota // there was no fault, so the cell shows the cost of the lock
	recovered                   // every client got the lock, one at a time
	fenced                      // holders overlapped, but the late writes were refused
	overlap                     // holders overlapped, and a late write was or could have been accepted
	stuck                       // a client waits for the lock forever
	lost                        // a holder had already lost the lock when it released it
	failed                      // an acquire returned an error
)

// result selects the most serious of the cell's results. It reads the fields and not the run, because a caller may
// print cells that it has built or decoded.
func (c *Cell) result() cellResult {
	switch {
	case c.Fault == noFault && c.Acquired == 0:
		return stuck
	case c.Fault == noFault:
		return baseline
	case !c.Safe() && c.Refused > 0 && c.Late == 0:
		return fenced
	case !c.Safe():
		return overlap
	case len(c.Waiting) > 0:
		return stuck
	case c.Lost > 0:
		return lost
	case c.hasFailedAcquire:
		return failed
	}
	return recovered
}

func (o cellResult) isHarmful() bool { return o == overlap || o == stuck || o == lost || o == failed }

var labelKeys = map[cellResult]string{
	fenced:  "matrix.fenced",
	overlap: "matrix.overlap",
	stuck:   "matrix.stuck",
	lost:    "matrix.lost",
	failed:  "matrix.failed",
}

// label returns the word for an outcome that is not shown as a number, in the display language.
func (o cellResult) label() string { return i18n.Display.T(labelKeys[o]) }
