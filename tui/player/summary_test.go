package player

import (
	"testing"

	"lockstep/scenarios"
)

// The summary follows the last step, and End reaches it from anywhere. The player's keys keep working while it is open.
func TestSummaryKeys(t *testing.T) {
	d := openLesson(t, "herd", Options{NoQuiz: true}, "n", "2")
	d.m.SetSize(80, 24)
	for !d.m.currentBranch().atEnd() {
		d.expectAbsent("╭ HERD EFFECT").press("right")
	}
	d.expect("╭ why", "→ next").press("right").expect("╭ HERD EFFECT", "2 clients:", "enter next: The queue", "c side by side", "e run with n=100").expectAbsent("╭ why")
	d.m.opts.After = func(string) string { return "gc-pause" } // simulate a learning path
	d.press("left", "right").expect("enter next: GC pauses and fencing tokens")
	d.m.opts.After = nil
	d.press("left", "right").expect("╭ HERD EFFECT")
	d.press("left").expect("╭ why").expectAbsent("HERD EFFECT")
	d.press("left").press("end").expect("╭ HERD EFFECT").press("b").expect("╭ branches").press("esc").expect("╭ why")
	d.press("end", "g").expect("step 1/", "╭ why").press("end", "x").expect("╭ HERD EFFECT")
	d.press("w").expect("╭ summary").expectAbsent("max_holders").press("w").expectAbsent("╭ summary")
	if len(d.sent) > 0 {
		t.Errorf("unexpected messages: %v", d.sent)
	}
	d.press("end", "enter")
	if to, ok := d.sent[0].(Continue); !ok || to.Plan.Scenario.Lesson() != "queue" {
		t.Errorf("Enter leads to %+v", d.sent[0])
	}
	d.press("e", "c")
	if to, ok := d.sent[1].(Continue); !ok || to.Plan.Scenario.Lesson() != "herd" || to.Plan.Params["n"] != 100 {
		t.Errorf("e leads to %+v", d.sent[1])
	}
	if _, ok := d.sent[2].(Compare); !ok {
		t.Errorf("c leads to %+v", d.sent[2])
	}
}

// A user's scenario also has a summary, which need not offer a next run.
func TestSummaryOfUserScenario(t *testing.T) {
	const file = `title: T
chapter: C
summary: S
params: {fixed: false}
lock: queue
processes: 2
script:
  - start: all
  - until: c1 holds
`
	for card, want := range map[string][]string{
		"": {"╭ summary", "c side by side"},
		"card: {term: Turns, means: One by one., saw: '{{len(waiting)}} waits', next: {fixed: true}}\n": {"╭ TURNS", "One by one.", "1 waits", "enter run again with fixed=true"},
	} {
		s, err := scenarios.Parse("mine.yaml", []byte(file+card))
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		rec, err := scenarios.Record(t.Context(), p, 1, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		d := openRecording(t, rec, Options{}).press("end").expect(want...)
		d.press("enter")
		if card == "" {
			d.expect("This is the end of the run.")
		}
		if len(d.sent) != min(1, len(card)) {
			t.Errorf("Enter leads to %v", d.sent)
		}
	}
}

// A run without parameters offers no comparison until the user injects a fault.
func TestSummaryWithoutComparison(t *testing.T) {
	d := openLesson(t, "kinds", Options{NoQuiz: true}).press("end").expect("CONTAINER ZNODE", "enter next:").expectAbsent("side by side")
	d.press("esc", "g", "right", "f").expect("c crash").press("c", "end").expect("side by side")
}
