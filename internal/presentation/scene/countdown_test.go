package scene_test

import (
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
)

func TestCountdownOnlyIfTheExpiryFreesTheLock(t *testing.T) {
	for lesson, want := range map[string]bool{"crash-ephemeral": true, "crash-persistent": false} {
		rec := uitest.Record(t, lesson)
		layout, c := scene.NewLayout(rec.Trace), rec.Trace.Cursor()
		countsDown := false
		for _, step := range rec.Steps() {
			c.Seek(step.End)
			if timer := layout.At(c, step.From).Clients[0].Session; timer != nil && timer.Draining {
				countsDown = true
			}
		}
		if countsDown != want {
			t.Errorf("%s: c1 has a countdown: %t, want %t", lesson, countsDown, want)
		}
	}
}
