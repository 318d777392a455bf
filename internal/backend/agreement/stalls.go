package agreement

import (
	"context"
	"fmt"
	"maps"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/realzk"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// A measuredBackend can tell how much time its run loses to the machine.
type measuredBackend interface {
	MeasureDelays() func() live.Delays
}

// An InconclusiveError reports that every run on real servers differed or failed, but stalled for long enough to explain it.
type InconclusiveError struct {
	Attempts int
	Stalled  time.Duration // in the last attempt
	Last     error         // the first difference of the last attempt, or its failure
}

func (e *InconclusiveError) Error() string {
	return fmt.Sprintf("stalls may explain the outcome of all %d runs on real servers. The last stalled for %s: %v",
		e.Attempts, formatSeconds(e.Stalled), e.Last)
}

func (e *InconclusiveError) Unwrap() error { return e.Last }

// mayChangeCourse reports whether stalls of the given total length may change what happens in a run, and not only when.
// They can end a session or a lease, or reorder a race. A scenario has to withstand only the usual slack.
func mayChangeCourse(stalled time.Duration) bool { return stalled > realzk.UsualSlack }

// isExplainedBy reports whether the runs differ, and stalls of the given total length may be the only cause.
func (r *Report) isExplainedBy(stalled time.Duration) bool {
	var excess time.Duration
	for _, row := range r.Rows {
		switch {
		case row.OK:
		case row.excess > 0:
			excess = max(excess, row.excess)
		case row.Sim != row.Real: // the runs took different courses, so their times are not comparable
			return mayChangeCourse(stalled)
		}
	}
	return excess > 0 && excess <= stalled
}

// A slowSimulation takes as long to inject each fault as a run on real servers did.
type slowSimulation struct {
	*scenarios.Simulation
	ctx       context.Context
	remaining map[fault.Fault][]time.Duration
}

func (s slowSimulation) Inject(f fault.Fault) error {
	if times := s.remaining[f]; len(times) > 0 {
		s.remaining[f] = times[1:]
		if times[0] > 0 {
			if err := s.RunFor(s.ctx, times[0]); err != nil {
				return err
			}
		}
	}
	return s.Simulation.Inject(f)
}

// compareWithSlowFaults compares a real run with a simulation whose faults take as long to inject. A machine that is
// slow to restart a server is slow in every attempt, so repeating the real run would decide nothing. The result is nil
// unless the runs agree.
func compareWithSlowFaults(ctx context.Context, p *scenarios.Plan, seed uint64, real Side, delays live.Delays) *Report {
	var total time.Duration
	for _, times := range delays.Faults {
		for _, took := range times {
			total += took
		}
	}
	if total == 0 {
		return nil
	}
	b, err := scenarios.Simulate(p.Setup(seed, true))
	if err != nil {
		return nil
	}
	sim, _, err := runSide(ctx, p, seed, slowSimulation{b, ctx, maps.Clone(delays.Faults)})
	if err != nil {
		return nil
	}
	report := Compare(p, sim, real)
	if !report.OK() {
		return nil
	}
	report.faultTime = total
	return report
}
