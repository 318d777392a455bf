package quizdialog

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// If the choices are numbers, the user answers by typing their digits.
func TestNumericChoices(t *testing.T) {
	choices := []string{"1", "10", "120", "150"}
	for keys, want := range map[string]string{"150": "150", "120": "120", "1": "1", "10": "10", "9": "1", "9150": "150", "15": "150"} {
		q := New(uitest.PlainLook(false), scenarios.AskedQuestion{Question: &scenarios.Question{Choices: choices}})
		for _, digit := range keys {
			if early := q.Key(uitest.Key(string(digit))); early != "" {
				t.Errorf("%s submits %q without Enter", keys, early)
			}
		}
		view := uitest.Text(q.View(80, 20))
		got := q.Key(uitest.Key("enter"))
		if got != want {
			t.Errorf("%s gives %q, want %q", keys, got, want)
		}
		if warns := strings.Contains(view, "is not a choice"); warns != (keys == "9") {
			t.Errorf("after %s, the warning is shown: %v", keys, warns)
		}
	}
}
