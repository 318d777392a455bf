package i18n

import (
	"strings"
	"testing"
)

func TestReasonKeepsUserText(t *testing.T) {
	defer Use("zh")()
	for _, text := range []string{
		"bad state: expected 1, got 2",
		"permission denied",
		"deadlock",
		"a list",
		"cannot open the door; try again",
		"oops: gave up waiting",
		"at 12:30:45: expected 1, got 2",
		`unknown key "x"`,
	} {
		if got := Reason(text); got != text {
			t.Errorf("Reason(%q) = %q", text, got)
		}
	}
}

// This test fails if a reason is reworded in the source, but not in ownReasons.
func TestReasonTranslatesOwnText(t *testing.T) {
	defer Use("zh")()
	texts := []string{"a.star:2:9: index: substring not found"}
	for _, reason := range ownReasons {
		texts = append(texts, strings.ReplaceAll(reason, "*", "x"))
	}
	for _, text := range texts {
		if Reason(text) == text {
			t.Errorf("%q is not translated", text)
		}
	}
	for _, entry := range translations("zh", recipeTextFile) {
		text := placeholder.ReplaceAllString(entry.english, "x")
		isTitleOrComment := text[:1] != strings.ToLower(text[:1])
		if got, want := Reason(text), Text(text); got != want && !isTitleOrComment {
			t.Errorf("Reason(%q) = %q, want %q", text, got, want)
		}
	}
}
