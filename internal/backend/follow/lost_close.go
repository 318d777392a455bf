package follow

import (
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/realverdict"
	"lockstep/trace"
)

// findLostClose returns the first lost close among a number of events as a difference, or nil. The client library stays simulated,
// so a verdict must not vouch for what follows.
func findLostClose(t *trace.Trace, events int) *realverdict.Difference {
	point := history.FindLostClose(t, events)
	if point == nil {
		return nil
	}
	return &realverdict.Difference{Kind: realverdict.LostClose, Event: point.Event, Client: point.Client}
}
