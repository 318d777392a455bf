package scenarios

import "lockstep/trace/fault"

// This file describes how the grader combines the faults of an exercise, after an answer has passed each property.

// FaultMix lists an exercise's exceptions. Without any, one run may have a timeout, if a property has one, and one of each
// fault that a property has.
type FaultMix struct {
	Also   []fault.Kind // further faults, which no property has
	Except []fault.Kind // faults that are left out, although a property has them
	Apart  []fault.Kind // faults of which a run has at most one

	// Lenient lists faults that need not be survived during the cleanup after a timeout. If a timeout and one of them
	// together only block a client, the answer passes with a note.
	Lenient []fault.Kind

	// Election makes an answer wrong if its token falls after a leader election. Otherwise it passes with a note.
	Election bool
}
