package main

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A poisoner adds a text to the strings of Go values.
type poisoner struct {
	text string
	// poisoned has each string field that was seen, such as "Msg.Path". It is false while the field was always empty.
	poisoned map[string]bool
}

// string adds the text to s. An empty string means "none", and stays. Paths keep their hierarchy.
func (p *poisoner) string(s string) string {
	if s == "" || s == "/" {
		return s
	}
	if rest, isPath := strings.CutPrefix(s, "/"); isPath {
		return "/" + p.text + rest
	}
	return s + p.text
}

// fields poisons the exported strings of the struct that v points to, and of the structs and slices within it.
func (p *poisoner) fields(v any) { p.value(reflect.ValueOf(v).Elem(), "") }

func (p *poisoner) value(v reflect.Value, field string) {
	switch v.Kind() {
	case reflect.String:
		v.SetString(p.string(v.String()))
		p.poisoned[field] = p.poisoned[field] || v.String() != ""
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.Zero(v.Type()), v)) // other runs may share the elements
		for i := range v.Len() {
			p.value(v.Index(i), field)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				p.value(v.Field(i), v.Type().Name()+"."+f.Name)
			}
		}
	}
}

// trace returns a copy of a trace with every string poisoned.
func (p *poisoner) trace(t *testing.T, from *trace.Trace) *trace.Trace {
	to := trace.New(true)
	to.Permits = map[string]int{}
	for name, permits := range from.Permits {
		to.Permits[p.string(name)] = permits
	}
	for _, node := range from.Nodes {
		p.fields(&node)
		to.AddNode(node.Name, node.Role)
	}
	cursor := from.Cursor()
	for n := range from.Len() {
		e := cursor.At(n)
		changes := e.Changes
		e.Changes = nil
		p.fields(&e)
		to.Add(&e)
		for _, change := range changes {
			p.fields(change)
			fixture.ApplyChange(t, to, change)
		}
	}
	return to
}

// Between them, these lessons use each service, an ensemble, several locks and an account.
var variedLessons = []string{"crash-ephemeral", "gc-pause", "leader-failover", "read-write", "multi-lock", "redis-failover", "redlock-clock", "table"}

// The parsers reject control characters. This test goes past them, to show that the output does not depend on that.
func TestTextInEveryFieldOfATrace(t *testing.T) {
	tier.Slow(t)
	p := &poisoner{hostile, map[string]bool{}}
	printing, err := recordFile(t, writeTemp(t, "mine.star", failingRecipe("text")))
	if err != nil {
		t.Fatal(err)
	}
	runs := []*scenarios.Recording{printing}
	for _, lesson := range variedLessons {
		runs = append(runs, uitest.Record(t, lesson))
	}
	asCapture := tier.FirstAndSample(t, 1, runs, "captures")
	for _, rec := range runs {
		t.Run(rec.Plan.Scenario.Name(), func(t *testing.T) {
			poisoned := p.trace(t, rec.Trace)
			forms := []*scenarios.Recording{scenarios.NewRecording(rec.Plan, rec.Result, poisoned)}
			if slices.Contains(asCapture, rec) {
				forms = append(forms, scenarios.FromCapture(poisoned, time.Second, nil))
			}
			for _, rec := range forms {
				if transcript := checkRecording(t, rec); !strings.Contains(transcript, shownStart) {
					t.Errorf("the text is not shown:\n%s", transcript)
				}
			}
		})
	}
	for _, field := range slices.Sorted(maps.Keys(p.poisoned)) {
		if !p.poisoned[field] {
			t.Errorf("no lesson sets %s; add one to variedLessons", field)
		}
	}
}

// Like the previous test, this one goes past the parser.
func TestTextInEveryFieldOfAPlan(t *testing.T) {
	tier.Slow(t)
	p := &poisoner{hostile, map[string]bool{}}
	printing, err := recordFile(t, writeTemp(t, "mine.star", failingRecipe("text")))
	if err != nil {
		t.Fatal(err)
	}
	runs := []*scenarios.Recording{printing}
	for _, lesson := range variedLessons {
		runs = append(runs, uitest.Record(t, lesson))
	}
	for _, rec := range tier.FirstAndSample(t, 2, runs, "plans") {
		t.Run(rec.Plan.Scenario.Name(), func(t *testing.T) {
			plan, scenario := *rec.Plan, *rec.Plan.Scenario
			plan.Scenario, rec.Plan = &scenario, &plan
			for _, v := range []any{&scenario, &plan, rec.Result, rec} {
				p.fields(v)
			}
			if transcript := checkRecording(t, rec); !strings.Contains(transcript, shownStart) {
				t.Errorf("the text is not shown:\n%s", transcript)
			}
		})
	}
}

