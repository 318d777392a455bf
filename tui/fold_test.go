package tui

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/cells"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/compare"
)

func openFolded(t *testing.T, id string) *driver {
	d := openItem(t, id)
	d.send(size(chrome.MinFoldWidth, chrome.MinHeight))
	return d
}

// inFoldedWindows runs a check at several sizes in both languages. It leaves the smallest window, in English.
func (d *driver) inFoldedWindows(check func()) {
	for range 2 {
		d.press("f2")
		for _, window := range [][2]int{{121, 17}, {180, 14}, {chrome.MinFoldWidth, chrome.MinHeight}} {
			d.send(size(window[0], window[1]))
			check()
		}
	}
}

// expectFilledWindow checks that the screen has the size of the window, and is more than a request for a larger one.
func (d *driver) expectFilledWindow() {
	d.Helper()
	screen := d.screen()
	lines := strings.Split(screen, "\n")
	if len(lines) != d.h || !strings.Contains(screen, "──") {
		d.Fatalf("the screen does not use a window of %dx%d:\n%s", d.w, d.h, screen)
	}
	for y, line := range lines {
		if look.Width(line) > d.w {
			d.Fatalf("line %d is wider than %d cells:\n%s", y, d.w, screen)
		}
	}
}

// expectWholeColumns checks that nothing crosses the gutter, and that each column closes the boxes that it opens.
func (d *driver) expectWholeColumns() {
	d.Helper()
	d.expectFilledWindow()
	screen := d.screen()
	seam := chrome.FoldSeam(d.w)
	if isActive[*compare.Model](d.App) { // its runs may take more than half of the width
		top := strings.Split(screen, "\n")[1]
		seam = look.Width(top[:max(0, strings.LastIndex(top, "╭"))])
	}
	var leftEdge, rightEdge string
	for y, line := range strings.Split(screen, "\n")[:d.h-1] {
		cell := func(x int) string { return cells.Truncate(cells.TruncateLeft(line, x), 1, "") }
		hasGutter := y > 0 && seam >= chrome.FoldSeam(d.w) // the header spans the window, and the boxes of the bars touch
		if hasGutter && strings.TrimSpace(cell(seam-1)) != "" {
			d.Fatalf("line %d crosses the gutter:\n%s", y, screen)
		}
		leftEdge += cell(0)
		rightEdge += cell(seam)
	}
	for _, edge := range []string{leftEdge, rightEdge} {
		if strings.Count(edge, "╭") != strings.Count(edge, "╰") {
			d.Fatalf("a box is cut:\n%s", screen)
		}
	}
}

// moves returns the keys of each move that finishes the open task or game.
func (d *driver) moves() (moves [][]string) {
	switch s := d.top().(type) {
	case *shellScreen:
		for _, line := range s.Task().Solution {
			moves = append(moves, []string{line, "enter"})
		}
	case *challengeScreen:
		for range s.Position.Par {
			moves = append(moves, []string{"h", "h", "enter"}) // the second hint selects the move
		}
	}
	return moves
}

func TestCourseInFoldedWindow(t *testing.T) {
	tier.Slow(t)
	for _, it := range sampleItems(t) {
		t.Run(it.ID(), func(t *testing.T) {
			defer i18n.Use("en")()
			d := openFolded(t, it.ID())
			check := func() { d.inFoldedWindows(d.expectWholeColumns) }
			check()
			if it.IsExercise() {
				d.press("ctrl+s") // the starting code fails
				check()
				d.pressEach("h T")
				check()
				return
			}
			for _, keys := range d.moves() {
				d.expectAfter("", keys...)
				check()
			}
			for steps := 0; !d.continues(); steps++ {
				if steps == 200 {
					t.Fatalf("Enter does not lead to the end:\n%s", d.screen())
				}
				d.press("enter")
				check()
				if strings.Contains(d.screen(), "w why") && !d.continues() {
					t.Errorf("the narration is cut:\n%s", d.screen())
				}
			}
			d.proceed()
			d.inFoldedWindows(d.expectFilledWindow)
		})
	}
}

func TestEveryScreenInFoldedWindow(t *testing.T) {
	tier.Slow(t)
	onEveryScreen(t, func(d *driver) {
		d.inFoldedWindows(d.expectFilledWindow)
		d.press("f1", "╭ help")
		d.inFoldedWindows(d.expectFilledWindow)
	})
}

func TestLifelinesInFoldedWindow(t *testing.T) {
	d := presentLesson(t, "crash-ephemeral", chrome.MinFoldWidth, chrome.MinHeight)
	d.pressEach("right right")
	for _, w := range []int{chrome.MinFoldWidth, 180} {
		for h := chrome.MinHeight; chrome.Folds(w, h); h++ {
			d.send(size(w, h))
			d.expectWholeColumns()
			for _, row := range []string{"c1 +•", "c2 +•", "♥ heartbeat"} {
				if len(regexp.MustCompile(row).FindAllString(d.screen(), -1)) != 1 {
					t.Errorf("want %q once:\n%s", row, d.screen())
				}
			}
		}
	}
}

func TestFoldedLessonsDefineTheirTerms(t *testing.T) {
	tier.Slow(t)
	for _, it := range course.Items() {
		if it.Kind != course.Watch {
			continue
		}
		d := openFolded(t, it.ID())
		var seen string
		for steps := 0; steps < 200 && !d.continues(); steps++ {
			seen += d.text()
			d.press("enter")
		}
		for _, term := range it.Definitions() {
			isSummaryTitle := strings.Contains(d.text(), strings.ToUpper(term.Name))
			if !strings.Contains(seen, term.Name+":") && !isSummaryTitle {
				t.Errorf("%s does not define %s", it.ID(), term.Name)
			}
		}
	}
}

func TestFinaleInFoldedWindow(t *testing.T) {
	defer i18n.Use("en")()
	d := startFinale(t, "")
	d.inFoldedWindows(d.expectFilledWindow)
	d.expectText("The reply to create is lost")
	d.press("enter", "✓ write rejected", "survived these faults", "only one moment", "Next steps")
	d.expectAfter("No result from real servers", "down", "down")
}

func TestClicksInFoldedWindow(t *testing.T) {
	d := openFolded(t, "watch.herd")
	d.clickOn("→ next", "step 2/")
	d.press("right")
	d.clickOn("○ c2", "[c2]")
	d.clickOn("● c1", "[c1]") // beside the menu
	d.clickOn("zk  set-up", "[zk]")
	d.press("esc")
	_, steps := d.top().(stepper).Step()
	d.clickOn("┤", fmt.Sprintf("%d/%d", steps, steps))
	d.clickOn("├", "step 1/")

	d = openFolded(t, "break.no-lock")
	d.clickOn("c2: read the balance", "1. c2 reads")

	d = openFolded(t, "fix.crash-persistent")
	d.clickOn("def acquire", "ctrl+s save")
	d.press("y", "ydef acquire")
}

func TestCaretInFoldedWindow(t *testing.T) {
	for item, keys := range map[string]string{"fix.crash-persistent": "", "type.tree": "", "watch.herd": "/"} {
		d := openFolded(t, item)
		d.pressEach(keys + " xyz")
		if !d.caretFollows("xyz") {
			t.Errorf("the caret is at %v:\n%s", d.cursor(), d.screen())
		}
	}
}

func TestMenusAreCompleteInFoldedWindow(t *testing.T) {
	d := openFolded(t, "fix.crash-persistent")
	d.expectAfter("leave the editor", "esc", "up")
	openFolded(t, "watch.herd").expectAfter("0  All lessons", "q", "l", "m")
}
