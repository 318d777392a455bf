package svg

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
)

// The summary of a page has one of these pictures beside the bars.
func TestPictureStatesOnlyTheWholeCost(t *testing.T) {
	for lesson, want := range map[string]string{
		"herd":  "Cost of the last release: 4 notifications, 8 requests",
		"queue": "Cost of the last release: 1 notification, 2 requests",
	} {
		rec := uitest.Record(t, lesson)
		layout, c := scene.NewLayout(rec.Trace).WithCost(), rec.Trace.Cursor()
		var costs []string
		for n := range releasecost.Releases(rec.Trace)[1] + 1 {
			c.Seek(n)
			for _, text := range texts(Draw(layout.At(c, n), Wide).Shapes) {
				if strings.HasPrefix(text, "Cost") {
					costs = append(costs, text)
				}
			}
		}
		if got := slices.Compact(costs); !slices.Equal(got, []string{want}) {
			t.Errorf("%s: got %q, want only %q", lesson, got, want)
		}
	}
}

func TestBarsOfAReleaseWaitForIt(t *testing.T) {
	rec := uitest.Record(t, "herd")
	draw := func(n int) Picture {
		c := rec.Trace.Cursor()
		c.Seek(n)
		s := scene.NewLayout(rec.Trace).WithCost().At(c, n)
		s.ShowRelease(s.Release)
		return Draw(s, Half)
	}
	releases := releasecost.Releases(rec.Trace)
	before, after := draw(releases[0]), draw(releases[1])
	if slices.Contains(texts(before.Shapes), "Requests") || !slices.Contains(texts(after.Shapes), "Requests") {
		t.Errorf("before the release: %q; after it: %q", texts(before.Shapes), texts(after.Shapes))
	}
	if before.Height != after.Height {
		t.Errorf("the height changes from %d to %d", before.Height, after.Height)
	}
}
