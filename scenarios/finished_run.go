package scenarios

import (
	"lockstep/internal/record/testrun"
	"lockstep/trace"
)

// A FinishedRun is a run that is over, with all that is needed to judge it; see [FinishedRun.Findings].
type FinishedRun struct {
	Plan   *Plan
	Trace  *trace.Trace // it may have counted the events without keeping them
	Result *Result
	Moves  []Move // the user's moves, in event order
	// Stopped is the error that ended the run early, or nil if the script completed.
	Stopped error

	judged judgment // computed lazily by Findings
}

// Real reports whether the run involved real servers or real clients rather than the simulator.
func (r *FinishedRun) Real() bool { return r.Result.Real() }

// Captured reports whether the recording has neither a script nor a recipe. It is of real clients (see [FromCapture]), or of a Go test.
func (r *FinishedRun) Captured() bool { return r.Result.Backend == captureBackendName || r.IsGoTest() }

// IsGoTest reports whether a test of package locktest has saved the run.
func (r *FinishedRun) IsGoTest() bool { return r.Result.Backend == testrun.Backend }
