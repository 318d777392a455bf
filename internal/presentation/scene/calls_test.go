package scene_test

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/screenlaws"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
	"lockstep/trace"
)

// callsOfSteps returns the calls of each step that has any, in a room of some lines of 76 cells. " / " separates the lines.
func callsOfSteps(rec *scenarios.Recording, rows int) (steps []string) {
	eachStep(rec, func(_ scenarios.Step, _ *trace.Cursor, s *scene.Scene) {
		if lines := scene.CallsOf(s).Lines(rows, func(line string) bool { return cells.Width(line) <= 76 }); lines != nil {
			steps = append(steps, strings.Join(lines, " / "))
		}
	})
	return steps
}

func TestCallsOfQueue(t *testing.T) {
	want := []string{
		"c1: create lock- (ephemeral, sequential) → lock-0000000000",
		"c1: getChildren → [lock-0]",
		"c2: create lock- (ephemeral, sequential) → lock-1 /     getChildren → [lock-1 lock-0]; exists lock-0 (watch) → yes",
		"c3, c4, c5: create; getChildren; exists (watch) → yes",
		"c1: delete lock-0 → done",
		"c2: getChildren → [lock-1 lock-4 lock-3 lock-2]",
		"c2: delete lock-1 → done / c3: getChildren → [lock-4 lock-3 lock-2]",
		"c3: delete lock-2 → done / c4: getChildren → [lock-4 lock-3]",
		"c4: delete lock-3 → done / c5: getChildren → [lock-4]",
		"c5: delete lock-4 → done",
	}
	if got := callsOfSteps(uitest.Record(t, "queue"), 4); !slices.Equal(got, want) {
		t.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}
}

func TestCallsShowWhatBecameOfEachRequest(t *testing.T) {
	const start = "start: c1, until: settled, say: Acquired."
	for _, c := range []struct {
		name, script string
		want         []string // in this order
	}{
		{"lost reply", "drop reply: c1, start: c1, wait: 1s", []string{"c1: create lock- (ephemeral, sequential) → reply lost"}},
		{"lost request", "drop request: c1, start: c1, wait: 1s", []string{"c1: create lock- (ephemeral, sequential) → request lost"}},
		{"delay", start + ", delay: {node: c1, by: 400ms}, release: c1, wait: 100ms, say: Sent., wait: 2s",
			[]string{"c1: delete lock-0 → in flight", "c1: earlier delete lock-0 → done"}},
		{"slow reply", start + ", delay: {node: c1, by: 100ms}, release: c1, wait: 150ms, say: Deleted., wait: 2s",
			[]string{"c1: delete lock-0 → no reply yet", "c1: earlier delete lock-0 → done"}},
		{"partition", start + ", cut: c1, release: c1, wait: 1s, say: Blocked., heal: c1, wait: 1s",
			[]string{"c1: delete lock-0 → in flight", "c1: earlier delete lock-0 → done"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := fixture.Record(t, "lock: queue", "processes: 1", "script: ["+c.script+"]")
			steps := callsOfSteps(rec, 4)
			rest := steps
			for _, want := range c.want {
				i := slices.Index(rest, want)
				if i < 0 {
					t.Fatalf("no step shows %q in its turn:\n%s", want, strings.Join(steps, "\n"))
				}
				rest = rest[i+1:]
			}
			if err := screenlaws.Err(rec); err != nil {
				t.Error(err)
			}
		})
	}
}

func TestCallsFitTheirRoom(t *testing.T) {
	for _, c := range []struct {
		lesson string
		rows   int
		want   string
	}{
		{"herd", 3, "c2: delete lock-node → done / c3: create lock-node (ephemeral) → done / " +
			"c4, c5: create → NodeExists; exists lock-node (watch) → yes"},
		{"herd", 1, "c2: delete; c3: create; c4, c5: create → NodeExists; exists (watch) → yes"},
		{"kinds", 4, "c2: exists here (watch) → yes; exists order-1 (watch) → yes /     exists note (watch) → yes; " +
			"exists order-2 (watch) → yes /     exists settings (watch) → yes"},
		{"election", 1, "5 requests not listed; c1: create; setData; c2, c3: create"},
		{"children", 1, "c5: getChildren (watch) → [lock-1 lock-0 lock-4 lock-3 lock-2]"},
		{"two-locks", 2, "c1: create → left/lock-0000000000; getChildren /lock/left → [lock-0] / " +
			"c2: create → right/lock-0; getChildren /lock/right → [lock-0]"},
		{"redis-lock", 2, "c2: SET lock c2#1 NX PX 10000 → OK / 1 routine request not listed"},
		{"queue n 100", 4, "98 clients: create; getChildren; exists (watch) → yes"},
		{"herd n 100", 4, "9,703 requests not listed"},
	} {
		words := strings.Fields(c.lesson)
		if steps := callsOfSteps(uitest.Record(t, words[0], words[1:]...), c.rows); !slices.Contains(steps, c.want) {
			t.Errorf("in %d lines, no step of %s shows %q:\n%s", c.rows, c.lesson, c.want, strings.Join(steps, "\n"))
		}
	}
}

// A real server's replies are read in any order, but the calls name the winner of a race first.
func TestWinnerOfRealRaceComesFirst(t *testing.T) {
	for _, name := range []string{"herd", "herd-20", "crash-ephemeral"} {
		rec := fixture.OpenRealTrace(t, name)
		steps := rec.Steps()
		release := rec.StepOf(rec.Questions[0].Event)
		conclusion, _ := rec.Conclusion()
		c := rec.Trace.Cursor()
		c.Seek(conclusion)
		calls := scene.NewLayout(rec.Trace).Calls(c, steps[release].End).Listed
		first := slices.IndexFunc(calls, func(c scene.Command) bool { return c.Brief == "create" })
		if first < 0 || calls[first].Outcome != "done" {
			t.Errorf("%s: the first create does not win: %v", name, calls)
		}
	}
}
