package scenarios

import (
	"bytes"
	"context"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

func mustSimulate(t testing.TB, p *Plan, seed uint64) (*Simulation, *Result) {
	t.Helper()
	w, err := Simulate(p.Setup(seed, true))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { w.Close() })
	r, err := Run(context.Background(), p, w, seed)
	if err != nil {
		t.Fatal(err)
	}
	return w, r
}

func lessonPlan(t testing.TB, name string, values map[string]string) *Plan {
	t.Helper()
	s, err := Lesson(name)
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// Each lesson's transcript matches its golden file.
func TestGoldenTranscripts(t *testing.T) {
	plans := lessonPlans(t)
	for _, name := range slices.Sorted(maps.Keys(plans)) {
		t.Run(name, func(t *testing.T) {
			world, r := mustSimulate(t, plans[name], 1)
			var b bytes.Buffer
			b.WriteString(transcriptOf(world.Trace(), story.Narrator{}))
			for _, e := range r.Expectations {
				if !e.OK {
					t.Errorf("line %d: %s: got %v", e.Line, e.Text, e.Got)
				}
			}
			c := world.Trace().Cursor()
			for n := range world.Trace().Head().InFlight {
				e := c.At(n)
				partitioned := world.Trace().Head().Links[trace.NewLinkKey(e.Node, e.Peer)].Partitioned // delivered when the partition heals
				if !partitioned && !e.Msg.Class.Heartbeat() {
					t.Errorf("event %d never arrives: %+v", n, e)
				}
			}
			file := filepath.Join("testdata", "golden", name+".txt")
			if *update {
				os.MkdirAll(filepath.Dir(file), 0o777)
				if err := os.WriteFile(file, b.Bytes(), 0o666); err != nil {
					t.Fatal(err)
				}
			}
			want, err := os.ReadFile(file)
			if err != nil {
				t.Fatalf("%v; run make generate", err)
			}
			if got := b.String(); got != string(want) {
				t.Errorf("the transcript differs from %s (run make generate if that is intended) in line %s", file, firstDifference(got, string(want)))
			}
		})
	}
}

func firstDifference(got, want string) string {
	g, w := strings.Split(got, "\n"), strings.Split(want, "\n")
	for i := range max(len(g), len(w)) {
		if i >= len(g) || i >= len(w) || g[i] != w[i] {
			return strconv.Itoa(i+1) + ":\n got " + lineAt(g, i) + "\nwant " + lineAt(w, i)
		}
	}
	return "none"
}

func lineAt(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return "(nothing)"
}

// Request counts match the closed-form formulas exactly.
func TestRequestCountFormulas(t *testing.T) {
	type counts struct{ requests, create, failedCreate, exists, children, deletes, events int }
	formulas := map[string]func(n int) counts{
		"herd": func(n int) counts {
			return counts{n*n + n, n * (n + 1) / 2, n * (n - 1) / 2, n * (n - 1) / 2, 0, n, n * (n - 1) / 2}
		},
		"queue": func(n int) counts { return counts{5*n - 2, n, 0, n - 1, 2*n - 1, n, n - 1} },
		"children": func(n int) counts {
			return counts{n*n + n + 1, n, 0, 0, n*n - n + 1, n, n*n - n + 1}
		},
	}
	for name, formula := range formulas {
		for _, n := range []int{1, 2, 3, 4, 5, 10, 50, 100} {
			_, r := mustSimulate(t, lessonPlan(t, name, map[string]string{"n": strconv.Itoa(n)}), 1)
			got := counts{r.Requests["total"], r.Requests["create"], r.Failed["create"], r.Requests["exists"],
				r.Requests["get_children"], r.Requests["delete"], r.WatchEvents}
			if want := formula(n); got != want {
				t.Errorf("%s with n=%d: got %+v, want %+v", name, n, got, want)
			}
			if want := 2*got.requests + got.events; r.Messages != want {
				t.Errorf("%s with n=%d: %d messages, want %d", name, n, r.Messages, want)
			}
			if len(r.Acquired) != n || r.MaxHolders != 1 || r.Session != (SessionCounts{n, n, 0}) {
				t.Errorf("%s with n=%d: acquired %v, max holders %d, sessions %+v", name, n, r.Acquired, r.MaxHolders, r.Session)
			}
		}
	}
}

// A run that does not keep its events has the same result.
func TestDiscardingEventsPreservesResult(t *testing.T) {
	for name, plan := range plansOf(t, sampleLessons(t)) {
		_, want := mustSimulate(t, plan, 1)
		w, err := Simulate(plan.Setup(1, false))
		if err != nil {
			t.Fatal(err)
		}
		got, err := Run(context.Background(), plan, w, 1)
		if err != nil {
			t.Fatal(err)
		}
		w.Close()
		// Event numbers are the same, so even the violations' events agree.
		if g, w := jsonOf(t, got), jsonOf(t, want); g != w {
			t.Errorf("%s: got %s\nwant %s", name, g, w)
		}
	}
}

// The same seed gives the same trace. With jitter, a different seed gives a different one.
func TestSeedDeterminesTrace(t *testing.T) {
	p := lessonPlan(t, "herd", nil)
	p.World.Jitter = p.World.Latency
	text := func(seed uint64) string {
		w, _ := mustSimulate(t, p, seed)
		var b bytes.Buffer
		trace.WriteJSON(&b, w.Trace())
		return b.String()
	}
	first := text(7)
	if text(7) != first {
		t.Error("the same seed produced different traces")
	}
	if text(8) == first {
		t.Error("different seeds produced the same trace")
	}
}

func jsonOf(t testing.TB, v any) string {
	t.Helper()
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestFalseExpectationsFailTheRun(t *testing.T) {
	const scenario = `processes: 2
lock: queue
script:
  - start: all
  - until: settled
  - expect: max_holders == 2
  - until: ended
expect:
  - max_holders == 1
  - violations == 1
`
	_, r := mustSimulate(t, mustBind(t, mustParse(t, scenario), nil), 1)
	want := []ExpectationResult{
		{Text: "max_holders == 2", OK: false, Got: 1, Line: 6},
		{Text: "max_holders == 1", OK: true, Got: 1, Line: 9},
		{Text: "violations == 1", OK: false, Got: 0, Line: 10},
	}
	if r.OK() || !slices.Equal(r.Expectations, want) {
		t.Errorf("got OK %v and %+v, want a failure and %+v", r.OK(), r.Expectations, want)
	}
}

// transcriptOf returns a line for each event that the narrator does not omit.
func transcriptOf(t *trace.Trace, narrator story.Narrator) string {
	var b strings.Builder
	c, width := t.Cursor(), story.NodeColumnWidth(t)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if line, isShown := narrator.Line(c, e); isShown {
			b.WriteString(line.Format(width) + "\n")
		}
	}
	return b.String()
}
