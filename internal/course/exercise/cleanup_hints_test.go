package exercise

import (
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func TestHintsFollowTheLostReply(t *testing.T) {
	tier.Slow(t)
	for answer, want := range map[string]string{
		"harden.wrong-release-head":           "`release` gets no reply",
		"own-lock.wrong-give-up-deletes-last": "`give_up` gets no reply",
		"own-lock.wrong-no-mark":              "the reply to `create` is lost",
		"own-lock.wrong-no-release":           "Keep a queue",
		"harden.wrong-release-if-connected":   "The connection can break at any moment",
	} {
		t.Run(answer, func(t *testing.T) {
			t.Parallel()
			name, _, _ := strings.Cut(answer, ".")
			lesson, err := scenarios.Lesson(name)
			if err != nil {
				t.Fatal(err)
			}
			p, err := lesson.Bind(nil)
			if err == nil {
				p, err = p.WithLock("../../check/testdata/exercises/" + answer + ".star")
			}
			if err != nil {
				t.Fatal(err)
			}
			grade, err := check.Exercise(t.Context(), p, check.Options{})
			if err != nil {
				t.Fatal(err)
			}
			if hints := Hints(p, grade); len(hints) != 3 || !strings.Contains(hints[0], want) {
				t.Errorf("got the hints %q, want three, the first with %q", hints, want)
			}
		})
	}
}
