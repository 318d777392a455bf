package scenarios

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"
)

const waitReport = "You have waited 5 s."

func recordSource(t *testing.T, source string) *Recording {
	t.Helper()
	s, err := Parse("say.yaml", []byte(source))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return mustRecord(t, p)
}

// sayScenario returns a scenario whose only narration is the given value of a "say" step, which comes after several events.
func sayScenario(t *testing.T, say string) string {
	t.Helper()
	source, err := os.ReadFile("testdata/say.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return strings.Replace(string(source), waitReport, say, 1)
}

func stepEnds(r *Recording) (ends []int) {
	for _, s := range r.Steps() {
		ends = append(ends, s.End)
	}
	return ends
}

func savedSourceOf(t *testing.T, r *Recording) string {
	t.Helper()
	var file bytes.Buffer
	if err := r.Save(&file); err != nil {
		t.Fatal(err)
	}
	return file.String()
}

// checkSteps requires the same steps of a run, of its trace file, and of a scenario that is saved from it.
func checkSteps(t *testing.T, r *Recording, want []int) {
	t.Helper()
	var file bytes.Buffer
	if err := r.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	opened, err := OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	for name, run := range map[string]*Recording{"run": r, "trace file": opened, "saved scenario": recordSource(t, savedSourceOf(t, r))} {
		if got := stepEnds(run); !slices.Equal(got, want) {
			t.Errorf("the steps of the %s end at %v, want %v", name, got, want)
		}
	}
}

func TestWordingDoesNotChangeSteps(t *testing.T) {
	const mark = "\n    report: true"
	narrated := stepEnds(recordSource(t, sayScenario(t, "Time passes.")))
	reported := stepEnds(recordSource(t, sayScenario(t, "Time passes."+mark)))
	if len(reported) <= len(narrated) {
		t.Fatalf("the events before a report have no steps: %v", reported)
	}
	for _, text := range []string{
		waitReport,
		"You have now waited 5 s.",
		"You tell c2 to give up, but it sends nothing yet.",
		"You tell c1 to go on, but it sends nothing yet.",
		"你等了 5 秒。",
	} {
		t.Run(text, func(t *testing.T) {
			checkSteps(t, recordSource(t, sayScenario(t, text)), narrated)
			checkSteps(t, recordSource(t, sayScenario(t, text+mark)), reported)
		})
	}
}

func TestNarrationMayRepeatAReport(t *testing.T) {
	const report = waitReport + "\n    report: true\n  - wait: 1s\n  - say: "
	checkSteps(t, recordSource(t, sayScenario(t, report+waitReport)), stepEnds(recordSource(t, sayScenario(t, report+"Time passes."))))
}

func TestSavedReportIsMarked(t *testing.T) {
	r := recordSource(t, "lock: queue\nprocesses: 2\nscript: [start: all, until: settled]")
	source := savedSourceOf(t, mustBranch(t, r, ActAt(r.Trace.Len(), "wait 5s")))
	if want := "  - say: " + waitReport + "\n    report: true\n"; !strings.Contains(source, want) {
		t.Fatalf("missing %q in\n%s", want, source)
	}
	want := stepEnds(recordSource(t, source))
	if len(want) < 3 {
		t.Fatalf("the steps end at %v", want)
	}
	checkSteps(t, recordSource(t, strings.Replace(source, waitReport, "Five seconds pass.", 1)), want)

	// Release 0da75be7 saved the same file without the mark.
	checkSteps(t, recordSource(t, strings.Replace(source, "    report: true\n", "", 1)), want)
}

func TestReportMarkIsValidated(t *testing.T) {
	for step, want := range map[string]string{
		"{say: Text., report: maybe}":     "true, false",
		"{conclude: Text., report: true}": `"report" cannot be used with "conclude"`,
	} {
		_, err := Parse("say.yaml", []byte("lock: queue\nprocesses: 2\nscript: [start: all, "+step+"]"))
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", step, err, want)
		}
	}
}
