package textedit

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// In these tests, a bar marks the cursor.

func newArea(marked string) *Area {
	before, after, _ := strings.Cut(marked, "|")
	return &Area{buffer: buffer{before + after, len(before)}}
}

func (b *buffer) marked() string { return b.text[:b.cursor] + "|" + b.text[b.cursor:] }

func TestAreaKeys(t *testing.T) {
	for _, c := range []struct{ text, keys, want string }{
		{" |", "alt+left", "| "},
		{"ab cd\n  |ef", "alt+left", "ab |cd\n  ef"},
		{"ab|\n  cd ef", "alt+right", "ab\n  cd| ef"},
		{"|a", "alt+d", "|"},
		{"a|b\ncd", "delete", "a|\ncd"},
		{"ab|\ncd", "delete", "ab|cd"},
		{"ab\n  |cd", "ctrl+w", "ab\n|cd"},
		{"ab\n|cd", "ctrl+u", "ab|cd"},
		{"a|b\ncd", "ctrl+k ctrl+k", "a|cd"},
		{"ae\u0301|", "backspace", "a|"},
		{"|e\u0301a", "right", "e\u0301|a"},
		{"a|锁c", "ctrl+t", "锁a|c"},
		{"ab|", "ctrl+t", "ba|"},
		{"a\nb|", "ctrl+t", "a\nb|"},
		{"| ab cd ef", "alt+c alt+u", " Ab CD| ef"},
		{"a|", "alt+x f5 ctrl+v", "a|"},

		{"abc|d\nx\n锁锁锁", "down down", "abcd\nx\n锁|锁锁"},
		{"abc|d\nx\nabcd", "down down", "abcd\nx\nabc|d"},
		{"a|b", "up down pgup pgdown", "a|b"},

		{"    if x:|", "enter", "    if x:\n        |"},
		{"    if x:  # a comment|", "enter", "    if x:  # a comment\n        |"},
		{"    x = 1|", "enter", "    x = 1\n    |"},
		{"        return x|", "enter", "        return x\n    |"},
		{"    returned = 1|", "enter", "    returned = 1\n    |"},
		{"          a|", "backspace backspace", "        |"},
		{"        |", "backspace backspace", "|"},
		{"a\n      b|c", "shift+tab", "a\n    b|c"},
		{"a\n  |    b", "shift+tab shift+tab shift+tab", "a\n|b"},
	} {
		a := newArea(c.text)
		for name := range strings.FieldsSeq(c.keys) {
			a.Key(teatest.Key(name))
		}
		if got := a.marked(); got != c.want {
			t.Errorf("%q after %s = %q, want %q", c.text, c.keys, got, c.want)
		}
	}
}

func TestPaste(t *testing.T) {
	const pasted = "\ufeffif x:\r\n\ty\r\x1b\x00z\n"
	a, line := newArea("|"), NewLine("", 100)
	a.Insert(pasted)
	line.Insert(pasted)
	if want := "if x:\n    y\nz\n|"; a.marked() != want {
		t.Errorf("the area has %q, want %q", a.marked(), want)
	}
	if want := "if x:  y z |"; line.marked() != want {
		t.Errorf("the line has %q, want %q", line.marked(), want)
	}
}

func TestLimits(t *testing.T) {
	a := newArea("a|")
	if err := a.Insert(strings.Repeat("x", MaxSize)); !errors.Is(err, ErrTooLarge) || a.String() != "a" {
		t.Errorf("a paste that is too large gives %v and %d bytes", err, len(a.String()))
	}
	line := NewLine("锁", 3)
	if line.Insert("abc"); line.String() != "锁ab" {
		t.Errorf("a line of 3 runes has %q", line.String())
	}
}

func TestWrapAndScroll(t *testing.T) {
	a := newArea("  one two three\n锁锁锁锁锁锁\nend|")
	want := "  1   one two\n    three\n  2 锁锁锁锁锁\n    锁\n  3 end"
	if got := uitest.Text(a.View(14, 9, Style{})); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got, want := uitest.Text(a.View(14, 2, Style{})), "    锁\n  3 end"; got != want {
		t.Errorf("in two rows, got\n%s\nwant\n%s", got, want)
	}
}

func TestWrapKeepsPunctuationWithItsText(t *testing.T) {
	a := newArea("锁锁锁锁（锁锁锁锁）。|")
	want := "  1 锁锁锁锁\n    （锁锁锁\n    锁）。"
	if got := uitest.Text(a.View(14, 9, Style{})); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// checkArea checks that the cursor is at a valid position, and that a view fits and shows it once.
func checkArea(t *testing.T, a *Area, w, h int) {
	t.Helper()
	if !utf8.ValidString(a.text[:a.cursor]) || !CanHold(a.text) {
		t.Fatalf("invalid state %q", a.marked())
	}
	view := a.View(w, h, Style{})
	if len(view) > h || strings.Count(strings.Join(view, ""), cursorOn) != 1 {
		t.Fatalf("%q in %d×%d has the rows %q", a.marked(), w, h, view)
	}
	for _, row := range view {
		if teatest.Width(row) > w {
			t.Fatalf("%q in %d×%d has the row %q", a.marked(), w, h, row)
		}
	}
}

// Down passes every line, however nearly it fills its rows.
func TestEveryWidthAndLineLength(t *testing.T) {
	tier.Slow(t)
	for _, unit := range []string{"x", "锁", "ab ", " ", "x锁"} {
		for w := 6; w <= 30; w++ {
			for n := range 2 * w {
				a := newArea("|" + strings.Repeat(unit, n) + "\nend")
				for range len(a.text) {
					checkArea(t, a, w, 3)
					if a.Key(teatest.Key("down")); a.Cursor().Line == 2 {
						break
					}
				}
				if a.Cursor().Line != 2 {
					t.Fatalf("at width %d, Down stops at %q", w, a.marked())
				}
			}
		}
	}
}

func FuzzKeys(f *testing.F) {
	keys := slices.Concat(slices.Sorted(maps.Keys(motions)), slices.Sorted(maps.Keys(deletions)), slices.Sorted(maps.Keys(caseChanges)),
		strings.Fields("ctrl+t up down pgup pgdown enter tab shift+tab x 锁"))
	everyKey := make([]byte, len(keys))
	for i := range everyKey {
		everyKey[i] = byte(i)
	}
	for _, text := range []string{"", " ", "def f():\n    锁 e\u0301\n\n", "a\r\n\tb"} {
		f.Add(text, everyKey)
	}
	f.Fuzz(func(t *testing.T, text string, presses []byte) {
		a, line := &Area{}, NewLine("", 50)
		a.Insert(text)
		line.Insert(text)
		for _, i := range presses {
			key := teatest.Key(keys[int(i)%len(keys)])
			a.Key(key)
			line.Key(key)
			if !utf8.ValidString(a.text[:a.cursor]) || !utf8.ValidString(line.text[:line.cursor]) {
				t.Fatalf("after %v, the cursor splits a rune: %q, %q", key, a.marked(), line.marked())
			}
			if view := a.View(12, 3, Style{}); strings.Count(strings.Join(view, ""), cursorOn) != 1 {
				t.Fatalf("after %v, %q has the rows %q", key, a.marked(), view)
			}
		}
	})
}
