package exercise

import (
	"strings"
	"testing"

	"lockstep/scenarios"
)

func TestPassNamesTheFaultsOfItsExercise(t *testing.T) {
	for _, test := range []struct{ lesson, headline, coverage string }{
		{"sorted-by-name", "this exercise, which tries no faults.", "The grade covers no faults."},
		{"given-up", "this exercise, which tries a timeout.", "The grade covers only a timeout."},
		{"controller-epoch", "this exercise, which tries an operator's delete.", "The grade covers only an operator's delete."},
		{"former-session", "this exercise, which tries a crash and a client restart.", "The grade covers only a crash and a client restart."},
		{"own-lock", "all 5 stages, which try a crash, a lost reply and a timeout.", "The grade covers only a crash, a lost reply and a timeout."},
		{"harden", "all 8 stages, which try a crash, a lost message, a lost connection, an expiry and a timeout.",
			"The grade covers only a crash, a lost message,"},
	} {
		s, err := scenarios.Lesson(test.lesson)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(nil)
		if err != nil {
			t.Fatal(err)
		}
		if got, want := PassHeadline(p), "The lock passes "+test.headline; got != want {
			t.Errorf("%s: the headline is %q, want %q", test.lesson, got, want)
		}
		if got := Coverage(p); !strings.HasPrefix(got, test.coverage) {
			t.Errorf("%s: the coverage is %q, want it to start with %q", test.lesson, got, test.coverage)
		}
	}
}
