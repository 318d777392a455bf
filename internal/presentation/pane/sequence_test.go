package pane_test

import (
	"context"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

var update = flag.Bool("update", false, "rewrite the golden screens and transcripts")

// sequenceScreen renders the sequence diagram with the timeline below it.
func sequenceScreen(m *pane.Moment, w, h int) string {
	return uitest.Text(append(pane.NewLanes().View(m, w, h-1), pane.Timeline{}.View(m, w))) + "\n"
}

func checkGolden(t *testing.T, name, got string) {
	t.Helper()
	file := filepath.Join("testdata", "lanes", name+".txt")
	if *update {
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
		return
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s: got\n%s\nwant\n%s", file, got, want)
	}
}

// TestSequenceDiagramScreens compares whole screens with golden files. Review the differences before updating them.
func TestSequenceDiagramScreens(t *testing.T) {
	for _, c := range []struct {
		name, lesson string
		params       []string
		w, h         int
		beats        []int
		change       func(*pane.Moment)
	}{
		{name: "queue", lesson: "queue", w: 58, h: 21, beats: []int{1, 2, 9, 18, 27}},
		{name: "queue-narrow", lesson: "queue", w: 46, h: 17, beats: []int{9, 17}},
		{name: "queue-folded", lesson: "queue", w: 32, h: 12, beats: []int{9, 17}},
		{name: "queue-causes", lesson: "queue", w: 58, h: 21, beats: []int{16, 22}, change: func(m *pane.Moment) { m.Causes = true }},
		{name: "queue-follow", lesson: "queue", w: 58, h: 21, beats: []int{22}, change: func(m *pane.Moment) { m.Follow = 1 }},
		{name: "queue-filter", lesson: "queue", w: 58, h: 12, beats: []int{22}, change: func(m *pane.Moment) { m.Filter = "lock-1" }},
		{name: "herd", lesson: "herd", w: 58, h: 21, beats: []int{14, 16, 18}},
		{name: "herd-many", lesson: "herd", params: []string{"n", "40"}, w: 78, h: 19, beats: []int{80, 160, 240}},
		{name: "session-expiry", lesson: "session-expiry", w: 78, h: 19, beats: []int{12, 13, 16, 17, 20, 25}},
		{name: "session-expiry-ascii", lesson: "session-expiry", w: 58, h: 19, beats: []int{17}, change: func(m *pane.Moment) { m.Look = uitest.PlainLook(true) }},
		{name: "ensemble", lesson: "leader-failover", params: []string{"n", "2"}, w: 96, h: 30, beats: []int{7, 13, 18}},
		{name: "ensemble-narrow", lesson: "leader-failover", w: 46, h: 17, beats: []int{3, 33}},
		{name: "ensemble-five", lesson: "leader-failover", params: []string{"n", "2", "servers", "5"}, w: 110, h: 24, beats: []int{7, 18}},
		{name: "ensemble-ascii", lesson: "leader-failover", params: []string{"n", "2"}, w: 96, h: 12, beats: []int{18}, change: func(m *pane.Moment) { m.Look = uitest.PlainLook(true) }},
		{name: "redis-lock", lesson: "redis-lock", w: 58, h: 19, beats: []int{5, 8, 11}},
		{name: "watchdog", lesson: "watchdog", w: 58, h: 21, beats: []int{7, 14}},
		{name: "redis-failover", lesson: "redis-failover", w: 96, h: 21, beats: []int{9, 13}},
		{name: "redlock", lesson: "redlock", w: 58, h: 17, beats: []int{6, 9}},
		{name: "redlock-narrow", lesson: "redlock", w: 30, h: 14, beats: []int{6}},
		{name: "gc-pause", lesson: "gc-pause", w: 58, h: 14, beats: []int{20}},
		{name: "crash-ephemeral", lesson: "crash-ephemeral", w: 78, h: 19, beats: []int{11, 12, 14}},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := uitest.RecordEdition(t, c.lesson, 1, c.params...)
			var b strings.Builder
			for _, beat := range c.beats {
				m := uitest.At(rec, beat)
				if c.change != nil {
					c.change(m)
				}
				fmt.Fprintf(&b, "after beat %d\n%s\n", beat, sequenceScreen(m, c.w, c.h))
			}
			checkGolden(t, c.name, b.String())
		})
	}
}

