package told

import (
	"slices"

	"lockstep/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/pane"
)

// Deprecated: Use [MaxScannedEvents].
const MostLooked = MaxScannedEvents

// Deprecated: Use [Term].
type Word = Term

// Deprecated: Use [PaneSchedule].
type Joins = PaneSchedule

// Deprecated: Use [Walkthrough].
type Told = Walkthrough

// Deprecated: Use [End.Summary].
func (e *End) Says(short bool) []pane.Part { return e.Summary(short) }

// Deprecated: Use [End.FailedExpectations].
func (e *End) Disappointed(short bool) []pane.Part { return e.FailedExpectations(short) }

// Deprecated: Use [End.StopReason].
func (e *End) Why() string { return e.StopReason() }

// Deprecated: Use [Terms].
func Words(rec *scenarios.Recording) []Term { return Terms(rec) }

// Deprecated: Use [Format].
func Say(l *look.Look, key string, pairs ...string) string { return Format(l, key, pairs...) }

// Deprecated: Use [NewPaneSchedule].
func NewJoins(rec *scenarios.Recording) PaneSchedule { return NewPaneSchedule(rec) }

// Deprecated: Use [Mentions].
func SpeaksOf(p pane.Pane, moment *pane.Moment, text string) bool { return Mentions(p, moment, text) }

// Deprecated: Use [NewWalkthrough].
func Tell(rec *scenarios.Recording, l *look.Look) *Walkthrough { return NewWalkthrough(rec, l) }

// Deprecated: Use [End.NeedsFix].
func (e *End) ToMend() bool { return e.NeedsFix() }

// Deprecated: Use [End.Solved].
func (e *End) Mended(v *check.Outcome) bool { return e.Solved(v) }

// Verdict returns the verdict on the run's lock, followed by details. v and err are the results of [check.Exercise].
//
// Deprecated: Use [End.Judge].
func (e *End) Verdict(v *check.Outcome, err error) []pane.Part {
	j := e.Judge(v, err)
	role, sign := look.Note, "?"
	switch j.Result {
	case exercise.Passed:
		role, sign = look.Holder, e.Look.Signs.Mend
	case exercise.Failed:
		role, sign = look.Bad, e.Look.Signs.Fault
	}
	all := []pane.Part{{Role: role, Text: sign + " " + i18n.JoinSentences(j.Headline, j.Cause)}}
	for _, text := range slices.Concat(j.Notes, j.Details) {
		all = append(all, pane.Part{Text: text})
	}
	for _, stage := range j.Stages {
		all = append(all, pane.Part{Text: stage.String()})
	}
	return all
}
