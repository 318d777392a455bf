package mistake

import (
	"strings"
	"testing"
)

// The excerpt stays readable for long lines and for lines with control characters.
func TestExcerpt(t *testing.T) {
	long := strings.Repeat("a", 70) + "!" + strings.Repeat("b", 500) + "?"
	for _, c := range []struct {
		line   string
		column int
		want   string
		at     int
	}{
		{"title: x", 8, "title: x", 8},
		{"title:\tx\x1b[31m", 7, "title:→x�[31m", 7},
		{long, 1, long[:100] + "…", 1},
		{long, 71, "…" + long[21:121] + "…", 51},
		{long, 572, "…" + long[472:], 101},
	} {
		if got, at := excerpt(c.line, c.column); got != c.want || at != c.at {
			t.Errorf("column %d: got %q at %d, want %q at %d", c.column, got, at, c.want, c.at)
		}
	}
}

func TestPositionDoesNotDependOnWording(t *testing.T) {
	for want, e := range map[string]Error{
		"a.yaml: n is unknown":                           {Found: "n is unknown", NamesParam: true},
		"a.yaml: parameter n: invalid value parameter n": {Found: "invalid value parameter n"},
	} {
		e.File = "a.yaml"
		e.Param = "n"
		if got := e.Error(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
