package player

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// largeWindows ends with two that are wide and low. The last is folded.
var largeWindows = [][2]int{{100, 30}, {120, 36}, {140, 40}, {200, 50}, {160, 22}, {160, 14}}

func openInWindow(t *testing.T, rec *scenarios.Recording, window [2]int, opts Options) *driver {
	d := &driver{t: t, m: New(rec, opts)}
	d.m.SetSize(window[0], window[1])
	return d
}

// inLargeWindows runs a subtest for a sample of the lessons and of the large windows.
func inLargeWindows(t *testing.T, check func(t *testing.T, rec *scenarios.Recording, window [2]int)) {
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		for _, window := range tier.Sample(t, 3, largeWindows, t.Name()+lesson) {
			t.Run(fmt.Sprintf("%s/%dx%d", lesson, window[0], window[1]), func(t *testing.T) { check(t, rec, window) })
		}
	}
}

// atEveryStep moves through the run, and calls visit at each step.
func (d *driver) atEveryStep(visit func()) {
	for step := range d.m.currentBranch().steps.count() {
		d.m.GoToStep(step + 1)
		visit()
	}
}

// paneTitles returns the titles of the panes on the screen, apart from the picture. The account is also a part of the picture.
func (d *driver) paneTitles() (titles []string) {
	names := []string{d.m.explanation.Name(), d.m.panes.sequence.Name()}
	for _, p := range d.m.panes.all[queuePane:] {
		names = append(names, p.pane.Name())
	}
	screen := d.screen()
	for _, name := range names {
		if regexp.MustCompile(`╭[─ ▸]*` + name + `[─ ╮]`).MatchString(screen) {
			titles = append(titles, name)
		}
	}
	return titles
}

func TestLargeWindowAddsOnlyTheCode(t *testing.T) {
	tier.Slow(t)
	inLargeWindows(t, func(t *testing.T, rec *scenarios.Recording, window [2]int) {
		large, small := openInWindow(t, rec, window, Options{NoQuiz: true}), openInWindow(t, rec, [2]int{80, 24}, Options{NoQuiz: true})
		large.closeOfferedCode().atEveryStep(func() {
			small.m.GoToStep(large.m.currentBranch().stepIndex() + 1)
			if got, want := large.paneTitles(), small.paneTitles(); !slices.Equal(got, want) {
				t.Fatalf("got the panes %q, want %q:\n%s\n%s", got, want, large.screen(), small.screen())
			}
		})
	})
}

func TestSidePanesKeepTheirPlaces(t *testing.T) {
	tier.Slow(t)
	inLargeWindows(t, func(t *testing.T, rec *scenarios.Recording, window [2]int) {
		for _, keys := range []string{"tab", "T", "T T", "tab s"} {
			d := openInWindow(t, rec, window, Options{NoQuiz: true}).press(strings.Fields(keys)...)
			first := d.m.layout()[1:]
			d.atEveryStep(func() {
				if now := d.m.layout()[1:]; !slices.Equal(now, first) {
					t.Fatalf("after %s, the panes were at %v and are now at %v:\n%s", keys, first, now, d.screen())
				}
			})
		}
	})
}

func TestZoomKeepsTheExplanation(t *testing.T) {
	tier.Slow(t)
	inLargeWindows(t, func(t *testing.T, rec *scenarios.Recording, window [2]int) {
		d := openInWindow(t, rec, window, Options{NoQuiz: true})
		for _, key := range []string{"z", "s", "s", "T", "T", "tab"} { // each zooms another pane, or in another layout
			d.press(key)
			text := d.m.narration().explanationLines(d.m.geometry().textWidth() - 4)
			d.expect("esc restore", "╭ why", uitest.Text(text[:1]))
		}
	})
}

func TestCodeTakesTheFreeHeight(t *testing.T) {
	tier.Slow(t)
	inLargeWindows(t, func(t *testing.T, rec *scenarios.Recording, window [2]int) {
		d := openInWindow(t, rec, window, Options{NoQuiz: true}).closeOfferedCode().press("s").expect("╭ code", "╭ why").expectAbsent("╭ sequence diagram", "╭ queue")
		rects := d.m.layout()
		code := rects[slices.IndexFunc(rects, func(r rect) bool { return r.pane == sourcePane })]
		free := d.m.h - frameRows - d.m.explanationHeight()
		switch {
		case d.m.geometry().isFolded():
			free = d.m.h - 2
		case code.y > 1: // beneath the picture
			free -= rects[0].h
		}
		if code.h != free {
			t.Errorf("the code has %d of %d lines:\n%s", code.h, free, d.screen())
		}
	})
}

func TestKeysOpenTheOtherPanes(t *testing.T) {
	open := func() *driver {
		d := openInWindow(t, uitest.Record(t, "queue"), [2]int{140, 40}, Options{NoQuiz: true})
		return d.expect("╭ ZooKeeper", "T/tab more panes").expectAbsent("╭ sequence diagram", "╭ queue")
	}
	d := open().press("T").expect("╭ sequence diagram", "╭ queue", "╭ znodes").expectAbsent("╭ ZooKeeper", "more panes")
	d.press("T").expect("╭ ZooKeeper", "╭ sequence diagram", "╭ queue", "╭ znodes").expectAbsent("more panes")

	d = open()
	start := d.screen()
	d.press("tab").expect("╭ ZooKeeper", "╭ sequence diagram", "╭ ▸ queue", "╭ znodes").expectAbsent("more panes")
	if d.press("esc"); d.screen() != start {
		t.Errorf("after Esc, got:\n%s\nwant:\n%s", d.screen(), start)
	}
}

func TestUsersScenarioStartsWithAllPanes(t *testing.T) {
	s, err := scenarios.Parse("mine.yaml", []byte("title: Mine\nprocesses: 2\nlock: queue\nscript:\n  - start: all\n  - until: settled\n"))
	if err != nil {
		t.Fatal(err)
	}
	d := openInWindow(t, uitest.RecordScenario(t, s), [2]int{140, 40}, Options{})
	d.expect("╭ ZooKeeper", "╭ sequence diagram", "╭ queue").expectAbsent("more panes")
}
