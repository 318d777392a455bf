package compare

import (
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/tui/internal/lapse"
)

// openCharted compares two runs with a small chart. It leaves the background work to the caller.
func openCharted(t *testing.T, w, h int, runs ...*scenarios.Recording) *driver {
	opts := Options{NoQuiz: true, Sizes: []int{2, 4}}
	for _, rec := range runs {
		opts.Entrants = append(opts.Entrants, Simulated(rec.Plan.Scenario.Name(), rec.Plan.Scenario, nil, 1))
	}
	d := &driver{t: t, Model: New(runs[0], runs[1], opts)}
	d.SetSize(w, h)
	return d
}

func openCosts(t *testing.T, w, h int, n string) *driver {
	return openCharted(t, w, h, uitest.Record(t, "herd", "n", n), uitest.Record(t, "queue", "n", n))
}

func (d *driver) finishWork() *driver {
	d.run(d.Init())
	return d
}

var summarySizes = [][2]int{{60, 18}, {80, 24}, {120, 12}, {180, 14}, {120, 30}, {140, 40}, {160, 45}}

func TestCostsEndOnBars(t *testing.T) {
	d := openCosts(t, 80, 24, "20").finishWork()
	for _, size := range summarySizes {
		d.SetSize(size[0], size[1])
		d.press("G").wantText("20 clients", "38", "█", "420 in total", "joining took 39", "98 in total", "joining took 59",
			"herd needs 4.8× as many messages as queue:", "r try 100 clients").wantNoText("no znodes")
	}
}

func TestSummaryExplainsClocksAndCountsNotifications(t *testing.T) {
	const note = "A simulated server takes no time"
	d := openCosts(t, 160, 45, "20").finishWork()
	d.press("G").wantText(note, "messages                     1,030  215", "notifications                190    19").wantNoText("between servers")
}

func TestSummaryHasOneHeadlineAndOneFormat(t *testing.T) {
	d := openCosts(t, 160, 45, "50").finishWork()
	d.press("G").wantText("herd needs 11.6× as many messages", "6,325 vs. 545", "2,550 vs. 248 requests", "▇ 6,325 (2,550)")
	ungrouped := regexp.MustCompile(`\d{4}`)
	for _, view := range []string{"G", "T"} {
		if screen := d.press(view).screen(); ungrouped.MatchString(screen) {
			t.Errorf("a count has no thousands separator:\n%s", screen)
		}
	}
}

func TestChartHasRowForPlayedSize(t *testing.T) {
	openCosts(t, 80, 24, "20").finishWork().press("G").wantText("│     20  ▇", "▇ 1,030 (420)")
}

func TestTwoReleasesHaveNoBars(t *testing.T) {
	openCosts(t, 80, 24, "2").finishWork().press("G").wantText("queue needs 1.3×", "r try 5 clients").wantNoText("per release")
}

// unwrap removes what wrapping a text in a box adds to it.
var unwrap = strings.NewReplacer("│", "", " ", "", "\u00a0", "", "\n", "").Replace

func TestDeadlockEndsOnOutcomes(t *testing.T) {
	const chart = "messages (and requests) for n clients"
	d := openCharted(t, 80, 24, uitest.Record(t, "crash-persistent"), uitest.Record(t, "crash-ephemeral")).finishWork()
	for _, size := range summarySizes {
		d.SetSize(size[0], size[1])
		d.press("G").wantText("✗ Deadlock: 3 clients are stuck", "✓ c1's session expired").wantNoText(chart, "w: chart", "as many messages", "left waiting")
		d.press("w").wantText(chart)
	}
}

func TestResultsWithoutOutcomesNameTheDeadlock(t *testing.T) {
	d := &driver{t: t, Model: New(uitest.Record(t, "crash-ephemeral"), uitest.Record(t, "crash-persistent"), Options{NoQuiz: true})}
	d.finishWork()
	for _, size := range summarySizes {
		d.SetSize(size[0], size[1])
		screen := unwrap(d.press("G").screen())
		if !strings.Contains(screen, unwrap("ends in a deadlock no yes")) && !strings.Contains(screen, "Deadlock:") {
			t.Errorf("%v: the summary names no deadlock:\n%s", size, d.screen())
		}
	}
}

func TestOutcomeExplainsThePicture(t *testing.T) {
	d := openCharted(t, 140, 40, uitest.Record(t, "crash-ephemeral"), uitest.Record(t, "crash-persistent")).finishWork()
	d.press("G").wantText("Next to wake: c3 and c4.", "crash-persistent  ✗ Deadlock: 3 clients are stuck",
		"✓ c1's session expired, the server deleted its lock-node, and c2 got the lock.")
}

func TestDifferentSettingsAreNotRanked(t *testing.T) {
	for other, want := range map[string]string{
		"crash-ephemeral": "The runs differ in their faults, so their 20 and 19 requests are not ranked.",
		"semaphore":       "The runs differ in their permitted holders, so their 20 and 16 requests are not ranked.",
	} {
		d := openCharted(t, 80, 24, uitest.Record(t, "herd", "n", "4"), uitest.Record(t, other, "n", "4"))
		d.press("G").wantNoText("per release").finishWork()
		for _, size := range summarySizes {
			d.SetSize(size[0], size[1])
			if screen := d.press("G").wantNoText("as many", "more message").screen(); !strings.Contains(unwrap(screen), "differintheir") {
				t.Errorf("%v: the summary does not say what differs:\n%s", size, screen)
			}
			d.press("w").wantText("not comparable").wantNoText("cheaper", "▇")
		}
		d.SetSize(140, 40)
		d.press("G").wantText(want)
	}
}

