package scenarios

import (
	"slices"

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

// Captured reports whether the run has neither a script nor a recipe. It is of real clients (see [FromCapture]), or of a Go test.
func (r *FinishedRun) Captured() bool { return r.Result.Backend == captureBackendName || r.IsGoTest() }

// IsGoTest reports whether a test of package locktest has saved the run.
func (r *FinishedRun) IsGoTest() bool { return r.Result.Backend == testrun.Backend }

// IsShell reports whether the run consists of typed commands; see [Shell].
func (r *FinishedRun) IsShell() bool { return r.Plan.Scenario.isShell }

// Edited reports whether the user has replaced the scenario's lock code.
func (r *FinishedRun) Edited() bool {
	return !r.Plan.forChecker && (r.Plan.Scenario.editedLock != "" || slices.ContainsFunc(r.Moves, Move.isEditMarker))
}

// Driven reports whether the user has taken over from the script. See [Move.Drives].
func (r *FinishedRun) Driven() bool { return slices.ContainsFunc(r.Moves, Move.Drives) }

// PlayedOut reports whether the user's last fault or act is the move of [Recording.FinishMove]. A repetition on the real
// clock is never played out, because the simulator chose its releases and recoveries.
func (r *FinishedRun) PlayedOut() bool {
	if r.isTimed() {
		return false
	}
	for _, m := range slices.Backward(r.Moves) {
		if m.IsFault() || m.Kind == ActMove {
			return m.finishes()
		}
	}
	return false
}

// isTimed reports whether the run comes from [Recording.Repeated]. It then ends when the simulated run did, which does not show
// that nothing more would happen.
func (r *FinishedRun) isTimed() bool { return r.Result != nil && r.Result.Verdict.IsTimed() }
