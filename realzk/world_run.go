package realzk

import (
	"context"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// The embedded driver has these methods too. They are declared here because documentation omits the methods of an
// unexported field from another package.

// Start connects the named client. Its program starts with the first attempt to connect.
func (w *World) Start(process string) error { return w.driver.Start(process) }

// RunFor lets the clients run for a duration of real time. If a program panics, all clients stop, and RunFor returns the
// panic with its stack. A program that is still blocked is not an error.
func (w *World) RunFor(ctx context.Context, duration time.Duration) error {
	return w.driver.RunFor(ctx, duration)
}

// Inject injects or clears a fault now. Before a server crashes, it brings the reports up to date, because no server lists its
// znodes during an election.
func (w *World) Inject(f fault.Fault) error {
	if w.cfg.Ask && f.Kind == fault.Crash && w.rt.Server(f.Node) != nil {
		w.pollOutdated()
	}
	return w.driver.Inject(f)
}

// Trace returns the events that were recorded up to the driver's last call.
func (w *World) Trace() *trace.Trace { return w.driver.Trace() }