// eachPoisoned calls visit with a decoded document in JSON, once for each of its keys and strings, to which it adds
// control characters. It skips the places in seen, such as "script.say", and adds the others.
func eachPoisoned(t *testing.T, document any, seen map[string]bool, visit func(place, text string)) {
	try := func(place string) {
		if seen[place] {
			return
		}
		seen[place] = true
		text, err := json.Marshal(document)
		if err != nil {
			t.Fatal(err)
		}
		visit(place, strings.NewReplacer("\x7f", `\u007f`, "\u009b", `\u009b`, "\u202e", `\u202e`, "\u2066", `\u2066`).Replace(string(text)))
	}
	var walk func(place string, value any, set func(any))
	walk = func(place string, value any, set func(any)) {
		switch v := value.(type) {
		case string:
			set(v + controls)
			try(place)
			set(v)
		case []any:
			for i := range v {
				walk(place, v[i], func(x any) { v[i] = x })
			}
		case map[string]any:
			v[controls] = 1
			try(place + ".(key)")
			delete(v, controls)
			for _, key := range slices.Sorted(maps.Keys(v)) {
				walk(place+"."+key, v[key], func(x any) { v[key] = x })
			}
		}
	}
	walk("", document, nil)
}

func TestTextInEveryKeyOfAScenarioFile(t *testing.T) {
	tier.Slow(t)
	seen := map[string]bool{}
	for _, lesson := range scenarios.Names() {
		source, err := os.ReadFile("../../scenarios/lessons/" + lesson + ".yaml")
		if err != nil {
			t.Fatal(err)
		}
		var document any
		if err := yaml.Unmarshal(source, &document); err != nil {
			t.Fatalf("%s: %v", lesson, err)
		}
		eachPoisoned(t, document, seen, func(place, text string) {
			if _, stderr := printed(t, text, "run", "-"); !strings.Contains(stderr, "control character") {
				t.Errorf("%s of %s: got %q, want an error about the control character", place, lesson, stderr)
			}
		})
	}
	if !seen[".script.say"] {
		t.Errorf("the script was not reached: %v", seen)
	}
}

// traceFile returns a trace file with the given parts and a valid checksum.
func traceFile(firstLine, header string, events []byte) string {
	var file bytes.Buffer
	fmt.Fprintf(&file, "%s\n%s\n", firstLine, header)
	compressed := gzip.NewWriter(&file)
	compressed.Write(events) // a buffer cannot fail
	compressed.Close()
	return fmt.Sprintf("%s\nend sha256 %x\n", file.Bytes(), sha256.Sum256(file.Bytes()))
}

func TestTextInEveryStringOfATraceFile(t *testing.T) {
	tier.Slow(t)
	var saved strings.Builder
	if err := uitest.Record(t, "crash-ephemeral").SaveTrace(&saved); err != nil {
		t.Fatal(err)
	}
	parts := strings.SplitN(saved.String(), "\n", 3)
	compressed, err := gzip.NewReader(strings.NewReader(parts[2]))
	if err != nil {
		t.Fatal(err)
	}
	compressed.Multistream(false)
	events, err := io.ReadAll(compressed)
	if err != nil {
		t.Fatal(err)
	}
	open := func(header string, events []byte) (stderr string) {
		_, stderr = printed(t, "", "run", writeTemp(t, "run.trace", traceFile(parts[0], header, events)))
		return stderr
	}
	if stderr := open(parts[1], events); stderr != "" {
		t.Fatalf("the unchanged file does not open: %s", stderr)
	}

	const refusal = "expected no control characters"
	if stderr := open(parts[1], bytes.ReplaceAll(events, []byte("lock"), []byte("\x1b[8m"))); !strings.Contains(stderr, refusal) {
		t.Errorf("the events: got %q, want %q", stderr, refusal)
	}
	var header any
	if err := json.Unmarshal([]byte(parts[1]), &header); err != nil {
		t.Fatal(err)
	}
	eachPoisoned(t, header, map[string]bool{}, func(place, text string) {
		if stderr := open(text, events); !strings.Contains(stderr, refusal) {
			t.Errorf("%s: got %q, want %q", place, stderr, refusal)
		}
	})
}
