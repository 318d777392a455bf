package playback

import (
	"sort"

	"lockstep/scenarios"
)

// CountedBefore returns the number of events that earlier steps have shown, if a screen starts at the event numbered from. The
// screen is the first to count the later ones. Those include the events before the first step, and the retries between two steps.
func CountedBefore(rec *scenarios.Recording, from int) int {
	steps := rec.Steps()
	earlier := sort.Search(len(steps), func(i int) bool { return steps[i].N > from })
	if earlier == 0 {
		return 0
	}
	return steps[earlier-1].N
}
