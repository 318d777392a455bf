package pane_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

func momentAtStep(rec *scenarios.Recording, step scenarios.Step) *pane.Moment {
	c := rec.Trace.Cursor()
	c.Seek(step.End)
	return &pane.Moment{Rec: rec, Cursor: c, From: step.From, Look: uitest.TruncationLook()}
}

func TestZnodesAreInSequenceOrder(t *testing.T) {
	rec := uitest.Record(t, "downgrade")
	text := fmt.Sprint(pane.NewZnodes().Lines(momentAtStep(rec, rec.Steps()[2])))
	if !regexp.MustCompile(`write-0.*write-1.*read-2`).MatchString(text) {
		t.Errorf("the znodes are out of order: %s", text)
	}
}

func TestQuestionIsMarkedAtItsStep(t *testing.T) {
	rec := uitest.Record(t, "queue")
	var ends []int
	for _, step := range rec.Steps() {
		ends = append(ends, step.End)
	}
	marks := pane.Timeline{}.Marks(momentAtStep(rec, rec.Steps()[0]), ends)
	if got, want := slices.IndexFunc(marks, func(p pane.Part) bool { return p.Text == "?" }), rec.StepOf(rec.Questions[0].Event); got != want {
		t.Errorf("the mark is at step %d, want %d", got, want)
	}
}

func TestIssueOfFencingTokenIsNarrated(t *testing.T) {
	for service, want := range map[string]string{"zookeeper": "fencing token is 7", "redis": "fencing token 2", "database": "fencing token is 2"} {
		rec := uitest.Record(t, "gc-pause", "fenced", "true", "service", service)
		var text string
		for _, step := range rec.Steps() {
			text += story.Of(rec.Trace).Explain(momentAtStep(rec, step).Cursor, step.From) + "\n"
		}
		if !strings.Contains(text, want) {
			t.Errorf("%s: no step mentions %q:\n%s", service, want, text)
		}
	}
}
