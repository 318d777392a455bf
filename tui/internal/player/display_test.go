package player

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// When there is no later violation, the notice for v matches the current position.
func TestSeekPastLastViolation(t *testing.T) {
	d := openLesson(t, "session-expiry", Options{NoQuiz: true})
	d.press("v", "v").expect("This violation lasts until ").expectAbsent("no mutual exclusion violation")
	d.press("G", "v").expect("There are no more violations. The last one ended at ")
	openLesson(t, "queue", Options{NoQuiz: true}).press("v").expect("no mutual exclusion violation")
	d = openLesson(t, "predecessor-died", Options{NoQuiz: true})
	for _, v := range d.m.currentBranch().rec.Trace.Summary().Violations {
		if v.To == trace.Forever {
			d.press("G", "v").expect("to the end of the run")
		}
	}
}

// Seeking to a time moves to the step that contains it.
func TestSeekTimeFindsStep(t *testing.T) {
	d := openLesson(t, "session-expiry", Options{NoQuiz: true})
	b := d.m.currentBranch()
	for n := b.steps.start(); n < b.rec.Trace.Len(); n += 7 {
		at := b.cursor.At(n).At
		last := n
		for last+1 < b.rec.Trace.Len() && b.cursor.At(last+1).At == at {
			last++
		}
		d.m.seekTo(fmt.Sprintf("%.9f", float64(at)/1e9))
		next := b.steps.at(b.stepIndex() + 1)
		if d.m.moment().Now() != at && (b.step.From > last || next.From <= last && next.From >= b.eventCount()) {
			t.Fatalf("t=%v, of event %d, leads to the events %d to %d", at, last, b.step.From, b.eventCount())
		}
	}
}

// The player does not move past the last step that matches the filter.
func TestFilterStopsAtLastMatch(t *testing.T) {
	for _, keys := range [][]string{{"F"}, {"/", "c", "1", "enter"}} {
		endsWithoutText := uitest.RecordEdition(t, "queue", 1)
		d := openRecording(t, endsWithoutText, Options{NoQuiz: true}).press(keys...)
		for range 100 {
			d.press("right")
			if strings.Contains(d.screen(), "No later steps match ") {
				break
			}
		}
		d.expect("No later steps match ").expectAbsent("summary ─")
		at := d.m.currentBranch().eventCount()
		d.press("right", "right")
		if d.m.currentBranch().eventCount() != at || d.m.currentBranch().atEnd() {
			t.Errorf("%v: at %d events, want %d", keys, d.m.currentBranch().eventCount(), at)
		}
		for range 100 {
			d.press("left")
		}
		if !strings.Contains(d.screen(), "No earlier steps match ") {
			d.expect("This is the first step.")
		}
	}
}

// At the minimum size, every explanation can be read in full, either in its box or with w.
func TestExplanationIsReadableAtMinimumSize(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		d := openLesson(t, lesson, Options{NoQuiz: true})
		d.m.SetSize(60, 18)
		for !d.m.currentBranch().atEnd() {
			d.press("right").expectAbsent("… …")
			d.m.closeOverlay() // close the summary
			if rows := d.m.bodyHeight() - 2; rows < 5 {
				t.Fatalf("the sequence diagram has %d rows, want at least 5", rows)
			}
			want := strings.Join(d.m.narration().explanationLines(56), " ")
			if !strings.Contains(flatten(d.screen()), strings.Join(strings.Fields(uitest.Plain(want)), " ")) {
				d.expect("w why").press("w").expect("╭ why").press("w")
			}
		}
		d.press("G").expectAbsent("qui…").press("w").expect("summary", "╭ ").press("esc")
	}
}

// The summary of a modified run states its outcome. The expectations of a user's scenario apply to the original run, so
// they appear only with w. Those of a lesson never do.
func TestSummaryOfBranch(t *testing.T) {
	d := atFirstHolder(t).crashHolder().press("end").expect("The lock never had too many holders.").expectAbsent("expectations", "skipped")
	d.press("w").expectAbsent("expected ", "expectations").press("w")

	b := d.m.currentBranch()
	plan := *b.rec.Plan
	plan.Scenario = &scenarios.Scenario{File: "mine.yaml"}
	b.rec.Plan = &plan
	d.press("w")
	failed := 0
	for _, e := range d.m.currentBranch().rec.Result.Expectations {
		if !e.OK {
			failed++
			d.expect("expected "+e.Text+", got ", "The expectations were written for the original run, not this branch.")
		}
	}
	if failed == 0 {
		t.Fatal("no expectation fails")
	}
	d.press("w").expect("The lock never had too many holders.") // closing the pager restores the summary
}

