package export

import (
	"cmp"
	"fmt"

	"lockstep/scenarios"
)

// A MissingStepError reports that a run ends before the step to draw.
type MissingStepError struct {
	error
	Steps int // that the run has
}

// CheckStep returns an error unless [SVG] can draw the given step of a run.
func CheckStep(rec *scenarios.Recording, step int) error {
	last := len(rec.Stops())
	if step >= 0 && step <= last {
		return nil
	}
	err := fmt.Errorf("--to %d: %s has steps 1 to %d", step, rec.Plan.Scenario.Name(), last)
	if step < 0 {
		return err
	}
	return &MissingStepError{err, last}
}

// CheckRange returns an error unless [Mermaid] can draw the given steps of a run.
func CheckRange(rec *scenarios.Recording, from, to int) error {
	last := len(rec.Stops())
	from = max(from, 1)
	isReversed := to != 0 && from > to // no run has such a range
	if !isReversed && max(from, to) <= last {
		return nil
	}
	err := fmt.Errorf("--from %d --to %d: steps must be between 1 and %d, and --from must not exceed --to", from, cmp.Or(to, last), last)
	if isReversed {
		return err
	}
	return &MissingStepError{err, last}
}
