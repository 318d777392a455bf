package export

import (
	"fmt"

	"lockstep/scenarios"
)

// CheckStep returns an error unless a run has the step that [SVG] is to draw.
func CheckStep(rec *scenarios.Recording, step int) error {
	last := len(rec.Steps())
	if step >= 0 && step <= last {
		return nil
	}
	return fmt.Errorf("--to %d: %s has steps 1 to %d", step, rec.Plan.Scenario.Name(), last)
}

// CheckRange returns an error unless a run has the steps that [Mermaid] is to draw. A bound of 0 was not given.
func CheckRange(rec *scenarios.Recording, from, to int) error {
	last := len(rec.Steps())
	switch {
	case to > 0 && from > to: // no run has such a range
		return fmt.Errorf("--from %d --to %d: steps must be between 1 and %d, and --from must not exceed --to", from, to, last)
	case to >= 0 && from > last:
		return fmt.Errorf("--from %d: %s has steps 1 to %d", from, rec.Plan.Scenario.Name(), last)
	}
	return CheckStep(rec, to)
}
