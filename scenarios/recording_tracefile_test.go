package scenarios

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"lockstep/internal/record/tracefile"
	"lockstep/internal/repotest/tier"
	"lockstep/trace"
	"lockstep/trace/fault"
)

type fataler interface {
	Helper()
	Fatal(...any)
	Fatalf(string, ...any)
}

// saveAndOpen returns r after a round trip through a trace file.
func saveAndOpen(t fataler, r *Recording) *Recording {
	t.Helper()
	opened, err := OpenTrace(bytes.NewReader(traceFileOf(t, r)))
	if err != nil {
		t.Fatal(err)
	}
	return opened
}

// checkSameRecording compares the observable state of two recordings.
func checkSameRecording(t fataler, got, want *Recording) {
	t.Helper()
	if at, differ := trace.Difference(got.Trace, want.Trace); differ {
		t.Fatalf("event %d differs", at)
	}
	for name, pair := range map[string][2]any{
		"events":        {asJSON(t, got.Trace), asJSON(t, want.Trace)},
		"result":        {marshal(t, got.Result), marshal(t, want.Result)},
		"summary":       {got.Trace.Summary(), want.Trace.Summary()},
		"head":          {got.Trace.Head(), want.Trace.Head()},
		"beats":         {got.Beats, want.Beats},
		"stops":         {got.Steps(), want.Steps()},
		"skipped steps": {got.LeftOut, want.LeftOut},
		"parameters":    {got.Plan.Params, want.Plan.Params},
		"text":          {got.Plan.Text, want.Plan.Text},
		"location":      {got.Plan.Scenario.Location(), want.Plan.Scenario.Location()},
		"seed":          {got.Seed, want.Seed},
		"moves":         {got.Moves, want.Moves},
	} {
		if !reflect.DeepEqual(pair[0], pair[1]) {
			t.Fatalf("%s\n got %+v\nwant %+v", name, pair[0], pair[1])
		}
	}
	if (got.Stopped == nil) != (want.Stopped == nil) || got.Stopped != nil && got.Stopped.Error() != want.Stopped.Error() {
		t.Fatalf("stopped by %v, want %v", got.Stopped, want.Stopped)
	}
	if len(got.Questions) != len(want.Questions) {
		t.Fatalf("%d questions, want %d", len(got.Questions), len(want.Questions))
	}
	for i, q := range want.Questions {
		g := got.Questions[i]
		if g.Event != q.Event || g.Ask != q.Ask || !slices.Equal(g.Choices, q.Choices) || g.Because != q.Because || g.AnswerText() != q.AnswerText() {
			t.Fatalf("question %d: %+v, want %+v", i, g, q)
		}
	}
}

