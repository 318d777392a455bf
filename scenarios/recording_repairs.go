package scenarios

import (
	"lockstep/internal/analysis/findings"
	"lockstep/trace"
)

// adoptRepairs finds in a real run the actions with which Lockstep ended faults in the simulated one, so that they do not pass
// for the user's. eventOf converts the position of an action to the real trace.
func (r *Recording) adoptRepairs(simulated *Recording, eventOf func(int) int) {
	original, repeated := simulated.Trace.Cursor(), r.Trace.Cursor()
	for _, stall := range simulated.Findings().Stalls {
		if stall.Client != "" {
			continue
		}
		n := eventOf(stall.Event)
		for n < r.Trace.Len() && repeated.At(n).Kind != trace.Fault { // a real server takes time to start
			n++
		}
		if n < r.Trace.Len() && repeated.At(n).Fault == original.At(stall.Event).Fault {
			r.Result.ending.Stalls = append(r.Result.ending.Stalls, findings.Stall{Event: n})
		}
	}
}
