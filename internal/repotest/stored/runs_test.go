package stored

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var release = flag.Bool("release", false, "add what is new in this build to the baselines in testdata")

func must[T any](v T, err error) func(*testing.T) T {
	return func(t *testing.T) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

// stableFields returns the parts of a run that must not change, as decoded JSON: its result without prose, and the
// event number of each step, to which links refer.
func stableFields(t *testing.T, r *scenarios.Recording) map[string]any {
	var all map[string]any
	if err := json.Unmarshal(must(json.Marshal(r.Result))(t), &all); err != nil {
		t.Fatal(err)
	}
	delete(all, "saw")
	var passed, questions, steps []any
	for _, e := range r.Result.Expectations {
		passed = append(passed, e.OK)
	}
	for _, q := range r.Questions {
		questions = append(questions, q.Event)
	}
	for _, s := range r.Steps() {
		steps = append(steps, s.End)
	}
	all["expectations"], all["predictions"], all["steps"] = fmt.Sprint(passed), fmt.Sprint(questions), fmt.Sprint(steps)
	all["events"] = float64(r.Trace.Len())
	return all
}

// baseline holds the stableFields of each run, as computed by the released build.
type baseline map[string]map[string]any

func loadBaseline(t *testing.T) baseline {
	const file = "testdata/results.json"
	var b baseline
	if err := json.Unmarshal(must(os.ReadFile(file))(t), &b); err != nil {
		t.Fatal(err)
	}
	if *release {
		t.Cleanup(func() { writeEntries(t, file, b) })
	}
	return b
}

// writeEntries writes a JSON object with one entry on each line.
func writeEntries[V any](t *testing.T, file string, entries map[string]V) {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(entries)) {
		lines = append(lines, fmt.Sprintf("%q: %s", name, must(json.Marshal(entries[name]))(t)))
	}
	writeFile(t, file, []byte("{\n"+strings.Join(lines, ",\n")+"\n}\n"))
}

// check compares got with the baseline. Keys and parameters added since the release are allowed.
func (b baseline) check(t *testing.T, name string, got map[string]any) {
	t.Helper()
	if b[name] == nil {
		if !*release {
			t.Fatalf("no baseline for %s", name)
		}
		b[name] = got
	}
	for key, want := range b[name] {
		value := got[key]
		if key == "params" {
			value = releasedParams(value, want)
		}
		if !reflect.DeepEqual(value, want) {
			t.Errorf("%s = %v, released as %v", key, got[key], want)
		}
	}
}

// releasedParams returns the current parameters of a run without those that the released run did not have.
func releasedParams(current, released any) any {
	params, isObject := current.(map[string]any)
	if !isObject {
		return current
	}
	known, _ := released.(map[string]any)
	params = maps.Clone(params)
	maps.DeleteFunc(params, func(name string, _ any) bool { return known[name] == nil })
	return params
}

func checkSameEvents(t *testing.T, got, want *trace.Trace, upTo int) {
	t.Helper()
	at, differ := trace.Difference(got, want)
	if want.Legacy {
		at, differ = trace.TimelineDifference(got, want)
	}
	switch {
	case !differ || at >= upTo:
	case at < min(got.Len(), want.Len()):
		t.Errorf("event %d differs:\n got %+v\nwant %+v", at, got.Cursor().At(at), want.Cursor().At(at))
	default:
		t.Errorf("%d events, want %d", got.Len(), want.Len())
	}
}

// checkBranch crashes a client late in a simulated run, and checks that the branch preserves the earlier events.
func checkBranch(t *testing.T, r *scenarios.Recording) {
	t.Helper()
	if r.Real() {
		return
	}
	steps := r.Steps()
	if r.Trace.Legacy { // in legacy traces a failed release also closes the session, so the last steps can differ
		steps = steps[:len(steps)/2]
	}
	for _, step := range slices.Backward(steps) {
		for _, option := range must(r.OptionsAt(t.Context(), step.End))(t).Faults() {
			if option.Move.Fault.Kind != fault.Crash {
				continue
			}
			branch := must(r.Branch(t.Context(), option.Move, nil))(t)
			at := branch.Moves[len(branch.Moves)-1].At
			checkSameEvents(t, branch.Trace, r.Trace, at)
			if e := branch.Trace.Cursor().At(at); e.Kind != trace.Fault {
				t.Errorf("event %d of the branch is %+v, want the crash", at, e)
			}
			linked, _, err := scenarios.OpenLink(t.Context(), must(branch.Link(0))(t), nil)
			if err != nil {
				t.Fatal(err)
			}
			checkSameEvents(t, linked.Trace, branch.Trace, branch.Trace.Len())
			return
		}
	}
	t.Error("no crash can be injected at any step")
}

// forEachTrace runs test as a subtest for each trace in dir. It fails unless there are exactly count traces.
func forEachTrace(t *testing.T, dir fs.FS, count int, test func(t *testing.T, name string, r *scenarios.Recording)) {
	names := must(fs.Glob(dir, "*.trace"))(t)
	if len(names) != count {
		t.Fatalf("%d traces, want %d", len(names), count)
	}
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			test(t, name, must(scenarios.OpenTrace(bytes.NewReader(must(fs.ReadFile(dir, name))(t))))(t))
		})
	}
}

