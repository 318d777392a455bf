package termtext

import "testing"

func TestFindUnprintable(t *testing.T) {
	for text, want := range map[string]struct {
		what string
		at   int
	}{
		"é → 世界 👩‍🚀 \ufffd\n\tc1":    {"", 0},
		"é\x1b[31m":                  {"the control character U+001B", 2},
		"\u009b31m":                  {"the control character U+009B", 0},
		"c1\rc2":                     {"the control character U+000D", 2},
		"abc\u202edef":               {"the control character U+202E", 3},
		"a\u2066b":                   {"the control character U+2066", 1},
		"a\u2028b":                   {"the control character U+2028", 1},
		"\xef\xbf":                   {"bytes that are not UTF-8", 0},
		"c\x9b31m, which is no rune": {"bytes that are not UTF-8", 1},
	} {
		if what, at := FindUnprintable(text); what != want.what || at != want.at {
			t.Errorf("%q: got %q at %d, want %q at %d", text, what, at, want.what, want.at)
		}
	}
}