func TestRatioNamesTheHoldOfPolling(t *testing.T) {
	polling, err := scenarios.ForLock("polling")
	if err != nil {
		t.Fatal(err)
	}
	d := openCharted(t, 140, 40, uitest.Record(t, "herd", "n", "3"), uitest.RecordScenario(t, polling)).finishWork()
	d.press("G").wantText("polling (5s holds) needs 6.0× as many messages as herd:", "hold would cost herd no more", "before release 1")
}

func TestNoChartGivesDeadlockAway(t *testing.T) {
	for _, view := range [][]string{nil, {"T"}} {
		d := openStory(t, 140, 40, uitest.Record(t, "crash-ephemeral"), uitest.Record(t, "crash-persistent"))
		for _, screen := range d.press(view...).read() {
			if strings.Contains(screen, "messages (and requests) for n clients") {
				t.Fatalf("a screen has the chart:\n%s", screen)
			}
		}
	}
}

func TestScoreFollowsItsQuestion(t *testing.T) {
	screens := openStory(t, 140, 40, uitest.Record(t, "crash-ephemeral"), uitest.Record(t, "crash-persistent")).read()
	const want = "crash-persistent: c1 holds the lock with a persistent znode. If c1 crashes now, how long will the others wait? ✗ You answered"
	if summary := screens[len(screens)-1]; !strings.Contains(unwrap(summary), unwrap(want)) {
		t.Errorf("want %q:\n%s", want, summary)
	}
}

func TestKeysWorkWhileBarsAreCounted(t *testing.T) {
	d := openCosts(t, 80, 24, "5")
	d.press("G").wantText("counting…").wantNoText("as many messages")
	d.press("g").wantText("1/5").press("G").finishWork().wantText("30 in total", "1.4×")
}

func TestRepeatCyclesThroughSizes(t *testing.T) {
	d := openCosts(t, 80, 24, "5").finishWork()
	for !d.atLastPage() {
		d.press("right")
	}
	d.press("r").wantText("420 in total", "▇ 1,030 (420)")
	d.press("r").wantText("release 1 (99 waiting)", "10,100 in total", "23.0×", "4,950 vs. 99", "r try 5 clients")
	d.press("r").wantText("30 in total")
	if !d.AtEnd() {
		t.Error("repeating has undone the user's progress")
	}
}

func TestLatestRepetitionWins(t *testing.T) {
	d := openCosts(t, 80, 24, "2").finishWork().press("G")
	first := d.repeat()()
	second := d.repeat()
	d.wantText("running 20 clients").run(second)
	d.Update(first)
	d.wantText("420 in total").wantNoText("running")
}

func TestRepeatRespectsScenario(t *testing.T) {
	s, err := scenarios.Parse("few.yaml", []byte("title: Few\nparams:\n  n: {default: 3, max: 4}\nlock: queue\nprocesses: = n\n"+
		"script:\n  - start: all\n  - until: everybody done\n"))
	if err != nil {
		t.Fatal(err)
	}
	d := openCharted(t, 80, 24, uitest.Record(t, "herd", "n", "3"), uitest.RecordScenario(t, s)).finishWork()
	d.press("G").wantNoText("r try").press("r").wantText("cannot be repeated")
}

func TestBarsGrowOnlyUnderSpace(t *testing.T) {
	d := openCosts(t, 80, 24, "5").finishWork().press("G", "left")
	if d.Update(uitest.Key("right")) != nil {
		t.Error("an arrow key has started a timer")
	}
	atRest := d.screen()
	d.press("left").Update(uitest.Key("space"))
	d.wantText("9 so far").wantNoText("█", "as many messages")
	d.Update(lapse.Tick{Of: d.clock, Progress: 0.4})
	d.wantText("23 so far", "█")
	if d.Update(lapse.Tick{Of: d.clock, Progress: 1}) != nil {
		t.Error("the timer runs at rest")
	}
	d.wantText(atRest).Update(uitest.Key("space"))
	d.wantText("so far").press("g").wantText("1/5")
}

func TestCountdownRunsUnderSpace(t *testing.T) {
	d := openCrashes(t, 120, 30, Options{NoQuiz: true}).press("right", "right")
	atRest := d.screen()
	d.press("left").Update(uitest.Key("space"))
	countdowns := map[string]bool{}
	for _, progress := range []float64{0.1, 0.3, 0.5} {
		d.Update(lapse.Tick{Of: d.clock, Progress: progress})
		_, rest, _ := strings.Cut(d.wantNoText("timeout has run out").screen(), "─ ephemeral")
		countdown, _, _ := strings.Cut(rest, "─")
		countdowns[countdown] = true
	}
	if len(countdowns) != 3 {
		t.Errorf("want three countdowns, got %v", countdowns)
	}
	d.Update(lapse.Tick{Of: d.clock, Progress: 1})
	d.wantText(atRest)
}

func TestCrossoverNoteInASCII(t *testing.T) {
	d := openCosts(t, 80, 24, "5")
	d.look = uitest.PlainLook(true)
	d.finishWork().press("G").wantText("n >= 4")
}
