package scenarios

import (
	"bytes"
	"reflect"
	"slices"
	"strings"
	"testing"
)

const endingStart = `title: Ending
lock: queue-short.star
processes: 2
job: [acquire, read, hold, write, release]
script:
  - say: Two clients want the lock.
  - start: c1
  - until: c1 holds
  - start: c2
  - until: settled
`

const (
	endingStep    = "  - {conclude: c2 waits., end: true}\n"
	endingCleanup = "  - release: c1\n  - until: c2 holds\n  - release: c2\n"
)

func bindEnding(rest string) (*Plan, error) {
	s, err := Parse("ending.yaml", []byte(endingStart+rest))
	if err != nil {
		return nil, err
	}
	return s.Bind(nil)
}

func recordEnding(t *testing.T, rest string) *Recording {
	t.Helper()
	p, err := bindEnding(rest)
	if err != nil {
		t.Fatal(err)
	}
	return mustRecord(t, p)
}

// wantWholeRun fails unless the steps reach the last key event.
func wantWholeRun(t *testing.T, name string, r *Recording) {
	t.Helper()
	steps, marks := r.Steps(), r.Trace.Summary().Landmarks
	shown := steps[len(steps)-1].End
	if n, concluded := r.PlayedEvents(); concluded || n != r.Trace.Len() || shown <= marks[len(marks)-1].Event {
		t.Errorf("%s: the steps end after %d of %d events", name, shown, r.Trace.Len())
	}
}

func TestConclusionEndsTheStepsButNotTheRun(t *testing.T) {
	r, whole := recordEnding(t, endingStep+endingCleanup), recordEnding(t, "  - conclude: c2 waits.\n"+endingCleanup)
	n, concluded := r.PlayedEvents()
	if last := r.Trace.Cursor().At(n - 1); !concluded || last.Text != "c2 waits." {
		t.Errorf("the last event that is played is %+v, want the conclusion", last)
	}
	if !reflect.DeepEqual(r.Result, whole.Result) {
		t.Errorf("result = %+v, want %+v", r.Result, whole.Result)
	}
	wantWholeRun(t, "without end", whole)
}

func TestEndHidesNothingThatMatters(t *testing.T) {
	const conditional = "  - {conclude: c2 waits., when: c2.waits, end: true}\n"
	for name, rest := range map[string]string{
		"end is false":       "  - {conclude: c2 waits., end: false}\n" + endingCleanup,
		"false premise":      "  - {conclude: c2 holds., when: c2.holds, end: true}\n" + endingCleanup,
		"false forecast":     "  - {conclude: c2 waits., finally: c2.waits, end: true}\n" + endingCleanup,
		"same text":          "  - say: Look.\n  - {conclude: Look., when: c2.holds, end: true}\n" + endingCleanup,
		"failed expectation": endingStep + endingCleanup + "expect: [max_holders == 2]\n",
		"later violation":    endingStep + "  - pause: c1\n  - until: c2 holds\n",
		"later question":     conditional + "  - predict: {ask: Who is next, answer: = next_holder}\n" + endingCleanup,
		"later loss": "  - pause: c1\n  - until: c2 holds\n  - {conclude: Both hold it., end: true}\n" +
			"  - release: c2\n  - until: c2 done\n  - release: c1\n  - resume: c1\n",
	} {
		wantWholeRun(t, name, recordEnding(t, rest))
	}
}

func TestMovesContinueAfterTheEnd(t *testing.T) {
	r := recordEnding(t, endingStep+endingCleanup)
	end, _ := r.PlayedEvents()
	for _, move := range []Move{ActAt(end, "release c1"), r.FinishMove()} {
		branch := mustBranch(t, r, move)
		wantWholeRun(t, move.Act, branch)
		if got, want := branch.Steps(), r.Steps(); len(got) <= len(want) || !reflect.DeepEqual(got[:len(want)], want) {
			t.Errorf("%s: steps = %v, want more after %v", move.Act, got, want)
		}
	}
}

func TestSavedTraceKeepsItsEnd(t *testing.T) {
	r := recordEnding(t, endingStep+endingCleanup)
	var file bytes.Buffer
	if err := r.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	opened, err := OpenTrace(&file)
	if err != nil {
		t.Fatal(err)
	}
	if !reflect.DeepEqual(opened.Steps(), r.Steps()) {
		t.Errorf("steps = %v, want %v", opened.Steps(), r.Steps())
	}
}

func TestMisplacedEndIsReported(t *testing.T) {
	for rest, want := range map[string]string{
		"  - end: true\n":                           `11:5: "end" belongs under a "conclude" step`,
		"  - {say: Done., end: true}\n":             `11:18: "end" belongs under a "conclude" step`,
		"  - {conclude: Done., end: here}\n":        "expected true, false",
		"  - repeat: 2\n    do:\n    " + endingStep: `cannot be inside "repeat"`,
		endingStep + "  - say: More.\n":             "12:5: this text is never shown, because the lesson ends on line 11",
	} {
		if _, err := bindEnding(rest); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: error = %v, want %q", rest, err, want)
		}
	}
}

// The question precedes a handover, and a remark follows it a second later.
func TestVerdictWaitsOnlyForItsEvidence(t *testing.T) {
	for answer, isDecidedByHandover := range map[string]bool{
		"next_holder":                     true,
		"c2.holds":                        true,
		"account.holds":                   true,
		"writes.accepted":                 true,
		"requests.delete":                 true,
		"watch_events":                    true,
		"c2.acquired_ms - c1.released_ms": true,
		"c2.released_ms":                  false,
		"c2.waits":                        false,
		"session.expired":                 false,
		"requests.create":                 false,
		"len(acquired) + pings":           false,
	} {
		r := recordEnding(t, "  - predict: {ask: What, answer: = "+answer+"}\n  - release: c1\n  - until: c2 holds\n"+
			"  - wait: 1s\n  - say: Later.\n  - delay: {node: c2, by: 1ms}\n")
		steps := r.Steps()
		verdict := slices.IndexFunc(steps, func(s Step) bool { return len(s.Answers) > 0 })
		if isEarly := verdict < len(steps)-1; isEarly != isDecidedByHandover || verdict <= r.StepOf(r.Questions[0].Event) {
			t.Errorf("%s: the verdict is in step %d of %d", answer, verdict+1, len(steps))
		}
	}
}

func TestLessonsEndWhereTheySay(t *testing.T) {
	ending := 0
	for _, name := range Names() {
		r := recordLesson(t, name, nil)
		if r.findEnd() == 0 {
			continue
		}
		ending++
		if n, concluded := r.PlayedEvents(); !concluded || n != r.findEnd() {
			t.Errorf("%s: %d events are played, want %d", name, n, r.findEnd())
		}
	}
	if ending == 0 {
		t.Error("no lesson has a conclusion that ends it")
	}
}
