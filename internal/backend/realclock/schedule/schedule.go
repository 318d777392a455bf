// Package schedule describes what the script and the user did in a simulated run, and when. Package scenarios writes a schedule,
// and package realclock repeats it.
package schedule

import (
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A Kind selects the method of a backend that performs an [Action].
type Kind uint8

const (
	Start  Kind = iota // start Client
	Order              // send Order to Client
	Inject             // inject Fault
	End                // do nothing; the last action of every schedule
)

// An Action is one intervention in a run. Its targets are names, never selectors.
type Action struct {
	Kind   Kind
	Client string
	Order  string
	Fault  fault.Fault

	Event     int        // number of simulated events before the action
	At        trace.Time // on the simulated clock
	IsSettled bool       // the simulation had settled before the action
}

// String returns the action in the syntax of a move, such as "go on c1", or "" for the end.
//
//i18n:ignore the syntax of a move
func (a Action) String() string {
	switch a.Kind {
	case Start:
		return "start " + a.Client
	case Order:
		return a.Order + " " + a.Client
	case Inject:
		return a.Fault.String()
	}
	return ""
}
