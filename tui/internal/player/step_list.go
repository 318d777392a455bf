package player

import (
	"sort"

	"lockstep/scenarios"
)

// stepList holds the steps of a run, at which the arrow keys stop. See [scenarios.Recording.Steps].
type stepList []scenarios.Step

// count returns the number of steps.
func (s stepList) count() int { return len(s) }

// at returns step i, clamping i to the valid range.
func (s stepList) at(i int) scenarios.Step { return s[max(0, min(i, len(s)-1))] }

// start returns the number of events up to the end of the first step.
func (s stepList) start() int { return s[0].End }

// end returns the number of events up to the end of the last step.
func (s stepList) end() int { return s[len(s)-1].End }

// indexOf returns the index of the first step that ends at or after n events, or of the last step if there is none.
func (s stepList) indexOf(n int) int {
	return min(sort.Search(len(s), func(i int) bool { return s[i].End >= n }), len(s)-1)
}
