// Package exercisetest provides correct and incorrect answers to the built-in exercises, for testing the terminal and
// browser UIs. It is intended for Lockstep's own use.
package exercisetest

import (
	"strings"
	"testing"

	"lockstep/scenarios"
)

// Answer is lock code submitted for a lesson's exercise.
type Answer struct {
	Lesson, Code string
	Correct      bool
}

// Answers returns an incorrect answer followed by the solution for every exercise. The incorrect answer adds a request,
// which changes the run but leaves the bug in place.
func Answers(t testing.TB) []Answer {
	t.Helper()
	var all []Answer
	for _, name := range scenarios.Names() {
		s, err := scenarios.Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		if p.Mend.Ask == "" {
			continue
		}
		code := p.Recipe.Inlined()
		wrong := strings.Replace(code, "def acquire(my):\n", "def acquire(my):\n    exists(\"unrelated\")\n", 1)
		right := p.Mend.Solution.Inlined()
		if wrong == code || right == code {
			t.Fatalf("%s: cannot derive answers from\n%s", name, code)
		}
		all = append(all, Answer{name, wrong, false}, Answer{name, right, true})
	}
	if len(all) < 2*17 {
		t.Fatalf("found %d exercises, want at least 17", len(all)/2)
	}
	return all
}

// NoticeLostZnode makes an answer to the exercise harden fail when its znode is gone. Its pass then has no note on a new
// session, which would precede the other notes.
func NoticeLostZnode(code string) string {
	return strings.NewReplacer(
		"queue.index(my.place)", `queue.index(my.place) if my.place in queue else fail("gone")`,
		"exists(my.place).czxid", `(exists(my.place) or fail("gone")).czxid`,
	).Replace(code)
}
