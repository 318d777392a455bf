package scenarios

import "errors"

// A mode is the set of ways in which a runner may depart from its script. The zero value follows the script as written.
// Each move adds to the set, and only [scriptRunner.dropScript] removes from it. Links replay their moves, so the mode
// of a released kind of move must not change.
type mode uint8

const (
	// lenient makes a step that is not possible wait, and skips it if the run ends first. See run_lenient.go.
	lenient mode = 1 << iota
	// silent omits narration and questions, which describe another run.
	silent
	// adapting releases holders that the script did not foresee. See run_lasting.go.
	adapting
	// faulted means that the user has injected a fault that the script must not undo.
	faulted
	// completing lets clients finish their jobs after the script ends. See run_completion.go.
	completing
	// settling releases a new holder only once no message is in flight.
	settling
	// driven means that the user's moves have replaced the script. See run_driven.go.
	driven
)

// modeAfter holds the modes that each kind of move adds.
var modeAfter = map[MoveKind]mode{
	ActMove:           lenient | silent | faulted | driven,
	DrivingFaultMove:  lenient | silent | faulted | driven,
	FaultMove:         lenient | silent,
	LastingFaultMove:  lenient | silent | faulted | adapting,
	SettlingFaultMove: lenient | silent | faulted | adapting | settling,
	PickMove:          lenient,
	EditMove:          lenient | silent,
	CompleteMove:      lenient | silent | completing,
	AdaptMove:         lenient | silent | completing | adapting,
}

var errNeedsSimulator = errors.New("only a simulated run can depart from its script")

// enter adds modes to the runner's set. Each of them tests steps before it performs them, which only the simulator allows.
// Code that runs in any mode but the zero value may therefore use r.simulation.
func (r *scriptRunner) enter(modes mode) error {
	if r.simulation == nil {
		return errNeedsSimulator
	}
	r.mode |= modes
	return nil
}

// has reports whether m includes any of the given modes.
func (m mode) has(modes mode) bool { return m&modes != 0 }
