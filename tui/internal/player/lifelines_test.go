package player

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func TestCountdownStartsFromTheTimeout(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true})
	d.press("right")
	d.expect("Its session times out in 4.98 s", "4.98 s of 6 s", "silent for 1.02 s", "timeout 6 s")
	d.expectAbsent("5.97", "lock-node expires")
	d.press("right")
	d.expect("expired at 10 s", "┫━━━◷ check", "checks sessions only every 2 s", "♥────────♥────────♥")
}

// The countdown is a screen's only deadline. The ticks and the time of the coming expiry are in the full explanation.
func TestScreensHaveOneDeadline(t *testing.T) {
	tier.Slow(t)
	otherDeadline := regexp.MustCompile(`\bticks?\b|session expires at \d|timeout ends at`)
	for _, lesson := range scenarios.Names() {
		rec := uitest.Record(t, lesson)
		if lifeline.Of(rec) == nil {
			continue
		}
		d := openAsNewUser(t, rec, Options{NoQuiz: true})
		for _, size := range [][2]int{{80, 24}, {140, 40}} {
			d.m.SetSize(size[0], size[1])
			for i := range rec.Steps() {
				d.m.currentBranch().seekStep(i)
				if screen := uitest.Plain(d.m.View()); otherDeadline.MatchString(screen) {
					t.Errorf("%s has %q in step %d:\n%s", lesson, otherDeadline.FindString(screen), i+1, screen)
				}
			}
		}
	}
}

func TestFullExplanationHasTheTicks(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true})
	d.press("w").expectAbsent("tick").press("w")
	d.press("right", "w").expectWhole("once per tick, which is 2 s here. Without a heartbeat, c1's timeout ends at 9.003 s, " +
		"and the check at 10 s expires its session.")
	d.press("w", "right", "w").expectWhole("c1's timeout ended at 9.003 s, and its session expired at the next check, at 10 s.")
}

func TestLifelinesKeepThePredictionOpen(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "session-expiry"), Options{})
	d.press("right")
	d.expect("silent for").expectAbsent("timeout 6 s", "┫")
}

func TestLifelinesHaveWholeNames(t *testing.T) {
	s, err := scenarios.Parse("names.yaml", []byte(`
lock: queue
processes: [billing-1, billing-2]
script: [start: billing-1, until: settled, start: billing-2, until: settled, crash: billing-2, wait: 1s, restart: billing-2, wait: 10s]
`))
	if err != nil {
		t.Fatal(err)
	}
	rec := uitest.RecordScenario(t, s)
	d := openAsNewUser(t, rec, Options{NoQuiz: true})
	for _, size := range [][2]int{{80, 24}, {140, 40}} {
		d.m.SetSize(size[0], size[1])
		d.m.currentBranch().seekStep(len(rec.Steps()) - 1)
		d.expect("billing-2 old", "billing-2 new")
	}
}

func TestWhatIfGainsLifelines(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "queue"), Options{NoQuiz: true})
	d.press("right", "right")
	d.expectAbsent("♥")
	d.press("f", "1", "c")
	d.expect("♥ heartbeat", "timeout 6 s")
}

func TestLifelinesHideNoPartition(t *testing.T) {
	tier.Slow(t)
	partitions := 0
	for _, lesson := range scenarios.Names() {
		rec := uitest.Record(t, lesson)
		if lifeline.Of(rec) == nil {
			continue
		}
		inEachLanguage(t, lesson, func(t *testing.T) {
			d, layout := openAsNewUser(t, rec, Options{NoQuiz: true}), scene.NewLayout(rec.Trace)
			for b := d.m.currentBranch(); d.m.overlay == nil; d.press("right") {
				for _, link := range layout.At(b.cursor, b.step.From).Links {
					if !link.Cut {
						continue
					}
					partitions++
					if !strings.Contains(d.screen(), " ─╱─ ") {
						t.Errorf("the screen hides a partition:\n%s", d.screen())
					}
				}
			}
		})
	}
	if partitions == 0 {
		t.Error("no lesson with lifelines has a partition")
	}
}

// Answers are often about times, so the longest feedback must leave the axis on the smallest screen.
func TestFeedbackKeepsTheTimeAxis(t *testing.T) {
	tier.Slow(t)
	axis := regexp.MustCompile(`(?m)^ +(\d+ s +){2}`)
	answers := 0
	runs := [][]string{{"crash-ephemeral", "servers", "3"}, {"session-expiry", "servers", "3"}, {"gc-pause", "fenced", "true"}}
	for _, lesson := range scenarios.Names() {
		runs = append(runs, []string{lesson})
	}
	for _, run := range runs {
		rec := uitest.Record(t, run[0], run[1:]...)
		lifelines := lifeline.Of(rec)
		if lifelines == nil {
			continue
		}
		inEachLanguage(t, strings.Join(run, " "), func(t *testing.T) {
			d := openAsNewUser(t, rec, Options{})
			b := d.m.currentBranch()
			b.quiz = d.m.predictions().longestAnswers()
			for i, step := range rec.Steps() {
				b.seekStep(i)
				hasRows := len(lifelines.At(b.cursor, lifeline.Options{Rows: 1}).Rows) > 0
				if step.Answers == nil || !hasRows {
					continue
				}
				answers++
				if screen := uitest.Plain(d.m.View()); !axis.MatchString(screen) {
					t.Errorf("step %d has no time axis:\n%s", i+1, screen)
				}
			}
		})
	}
	if answers == 0 {
		t.Error("no lesson with lifelines answers a question")
	}
}

// The leader has made its check, and a quorum has yet to commit the expiry.
func TestEnsembleForecastsNoCheck(t *testing.T) {
	d := openSmall(t, "crash-ephemeral", "servers", "3")
	d.m.GoToStep(2)
	d.expect("timeout 6 s", "c1 has crashed. Its session has timed out.").expectAbsent("check", "◷ ")
}
