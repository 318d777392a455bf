package tracelaws

import (
	"fmt"

	"lockstep/trace"
)

// timeRule checks [TimeNeverDecreases]. A run has one clock, which no fault moves, and views subtract the times of events.
type timeRule struct{ latest trace.Time }

func (r *timeRule) check(s *step) error {
	if s.At < r.latest {
		return fmt.Errorf("the previous event is at %v", r.latest)
	}
	r.latest = s.At
	return nil
}
