package scenarios

import (
	"context"
	"fmt"

	"lockstep/internal/record/tracefile"
)

// checkInterval is the number of steps between two checks of the limits.
const checkInterval = 4096

// maxEvents limits a run that stores its events. More would exhaust memory and would not fit in a trace file. It is a
// variable so that tests can lower it.
var maxEvents = tracefile.MaxEvents

// limits stops a run that is canceled, has too many events or is in an infinite loop.
type limits struct {
	runner    *scriptRunner
	progress  []func(events int) // called at each check
	stepsLeft int                // before the next check
	runaway   runawaySearch
}

// check counts a step, and checks the limits if that is due. An exceeded limit is a [*stoppedError].
func (l *limits) check(ctx context.Context) error {
	if l.stepsLeft > 0 {
		l.stepsLeft--
		return nil
	}
	l.stepsLeft = checkInterval - 1
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := l.checkEvents(); err != nil {
		return &stoppedError{err}
	}
	return l.checkRunaway(ctx)
}

func (l *limits) reportProgress() {
	for _, report := range l.progress {
		if report != nil {
			report(l.runner.backend.Trace().Len())
		}
	}
}

// checkEvents reports progress, and returns an error if the trace stores more than maxEvents events.
func (l *limits) checkEvents() error {
	l.reportProgress()
	if t := l.runner.backend.Trace(); !t.Kept() || t.Len() <= maxEvents {
		return nil
	}
	advice := "use smaller parameters"
	if !l.runner.plan.hasParts() { // parts need their events
		advice += ", or use lockstep run --quiet to count events without storing them"
	}
	return fmt.Errorf("the run has more than %g million events, too many to keep; %s", float64(maxEvents)/1e6, advice)
}
