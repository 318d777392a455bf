package findings

import (
	"time"

	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A recipe that reads a clock may store its lease as a timestamp in a znode, key or row. Such a lease ends without an event,
// so the judge leaves undecided what its end could explain or change. Package status cannot apply these rules, because it
// sees only the trace, and not the recipe.

// minLease is the shortest time after which a recipe is assumed to regard a holder's timestamp as expired.
const minLease = time.Second

// mayHaveOutlivedStoredLease reports whether an acquisition is old enough at an event for its stored lease to have ended.
func (j *judge) mayHaveOutlivedStoredLease(a *traceindex.Attempt, event int) bool {
	age := j.history().Event(event).At.Sub(j.history().Event(a.Start).At)
	return j.ReadsClock && a.End < event && age >= minLease
}

// mayTakeOverStoredLease reports whether a waiter would notice the end of a stored lease. No notification announces that, so
// it has to poll.
func (j *judge) mayTakeOverStoredLease(v *view.View, waiter trace.Node) bool {
	return j.ReadsClock && v.Wait(waiter).Way == view.Polls
}

// mayHaveStoredLease reports whether a claim may end although the server would keep it.
func (j *judge) mayHaveStoredLease(c view.Claim) bool { return j.ReadsClock && !hasServerLease(c) }

func hasServerLease(c view.Claim) bool { return c.Leased && c.Ends != trace.Forever }
