package confirm

import (
	"context"

	"lockstep/internal/backend/realclock"
	"lockstep/scenarios"
)

// restrictedServers are [Servers] that refuse some runs which others could repeat, as an existing ensemble does a server fault.
type restrictedServers interface {
	Check(context.Context, *scenarios.Recording) error
}

// check returns the reason why the servers cannot repeat a run, or nil. If servers is nil, any real servers will do.
func check(ctx context.Context, servers Servers, run *scenarios.Recording) error {
	if err := realclock.Check(run); err != nil {
		return err
	}
	if restricted, ok := servers.(restrictedServers); ok {
		return restricted.Check(ctx, run)
	}
	return nil
}

// An Offer decides whether a screen names the key that confirms a run. That takes a pass over the trace, so it remembers its
// latest answer. The zero value is ready to use.
type Offer struct {
	run        *scenarios.Recording
	isPossible bool
}

// Applies reports whether temporary servers can repeat a run, which may be nil.
func (o *Offer) Applies(run *scenarios.Recording) bool {
	return o.AppliesOn(context.Background(), nil, run)
}

// AppliesOn is like [Offer.Applies] for particular servers, which must be the same in every call.
func (o *Offer) AppliesOn(ctx context.Context, servers Servers, run *scenarios.Recording) bool {
	if run != o.run {
		o.run = run
		o.isPossible = run != nil && check(ctx, servers, run) == nil
	}
	return o.isPossible
}

// Label returns the label of the key that confirms a run.
func Label(run *scenarios.Recording) string {
	return messages.T("offer", "service", realclock.Product(run))
}

// ShortLabel is like [Label], for a key bar.
func ShortLabel(run *scenarios.Recording) string {
	return messages.T("offer.short", "service", realclock.Product(run))
}
