package prose

import (
	"strings"
	"testing"

	xansi "github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/uitest"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
)

const markdown = "# Heading\n\nOne two *three four five six* seven\n`eight-nine` ten **eleven twelve**.\n\n" +
	"- first item that\n  is longer\n- second\n\n```\ncode\n```\n\n1. one\n2. two\n"

func TestDraw(t *testing.T) {
	for _, c := range []struct {
		name string
		l    *look.Look
		want []string
	}{
		{"plain", &look.Look{Signs: look.Unicode}, []string{"• first item that is", "  longer\n", "• second", "seven\n`eight-nine` ten", "One two three four"}},
		{"ascii", &look.Look{Signs: look.ASCII}, []string{"- first item that is", "  longer"}},
		{"dark", uitest.ColourLook(look.BlackBackground), []string{"• first item that is", "  longer", "eight-nine ten"}},
	} {
		got := New(c.l).Draw(markdown, 20)
		plain := xansi.Strip(strings.Join(got, "\n"))
		for _, want := range c.want {
			if !strings.Contains(plain, want) {
				t.Errorf("%s: %q is missing in\n%s", c.name, want, plain)
			}
		}
	}
	dark, light := New(uitest.ColourLook(look.BlackBackground)), New(uitest.ColourLook(look.WhiteBackground))
	if strings.Join(dark.Draw("`x`", 9), "") == strings.Join(light.Draw("`x`", 9), "") {
		t.Error("code looks the same on a dark and on a light background")
	}
}

func TestDrawDecodesEscapesOutsideCode(t *testing.T) {
	got := New(&look.Look{Signs: look.ASCII}).Draw("\\*a\\* **R&amp;D** &rarr; `\\*&amp;` [b\\_c](/?d&amp;e)", 80)
	if want := "*a* R&D -> `\\*&amp;` b_c /?d&e"; strings.Join(got, "\n") != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// Some releases of goldmark, such as v1.7.17, panic on this input.
func TestDrawTabInQuote(t *testing.T) {
	got := New(&look.Look{Signs: look.Unicode}).Draw("> \t`", 20)
	if len(got) != 1 || !strings.Contains(got[0], "`") {
		t.Errorf("got %q, want one line with the backquote", got)
	}
}

// No line is too wide, and no style extends past the end of a line.
func TestLinesFitAndCloseStyles(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := rapid.IntRange(1, 100).Draw(t, "w")
		source := strings.Join(rapid.SliceOf(rapid.SampledFrom([]string{"*a b*", "`code-span`", "**bold text**", "\n- item", "\n\n", "word", "\n    block", "锁", "<b>", "\n> quote", "\n1. one", "\n\n| a | b |\n|---|---|\n| 1 | 2 |\n"})).Draw(t, "source"), " ")
		for _, line := range New(uitest.ColourLook(look.BlackBackground)).Draw(source, w) {
			if got := look.Width(line); got > w {
				t.Fatalf("a line of %d cells, want at most %d: %q", got, w, line)
			}
			if i := strings.LastIndex(line, "\x1b["); i >= 0 && !strings.HasPrefix(line[i:], termtext.Reset) {
				t.Fatalf("a style is left open: %q", line)
			}
		}
	})
}

// Without color, no lesson shows Markdown's asterisks.
func TestPlainLessonsHaveNoMarkup(t *testing.T) {
	plain := New(&look.Look{Signs: look.Unicode})
	for _, name := range scenarios.Names() {
		lesson, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range plain.Draw(lesson.Text, 76) {
			if strings.Contains(line, "*") {
				t.Errorf("%s: %s", name, line)
			}
		}
	}
}
