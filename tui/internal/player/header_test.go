package player

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// titleOf returns the part of the header before its label of the backend.
func titleOf(d *driver) string {
	h := d.m.headerLine()
	title, _, _ := strings.Cut(uitest.Plain(h.view()), " "+strings.TrimSpace(uitest.Plain(h.backendLabel(true))))
	return strings.TrimSpace(title)
}

func expectConstantTitle(t *testing.T, d *driver) {
	t.Helper()
	_, steps := d.m.Step()
	for _, w := range []int{60, 80, 100, 140} {
		d.m.SetSize(w, 24)
		d.m.GoToStep(1)
		first := titleOf(d)
		for step := 2; step <= steps; step++ {
			d.m.GoToStep(step)
			if got := titleOf(d); got != first {
				t.Errorf("at %d columns, the title changes from %q to %q in step %d", w, first, got, step)
			}
		}
	}
}

func TestTitleIsTheSameInEveryStep(t *testing.T) {
	tier.Slow(t)
	for _, language := range i18n.Languages() {
		restore := i18n.Use(language)
		for _, name := range uitest.SampleLessons(t) {
			expectConstantTitle(t, openLesson(t, name, Options{NoQuiz: true}))
		}
		restore()
	}
}

func TestCourseTitleKeepsItsPlace(t *testing.T) {
	for _, it := range course.Items() {
		if it.Kind != course.Watch {
			continue
		}
		d := openLesson(t, it.Name, Options{NoQuiz: true, Item: it})
		expectConstantTitle(t, d)
		d.m.SetSize(80, 24)
		if got := titleOf(d); len(it.Set) == 0 && !strings.Contains(got, it.PlaceInChapter()) {
			t.Errorf("the title %q lacks the place of %s", got, it.ID())
		}
	}
}

// stepRange matches the position in a header, which is one step or a range.
var stepRange = regexp.MustCompile(`(?:(\d+)–)?(\d+)/\d+ *$`)

func TestPositionSkipsNoStep(t *testing.T) {
	ranges := 0
	for _, name := range fixture.RealTraceNames(t) {
		d := openRecording(t, fixture.OpenRealTrace(t, name), Options{NoQuiz: true})
		d.m.SetSize(80, 24)
		_, steps := d.m.Step()
		for shown := 0; shown < steps; d.press("right") {
			header := uitest.Plain(d.m.headerLine().view())
			match := stepRange.FindStringSubmatch(header)
			if match == nil || cmp.Or(match[1], match[2]) != strconv.Itoa(shown+1) {
				t.Fatalf("%s: after step %d, the header is %q", name, shown, header)
			}
			if match[1] != "" {
				ranges++
			}
			shown, _ = d.m.Step()
		}
		if len(d.m.Recording().Plan.Overrides()) == 0 { // their labels move with the position
			expectConstantTitle(t, d)
		}
	}
	if ranges == 0 {
		t.Error("no screen covers several steps")
	}
}
