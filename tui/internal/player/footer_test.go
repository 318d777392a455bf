package player

import (
	"strings"
	"testing"
)

// The key bar lists the keys that are relevant in the current state.
func TestKeyBarFollowsState(t *testing.T) {
	d := openLesson(t, "queue", Options{})
	check := func(after string, want ...string) {
		t.Helper()
		for _, w := range want {
			text, absent := strings.CutPrefix(w, "-")
			if strings.Contains(d.footer(), text) == absent {
				t.Errorf("after %s the key bar is %q: %q", after, d.footer(), w)
			}
		}
	}
	check("the start", "→ next", "← back", "f what if", "s code", "? help  q leave", "-branches", "-answer")
	d.press("right")
	check("a step", "→ next  ← back")
	d.press(" ")
	check("playing", "space pause")
	d.press(" ")
	check("a stop", "s code", "-pause")
	d.press("F", "x")
	check("following", "esc show all (now only c1)")
	d.press("esc", "x")
	check("unfollowing", "-show all")
	d.press("n", "n", "esc", "x")
	check("a postponed question", "p answer")
	d.press("f", "enter", "x")
	check("a fault", "esc to lesson")
	d.press("end", "x")
	check("the end", "enter next", "esc to lesson", "? help  q leave", "-→ next", "-f what if")
	d.press("left").expect("b branches", "W save")
}

// Pressing z toggles between all panes and the focused pane with the explanation. The position and the other keys are
// unaffected.
func TestZoomPane(t *testing.T) {
	for _, size := range [][2]int{{60, 18}, {80, 24}, {120, 40}} {
		d := openLesson(t, "queue", Options{NoQuiz: true})
		d.m.SetSize(size[0], size[1])
		d.press("right", "right")
		before := d.content()
		d.press("z").expect("╭ sequence diagram", "step 3/", "esc restore", "╭ why").expectAbsent("╭ queue")
		if lines := strings.Split(d.screen(), "\n"); !strings.HasPrefix(lines[len(lines)-3], "╰") || !strings.HasSuffix(lines[1], "─╮") {
			t.Errorf("%v: the main pane does not fill the screen:\n%s", size, d.screen())
		}
		d.press("right").expect("step 4/").press("left").expect("step 3/")
		d.press("tab").expect("╭ queue").expectAbsent("╭ sequence diagram").focus(countsPane).expect("╭ counts").focus(mainPane).expect("╭ sequence diagram")
		d.press("w").expectAbsent("esc restore").press("esc").expect("esc restore", "╭ why")
		d.press("z")
		if d.content() != before {
			t.Errorf("%v: the screen changed:\n%s\nwant\n%s", size, d.screen(), before)
		}
	}
}

// focus presses Tab until a pane has the focus.
func (d *driver) focus(pane int) *driver {
	d.t.Helper()
	for range numPanes {
		if d.m.panes.focus == pane {
			return d
		}
		d.press("tab")
	}
	d.t.Fatalf("Tab does not reach pane %d:\n%s", pane, d.screen())
	return d
}
