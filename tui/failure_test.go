package tui

import (
	"context"
	"errors"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/scenarios"
	"lockstep/tui/internal/coursemap"
	"lockstep/tui/internal/loading"
)

// failToLoad opens a loading screen on top of the course, and ends its recording with err.
func failToLoad(t *testing.T, err error) *driver {
	d := startCourse(t, Options{})
	d.App.Update(coursemap.StepThroughQueue) // the command that records is not run
	d.send(loading.Done{Of: d.top().(*loading.Model), Err: err})
	if d.quit || !isActive[*coursemap.Model](d.App) {
		t.Fatalf("the app has not returned to the course: %s", d.text())
	}
	return d
}

func TestFailedRecordingIsReported(t *testing.T) {
	failToLoad(t, errors.New("too many events")).expectText("Cannot run the scenario: too many events")
	if text := failToLoad(t, context.Canceled).text(); strings.Contains(text, "Cannot") {
		t.Errorf("a canceled recording is reported as a failure: %s", text)
	}
}

// Each scenario is valid with its defaults and with any one changed value, but not with n=2 and late=true together.
func TestImpossibleRelatedRunIsReported(t *testing.T) {
	const scenario = `title: Related runs
chapter: Tests
goal: Report errors.
params:
  n: {default: 3, min: 2, max: 3}
  late: {default: false}
lock: queue
processes: = n
script:
  - start: c1
  - if: = late
    do: [start: c3]
`
	for _, test := range []struct{ related, key, want string }{
		{"beside: late", "c", "Cannot run the scenario"},
		{"card: {term: a, means: b, try: {late: true}}", "end", "Cannot run the suggested late=true"},
		{"card: {term: a, means: b, next: {late: true}}", "end", "Cannot run the suggested late=true"},
	} {
		s, err := scenarios.Parse("related.yaml", []byte(scenario+test.related))
		if err != nil {
			t.Fatal(err)
		}
		plan, err := s.Bind(map[string]string{"n": "2"})
		if err != nil {
			t.Fatal(err)
		}
		d := &driver{T: t, App: Play(t.Context(), plan, "", Options{NoQuiz: true})}
		d.runCmd(d.Init())
		d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
		d.press(test.key, test.want)
		d.expectText("c3")
	}
}
