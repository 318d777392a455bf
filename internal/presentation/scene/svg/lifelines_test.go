package svg

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

func hasClass(e Element, name string) bool {
	class, _ := e.Attrs["class"].(string)
	return slices.Contains(strings.Fields(class), name)
}

// filmWithLifelines returns the film of a lesson as if a question were always ahead.
func filmWithLifelines(t *testing.T, lesson string, width int) *Film {
	rec := uitest.Record(t, lesson)
	film, layout, c := NewFilm(width), scene.NewLayout(rec.Trace), rec.Trace.Cursor()
	lifelines := Lifelines{Run: lifeline.Of(rec), MayBeAsking: true}
	for _, step := range rec.Steps() {
		c.Seek(step.End)
		AddStep(Step{Scene: layout.At(c, step.From), Lead: trace.NoNode, Lifelines: lifelines}, c, film)
	}
	return film
}

// stripParts returns the elements of a frame's strip, without the shapes of the hidden class.
func stripParts(film *Film, frame int, hidden string) (parts []Element) {
	for _, i := range film.Frames[frame].Shapes {
		if shape := film.Shapes[i]; hasClass(shape, "lifeline") && !hasClass(shape, hidden) {
			parts = append(parts, shape.Children...)
		}
	}
	return parts
}

func TestLifelinesExplainAnExpiry(t *testing.T) {
	for _, width := range widths {
		parts := stripParts(filmWithLifelines(t, "crash-ephemeral", width), 2, "without-future")
		text := strings.Join(texts(parts), " ")
		for _, want := range []string{"c1", "c2", "timeout 6 s", "check", "expired at 10 s", "heartbeat"} {
			if !strings.Contains(text, want) {
				t.Errorf("at width %d, the strip lacks %q: %s", width, want, text)
			}
		}
		var hearts []int
		for _, e := range parts {
			if hasClass(e, "mark-keepalive") {
				hearts = append(hearts, strings.Count(e.Attrs["d"].(string), "M"))
			}
		}
		if want := []int{1, 1, 4}; len(hearts) < 3 || !slices.Equal(hearts[:3], want) {
			t.Errorf("at width %d, the legend, c1 and c2 have %v hearts, want %v", width, hearts, want)
		}
	}
}

func TestLifelinesCanHideTheFuture(t *testing.T) {
	isForecast := func(e Element) bool { return hasClass(e, "forecast") }
	for _, lesson := range []string{"crash-ephemeral", "session-expiry", "watchdog"} {
		film, forecasts := filmWithLifelines(t, lesson, Wide), false
		for frame := range film.Frames {
			forecasts = forecasts || slices.ContainsFunc(stripParts(film, frame, "without-future"), isForecast)
			if slices.ContainsFunc(stripParts(film, frame, "with-future"), isForecast) {
				t.Errorf("%s, step %d: a forecast cannot be hidden", lesson, frame+1)
			}
		}
		if !forecasts {
			t.Errorf("%s has no forecast", lesson)
		}
	}
}

func TestLifelinesCountOmittedRows(t *testing.T) {
	for width, want := range map[int]string{Narrow: "+2 more", Half: "+2 more", Wide: "+1 more"} {
		film := filmWithLifelines(t, "crash-ephemeral", width) // four clients
		if text := strings.Join(texts(stripParts(film, 1, "without-future")), " "); !strings.Contains(text, want) {
			t.Errorf("at width %d, the strip lacks %q: %s", width, want, text)
		}
		if text := film.Frames[1].Text; !strings.Contains(text, "not shown") {
			t.Errorf("at width %d, the description does not mention the omitted rows: %s", width, text)
		}
	}
	film := filmWithLifelines(t, "session-expiry", Wide) // three clients
	if text := strings.Join(texts(stripParts(film, 1, "without-future")), " "); strings.Contains(text, "more") {
		t.Errorf("a complete strip counts omitted rows: %s", text)
	}
}
