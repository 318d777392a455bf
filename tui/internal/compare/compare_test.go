package compare

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"pgregory.net/rapid"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/releasecost"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// A driver sends keys to a Model and checks the screen.
type driver struct {
	t *testing.T
	*Model
	exited  bool
	presses int
}

// maxPresses stops a test that keeps pressing keys while waiting for a screen that never appears.
const maxPresses = 10_000

func open(t *testing.T, left, right *scenarios.Recording, opts Options) *driver {
	t.Helper()
	d := &driver{t: t, Model: New(left, right, opts)}
	d.toggleView() // story_test.go and topology_test.go cover the other view
	d.seek(0)
	d.askUnlessTelling() // as when a comparison opens on its sequence diagrams
	d.SetSize(120, 40)
	d.run(d.Init())
	return d
}

// openHerdAndQueue compares the herd and queue lessons, with a chart and without questions.
func openHerdAndQueue(t *testing.T, opts Options) *driver {
	t.Helper()
	opts.NoQuiz = true
	for _, name := range []string{"herd", "queue"} {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		opts.Entrants = append(opts.Entrants, Simulated(name, s, nil, 1))
	}
	return open(t, uitest.Record(t, "herd"), uitest.Record(t, "queue"), opts)
}

// run executes cmd and any commands that result from it.
func (d *driver) run(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	switch msg := cmd().(type) {
	case nil:
	case tea.BatchMsg:
		for _, c := range msg {
			d.run(c)
		}
	case Quit:
		d.exited = true
	default:
		d.run(d.Update(msg))
	}
}

func (d *driver) press(keys ...string) *driver {
	d.t.Helper()
	for _, k := range keys {
		d.presses++
		if d.presses > maxPresses {
			d.t.Fatalf("giving up after %d key presses:\n%s", maxPresses, d.screen())
		}
		d.run(d.Update(uitest.Key(k)))
		uitest.CheckSize(d.t, d.View(), d.w, d.h)
	}
	return d
}

func (d *driver) screen() string { return uitest.Plain(d.View()) }

func (d *driver) wantText(texts ...string) *driver {
	d.t.Helper()
	for _, w := range texts {
		if !strings.Contains(d.screen(), w) {
			d.t.Fatalf("not on the screen: %q\n%s", w, d.screen())
		}
	}
	return d
}

func (d *driver) wantNoText(texts ...string) *driver {
	d.t.Helper()
	for _, w := range texts {
		if strings.Contains(d.screen(), w) {
			d.t.Fatalf("on the screen: %q\n%s", w, d.screen())
		}
	}
	return d
}

func TestAlignByKeyEvents(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.wantText("herd vs. queue", " 1/15", "no client holds")
	d.press("n").wantText("c1 holds")
	d.press("n").wantText("c1 unlocks: 1 notification, c2 wakes ")
	d.press("n").wantText("c1 unlocks: 4 notifications, 1 wins", "c1 unlocks: 1 notification, c2 gets the lock")
	d.press("n").wantText("c2 unlocks: 3 notifications", "c2 unlocks: 1 notification")
	d.press("left").wantText("c1 unlocks: 4 notifications, 1 wins, 3 lose", "This release: 4 notifications, 8 requests",
		"c1 unlocks: 1 notification, c2 gets the lock", "This release: 1 notification, 2 requests")
	d.press("G", "N").wantText("c5 unlocks: no waiters")
	d.press("g").wantText(" 1/15").press("left").wantText("This is the first step.")
	d.press("G").wantText("30 requests: 15 create", "23 requests; 4 notifications").press("right").wantText("The runs have ended.")
}

func TestStepsAreReversible(t *testing.T) {
	for _, keys := range [][]string{nil, {"="}} {
		d := openHerdAndQueue(t, Options{})
		d.press(keys...)
		d.notice = ""
		var screens []string
		for !(d.Model.left.index == d.Model.left.last() && d.right.index == d.right.last()) {
			screens = append(screens, d.screen())
			d.press("right")
		}
		if len(screens) < 8 {
			t.Errorf("only %d steps", len(screens))
		}
		for i, screen := range slices.Backward(screens) {
			d.press("left")
			if d.screen() != screen {
				t.Fatalf("%v: going back to step %d shows\n%s\nwant\n%s", keys, i, d.screen(), screen)
			}
		}
	}
}

