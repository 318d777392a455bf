package course

import "lockstep/scenarios"

// IsLesson reports whether s is a built-in lesson, in the course or outside it. A user's copy of one is not.
func IsLesson(s *scenarios.Scenario) bool { return s.Lesson() != "" }

// A Term is a glossary term that a run uses, with its definition.
type Term struct {
	Name, Means string
	First       int // number of the event that introduces the term
}

// NewTerm returns the first of the terms that the events [from, to) introduce.
func NewTerm(terms []Term, from, to int) (Term, bool) {
	for _, t := range terms {
		if from <= t.First && t.First < to {
			return t, true
		}
	}
	return Term{}, false
}
