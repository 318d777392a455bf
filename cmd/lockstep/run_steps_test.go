package main

import (
	"strings"
	"testing"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// Both formats can draw each step of each edition of each lesson.
func TestEveryStepIsDrawn(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, name := range scenarios.Names() {
		for edition := 1; edition <= scenarios.LatestEdition(name); edition++ {
			rec := uitest.RecordEdition(t, name, edition)
			for step := 1; step <= len(rec.Steps()); step++ {
				var picture, diagram strings.Builder
				if err := export.SVG(&picture, step, rec); err != nil || !strings.Contains(picture.String(), `class="client`) {
					t.Errorf("%s, edition %d, step %d: got a picture without clients, and the error %v", name, edition, step, err)
				}
				if err := export.Mermaid(&diagram, rec, step, step); err != nil || !strings.Contains(diagram.String(), "participant") {
					t.Errorf("%s, edition %d, step %d: got a diagram without participants, and the error %v", name, edition, step, err)
				}
			}
		}
	}
}
