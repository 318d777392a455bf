package stored

import (
	"fmt"
	"testing"

	"lockstep/scenarios"
)

// A run keeps the leases that ended during Lockstep's own wait, whether it is stored as a trace file or as a link.
func TestReleasedOverholds(t *testing.T) {
	t.Parallel()
	hasOverhold := func(r *scenarios.Recording) bool { return len(r.Findings().Overholds) > 0 }
	list := func(dir string) (inputs []string) {
		for _, name := range storedTraces(t, dir, hasOverhold) {
			inputs = append(inputs, name, must(openStored(t, dir, name).Link(0))(t))
		}
		return inputs
	}
	checkTables(t, "overholds.tsv", list, func(t *testing.T, dir, input string) string {
		if !scenarios.IsLink(input) {
			return describeOverholds(openStored(t, dir, input))
		}
		r, _ := openLink(t, input)
		return describeOverholds(r)
	})
}

func describeOverholds(r *scenarios.Recording) string {
	report := r.Findings()
	return fmt.Sprintf("overholds=%+v causes-overlap=%v %s", report.Overholds, report.OverlapCause != nil, describeEnding(r))
}
