package pane

import (
	"slices"
	"strings"
	"testing"
)

// Each letter is a line.
var examples = []struct{ from, to, hunks, all string }{
	{"", "", "", ""},
	{"ab", "ab", "", " a b"},
	{"", "ab", "+a+b", "+a+b"},
	{"ab", "", "-a-b", "-a-b"},
	{"abcdefghi", "abcdXfghi", " b c d-e+X f g h", " a b c d-e+X f g h i"},
	{"abcdefghi", "bcdefghiX", "-a b c d| g h i+X", "-a b c d e f g h i+X"},
	{"XaaY", "ZaaW", "-X+Z a a-Y+W", "-X+Z a a-Y+W"}, // a repeated line between changes stays unchanged
}

func format(lines []DiffLine, from, to []string) string {
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(string(l.Sign))
		if l.Sign == LineRemoved {
			b.WriteString(from[l.From])
		} else {
			b.WriteString(to[l.To])
		}
	}
	return b.String()
}

func TestExamples(t *testing.T) {
	for _, test := range examples {
		from, to := strings.Split(test.from, ""), strings.Split(test.to, "")
		var hunks []string
		for _, hunk := range DiffHunks(from, to) {
			hunks = append(hunks, format(hunk, from, to))
		}
		if got := strings.Join(hunks, "|"); got != test.hunks {
			t.Errorf("Hunks(%q, %q) = %q, want %q", from, to, got, test.hunks)
		}
		if got := format(DiffLines(from, to), from, to); got != test.all {
			t.Errorf("All(%q, %q) = %q, want %q", from, to, got, test.all)
		}
	}
}

// A diff has each line of both lists once and in order, and calls only equal lines unchanged.
func FuzzAll(f *testing.F) {
	for _, test := range examples {
		f.Add(test.from, test.to)
	}
	f.Fuzz(func(t *testing.T, a, b string) {
		from, to := strings.Split(a, ""), strings.Split(b, "")
		var gotFrom, gotTo []string
		for _, l := range DiffLines(from, to) {
			if l.Sign != LineAdded {
				gotFrom = append(gotFrom, from[l.From])
			}
			if l.Sign != LineRemoved {
				gotTo = append(gotTo, to[l.To])
			}
			if l.Sign == LineUnchanged && from[l.From] != to[l.To] {
				t.Errorf("%q is reported as unchanged, but became %q", from[l.From], to[l.To])
			}
		}
		if !slices.Equal(gotFrom, from) || !slices.Equal(gotTo, to) {
			t.Errorf("the diff goes from %q to %q, want from %q to %q", gotFrom, gotTo, from, to)
		}
	})
}
