package look

import "testing"

func TestTextOverwritesAndClips(t *testing.T) {
	type at struct {
		x    int
		text string
	}
	for _, c := range []struct {
		name string
		puts []at
		want string
	}{
		{"plain", []at{{0, "ab"}, {1, "xy"}}, "axy   "},
		{"crosses both edges", []at{{-1, "ab"}, {5, "yz"}}, "…    …"},
		{"wide", []at{{0, "锁锁锁"}}, "锁锁锁"},
		{"over a left half", []at{{0, "锁锁锁"}, {2, "x"}}, "锁x 锁"},
		{"over a right half", []at{{0, "锁锁锁"}, {3, "x"}}, "锁 x锁"},
		{"wide over halves", []at{{0, "锁锁锁"}, {1, "锁"}}, " 锁 锁"},
		{"wide character at the edge", []at{{5, "锁"}}, "     …"},
	} {
		canvas := NewCanvas(&Look{Signs: Unicode}, 6, 1)
		for _, p := range c.puts {
			canvas.Text(p.x, 0, p.text, Normal)
		}
		if got := canvas.Lines()[0]; got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestStrictKeepsEarlierText(t *testing.T) {
	c := NewCanvas(&Look{Signs: Unicode}, 4, 1)
	c.Strict, c.Tag = true, "first"
	c.Text(0, 0, "ab", Normal)
	c.Tag = "second"
	c.Text(1, 0, "wxyz", Normal)
	if got := c.Lines()[0]; got != "abxy" || c.Skipped != 2 {
		t.Errorf("got %q with %d cells skipped, want abxy with 2", got, c.Skipped)
	}
	if a, b := c.At(1, 0).Tag, c.At(2, 0).Tag; a != "first" || b != "second" {
		t.Errorf("tags = %v, %v, want first, second", a, b)
	}
}
