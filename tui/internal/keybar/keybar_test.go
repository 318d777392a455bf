package keybar

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/uitest"
)

func TestFitDropsTheLeastEssentialHints(t *testing.T) {
	l := uitest.ColourLook(look.BlackBackground)
	bar := Append(l, " "+l.Paint(look.Faint, "enter go on  esc back  f1 help  u undo"), look.KeyHint{Key: "f2", Label: "中文"}, 80)
	for w, want := range map[int]string{
		48: " enter go on  esc back  f1 help  u undo  f2 中文",
		47: " enter go on  esc back  f1 help  f2 中文",
		39: " enter go on  esc back  f2 中文",
		30: " enter go on  esc back",
		21: " esc back",
	} {
		got := Fit(l, bar, w)
		uitest.CheckSize(t, got, w, 1)
		if uitest.Plain(got) != want {
			t.Errorf("in %d cells, got %q, want %q", w, uitest.Plain(got), want)
		}
		if strings.Count(got, "\x1b[") != strings.Count(bar, "\x1b[") {
			t.Errorf("in %d cells, a style is not opened or closed: %q", w, got)
		}
	}
}

func TestNoticeLeavesTheBar(t *testing.T) {
	got := WithNotice(uitest.PlainLook(false), []string{"1", "2", "3", "╰─╯", "bar"}, "one two six ten", 7)
	if want := []string{"1    … ", "╰─╯", " one   ", " two … ", "bar"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
