package svg

import (
	"slices"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func TestNoEdgeHidesAnother(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		checkEdgesApart(t, lesson)
	}
}

// checkEdgesApart fails if edges of different kinds share a segment.
func checkEdgesApart(t *testing.T, lesson string) {
	kinds := []string{"owns", "watches", "polls", "suspended", "notifies"}
	for step, s := range scenes(t, lesson) {
		for _, width := range widths {
			drawn := map[[2]point]int{}
			for _, shape := range Draw(s, width).Shapes {
				kind := slices.IndexFunc(kinds, func(kind string) bool { return hasClass(shape, kind) })
				if kind < 0 {
					continue
				}
				for _, ends := range segments(Picture{Shapes: []Element{shape}}) {
					if other, ok := drawn[ends]; ok && other != kind {
						t.Errorf("%s, step %d, width %d: %v hides a line of the kind %q", lesson, step+1, width, shape.Attrs["data-key"], kinds[other])
					}
					drawn[ends] = kind
					drawn[[2]point{ends[1], ends[0]}] = kind
				}
			}
		}
	}
}