func openArchive(t *testing.T, name string) *zip.ReadCloser {
	z := must(zip.OpenReader("testdata/" + name + ".zip"))(t)
	t.Cleanup(func() { z.Close() })
	return z
}

func TestReleasedTraces(t *testing.T) {
	b := loadBaseline(t)
	forEachTrace(t, os.DirFS("testdata/released"), 6, func(t *testing.T, name string, r *scenarios.Recording) {
		b.check(t, name, stableFields(t, r))
		checkJudged(t, r)
		checkBranch(t, r)
	})
}

// A link names a lesson, event numbers and a step, so its first edition must have the same events and steps as the
// released one. Each trace also contains its scenario file, which must still load and run.
func TestReleasedLessons(t *testing.T) {
	tier.Slow(t)
	b := loadBaseline(t)
	forEachTrace(t, openArchive(t, "lessons-v3"), 74, func(t *testing.T, name string, r *scenarios.Recording) {
		b.check(t, "v3/"+name, stableFields(t, r))
		checkJudged(t, r)
		checkBranch(t, r)
		t.Run("current", func(t *testing.T) {
			link := strings.Join(append([]string{"lesson=" + r.Plan.Scenario.Name()}, r.Plan.Overrides()...), ",set=")
			current, _, err := scenarios.OpenLink(t.Context(), link, nil)
			if err != nil {
				t.Fatal(err)
			}
			checkSameEvents(t, current.Trace, r.Trace, r.Trace.Len())
			b.check(t, "v3/"+name, stableFields(t, current))
			checkSameFindings(t, r, current)
		})
	})
}

func TestReleasedLinks(t *testing.T) {
	b := loadBaseline(t)
	for prefix, file := range map[string]string{"": "testdata/released/links.txt", "a381434/": "testdata/a381434/links.txt"} {
		for i, link := range strings.Fields(string(must(os.ReadFile(file))(t))) {
			name := fmt.Sprintf("%slinks.txt:%d", prefix, i+1)
			t.Run(name, func(t *testing.T) {
				r, step, err := scenarios.OpenLink(t.Context(), link, nil)
				if err != nil {
					t.Fatal(err)
				}
				got := stableFields(t, r)
				got["step"] = float64(step)
				b.check(t, name, got)
				checkJudged(t, r)
				checkBranch(t, r)
			})
		}
	}
}

func TestReleasedFiles(t *testing.T) {
	b := loadBaseline(t)
	for _, name := range []string{"check-saved.yaml", "my-lock.yaml", "my-lock.star"} {
		t.Run(name, func(t *testing.T) {
			plan := must(must(scenarios.Find("testdata/released/" + name))(t).Bind(nil))(t)
			r := must(scenarios.Record(t.Context(), plan, 0, nil, nil))(t)
			b.check(t, name, stableFields(t, r))
			checkJudged(t, r)
			checkBranch(t, r)
		})
	}
}

// Each legacy trace is compared with the result printed by the build that wrote it.
func TestLegacyTraces(t *testing.T) {
	tier.Slow(t)
	for _, version := range []string{"v1", "v2"} {
		t.Run(version, func(t *testing.T) {
			dir := openArchive(t, "lessons-"+version)
			forEachTrace(t, dir, 26, func(t *testing.T, name string, r *scenarios.Recording) {
				checkPrintedResult(t, dir, name, r)
			})
		})
	}
}

func TestReleasedResultsMatchPrintedJSON(t *testing.T) {
	const path = "testdata/a381434"
	dir := os.DirFS(path)
	forEachTrace(t, dir, 3, func(t *testing.T, name string, r *scenarios.Recording) { checkPrintedResult(t, dir, name, r) })
	for _, name := range []string{"blpop-counterexample.yaml", "kafka-counterexample.yaml", "quartz-counterexample.yaml"} {
		t.Run(name, func(t *testing.T) {
			plan := must(must(scenarios.Find(filepath.Join(path, name)))(t).Bind(nil))(t)
			checkPrintedResult(t, dir, name, must(scenarios.Record(t.Context(), plan, 0, nil, nil))(t))
		})
	}
}

// checkPrintedResult compares r with the JSON result that a released build printed for the named file.
func checkPrintedResult(t *testing.T, dir fs.FS, name string, r *scenarios.Recording) {
	t.Helper()
	var want map[string]any
	if err := json.Unmarshal(must(fs.ReadFile(dir, strings.TrimSuffix(name, filepath.Ext(name))+".json"))(t), &want); err != nil {
		t.Fatal(err)
	}
	delete(want, "expectations")
	delete(want, "predictions")
	baseline{name: want}.check(t, name, stableFields(t, r))
	checkJudged(t, r)
	checkBranch(t, r)
}

func writeFile(t *testing.T, name string, data []byte) {
	t.Helper()
	if err := os.WriteFile(name, data, 0o666); err != nil {
		t.Fatal(err)
	}
}
