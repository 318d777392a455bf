package player

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func TestStepKeys(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true}, "n", "3")
	d.expect("step 1/", "t=0.000s")
	d.press("enter").expect("step 2/").press("right").expect("step 3/").press("right").expect("step 4/")
	d.press("left").expect("step 3/").press("h").expect("step 3/").press("left").expect("step 2/")
	d.press("left", "left").expect("step 1/", "This is the first step.")
	d.press("right").expectAbsent("This is the first step.")
	d.press("end").expect("PREDECESSOR WATCH", summaryHeader)
	d.press("enter")
	if len(d.sent) != 1 {
		t.Errorf("Enter at the end sends %v, want the next lesson", d.sent)
	}
	d.press("g").expect("step 1/").press("G").expect(summaryHeader).press("home").expect("step 1/")
}

func TestStepByEvent(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true}, "n", "2")
	start := d.screen()
	var seen []int
	for range 12 {
		seen = append(seen, d.m.currentBranch().eventCount())
		d.press(">")
	}
	for _, want := range slices.Backward(seen) {
		d.press("<")
		if got := d.m.currentBranch().eventCount(); got != want {
			t.Fatalf("back at %d events, want %d of %v", got, want, seen)
		}
	}
	if d.screen() != start {
		t.Errorf("the first screen has changed:\n%s", d.screen())
	}
	for i := 1; i < len(seen); i++ {
		e := d.m.currentBranch().cursor.At(seen[i] - 1)
		if !isVisible(&e) {
			t.Errorf("stopped at event %d, a %v that cannot be seen", e.N, e.Kind)
		}
	}
}

func TestSeekKeyEvent(t *testing.T) {
	d := openLesson(t, "session-expiry", Options{NoQuiz: true})
	at := func(mark trace.LandmarkKind) {
		t.Helper()
		for _, l := range d.m.currentBranch().rec.Trace.Summary().Landmarks {
			if l.Event >= d.m.currentBranch().step.From && l.Event < d.m.currentBranch().eventCount() && l.Kind == mark {
				return
			}
		}
		t.Fatalf("after %d events there is no key event %v", d.m.currentBranch().eventCount(), mark)
	}
	d.press("n")
	at(trace.FaultMark)
	d.press("n")
	at(trace.ExpiryMark)
	d.press("N")
	at(trace.FaultMark)
	d.press("v")
	at(trace.ViolationMark)
	d.press("v").expect("This violation lasts until 14.006 s")
	d.press("G", "n").expect("There are no later key events")
	d.press("g", "N").expect("There are no earlier key events")
}

// A step looks the same whether it is reached with →, n or N, and n and N stop only at key events.
func TestStepRenderingIgnoresNavigationPath(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		d := openRecording(t, rec, Options{NoQuiz: true})
		screens := map[int]string{}
		for !d.m.currentBranch().atEnd() {
			d.press("right")
			screens[d.m.currentBranch().stepIndex()] = d.m.View()
		}
		marked := map[int]bool{}
		for _, l := range rec.Trace.Summary().Landmarks {
			marked[d.m.currentBranch().rec.StepOf(l.Event)] = true
		}
		delete(marked, 0)
		for _, c := range []struct{ from, key string }{{"g", "n"}, {"G", "N"}} {
			d.press(c.from)
			for d.press(c.key); !strings.Contains(d.screen(), "key events."); d.press(c.key) {
				step := d.m.currentBranch().stepIndex()
				if !marked[step] || d.m.View() != screens[step] {
					t.Fatalf("%s: %s leads to\n%s\nand → to\n%s", lesson, c.key, d.screen(), uitest.Plain(screens[step]))
				}
			}
		}
	}
}

// The clock shows the time of the step's events, not of the idle period that follows them.
func TestClockShowsEventTime(t *testing.T) {
	d := openLesson(t, "gc-pause", Options{NoQuiz: true})
	d.stepUntil("c2 now holds")
	d.expect("t=8.001–8.005s", "c2  lock-1  holder for 2 ms")
	d.press("right").expect("c2 adds 20", "t=13.005–13.007s")
}

func TestSeekPrompt(t *testing.T) {
	d := openLesson(t, "session-expiry", Options{NoQuiz: true})
	d.press("t").expect("Enter a step number (31)", "8s").press("6", "enter").expect("step 6/")
	d.press("t", "7", ".", "0", "0", "4", "s", "enter").expect("t=7.004s")
	d.press("t", "9", "9", "9", "enter").expect("step 9/9", "There is no step 999. This run has steps 1 to 9.")
	d.press("t", "x", "enter").expect("not a step number")
	d.press("t", "5", "esc").expect("step 9/9")
	d.press("t", "0", "enter").expect("step 1/", "There is no step 0")
	d.press("t", "9", "9", "s", "enter").expect("step 9/9", "99s is outside this run")
	d.press("t", "1", "e", "9", "9", "9", "s", "enter") // an overflowing number must not crash the player
}

