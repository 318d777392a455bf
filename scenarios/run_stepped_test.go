package scenarios

import (
	"bytes"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

func lessonPlans(t testing.TB) map[string]*Plan { return plansOf(t, Names()) }

// plansOf returns a plan for each of the lessons, and another named NAME-fixed for each with the parameter "fixed".
func plansOf(t testing.TB, lessons []string) map[string]*Plan {
	plans := map[string]*Plan{}
	for _, name := range lessons {
		plans[name] = lessonPlan(t, name, nil)
		if slices.ContainsFunc(plans[name].Scenario.Params, func(p Param) bool { return p.Name == "fixed" }) {
			plans[name+"-fixed"] = lessonPlan(t, name, map[string]string{"fixed": "true"})
		}
	}
	return plans
}

func startSteppedRun(t testing.TB, p *Plan) *steppedRun {
	t.Helper()
	stepped, err := newSteppedRun(p.Setup(1, true), p)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stepped.Close)
	return stepped
}

func takeSteps(t testing.TB, sr *steppedRun, limit int) int {
	t.Helper()
	for n := 0; ; n++ {
		if n == limit {
			return n
		}
		more, err := sr.turn(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if !more {
			return n
		}
	}
}

func traceJSON(t testing.TB, sr *steppedRun) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := trace.WriteJSON(&b, sr.Trace()); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

const allSteps = -1

// Stepping through a steppedRun produces the same run as Run.
func TestPlayMatchesRun(t *testing.T) {
	tier.Slow(t)
	for name, plan := range plansOf(t, sampleLessons(t)) {
		t.Run(name, func(t *testing.T) {
			stepped := startSteppedRun(t, plan)
			takeSteps(t, stepped, allSteps)
			world, want := mustSimulate(t, plan, 1)
			var b bytes.Buffer
			trace.WriteJSON(&b, world.Trace())
			if !bytes.Equal(traceJSON(t, stepped), b.Bytes()) {
				t.Error("the traces differ")
			}
			if got := stepped.Result(); fmt.Sprint(*got) != fmt.Sprint(*want) {
				t.Errorf("got %+v\nwant %+v", *got, *want)
			}
		})
	}
}

// Closing a steppedRun at any step leaves no goroutines behind.
func TestCloseLeaksNoGoroutines(t *testing.T) {
	before := runtime.NumGoroutine()
	for _, plan := range plansOf(t, sampleLessons(t)) {
		for _, at := range []int{0, 1, 7, 50, allSteps} {
			stepped, err := newSteppedRun(plan.Setup(1, true), plan)
			if err != nil {
				t.Fatal(err)
			}
			takeSteps(t, stepped, at)
			stepped.Close()
		}
	}
	if after := runtime.NumGoroutine(); after > before { // goroutines of earlier tests may exit meanwhile
		t.Errorf("%d goroutines before, %d after", before, after)
	}
}

// A cursor reaches the same state at each event, regardless of the direction from which it arrives.
func TestSeekToAnyEvent(t *testing.T) {
	tier.Slow(t)
	for name, plan := range plansOf(t, sampleLessons(t)) {
		t.Run(name, func(t *testing.T) {
			stepped := startSteppedRun(t, plan)
			takeSteps(t, stepped, allSteps)
			var states []string
			c := stepped.Trace().Cursor()
			for {
				states = append(states, fmt.Sprint(*c.State()))
				if _, ok := c.Next(); !ok {
					break
				}
			}
			rapid.Check(t, func(r *rapid.T) {
				n := rapid.IntRange(0, len(states)-1).Draw(r, "seek")
				c.Seek(n)
				for range rapid.IntRange(0, 100).Draw(r, "back") {
					c.Prev()
				}
				if got := fmt.Sprint(*c.State()); got != states[c.N()] {
					r.Fatalf("at %d:\n got %s\nwant %s", c.N(), got, states[c.N()])
				}
			})
			c.Seek(len(states))
			if got, want := fmt.Sprint(*c.State()), fmt.Sprint(*stepped.Trace().Head()); got != want {
				t.Errorf("at the end:\n got %s\nhead %s", got, want)
			}
		})
	}
}
