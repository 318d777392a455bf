package walkthrough

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func record(t *testing.T, lesson string, seed uint64, values map[string]string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	rec, err := scenarios.Record(t.Context(), plan, seed, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return rec
}

func TestSentence(t *testing.T) {
	for _, c := range []struct{ lesson, n, jitter, want string }{
		{"herd", "5", "0s", ""},
		{"herd", "1", "1ms", ""},
		{"herd", "5", "1ms", "Order of service: c1, c5, c4, c2 and c3. c5 overtook c2, which had requested the lock earlier."},
		{"queue", "12", "1ms", "Order of service: c1, c2, c3, c4, c5, c6, c7, c8 and 4 more. In this run, no client overtook another."},
	} {
		if got := ServiceOrder(&record(t, c.lesson, 1, map[string]string{"n": c.n, "jitter": c.jitter}).FinishedRun); got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestJitterChangesOnlyTheOrderOfTheHerd(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range []string{"herd", "queue"} {
		for _, n := range []string{"2", "3", "5", "20"} {
			for _, servers := range []string{"1", "3"} {
				checkJitter(t, lesson, map[string]string{"n": n, "servers": servers, "timeout": "100ms"})
			}
		}
	}
}

func checkJitter(t *testing.T, lesson string, values map[string]string) {
	steady := record(t, lesson, 1, values).Result
	for _, jitter := range []string{"1ns", "1ms", "50ms"} {
		values["jitter"] = jitter
		for _, seed := range tier.Sample(t, 3, tier.Range(1, 20), fmt.Sprint(lesson, values)) {
			rec := record(t, lesson, uint64(seed), values)
			got, want := rec.Result.Predictions[0], steady.Predictions[0]
			isSameAnswer := got.Label == want.Label && got.Withdrawn == want.Withdrawn
			if !rec.Result.OK() || !isSameAnswer || rec.Result.Saw != steady.Saw {
				t.Errorf("%s %v, seed %d: %+v", lesson, values, seed, rec.Result)
			}
			if order := ServiceOrder(&rec.FinishedRun); lesson == "queue" && !strings.Contains(order, "no client overtook") {
				t.Errorf("queue %v, seed %d: %s", values, seed, order)
			}
		}
	}
}
