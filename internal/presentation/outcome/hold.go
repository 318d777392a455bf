package outcome

import (
	"slices"
	"time"

	"lockstep/trace"
)

// TypicalHold returns the median time from an acquisition to its release, or 0 if no client has released a lock. The mean would
// mislead, because a lesson's first holder keeps the lock until all other clients have arrived.
func TypicalHold(s *trace.Summary) time.Duration {
	var holds []time.Duration
	acquiredAt := map[trace.Node]trace.Time{}
	for _, l := range s.Landmarks {
		since, isHolder := acquiredAt[l.Node]
		switch {
		case l.Mark == trace.AcquiredMark:
			acquiredAt[l.Node] = l.At
		case l.Mark == trace.ReleasedMark && isHolder:
			holds = append(holds, l.At.Sub(since))
			delete(acquiredAt, l.Node)
		}
	}
	if len(holds) == 0 {
		return 0
	}
	slices.Sort(holds)
	return holds[(len(holds)-1)/2]
}
