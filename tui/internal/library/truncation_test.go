package library

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// No text is truncated in the browser or its dialogs. Every entry is shown in each size, and the text and dialogs of a
// sample are opened.
func TestNoTruncation(t *testing.T) {
	tier.Slow(t)
	sizes := [][2]int{{60, 18}, {80, 24}, {60, 40}, {160, 50}}
	for _, size := range sizes {
		d := &driver{t, newBrowser(t, Options{Look: uitest.TruncationLook()}, size[0], size[1]), nil}
		check := func(what string) {
			t.Helper()
			view := d.View()
			if d.overlay != nil { // ignore the text that the dialog covers
				view = strings.Join(append(d.overlay.view(d.Model, min(d.w-4, 76), d.h-2), d.footer()), "\n")
			}
			for line := range strings.SplitSeq(uitest.Plain(view), "\n") {
				if strings.Contains(line, uitest.TruncationMark) {
					t.Errorf("%s at %v, %s: %s", what, size, d.selectedEntry().lesson, line)
				}
			}
		}
		opened := tier.FirstAndSample(t, 8, tier.Range(0, len(d.entries)-1), fmt.Sprint(size))
		for i, e := range d.entries {
			d.selectIndex(i)
			if d.selectedEntry() != e {
				t.Fatalf("entry %d is not selected:\n%s", i, d.screen())
			}
			d.showText = false
			check("the lesson")
			if !slices.Contains(opened, i) {
				continue
			}
			if d.areas().text.h == 0 { // only the list or the text fits
				d.press("tab")
			}
			for top, pages := -1, 0; top != d.textTop; pages++ {
				if pages > 1000 {
					t.Fatalf("scrolling does not reach the end of the text:\n%s", d.screen())
				}
				top = d.textTop
				d.press(" ")
				check("its text")
			}
			for _, keys := range [][]string{{"tab"}, {"tab", "e"}, {"down"}, {"x", "enter"}, {"esc", "?"}, {"esc", "R"}, {"esc", "o"}, {"nothing.yaml", "enter"}, {"esc", "/"}, {"znode"}} {
				for _, key := range keys {
					d.press(key)
				}
				check(strings.Join(keys, " "))
			}
			d.press("esc")
		}
	}
}
