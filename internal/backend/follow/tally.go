package follow

import (
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend/ordered"
	"lockstep/trace"
)

// tally returns a verdict with the counts of a real trace.
func tally(t *trace.Trace) *realverdict.Verdict {
	v := &realverdict.Verdict{}
	c := t.Cursor()
	for n := range t.Len() {
		switch e := c.At(n); {
		case e.Kind == trace.Send && e.Msg.Class == trace.Reply:
			v.Replies++
			v.ReadsRoot = v.ReadsRoot || readsRoot(&e.Msg)
		case e.Kind == trace.Send && e.Msg.Class == trace.Notice:
			v.Events++
		case e.Kind == trace.Send && e.Msg.Class == trace.Accessed:
			v.SimulatedAccount = true
		case e.Kind == trace.Expired:
			v.Expiries++
		case ordered.IsServerFault(t, &e):
			v.ServerFaults++
		}
	}
	return v
}
