package player

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// summaryHeader ends the first line of a summary.
const summaryHeader = "  summary\n"

func TestEverySummaryHasOnePictureAndOneRowOfOffers(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		inEachLanguage(t, lesson, func(t *testing.T) {
			for _, typed := range []string{"G", "right f c G"} {
				for _, size := range tier.Windows(t, i18n.Language(), i18n.Languages(), lesson) {
					d := openAsNewUser(t, rec, Options{NoQuiz: true})
					d.m.SetSize(size[0], size[1])
					if d.press(strings.Fields(typed)...); typed == "G" || d.m.isSummaryOpen() { // some steps offer no crash
						d.checkSummary()
					}
				}
			}
		})
	}
}

// runningCounts matches the counts that the picture of a step has.
var runningCounts = regexp.MustCompile(`requests [\d,]+ +(notifications|─)|请求 [\d,]+ +(通知|─)`)

func (d *driver) checkSummary() {
	d.t.Helper()
	hints := d.m.overlayHints()
	if len(hints) > 5 {
		d.t.Errorf("the summary offers %d keys:\n%s", len(hints), d.screen())
	}
	if !strings.Contains(d.footer(), hints[0].Label) || !strings.Contains(d.footer(), "? ") {
		d.t.Errorf("the key bar lacks the way on, or the help:\n%s", d.screen())
	}
	if len(d.m.layout()) > 1 || runningCounts.MatchString(d.screen()) {
		d.t.Errorf("the summary has other panes, or the counts of another moment:\n%s", d.screen())
	}
	d.expectAbsent(d.m.timelineLabel() + " ├")
}

func TestCountsOfASummaryAreThoseOfTheEnd(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "queue"), Options{NoQuiz: true})
	d.press("right", "right", "right", "right", "f", "1", "c")
	if !runningCounts.MatchString(d.screen()) {
		t.Fatalf("a step has no counts:\n%s", d.screen())
	}
	d.press("G").expect("shown: step 8", "Requests: 22. Messages: 48.").checkSummary()
	d.m.SetSize(140, 40)
	d.press("left").focus(countsPane).press("G")
	if !regexp.MustCompile(`messages +48`).MatchString(d.screen()) {
		t.Errorf("the pane has other counts than the text:\n%s", d.screen())
	}
}

func TestOnlyDecisiveMessagesAreListed(t *testing.T) {
	at := func(lesson string, step int) *driver {
		d := openAsNewUser(t, uitest.Record(t, lesson), Options{NoQuiz: true})
		d.m.SetSize(120, 24)
		d.m.GoToStep(step)
		return d
	}
	at("herd", 6).expect("Notifying c2").expectAbsent("in flight")
	at("herd", 7).expectAbsent("in flight")
	at("herd", 5).press(">", ">").expect("in flight") // the user follows single messages
	at("redis-stale-lock", 3).expect("in flight: redis ┄▷ B")
	at("gone-before-watch", 4).expect("c2 ┄▷ zk (exists lock-0)")
	at("write", 2).expect("c1 ┄▷ zk1 (setData)")
	at("stale-read", 4).expect("zk3 ┄╱ zk1")
}

func TestTimelineIsLabelled(t *testing.T) {
	for _, size := range [][2]int{{60, 18}, {80, 24}, {140, 14}} {
		d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true})
		d.m.SetSize(size[0], size[1])
		d.expect(" steps ├").press("G").expectAbsent(" steps ├")
	}
}

// The summary follows the last step, and End reaches it from anywhere. The player's keys keep working while it is open.
func TestSummaryKeys(t *testing.T) {
	d := openLesson(t, "herd", Options{NoQuiz: true}, "n", "2")
	d.m.SetSize(80, 24)
	for !d.m.currentBranch().atEnd() {
		d.expectAbsent("╭ HERD EFFECT").press("right")
	}
	d.expect("╭ why", "→ next").press("right").expect("╭ HERD EFFECT", "2 clients:", "enter next: The queue", "c side by side", "e run with n=100").expectAbsent("╭ why")
	d.m.opts.After = func(string) string { return "gc-pause" } // simulate a learning path
	d.press("left", "right").expect("enter next lesson", "c side by side")
	d.m.SetSize(100, 24)
	d.expect("enter next: GC pauses and fencing tokens", "c side by side")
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
	d.press("esc", "g", "right", "f").expect("c crash").press("c", "end")
	offers := d.m.overlay.(*summary).offers(d.m.runEnd())
	if !slices.ContainsFunc(offers, func(h look.KeyHint) bool { return h.Label == "side by side" }) {
		t.Errorf("the what-if offers only %v", offers)
	}
}

func TestSummarySetsItsFiguresApartInSpareRows(t *testing.T) {
	d := openInWindow(t, uitest.Record(t, "queue"), [2]int{80, 24}, Options{NoQuiz: true}).press("G")
	d.expect("│" + strings.Repeat(" ", 78) + "│\n│ Total for")
}