func TestFilterAndFollow(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true})
	d.press("/").expect("╭ filter").press("d", "e", "l", "e", "t", "e", "enter").expect("Showing only steps that contain")
	d.press("right")
	if e := findRequest(d, trace.Send); e == nil || e.Msg.Op != trace.Delete {
		t.Fatalf("the step has no delete:\n%s", d.screen())
	}
	d.expect("only “delete”").press("esc").expectAbsent("only “delete”")
	d.press("g", "F").expect("Following c1")
	for range 5 {
		d.press("right")
		if !stepInvolves(d, "c1") {
			t.Fatalf("a step without c1, at %d", d.m.currentBranch().eventCount())
		}
	}
	d.press("F").expect("Following c2").press("esc", "/", "n", "o", "s", "u", "c", "h", "enter", "right").expect("No later steps match “nosuch”.")
}

// findRequest returns the first request event of the given kind in the current step, or nil.
func findRequest(d *driver, kind trace.EventKind) *trace.Event {
	b := d.m.currentBranch()
	for n := b.step.From; n < b.eventCount(); n++ {
		if e := b.cursor.At(n); e.Kind == kind && e.Msg.Class == trace.Request {
			return &e
		}
	}
	return nil
}

func stepInvolves(d *driver, name string) bool {
	b := d.m.currentBranch()
	node, _ := b.rec.Trace.NodeNamed(name)
	for n := b.step.From; n < b.eventCount(); n++ {
		if e := b.cursor.At(n); e.Node == node || e.Peer == node || e.Kind == trace.Say {
			return true
		}
	}
	return false
}

func TestPlayback(t *testing.T) {
	d := openLesson(t, "queue", Options{}, "n", "2")
	d.press(" ").expect("playing ×1", "step 2/") // playback starts by advancing one step
	tick := playbackTick{d.m.autoplay.tickID}
	d.update(tick)
	d.expect("step 3/")
	d.press("+").expect("×2")
	d.update(tick) // a stale tick from before the speed change
	d.expect("step 3/")
	for i := 0; d.m.autoplay.isOn; i++ {
		d.update(playbackTick{d.m.autoplay.tickID})
		if i > 100 {
			t.Fatal("playback does not stop")
		}
	}
	d.expect("what do you think?", "When c1 releases")
	d.press("esc", " ")
	for d.m.autoplay.isOn {
		d.update(playbackTick{d.m.autoplay.tickID})
	}
	d.expect(summaryHeader)
	d.press(" ").expect("step 1/", "playing").press(" ").expectAbsent("playing")
}

func TestSteppingIsReversible(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		for _, size := range tier.FirstAndSample(t, 1, [][2]int{{80, 24}, {100, 30}, {160, 50}}, lesson) {
			d := openRecording(t, rec, Options{NoQuiz: true})
			d.m.SetSize(size[0], size[1])
			screens := []string{d.m.View()}
			for !d.m.currentBranch().atEnd() {
				d.press("right")
				screens = append(screens, d.m.View())
			}
			d.m.closeOverlay() // close the summary
			for i := len(screens) - 2; i >= 0; i-- {
				d.press("left")
				if d.m.View() != screens[i] {
					t.Fatalf("%s at %v, step %d: forwards\n%s\nbackwards\n%s", lesson, size, i+1, uitest.Plain(screens[i]), d.screen())
				}
			}
			if !strings.Contains(screens[0], "1/") {
				t.Fatal(screens[0])
			}
		}
	}
}

func TestViewFillsWindow(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir()) // W writes files
	recs := map[string]*scenarios.Recording{}
	lessons := uitest.SampleLessons(t)
	for _, lesson := range lessons {
		recs[lesson] = uitest.Record(t, lesson)
	}
	keys := []string{"right", "left", ">", "<", "n", "N", "v", "g", "G", " ", "+", "-", "t", "/", "F", "C", "b", "p", "s", "tab",
		"shift+tab", "?", "1", "2", "3", "4", "5", "enter", "esc", "up", "down", "x", "q", "c", "f", "m", "W", "y", "pgdown", "j", "k"}
	rapid.Check(t, func(t *rapid.T) {
		m := New(recs[rapid.SampledFrom(lessons).Draw(t, "lesson")], Options{})
		for range rapid.IntRange(1, 12).Draw(t, "keys") {
			w, h := rapid.IntRange(60, 240).Draw(t, "w"), rapid.IntRange(18, 70).Draw(t, "h")
			if rapid.IntRange(0, 9).Draw(t, "small") == 0 {
				w, h = rapid.IntRange(0, 60).Draw(t, "w small"), rapid.IntRange(1, 18).Draw(t, "h small")
			}
			m.SetSize(w, h)
			runCmd(m, m.Update(uitest.Key(rapid.SampledFrom(keys).Draw(t, "key"))))
			uitest.CheckSize(t, m.View(), w, h)
		}
	})
}

// Every stop of the > key changes the sequence diagram or the explanation.
func TestStepByEventAlwaysChangesView(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		d := openLesson(t, lesson, Options{NoQuiz: true})
		last := ""
		for !d.m.currentBranch().atEnd() {
			d.update(uitest.Key(">"))
			now := uitest.Text(d.m.panes.all[mainPane].pane.View(d.m.moment(), 100, 40)) + d.m.explanation.Text(d.m.moment())
			if now == last {
				t.Errorf("%s: nothing new after %d events", lesson, d.m.currentBranch().eventCount())
			}
			last = now
		}
	}
}
