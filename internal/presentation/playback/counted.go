package playback

import (
	"sort"

	"lockstep/scenarios"
)

// CountedBefore returns the number of events that earlier steps have shown, if a screen starts at the event numbered from. The
// screen is the first to count the later ones. Those include the events before the first step, and the retries between two steps.
func CountedBefore(rec *scenarios.Recording, from int) int {
	stops := rec.Stops()
	earlier := sort.Search(len(stops), func(i int) bool { return stops[i].N > from })
	if earlier == 0 {
		return 0
	}
	return stops[earlier-1].N
}
