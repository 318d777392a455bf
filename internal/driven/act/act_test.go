package act

import (
	"strings"
	"testing"
)

func TestParseErrors(t *testing.T) {
	for text, want := range map[string]string{
		"":              "unknown move",
		"relase c1":     "expected release, go on, start, give up, wait or delete",
		"release":       "expected the name of one client",
		"give up c1 c2": "expected the name of one client",
		"wait":          "expected a duration from 1ms to 1h",
		"wait 3":        "expected a duration",
		"wait -1s":      "expected a duration",
		"wait 2h":       "expected a duration",
		"delete lock-0": "expected the path of a znode",
		"delete /":      "expected the path of a znode",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Parse(%q): got %v, want %q", text, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, text := range []string{"release c1", "go on B", "start c6", "give up c2", "wait 1m30.5s", "wait 1000001ns", "delete /lock/a b"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		a, err := Parse(text)
		if err != nil {
			return
		}
		if again, err := Parse(a.String()); err != nil || again != a || !Is(text) {
			t.Errorf("%q becomes %q, which parses as %+v with the error %v", text, a, again, err)
		}
	})
}
