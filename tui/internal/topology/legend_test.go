package topology_test

import (
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/topology"
)

func TestLegendSuitsWires(t *testing.T) {
	for lesson, want := range map[string]string{
		"crash-persistent": "┃ claims  ┆ waits for  ▼ notifies",
		"discovery":        "┃ owns  ┆ watches  ▼ notifies",
	} {
		rec := uitest.Record(t, lesson)
		layout, cursor := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
		var scenes []*scene.Scene
		for _, step := range rec.Steps() {
			cursor.Seek(step.End)
			scenes = append(scenes, layout.At(cursor, step.From))
		}
		if got := topology.Legend(scenes...)[0]; got != want {
			t.Errorf("%s: legend = %q, want %q", lesson, got, want)
		}
	}
}
