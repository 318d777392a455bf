package boardview

import (
	"strings"
	"testing"
)

func TestWrapClauses(t *testing.T) {
	for text, want := range map[string]string{
		"aaa; f(b, c)":     "aaa; f(b, c)",
		"aaaaa; f(b, c)":   "aaaaa;|f(b, c)",
		"aaaaa f(b, cc)":   "aaaaa f(b,|cc)",
		"aaaaaaaaaaa b; c": "aaaaaaaaaaa|b; c",
		"a; bbbbbb cccccc": "a; bbbbbb|cccccc",
		"一二三，四五六七":         "一二三，|四五六七",
	} {
		if got := strings.Join(WrapClauses(text, 12), "|"); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