func TestAlignByTime(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.press("n", "n", "=").wantText("Aligned by time")
	for range 10 {
		d.press("right").wantNoText("Aligned")
		now := max(d.Model.left.timeAt(d.Model.left.index), d.right.timeAt(d.right.index))
		for _, s := range []*side{d.Model.left, d.right} {
			if s.timeAt(s.index) > now || s.nextTime(s.index) < now { // steps at the same time have a screen each
				t.Fatalf("%s is at %v with its next stop at %v, but the current time is %v", s.name, s.timeAt(s.index), s.nextTime(s.index), now)
			}
		}
	}
	d.press("n", "N", "=").wantText("by key event")
	if p := d.positions[d.index]; p[0] != d.Model.left.index || p[1] != d.right.index {
		t.Errorf("at %v, but the runs are at %d and %d", p, d.Model.left.index, d.right.index)
	}
}

func TestFirstDifference(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.press("G", "d").wantText("first difference in", "1 request: 1 create; 0 notifications", "2 requests: 1 create, 1 getChildren; 0 notifications")
	d.press("left").wantNoText("first difference")

	same := open(t, uitest.Record(t, "queue"), uitest.Record(t, "queue"), Options{})
	same.press("d").wantText("The runs have the same").wantNoText("messages (and requests) for n clients")
}

func TestCompareFaultyAndFixedRuns(t *testing.T) {
	rec := uitest.Record(t, "predecessor-died")
	fixed := uitest.Record(t, "predecessor-died", "fixed", "true")
	d := open(t, rec, fixed, Options{Names: [2]string{"faulty", "repaired"}, NoQuiz: true})
	d.press("d").wantText("faulty vs. repaired", "first difference")
}

func TestChartScalesAndCrossover(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.wantText("messages (and requests) for n clients", " 25,150 (10,100)", " 1,095 (498)", "◀ queue is cheaper from here on", " 39 (18)  ◀").wantNoText("running ")
	for line := range strings.SplitSeq(d.screen(), "\n") {
		if strings.Contains(line, "from here on") && !strings.Contains(line, " 4 ") {
			t.Errorf("the crossover is marked in %q", line)
		}
	}
	// With 100 clients, the herd lock needs 23 times as many messages, and its bar is 23 times as long.
	d.wantText(strings.Repeat("▇", 36)+" 25,150", " ▇▇ 1,095", " │ 105 ")
	d.press("S").wantText("log scale", strings.Repeat("▇", 25)+" 1,095").press("S").wantText("for n clients").wantNoText("log scale")
	d.press("c").wantNoText("messages (and requests) for n clients").press("c").wantText("messages (and requests) for n clients")
}

func TestChartFillsIncrementally(t *testing.T) {
	slow := func(name string) chart.Entrant {
		return chart.Entrant{Name: name, Measure: func(_ context.Context, n int) (releasecost.Cost, error) {
			if n == 7 {
				return releasecost.Cost{}, errors.New("no such size")
			}
			return releasecost.Cost{Messages: n * len(name)}, nil
		}}
	}
	d := &driver{t: t, Model: New(uitest.Record(t, "herd"), uitest.Record(t, "queue"),
		Options{Entrants: []chart.Entrant{slow("a"), slow("bb")}, Sizes: []int{5, 7}})}
	d.SetSize(120, 40)
	d.press("w")
	cmd := d.measure()
	d.wantText("running a with n = 5…")
	cmd = d.Update(cmd())
	d.wantText("running bb with n = 5…", " 5")
	cmd = d.Update(cmd())
	d.wantText(" 10", "running a with n = 7…")
	d.run(cmd)
	d.wantText("✗ failed").wantNoText("running ")
}

// The chart finds the crossover point even if it lies between the requested sizes.
func TestCrossoverBetweenSizes(t *testing.T) {
	d := openHerdAndQueue(t, Options{Sizes: []int{2, 100}})
	d.wantText("     4 ", "◀ queue is cheaper from here on", " 39 (18)  ◀")
}

