package exercise

import (
	"strings"
	"testing"

	"lockstep/scenarios"
)

func TestPointToHelpers(t *testing.T) {
	const fromOrphan = "it is not built in, so copy its definition from your answer to the exercise orphan (chapter 6, item 7)"
	saved := func(lesson string) string { return map[string]string{"given-up": "def ahead(my):\n    pass\n"}[lesson] }
	for _, c := range []struct{ lesson, body, want string }{
		{"own-lock", `find("a")`, "undefined: find; " + fromOrphan},
		{"own-lock", `attempt(wait_in_line, my)`, "undefined: wait_in_line; " + fromOrphan},
		{"harden", "find(\"a\")\n    nothing()", "undefined: find; " + fromOrphan + "\n"},
		{"own-lock", `ahead(my)`, "your answer to the exercise given-up"},
		{"own-lock", `creat("a")`, "undefined: creat (did you mean create?)"},
		{"own-lock", `holds(my)`, ""},
		{"given-up", `find("a")`, ""}, // orphan comes later
		{"article", `find("a")`, ""},  // not in the course
	} {
		s, err := scenarios.Lesson(c.lesson)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		_, err = p.WithScript("mine.star", "def release(my): pass\ndef acquire(my):\n    "+c.body+"\n")
		got := PointToHelpers(err, p, saved).Error()
		if !strings.Contains(got, c.want) || strings.Contains(got, "your answer") != strings.Contains(c.want, "your answer") {
			t.Errorf("%s in %s:\n got %s\nwant %s", c.body, c.lesson, got, c.want)
		}
	}
}

func TestAdviceQuotesTheSavedHelper(t *testing.T) {
	s, err := scenarios.Lesson("own-lock")
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	saved := func(string) string {
		return "def other():\n    pass\ndef find(a):  # a comment\n\tb = \"#\"\r\n\n# more\n\treturn b\n\ndef last():\n    pass"
	}
	_, err = p.WithScript("mine.star", "def release(my): pass\ndef acquire(my):\n    find(1)\n")
	_, got, _ := strings.Cut(ErrorMessage(PointToHelpers(err, p, saved)), "\n")
	if want := " | def find(a):\n |     b = \"#\"\n |     return b"; got != want {
		t.Errorf("the advice quotes:\n%s\nwant:\n%s", got, want)
	}
}
