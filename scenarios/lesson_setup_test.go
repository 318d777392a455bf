package scenarios

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
)

// setupLessons lists the lessons whose session timeout and number of servers the user can change.
var setupLessons = []string{"queue", "herd", "children", "crash-persistent", "crash-ephemeral", "session-expiry"}

func TestLessonsHoldInEverySetup(t *testing.T) {
	tier.Slow(t)
	for _, name := range setupLessons {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, err := Lesson(name)
			if err != nil {
				t.Fatal(err)
			}
			for _, clients := range clientCounts(t, s) {
				// The timeout and the servers must not change what the lesson says or what the right answer is.
				usual := recordScenario(t, s, clients)
				for _, values := range tier.Sample(t, 2, setups(t, s, clients), fmt.Sprint(name, clients)) {
					checkSetup(t, recordScenario(t, s, values), usual)
				}
			}
		})
	}
}

func paramNamed(t *testing.T, s *Scenario, name string) Param {
	t.Helper()
	i := slices.IndexFunc(s.Params, func(p Param) bool { return p.Name == name })
	if i < 0 {
		t.Fatalf("%s has no parameter %s", s.Name(), name)
	}
	return s.Params[i]
}

// clientCounts returns parameter values that select the fewest clients, a few and many.
func clientCounts(t *testing.T, s *Scenario) []map[string]string {
	if !s.HasClientCount() {
		return []map[string]string{nil}
	}
	fewest := expression.Format(paramNamed(t, s, "n").Min)
	return []map[string]string{{"n": fewest}, {"n": "3"}, nil, {"n": "50"}}
}

// setups combines the given number of clients with one and three servers, and with timeouts across the allowed range.
func setups(t *testing.T, s *Scenario, clients map[string]string) (all []map[string]string) {
	timeout := paramNamed(t, s, "timeout")
	timeouts := []string{"2s", "4s", "5999ms", "30s", "40s", "41s"} // a server grants from 4s to 40s
	for _, v := range []any{timeout.Min, timeout.Default, timeout.Max} {
		timeouts = append(timeouts, expression.Format(v))
	}
	for _, servers := range []string{"1", "3"} {
		for _, timeout := range timeouts {
			values := map[string]string{"servers": servers, "timeout": timeout}
			maps.Copy(values, clients)
			all = append(all, values)
		}
	}
	return all
}

// checkSetup compares a run with the usual one, which has the same clients but the default servers and timeout.
func checkSetup(t *testing.T, rec, usual *Recording) {
	t.Helper()
	setup := rec.Plan.Values()
	if rec.Stopped != nil {
		t.Errorf("%v: stopped: %v", setup, rec.Stopped)
		return
	}
	servers := 0
	for _, n := range rec.Trace.Nodes {
		if n.Serves() {
			servers++
		}
	}
	if servers != rec.Plan.Params["servers"] {
		t.Errorf("%v: the run has %d servers", setup, servers)
	}
	requested := rec.Plan.Params["timeout"].(time.Duration)
	if got, want := rec.Result.timing.Timeout, min(max(requested, 4*time.Second), 40*time.Second); got != want {
		t.Errorf("%v: the session timeout is %v, want %v", setup, got, want)
	}
	for _, e := range rec.Result.Expectations {
		if !e.OK {
			t.Errorf("%v: %s: got %v", setup, e.Text, e.Got)
		}
	}
	if got, want := narrationShown(rec), narrationShown(usual); !slices.Equal(got, want) {
		t.Errorf("%v: narration shown = %v, want %v", setup, got, want)
	}
	if len(rec.Plan.Processes) >= 3 && slices.Contains(narrationShown(rec), false) {
		t.Errorf("%v: narration is withdrawn: %v", setup, narrationShown(rec))
	}
	for i, q := range rec.Questions {
		if want := usual.Questions[i].Answer; q.Answer != want {
			t.Errorf("%v: the answer to %q is %v, want %v", setup, q.Ask, q.Answer, want)
		}
	}
	if got, want := rec.Plan.Card.Describes(rec.Result), usual.Plan.Card.Describes(usual.Result); got != want {
		t.Errorf("%v: the card is shown: %v, want %v", setup, got, want)
	}
	if warnings := rec.Plan.Warnings(); len(warnings) > 0 {
		t.Errorf("%v: warnings: %v", setup, warnings)
	}
}

// narrationShown reports for each text and question of the script whether it is shown rather than withdrawn.
func narrationShown(rec *Recording) (shown []bool) {
	c := rec.Trace.Cursor()
	for i := range rec.Trace.Len() {
		if c.At(i).Kind == trace.Say {
			shown = append(shown, !rec.Trace.Withdrawn(i))
		}
	}
	return shown
}

// A lesson's number of servers is for ZooKeeper. It must not override the default of another service, such as the five
// masters of Redlock.
func TestLessonSetupDoesNotReachOtherServices(t *testing.T) {
	redlock, _, err := Scaffold("redlock", "mine.star")
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range setupLessons {
		s, err := Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		_, err = mustBind(t, s, nil).WithScript("mine.star", redlock)
		if want := "but this run uses ZooKeeper"; err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s with Redlock: error = %v, want %q", name, err, want)
		}
	}
}