func TestHelpAndQuit(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.press("?").wantText("go to the first difference", "esc back").press("q").wantNoText("go to the first difference")
	if d.exited {
		t.Fatal("q left the comparison from the help")
	}
	d.press("q")
	if !d.exited {
		t.Error("q did not quit")
	}
	if d.ctx.Err() == nil {
		t.Error("background work was not cancelled")
	}
}

func TestMouseWheelSteps(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.Update(tea.MouseWheelMsg{Button: tea.MouseWheelDown})
	d.wantText(" 2/15")
	d.Update(tea.MouseWheelMsg{Button: tea.MouseWheelUp})
	d.wantText(" 1/15")
}

func TestWindowTooSmall(t *testing.T) {
	d := openHerdAndQueue(t, Options{})
	d.SetSize(50, 40)
	d.wantText("This window is 50 × 40.", "needs 60 × 18.")
	d.SetSize(60, 18)
	d.wantText("messages (and requests) for n clients", "no client holds")
}

func TestASCIIOutput(t *testing.T) {
	d := openHerdAndQueue(t, Options{Look: uitest.PlainLook(true)})
	for _, keys := range [][]string{nil, {"n"}, {"d"}, {"?"}, {"esc", "="}, {"G"}, {"right"}} {
		d.press(keys...)
		for _, c := range d.screen() {
			if c > 127 && c != '·' {
				t.Fatalf("%v: %q is not ASCII:\n%s", keys, c, d.screen())
			}
		}
	}
}

// The view fills the window exactly, for any size and any sequence of keys.
func TestViewFillsWindow(t *testing.T) {
	tier.Slow(t)
	defer i18n.Use("en")() // in the help, L switches the language
	recs := []*scenarios.Recording{uitest.Record(t, "herd"), uitest.Record(t, "queue"), uitest.Record(t, "children", "n", "40"),
		uitest.Record(t, "crash-ephemeral"), uitest.Record(t, "session-expiry"), uitest.Record(t, "predecessor-died")}
	keys := []string{"right", "left", "n", "N", "d", "=", "S", "c", "up", "down", "g", "G", "?", "esc", "enter", "p"}
	long := chart.Entrant{Name: strings.Repeat("a lock with a long name ", 4), Measure: func(_ context.Context, n int) (releasecost.Cost, error) {
		return releasecost.Cost{Messages: n * n * 1000}, nil
	}}
	short := chart.Entrant{Name: "b", Measure: func(_ context.Context, n int) (releasecost.Cost, error) {
		return releasecost.Cost{Messages: 50 * n}, nil
	}}
	rapid.Check(t, func(t *rapid.T) {
		opts := Options{Names: [2]string{rapid.SampledFrom([]string{"", strings.Repeat("long ", 20), "日本語"}).Draw(t, "name"), ""}}
		for range rapid.IntRange(0, 6).Draw(t, "entrants") {
			opts.Entrants = append(opts.Entrants, rapid.SampledFrom([]chart.Entrant{long, short}).Draw(t, "entrant"))
		}
		m := New(rapid.SampledFrom(recs).Draw(t, "left"), rapid.SampledFrom(recs).Draw(t, "right"), opts)
		w, h := rapid.IntRange(60, 240).Draw(t, "w"), rapid.IntRange(18, 70).Draw(t, "h")
		if rapid.IntRange(0, 9).Draw(t, "small") == 0 {
			w, h = rapid.IntRange(0, 70).Draw(t, "small w"), rapid.IntRange(0, 20).Draw(t, "small h")
		}
		m.SetSize(w, h)
		cmd := m.measure()
		for range rapid.IntRange(0, 30).Draw(t, "keys") {
			if cmd != nil {
				cmd = m.Update(cmd())
			}
			if key := rapid.SampledFrom(keys).Draw(t, "key"); key != "esc" || m.help.IsOpen() || m.prompt != nil {
				m.Update(uitest.Key(key))
			}
			uitest.CheckSize(t, m.View(), w, h)
		}
	})
}
