package scene

import (
	"testing"

	"lockstep/trace"
)

// In a busy loop, no message travels with another.
func TestGatherTakesLinearTime(t *testing.T) {
	hops := make([]Hop, 2000)
	for i := range hops {
		hops[i] = Hop{Fate: Delivered, sent: 2 * i, Event: 2*i + 1, start: trace.Time(i), end: trace.Time(i + 1)}
	}
	comparisons := 0
	waves := gather(hops, func(h, first *Hop) bool {
		comparisons++
		return h.travelsWith(first)
	})
	if len(waves) != len(hops) || comparisons > maxOpenWaves*len(hops) {
		t.Errorf("%d hops made %d waves in %d comparisons", len(hops), len(waves), comparisons)
	}
}