func marshal(t fataler, v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func asJSON(t fataler, tr *trace.Trace) string {
	var b strings.Builder
	if err := trace.WriteJSON(&b, tr); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// checkSameState compares the states after n events.
func checkSameState(t fataler, got, want *Recording, n int) {
	t.Helper()
	g, w := got.Trace.Cursor(), want.Trace.Cursor()
	g.Seek(n)
	w.Seek(n)
	if !reflect.DeepEqual(g.State(), w.State()) {
		t.Fatalf("after %d events\n got %+v\nwant %+v", n, g.State(), w.State())
	}
}

// Any branch survives a round trip through a trace file.
func TestOpenAnyBranch(t *testing.T) {
	tier.Slow(t)
	plans := lessonPlans(t)
	s, err := Parse("odd.yaml", []byte(awkwardScenario))
	if err != nil {
		t.Fatal(err)
	}
	if plans["odd"], err = s.Bind(nil); err != nil {
		t.Fatal(err)
	}
	runs := map[string]*Recording{}
	for name, plan := range plans {
		runs[name] = mustRecord(t, plan)
		checkSameRecording(t, saveAndOpen(t, runs[name]), runs[name])
	}
	names := slices.Sorted(maps.Keys(runs))
	rapid.Check(t, func(rt *rapid.T) {
		run := runs[rapid.SampledFrom(names).Draw(rt, "lesson")]
		for range rapid.IntRange(0, 3).Draw(rt, "moves") {
			m := randomMove(rt, run)
			if m == nil {
				continue
			}
			next, err := run.Branch(context.Background(), *m, nil)
			if err != nil {
				rt.Fatal(err)
			}
			run = next
		}
		opened := saveAndOpen(rt, run)
		checkSameRecording(rt, opened, run)
		for range 3 {
			checkSameState(rt, opened, run, rapid.IntRange(0, run.Trace.Len()).Draw(rt, "n"))
		}
		// The same move produces the same branch in both recordings.
		m := randomMove(rt, opened)
		if m == nil {
			return
		}
		got, err := opened.Branch(context.Background(), *m, nil)
		if err != nil {
			rt.Fatal(err)
		}
		want, err := run.Branch(context.Background(), *m, nil)
		if err != nil {
			rt.Fatal(err)
		}
		checkSameRecording(rt, got, want)
	})
}

// NewRecording on the result of Run is equivalent to Record.
func TestNewRecordingMatchesRecord(t *testing.T) {
	plan := lessonPlan(t, "queue", nil)
	w, err := Simulate(plan.Setup(0, true))
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	result, err := Run(context.Background(), plan, w, 0)
	if err != nil {
		t.Fatal(err)
	}
	got, want := NewRecording(plan, result, w.Trace()), mustRecord(t, plan)
	checkSameRecording(t, got, want)
	checkSameRecording(t, saveAndOpen(t, got), want)
	if err := got.CheckEditable(); err != nil {
		t.Error(err)
	}
	m := FaultAt(20, FaultMove, crashFault("c1"))
	b, err := got.Branch(context.Background(), m, nil)
	if err != nil {
		t.Fatal(err)
	}
	checkSameRecording(t, b, mustBranch(t, want, m))
}

// A run whose replay diverges is read-only.
func TestDivergentReplayIsReadOnly(t *testing.T) {
	s, err := Parse("odd.yaml", []byte(awkwardScenario))
	if err != nil {
		t.Fatal(err)
	}
	plan, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	run := mustRecord(t, plan)
	run.Seed++ // simulate a change in the random number generator
	opened := saveAndOpen(t, run)
	if err := opened.CheckEditable(); err != nil {
		t.Errorf("before the replay: %v", err)
	}
	_, branchErr := opened.Branch(context.Background(), FaultAt(20, FaultMove, crashFault("A")), nil)
	_, optionsErr := opened.OptionsAt(context.Background(), 20)
	for _, err := range []error{branchErr, optionsErr, opened.Save(&bytes.Buffer{}), opened.CheckEditable()} {
		if err == nil || !strings.Contains(err.Error(), "replay diverges at event") {
			t.Errorf("got %v", err)
		}
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	again := saveAndOpen(t, mustRecord(t, plan))
	if _, err := again.OptionsAt(ctx, 20); !errors.Is(err, context.Canceled) {
		t.Errorf("with a cancelled context: %v", err)
	}
	if _, err := again.OptionsAt(context.Background(), 20); err != nil {
		t.Errorf("retry with a live context: %v", err)
	}
}

func TestRealRunIsReadOnly(t *testing.T) {
	run := mustRecord(t, lessonPlan(t, "queue", nil))
	run.Result.Backend = "zk"
	opened := saveAndOpen(t, run)
	if opened.Result.Backend != "zk" {
		t.Errorf("backend %q", opened.Result.Backend)
	}
	_, branchErr := opened.Branch(context.Background(), FaultAt(20, FaultMove, crashFault("c1")), nil)
	_, optionsErr := opened.OptionsAt(context.Background(), 20)
	for _, err := range []error{opened.CheckEditable(), branchErr, optionsErr, opened.Save(&bytes.Buffer{})} {
		if err == nil || !strings.Contains(err.Error(), "real servers") {
			t.Errorf("got %v", err)
		}
	}
}

// traceFileOf returns the contents of r's trace file.
func traceFileOf(t fataler, r *Recording) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := r.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// Trace files of every version can still be opened. Their results may gain fields.
func TestOpenEveryTraceVersion(t *testing.T) {
	current := fmt.Sprintf("testdata/v%d.trace", tracefile.Version)
	if _, err := os.Stat(current); *update && err != nil { // the sample of a released version must not change
		run := mustRecord(t, lessonPlan(t, "queue", nil))
		run = mustBranch(t, run, FaultAt(run.Questions[0].Event+2, FaultMove, fault.Fault{Kind: fault.Delay, Node: "c2", By: 50 * time.Millisecond}))
		run = mustBranch(t, run, PickAt(run.Moves[0].At+10, Pick{Node: NextStep}))
		if err := os.WriteFile(current, traceFileOf(t, run), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	files, _ := filepath.Glob("testdata/v*.trace")
	if len(files) != tracefile.Version {
		t.Errorf("saved runs: %v; expected one of each version", files)
	}
	for _, name := range files {
		file, err := os.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		defer file.Close()
		r, err := OpenTrace(file)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if r.Plan.Scenario.Location() != "the lesson queue" || r.Plan.Scenario.Title != "The queue" || len(r.Plan.Processes) != 5 || r.Seed != 1 ||
			r.Result.Params["n"] != 5 || r.Result.Backend != "sim" {
			t.Errorf("%s: %s, %q, %v, seed %d, %+v", name, r.Plan.Scenario.Location(), r.Plan.Scenario.Title, r.Plan.Processes, r.Seed, r.Result)
		}
		if fmt.Sprint(r.Moves) != "[delay c2 by 50ms take next]" {
			t.Errorf("%s: moves %v", name, r.Moves)
		}
		if got := r.Result; got.Requests["total"] != 23 || got.Messages != 50 || got.MaxHolders != 1 || fmt.Sprint(got.Acquired) != "[c1 c2 c3 c4 c5]" ||
			len(got.Expectations) != 6 || !got.OK() {
			t.Errorf("%s: %+v", name, got)
		}
		if q := r.Questions; len(q) != 1 || q[0].Ask != "When c1 lets go, who holds next?" || fmt.Sprint(slices.Sorted(slices.Values(q[0].Choices))) != "[any of them c2 c5]" || q[0].AnswerText() != "c2" {
			t.Errorf("%s: %+v", name, q)
		}
	}
}

func TestOpenRejectsInvalidMetadata(t *testing.T) {
	run := mustRecord(t, lessonPlan(t, "queue", nil))
	for name, c := range map[string]struct {
		corrupt func(*savedRun)
		want    string
	}{
		"scenario": {func(s *savedRun) { s.Scenario.YAML = "titel: x" }, "cannot load the scenario stored in the trace: lessons/queue.yaml:1:1: "},
		"escapes": {func(s *savedRun) {
			s.Scenario.YAML = strings.Replace(s.Scenario.YAML, "title: The queue lock", `title: "\x1b[2J"`, 1)
		},
			"lessons/queue.yaml:1:8: the string contains the control character U+001B; expected printable text"},
		"parameters":     {func(s *savedRun) { s.Params["n"] = "none" }, `invalid parameters stored in the trace: the lesson queue: parameter n: invalid value "none"; expected`},
		"processes":      {func(s *savedRun) { s.Params["n"] = "3" }, `line 2, nodes[3]: the process "c4"; expected the scenario's 3 clients, followed by its servers`},
		"servers":        {func(s *savedRun) { s.Params["n"] = "7" }, "line 2, nodes: 6 nodes; expected the scenario's 7 clients, followed by its servers"},
		"tick":           {func(s *savedRun) { s.Tick = "soon" }, `line 2, tick: "soon"; expected a duration such as 2s`},
		"move":           {func(s *savedRun) { s.Moves = []savedMove{{At: 9999}} }, "line 2, moves[0]: an action at event 9999 of "},
		"fault and take": {func(s *savedRun) { s.Moves = []savedMove{{At: 9, Fault: &savedFault{}, Take: &savedPick{}}} }, "line 2, moves[0]: both fault and take"},
		"fault":          {func(s *savedRun) { s.Moves = []savedMove{{At: 9, Fault: &savedFault{Kind: "melt"}}} }, `line 2, moves[0]: unknown fault "melt"; expected`},
		"question":       {func(s *savedRun) { s.Questions[0].Event = -1 }, "line 2, questions[0].event: -1; expected an event number below "},
	} {
		meta := run.metadata()
		c.corrupt(meta)
		var file bytes.Buffer
		if err := tracefile.Write(&file, run.Trace, meta); err != nil {
			t.Fatal(err)
		}
		if _, err := OpenTrace(&file); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s:\n got %v\nwant %s", name, err, c.want)
		}
	}
	var file bytes.Buffer
	if err := tracefile.Write(&file, run.Trace, "nothing"); err != nil {
		t.Fatal(err)
	}
	if _, err := OpenTrace(&file); err == nil || !strings.Contains(err.Error(), "line 2, about: ") {
		t.Errorf("got %v", err)
	}
}

// The error that stopped a run survives a round trip through a trace file.
func TestOpenSaysThatATraceHasNoScenario(t *testing.T) {
	run := trace.New(true)
	run.AddNode("c1", trace.Process)
	for _, about := range []any{nil, map[string]string{"author": "me"}} {
		var file bytes.Buffer
		if err := tracefile.Write(&file, run, about); err != nil {
			t.Fatal(err)
		}
		if _, err := OpenTrace(&file); err == nil || !strings.Contains(err.Error(), "the trace has no scenario") {
			t.Errorf("with the metadata %v: got %v, want an error about the scenario", about, err)
		}
	}
}

func TestOpenStoppedRun(t *testing.T) {
	run := mustRecord(t, lessonPlan(t, "queue", nil))
	run.Stopped = errors.New("the lesson queue:9:3: nobody can")
	run.Result.Predictions, run.Questions[0].Answer, run.Result.Saw = nil, nil, ""
	checkSameRecording(t, saveAndOpen(t, run), run)
}

// FuzzOpenTrace checks that OpenTrace handles arbitrary metadata.
func FuzzOpenTrace(f *testing.F) {
	run := mustRecord(f, lessonPlan(f, "queue", nil))
	f.Add([]byte(marshal(f, run.metadata())))
	f.Fuzz(func(t *testing.T, meta []byte) {
		var file bytes.Buffer
		if tracefile.Write(&file, run.Trace, json.RawMessage(meta)) != nil {
			return
		}
		opened, err := OpenTrace(&file)
		if err != nil {
			return
		}
		opened.Steps()
		for _, q := range opened.Questions {
			q.IsCorrect(q.AnswerText())
		}
		checkSameRecording(t, saveAndOpen(t, opened), opened)
	})
}

// BenchmarkTraceFile measures the size per event of a large trace file, and the speed of writing and reading it.
func BenchmarkTraceFile(b *testing.B) {
	s, err := Lesson("herd")
	if err != nil {
		b.Fatal(err)
	}
	p, err := s.Bind(map[string]string{"n": "300"})
	if err != nil {
		b.Fatal(err)
	}
	run, err := Record(context.Background(), p, 0, nil, nil)
	if err != nil {
		b.Fatal(err)
	}
	var file bytes.Buffer
	if err := run.SaveTrace(&file); err != nil {
		b.Fatal(err)
	}
	report := func(b *testing.B) {
		b.ReportMetric(float64(file.Len())/float64(run.Trace.Len()), "B/event")
		b.ReportMetric(float64(b.N)*float64(run.Trace.Len())/b.Elapsed().Seconds(), "events/s")
	}
	b.Run("write", func(b *testing.B) {
		for b.Loop() {
			file.Reset()
			if err := run.SaveTrace(&file); err != nil {
				b.Fatal(err)
			}
		}
		report(b)
	})
	b.Run("read", func(b *testing.B) {
		for b.Loop() {
			if _, err := OpenTrace(bytes.NewReader(file.Bytes())); err != nil {
				b.Fatal(err)
			}
		}
		report(b)
	})
}
