package playback

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A question is an event of the trace, and often a step of its own. Links count that step, so it stays. But without the quiz,
// stepping does not stop there, and the narration leaves the question out.

// AsksAt reports whether an event asks a question of the quiz.
func AsksAt(rec *scenarios.Recording, event int) bool {
	return slices.ContainsFunc(rec.Questions, func(q scenarios.AskedQuestion) bool { return q.Event == event && !q.Withdrawn })
}

// Asks reports whether the step with an index asks a question of the quiz.
func Asks(rec *scenarios.Recording, index int) bool {
	return slices.ContainsFunc(rec.Questions, func(q scenarios.AskedQuestion) bool { return !q.Withdrawn && rec.StepOf(q.Event) == index })
}

// WithoutQuestions returns the sentences of an explanation that do not ask a question.
func WithoutQuestions(rec *scenarios.Recording, all story.Reasons) (kept story.Reasons) {
	for i := range all {
		if event, _ := all.Source(i); !AsksAt(rec, event) {
			kept = append(kept, all[i])
		}
	}
	return kept
}

// Statements is like [WithoutQuestions], but describes the situation if nothing else remains. A link can still open such a step.
func Statements(rec *scenarios.Recording, all story.Reasons, c *trace.Cursor) story.Reasons {
	kept := WithoutQuestions(rec, all)
	if len(kept) == 0 && len(all) > 0 {
		return kept.With(story.Situation(c), c.N()-1)
	}
	return kept
}

// OnlyAsks reports whether the step with an index tells nothing but its questions.
func OnlyAsks(rec *scenarios.Recording, index int) bool {
	if !Asks(rec, index) {
		return false
	}
	step, c := Shown(rec, index), rec.Trace.Cursor()
	c.Seek(step.End)
	return len(WithoutQuestions(rec, story.Of(rec.Trace).Step(c, step.From, step.NarrateFrom, step.Repeaters))) == 0
}

// IsPassedOverWithoutQuiz is like [IsPassedOver] for a user who skips the quiz. A run still opens at its first step, and ends at
// its last.
func IsPassedOverWithoutQuiz(rec *scenarios.Recording, index int) bool {
	isInner := 0 < index && index < len(rec.Steps())-1
	return IsPassedOver(rec, index) || isInner && OnlyAsks(rec, index)
}
