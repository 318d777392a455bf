package confirm

import (
	"lockstep/internal/backend/timed"
	"lockstep/scenarios"
)

// An Offer decides whether a screen names the key that confirms a run. That takes a pass over the trace, so it remembers its
// latest answer. The zero value is ready to use.
type Offer struct {
	run        *scenarios.Recording
	isPossible bool
}

// Applies reports whether real servers can repeat a run, which may be nil.
func (o *Offer) Applies(run *scenarios.Recording) bool {
	if run != o.run {
		o.run = run
		o.isPossible = run != nil && timed.Check(run) == nil
	}
	return o.isPossible
}

// Label returns the label of the key that confirms a run.
func Label(run *scenarios.Recording) string {
	return messages.T("offer", "service", timed.Product(run))
}

// ShortLabel is like [Label], for a key bar.
func ShortLabel(run *scenarios.Recording) string {
	return messages.T("offer.short", "service", timed.Product(run))
}
