package scenarios

import (
	"regexp"
	"strings"
	"testing"
)

// A search, a link or the README can open any lesson first, so its introduction must not continue another one.
func TestIntroductionsStandAlone(t *testing.T) {
	unnamedLesson := regexp.MustCompile(`(?i)\b(previous|last|earlier|preceding|next) lessons?\b|\bas before\b|\bthis time\b`)
	continuation := regexp.MustCompile(`(?i)\b(again|now|the same|instead|the lesson)\b`)
	for _, name := range lessonOrder {
		s, err := Lesson(name)
		if err != nil {
			t.Fatal(err)
		}
		text := strings.Join(strings.Fields(mustBind(t, s, nil).Text), " ")
		if words := unnamedLesson.FindString(text); words != "" {
			t.Errorf("%s: %q refers to a lesson without naming it", name, words)
		}
		// A named lesson may follow as a comparison, but the opening must make sense by itself.
		opening := strings.FieldsFunc(text, func(r rune) bool { return r == '.' || r == ',' })[0]
		if words := continuation.FindString(opening); words != "" {
			t.Errorf("%s opens with %q, which continues another lesson", name, words)
		}
	}
}
