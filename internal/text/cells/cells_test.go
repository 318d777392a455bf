package cells

import (
	"strings"
	"testing"
	"unicode"

	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	"lockstep/internal/text/termtext"
)

var bold = termtext.Style("1")

func TestWrap(t *testing.T) {
	for _, c := range []struct {
		text string
		w    int
		want string
	}{
		{"c1 creates /locks/lock-0001 now", 20, "c1 creates|/locks/lock-0001 now"},
		{"  a b\n\nc", 4, "  a|b||c"},
		{"会话过期，锁被释放。", 8, "会话过|期，锁被|释放。"},
		{"这是监听（watch）。", 12, "这是监听|（watch）。"},
		{"创建 lock-0001。", 12, "创建|lock-0001。"},
		{"abcdefgh。", 8, "abcdefg|h。"},
		{bold + "羊群效应" + termtext.Reset + "。", 8, bold + "羊群效" + termtext.Reset + "|" + bold + "应" + termtext.Reset + "。"},
		{"a\x1b[1mb\tc\r", 9, `a\x1b[1mb|c\r`},
		{"──│● ok", 7, "──│● ok"},
	} {
		if got := strings.Join(Wrap(c.text, c.w), "|"); got != c.want {
			t.Errorf("Wrap(%q, %d) = %q, want %q", c.text, c.w, got, c.want)
		}
	}
}

func TestWrapFitsAndPreservesText(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringOf(rapid.RuneFrom([]rune("ab- 锁节，。（）“é🔒"))).Draw(t, "text")
		w := rapid.IntRange(2, 12).Draw(t, "w")
		lines := Wrap(text, w)
		for _, line := range lines {
			if Width(line) > w {
				t.Fatalf("%q is too wide", line)
			}
		}
		if strings.ReplaceAll(strings.Join(lines, ""), " ", "") != strings.ReplaceAll(text, " ", "") {
			t.Fatalf("got %q", lines)
		}
	})
}

func TestWidthAgreesWithGraphemeClusters(t *testing.T) {
	var narrow []rune
	for r := range unicode.MaxRune {
		if takesOneCell(r) {
			narrow = append(narrow, r)
		}
	}
	for _, r := range narrow {
		if twice := string(r) + string(r); ansi.StringWidth(twice) != 2 {
			t.Errorf("%U does not take one cell", r)
		}
	}
	others := []rune("\x1b\t\u0301\u200d\ufe0f\u20e3锁🔒")
	sign := rapid.StringOfN(rapid.RuneFrom(narrow), 1, 3, -1)
	escape := rapid.SampledFrom([]string{bold, termtext.Reset, termtext.Style("4:3"), termtext.Mark("key"), "\x1b[m", "\x1b[0m", "\x1b[1;38;5;204m", "\x1b[4:3m", "\x1b[2K", "\x1b[1", "\x1b["})
	piece := rapid.OneOf(sign, sign, escape, rapid.StringOfN(rapid.RuneFrom(others), 1, 1, -1))
	rapid.Check(t, func(t *rapid.T) {
		line := strings.Join(rapid.SliceOf(piece).Draw(t, "pieces"), "")
		if got, want := Width(line), ansi.StringWidth(termtext.EscapeLine(line)); got != want {
			t.Fatalf("Width(%q) = %d, want %d", line, got, want)
		}
	})
}

func TestControlCharactersTakeTheirVisibleWidth(t *testing.T) {
	const text = "\x1b[8m\u202e\n\xff"
	for _, c := range []struct{ got, want string }{
		{Pad(text, 20), `\x1b[8m\u202e \xff  `},
		{PadLeft(text, 20), `  \x1b[8m\u202e \xff`},
		{Truncate(text, 8, "…"), `\x1b[8m…`},
		{TruncateLeft(text, 7), `\u202e \xff`},
	} {
		if c.got != c.want {
			t.Errorf("got %q, want %q", c.got, c.want)
		}
	}
}

func TestSimplifyEmoji(t *testing.T) {
	for text, want := range map[string]string{
		"锁 e\u0301 😀": "锁 e\u0301 😀",
		"a👨‍👩‍👧b":     "a👨b",
		bold + "❤️|":  bold + "❤ |",
		"1️⃣|":        "1 |",
		"🇨🇳|":         "\ufffd\ufffd|",
	} {
		if got := SimplifyEmoji(text); got != want || Width(got) != Width(text) {
			t.Errorf("SimplifyEmoji(%+q) = %+q, want %+q in %d cells", text, got, want, Width(text))
		}
	}
}