// Every failed expectation is shown, either in the summary or with w.
func TestFailedExpectationsAreListed(t *testing.T) {
	rec := *uitest.Record(t, "queue")
	result := *rec.Result
	rec.Result, result.Expectations = &result, nil
	for i := range 9 {
		result.Expectations = append(result.Expectations, scenarios.ExpectationResult{Text: fmt.Sprintf("number %d", i)})
	}
	d := openRecording(t, &rec, Options{NoQuiz: true})
	d.m.SetSize(60, 18)
	d.press("end").expect("w to list the 9").expectAbsent("expected number 8")
	d.press("w").press("down", "down", "down", "down", "down", "down", "down", "down").expect("expected number 8")
}

// The focused pane is recognizable without colors.
func TestFocusWithoutColours(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true})
	for _, c := range []struct {
		look *look.Look
		sign string
	}{{uitest.PlainLook(false), "╭ ▸ "}, {uitest.PlainLook(true), "+ > "}} {
		d.m.look = c.look
		for _, name := range []string{"sequence diagram", "queue"} {
			if got := strings.Count(d.screen(), c.sign); got != 1 {
				t.Errorf("%d panes have the focus marker, want 1", got)
			}
			d.expect(c.sign + name).press("tab")
		}
		d.focus(mainPane)
	}
}

// The names of the lesson and of the branch are readable at 80 columns.
func TestHeaderShowsLessonAndBranch(t *testing.T) {
	d := atFirstHolder(t).crashHolder()
	title := d.m.currentBranch().rec.Plan.Scenario.Title
	d.m.SetSize(80, 24)
	for _, m := range []string{title, "├ crash c1"} {
		if !strings.Contains(strings.Split(d.screen(), "\n")[0], m) {
			t.Errorf("%q is not in the title bar:\n%s", m, d.screen())
		}
	}
	d.m.tree.branches[1].rec.Plan.Scenario.Title = "A lesson with rather a long title"
	defer func() { d.m.tree.branches[1].rec.Plan.Scenario.Title = title }()
	d.expect("A lesson with rather a long title ").expectAbsent("Lockstep ›")
}

// dueLabel matches the due time next to the first line of a pick.
var dueLabel = regexp.MustCompile(`due (now|in \S+ m?s) `)

// A menu indicates that it scrolls, and wraps long items instead of truncating them.
func TestMenuScrollsAndWraps(t *testing.T) {
	d := atFirstHolder(t)
	d.m.SetSize(60, 18)
	d.m.showPicks(&scenarios.MoveOptions{Picks: slices.Repeat([]scenarios.MoveOption{{Text: "a message"}}, 30)}, 0)
	d.expect("1–", " ↓").press("end").expect(" ↑").expectAbsent(" ↓")
	d = openLesson(t, "queue", Options{NoQuiz: true})
	d.m.SetSize(80, 24)
	for range 20 {
		o, err := d.m.currentBranch().rec.OptionsAt(t.Context(), d.m.currentBranch().eventCount())
		if err != nil {
			t.Fatal(err)
		}
		d.m.showPicks(o, 0)
		for i, p := range o.Picks {
			if i > 0 {
				d.press("down")
			}
			if text := strings.Join(strings.Fields(p.Text), " "); !strings.Contains(dueLabel.ReplaceAllString(flatten(d.screen()), ""), text) {
				t.Fatalf("%q cannot be read:\n%s", text, d.screen())
			}
		}
		d.press("esc", "right")
	}
}

// Jumping to the end does not count as finishing the lesson.
func TestJumpToEndDoesNotFinishLesson(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true})
	d.press("G")
	if d.m.AtEnd() {
		t.Error("AtEnd = true after only jumping to the end")
	}
	d.press("g")
	for !d.m.currentBranch().atEnd() {
		d.press("right")
	}
	if !d.m.AtEnd() {
		t.Error("AtEnd = false after visiting every step")
	}
}

func TestExplanationListsTheStepsLog(t *testing.T) {
	atFirstHolder(t).expectAbsent("Everything that happened").press("w").expect("Everything that happened in this step:", "c1 → zk", "zk → c1")
}