// TestSequenceDiagramLostReply checks how a dropped reply is drawn.
func TestSequenceDiagramLostReply(t *testing.T) {
	rec := uitest.Record(t, "queue", "n", "2")
	// Inject the fault while c1's create request is in flight.
	at := 0
	for c := rec.Trace.Cursor(); ; at++ {
		if e, ok := c.Next(); !ok {
			t.Fatal("no request was sent")
		} else if e.Kind == trace.Send && e.Msg.Class == trace.Request {
			break
		}
	}
	branch, err := rec.Branch(context.Background(), scenarios.FaultAt(at+1, scenarios.FaultMove, fault.Fault{Kind: fault.DropReply, Node: "c1"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	c := branch.Trace.Cursor()
	for {
		e, ok := c.Next()
		if !ok {
			t.Fatal("no reply was lost")
		}
		if e.Kind == trace.Lost && e.Msg.Class == trace.Reply {
			break
		}
	}
	m := uitest.At(branch, 0)
	m.Cursor.Seek(c.N())
	checkGolden(t, "lost", sequenceScreen(m, 58, 12))
}

// TestSequenceDiagramFaults checks how each kind of fault is drawn when it is injected while c1 holds the lock.
func TestRequestForResourcesIsNoError(t *testing.T) {
	rec := uitest.Record(t, "multi-lock")
	m := uitest.At(rec, 0)
	m.Cursor.Seek(eventsUntilMark(rec, trace.AcquiredMark))
	screen := sequenceScreen(m, 100, 40)
	if !strings.Contains(screen, "holds the lock") || strings.Contains(screen, "error") {
		t.Errorf("got\n%s", screen)
	}
}

func TestSequenceDiagramFaults(t *testing.T) {
	rec := uitest.Record(t, "queue", "n", "2")
	at := eventsUntilMark(rec, trace.AcquiredMark)
	var b strings.Builder
	for _, f := range []fault.Fault{
		{Kind: fault.Crash, Node: "c1"}, {Kind: fault.Pause, Node: "c1"}, {Kind: fault.Cut, Node: "c1"},
		{Kind: fault.Expire, Node: "c1"}, {Kind: fault.Close, Node: "c1"},
		{Kind: fault.Crash, Node: "zk"},
	} {
		branch, err := rec.Branch(context.Background(), scenarios.FaultAt(at, scenarios.FaultMove, f), nil)
		if err != nil {
			t.Fatal(err)
		}
		m := uitest.At(branch, 0)
		m.Cursor.Seek(branch.Trace.Len())
		m.From = m.N()
		fmt.Fprintf(&b, "%v\n%s\n", f, sequenceScreen(m, 58, 22))
	}
	checkGolden(t, "faults", b.String())
}

func eventsUntilMark(rec *scenarios.Recording, mark trace.LandmarkKind) int {
	for _, l := range rec.Trace.Summary().Landmarks {
		if l.Kind == mark {
			return l.Event + 1
		}
	}
	return rec.Trace.Len()
}

// TestSequenceDiagramScrolling checks the scroll keys, and that stepping resets the scroll position.
func TestSequenceDiagramScrolling(t *testing.T) {
	rec := uitest.Record(t, "queue")
	m := uitest.At(rec, len(rec.Beats))
	l := pane.NewLanes()
	newest := uitest.Text(l.View(m, 58, 12))
	press := func(keys ...string) string {
		for _, k := range keys {
			if !l.Key(m, k) {
				t.Errorf("key %s is not handled", k)
			}
			l.View(m, 58, 12)
		}
		return uitest.Text(l.View(m, 58, 12))
	}
	lines := strings.Split(newest, "\n")
	if up := strings.Split(press("k"), "\n"); strings.Join(up[2:], "\n") != strings.Join(lines[1:11], "\n") {
		t.Errorf("one row up:\n%s", strings.Join(up, "\n"))
	}
	for range 2 { // scrolling stops at the newest row
		if got := press("down"); got != newest {
			t.Errorf("after down, got\n%s\nwant\n%s", got, newest)
		}
	}
	first := press(strings.Split(strings.Repeat("pgup ", 40)+"up", " ")...)
	if !strings.Contains(first, "5 clients request the lock") {
		t.Errorf("scrolling up does not reach the first row:\n%s", first)
	}
	for pages := 0; press("pgdown") != newest; pages++ {
		if pages == 40 {
			t.Fatal("pgdown does not return to the newest row")
		}
	}
	if l.Key(m, "pgdown") {
		t.Error("pgdown is handled at the newest row, so it cannot step")
	}
	press("k", "k", "k")
	back := uitest.At(rec, len(rec.Beats)-1)
	if got, want := uitest.Text(l.View(back, 58, 12)), uitest.Text(pane.NewLanes().View(back, 58, 12)); got != want {
		t.Errorf("after a step the newest row is not shown:\n%s", got)
	}
	if l.Key(m, "x") {
		t.Error("the pane handled an unknown key")
	}
}

// TestTimelineAt checks the mapping from timeline columns to events.
func TestTimelineAt(t *testing.T) {
	rec := uitest.RecordEdition(t, "session-expiry", 1) // whose timeline has every beat
	for beat := range len(rec.Beats) {
		m := uitest.At(rec, beat+1)
		line := []rune(pane.Timeline{}.View(m, 100))
		x := 0
		for line[x] != '▲' {
			x++
		}
		if got := (pane.Timeline{}).At(m, 100, x); got != rec.Beats[beat] {
			t.Errorf("▲ of beat %d maps to event %d, want %d", beat, got, rec.Beats[beat])
		}
	}
	m := uitest.At(rec, 3)
	if first, last := (pane.Timeline{}).At(m, 100, -5), (pane.Timeline{}).At(m, 100, 500); first != 0 || last != rec.Beats[len(rec.Beats)-1] {
		t.Errorf("columns outside the bar map to events %d and %d", first, last)
	}
}

// TestSequenceDiagramFitsAnySize checks that any moment fills any rectangle exactly.
func TestSequenceDiagramFitsAnySize(t *testing.T) {
	recs := []*scenarios.Recording{uitest.Record(t, "herd", "n", "30"), uitest.Record(t, "queue", "n", "1")}
	for _, name := range uitest.SampleLessons(t, "table", "redlock", "gc-pause") {
		recs = append(recs, uitest.Record(t, name))
	}
	rapid.Check(t, func(t *rapid.T) {
		rec := rapid.SampledFrom(recs).Draw(t, "run")
		m := uitest.At(rec, 0)
		n := rapid.IntRange(0, rec.Trace.Len()).Draw(t, "n")
		m.Cursor.Seek(n)
		m.From = rapid.IntRange(0, n).Draw(t, "from")
		m.Look = uitest.PlainLook(rapid.Bool().Draw(t, "ascii"))
		m.Causes = rapid.Bool().Draw(t, "causes")
		if rapid.Bool().Draw(t, "follows") {
			m.Follow = trace.Node(rapid.IntRange(0, len(rec.Trace.Nodes)-1).Draw(t, "follow"))
		}
		m.Filter = rapid.SampledFrom([]string{"", "", "c1", "create", "nothing has this"}).Draw(t, "filter")
		w, h := rapid.IntRange(0, 240).Draw(t, "w"), rapid.IntRange(0, 70).Draw(t, "h")
		l := pane.NewLanes()
		for _, key := range append([]string{""}, rapid.SliceOfN(rapid.SampledFrom([]string{"up", "down", "pgup", "pgdown"}), 0, 4).Draw(t, "keys")...) {
			l.Key(m, key)
			uitest.CheckSize(t, strings.Join(l.View(m, w, h), "\n"), w, h)
		}
		uitest.CheckSize(t, pane.Timeline{}.View(m, w), w, 1)
		if at := (pane.Timeline{}).At(m, w, rapid.IntRange(-3, 250).Draw(t, "x")); at < 0 || at >= rec.Trace.Len() {
			t.Fatalf("Timeline.At = %d, want an event in [0, %d)", at, rec.Trace.Len())
		}
		if m.N() != n {
			t.Fatalf("the cursor has moved from %d to %d", n, m.N())
		}
	})
}

func BenchmarkLanes(b *testing.B) {
	for _, n := range []string{"300", os.Getenv("LANES_N")} {
		if n == "" {
			continue
		}
		rec := uitest.Record(b, "herd", "n", n)
		for _, place := range []struct {
			name string
			beat int
		}{{"middle", len(rec.Beats) / 2}, {"end", len(rec.Beats)}} {
			m := uitest.At(rec, place.beat)
			b.Run("n="+n+"/"+place.name, func(b *testing.B) {
				l := pane.NewLanes()
				for b.Loop() {
					l.View(m, 98, 40)
				}
			})
			b.Run("filter/n="+n+"/"+place.name, func(b *testing.B) {
				m := uitest.At(rec, place.beat)
				m.Filter = "nothing has this"
				l := pane.NewLanes()
				for b.Loop() {
					l.View(m, 98, 40)
				}
			})
			b.Run("timeline/n="+n+"/"+place.name, func(b *testing.B) {
				for b.Loop() {
					pane.Timeline{}.View(m, 100)
				}
			})
		}
	}
}

// The label of a wait does not change as the run continues.
func TestWaitLabelsAreStable(t *testing.T) {
	for lesson, want := range map[string]string{"children": "○ watches the children", "crash-persistent": "○ waits until lock-node is deleted"} {
		r := uitest.Record(t, lesson)
		waits := firstBeat(t, r, func(m *pane.Moment) bool { return slices.ContainsFunc(m.State().Procs, trace.Proc.Waits) })
		checkContains(t, pane.NewLanes(), waits, 100, 60, want)
		checkContains(t, pane.NewLanes(), uitest.At(r, len(r.Beats)), 100, 200, want)
	}
}

// After a restart, the session that expires is not the one that the client has now.
func TestSequenceNamesPreviousSession(t *testing.T) {
	for lesson, want := range map[string]string{"former-session": "c1's previous session", "crash-ephemeral": "c1's session"} {
		m := firstBeat(t, uitest.Record(t, lesson), func(m *pane.Moment) bool { return m.State().Counts.Expired > 0 })
		checkContains(t, pane.NewLanes(), m, 120, 30, want)
	}
}
