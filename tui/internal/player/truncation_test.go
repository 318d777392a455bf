package player

import (
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/keybar"
)

// checkNotTruncated reports an error for each line that contains truncated text.
func checkNotTruncated(t *testing.T, where string, lines ...string) {
	t.Helper()
	for line := range strings.SplitSeq(strings.Join(lines, "\n"), "\n") {
		if strings.Contains(line, uitest.TruncationMark) {
			t.Errorf("%s: %s", where, uitest.Plain(line))
		}
	}
}

// No text is truncated at any step of any lesson. The panes have their own tests, which cover more sizes.
func TestNoTruncation(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range uitest.SampleLessons(t) {
		rec := uitest.Record(t, lesson)
		others := [][2]int{{60, 40}, {70, 24}, {100, 30}, {160, 50}, {240, 70}}
		for _, size := range tier.SampleSizes(t, [2]int{60, 18}, 1, others, lesson) {
			d := openRecording(t, rec, Options{NoQuiz: true, Look: uitest.TruncationLook()})
			d.m.SetSize(size[0], size[1])
			for step := range d.m.currentBranch().steps.count() {
				d.m.currentBranch().seekStep(step)
				view := d.m.View()
				uitest.CheckSize(t, view, size[0], size[1])
				checkNotTruncated(t, describePosition(d, lesson), view)
			}
		}
	}
}

// describePosition returns the lesson, step and screen size, for failure messages.
func describePosition(d *driver, lesson string) string {
	return strings.TrimSpace(lesson + " " + d.m.format("branch.place", "step", strconv.Itoa(d.m.currentBranch().stepIndex()+1), "of", strconv.Itoa(d.m.currentBranch().steps.count())) +
		" at " + strconv.Itoa(d.m.w) + " × " + strconv.Itoa(d.m.h))
}

// No text is truncated in the header, the key bar, notices or overlays at any width. Dialogs that do not depend on the
// lesson are checked with only one lesson.
func TestNoTruncationAtAnyWidth(t *testing.T) {
	tier.Slow(t)
	t.Chdir(t.TempDir()) // W writes files
	check := func(d *driver, what string, widest int) {
		var others [][2]int
		for _, w := range tier.Range(minWidth, widest) {
			others = append(others, [2]int{w, minHeight}, [2]int{w, 40})
		}
		for _, size := range tier.SampleSizes(t, others[0], len(others)/15, others[1:], d.m.headerLine().view()+what) {
			w, h := size[0], size[1]
			d.m.SetSize(w, h)
			lines := []string{d.m.headerLine().view(), d.m.keyBar()}
			if d.m.overlay != nil {
				lines = append(lines, d.m.overlay.view(d.m, w-2, h-3)...)
			} else {
				lines = append(lines, keybar.WithNotice(d.m.look, make([]string, h), d.m.notice, w)...)
			}
			checkNotTruncated(t, what+", "+describePosition(d, d.m.currentBranch().rec.Plan.Scenario.Name()), lines...)
		}
		d.m.SetSize(100, 30)
	}
	for _, lesson := range uitest.SampleLessons(t) {
		d := openRecording(t, uitest.Record(t, lesson), Options{Look: uitest.TruncationLook()})
		d.m.currentBranch().seekStep(d.m.currentBranch().steps.count() / 2)
		for _, keys := range [][]string{{"f"}, {"home"}, {"right"}, {"end", "enter"}, {"esc", "b"}, {"home", "enter"}, {"m"}, {"esc", "w"}, {"esc", "i"}, {"esc", "p"}, {"down", "enter"}, {"esc", "G"}} {
			d.press(keys...)
			check(d, strings.Join(keys, " "), 90)
		}
	}
	d := openRecording(t, uitest.Record(t, "queue"), Options{Look: uitest.TruncationLook()})
	for _, keys := range [][]string{
		{"n", "f", "enter"}, {"q"}, {"n", "W"}, {"enter"}, {"W", "enter"}, {"esc", "?"}, {"end"}, {"esc", "t"}, {"x", "enter"}, {"t", "9", "9", "9", "enter"},
		{"/"}, {"x", "enter"}, {"right"}, {"esc", "F"}, {"right"}, {"esc", "v"}, {"G", "right"}, {"g", "left"}, {" "}, {"+"}, {"N"}, {"p"},
	} {
		d.press(keys...)
		check(d, strings.Join(keys, " "), 240)
	}
}
