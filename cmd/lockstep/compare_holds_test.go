package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"lockstep/internal/backend"
	"lockstep/scenarios"
)

func comparerOf(t *testing.T, on string, names ...string) *comparer {
	t.Helper()
	target, err := backend.Parse(on)
	if err != nil {
		t.Fatal(err)
	}
	c := &comparer{ctx: t.Context(), flags: &runFlags{target: target}, scenarios: map[string]*scenarios.Scenario{}}
	for _, name := range names {
		if c.scenarios[name], err = scenarios.Find(name); err != nil {
			t.Fatal(err)
		}
	}
	return c
}

func TestLongRealRunsAreSkipped(t *testing.T) {
	for _, c := range []struct {
		on, name string
		want     []int
	}{
		{"real", "polling", []int{2, 3, 4, 10}},
		{"real", "../../lock/recipes/polling.star", []int{2, 3, 4, 10}},
		{"real", "queue", tableSizes},
		{"sim", "polling", tableSizes},
	} {
		names := []string{"herd", c.name}
		got, note := comparerOf(t, c.on, names...).withoutLongRuns(names, tableSizes)
		if hasSkipped := len(c.want) < len(tableSizes); !slices.Equal(got, c.want) || hasSkipped != (note != "") {
			t.Errorf("%s on %s: got %v and the note %q, want %v", c.name, c.on, got, note, c.want)
		}
	}
}

func TestLockIsPlayedAtTheSizeOfALesson(t *testing.T) {
	c := comparerOf(t, "sim", "queue", "polling")
	for _, names := range [][2]string{{"queue", "polling"}, {"polling", "queue"}} {
		if n, ok := c.sizeBesideLock(names[0], names[1]); n != 5 || !ok {
			t.Errorf("%v: got %d, %v; want the lesson's 5 clients", names, n, ok)
		}
	}
	if got, want := c.chartName("polling"), "polling (5s holds)"; got != want {
		t.Errorf("the chart has %q, want %q", got, want)
	}
}

func TestChartSaysAtWhichSizeAFileHasItsHold(t *testing.T) {
	file := filepath.Join(t.TempDir(), "growing.yaml")
	const text = `
params: {n: {default: 2, min: 2, max: 100}}
lock: polling
processes: = n
job: {hold: "= duration(string(n) + 's')"}
script: [start: all]
`
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	if got, want := comparerOf(t, "sim", file).chartName(file), "growing (n=2: 2s holds)"; got != want {
		t.Errorf("the chart has %q, want %q", got, want)
	}
}
