package look

import (
	"slices"
	"testing"
)

func TestOverlay(t *testing.T) {
	for _, c := range []struct {
		lines, box, want []string
	}{
		{[]string{"abcdef", "ghijkl", "mnopqr"}, []string{"XY"}, []string{"abcdef", "ghXYkl", "mnopqr"}},
		{[]string{"锁锁锁"}, []string{"XX"}, []string{"锁XX锁"}},
		{[]string{"a锁锁b"}, []string{"XX"}, []string{"a XX b"}}, // the box splits both wide characters
		{[]string{"abcdef"}, nil, []string{"abcdef"}},
		{[]string{"abcdef"}, []string{"XY", "XY"}, []string{"abcdef"}}, // the box is too tall
	} {
		before := slices.Clone(c.lines)
		x, y := Middle(c.box, 6, len(c.lines))
		if got := OverlayAt(c.lines, c.box, x, y, 6); !slices.Equal(got, c.want) {
			t.Errorf("%q over %q: %q, want %q", c.box, before, got, c.want)
		}
		if !slices.Equal(c.lines, before) {
			t.Errorf("input was modified: %q", c.lines)
		}
	}
}

func TestOverlayBesideEmoji(t *testing.T) {
	for _, emoji := range []string{"1️⃣", "❤️", "🇨🇳"} {
		line := emoji + "abcd" + emoji
		if got := OverlayAt([]string{line}, []string{"XX"}, 3, 0, 8)[0]; Width(got) != 8 {
			t.Errorf("a box over %q gives %q, of %d cells", line, got, Width(got))
		}
	}
}
