package program

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/program/judge"
	"lockstep/internal/text/termtext"
	"lockstep/trace"
)

// A ConfirmedViolation is a violation that has recurred in a replay, with its explanation.
type ConfirmedViolation struct {
	Steps    *trace.Trace // the run that has the violation
	Told     *trace.Trace // the same run, with the explanation at its end, so that every view has it
	Heading  string       // the title of a recording of Told, in English
	Summary  string       // the goal of that recording, in English
	Schedule Schedule
	Source   Source

	Replays, Reproduced int // how often the schedule was replayed, and how often the violation recurred

	violation   *judge.Violation
	explanation []string // in English
}

// A confirmation is the result of replaying a schedule in new processes.
type confirmation struct {
	*result             // of the first replay that had the violation
	schedule            Schedule
	replays, reproduced int
}

// newFinding words the violation of a confirmation.
func newFinding(r *confirmation, v *judge.Violation) *ConfirmedViolation {
	f := &ConfirmedViolation{Schedule: r.schedule, Replays: r.replays, Reproduced: r.reproduced, violation: v, explanation: explain(v)}
	found := checkText.English().T("run.found", "violation", englishProperty(v))
	f.Steps = conclude(r.trace, found)
	f.Source = r.locations.source(f.Steps)
	ending := slices.Clone(f.explanation)
	for _, st := range f.Source.Stacks {
		if isLastPosition := st.Kind == "blocked" || st.Kind == "error" || st.Kind == "exit"; isLastPosition {
			ending = append(ending, english.T("run.position", "who", st.Client, "position", displayLine(st.Frames[0].String())))
		}
	}
	f.Told = conclude(f.Steps, ending...)
	f.Heading = english.T("run.title", "title", englishTitle(v))
	f.Summary = termtext.Escape(strings.Join(ending, " "))
	return f
}

// conclude returns a copy of t that ends with some narration. That may quote the program, and is escaped because
// a trace that has control characters cannot be saved.
func conclude(t *trace.Trace, sentences ...string) *trace.Trace {
	t = t.Clone()
	for _, text := range sentences {
		t.Add(&trace.Event{At: t.End(), Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: termtext.Escape(text)})
	}
	return t
}

// Property describes the violation without its cause, which is uncertain until the schedule has been shrunk.
func (cv *ConfirmedViolation) Property() string { return i18n.Text(englishProperty(cv.violation)) }

// englishProperty describes the property that a violation breaks.
func englishProperty(v *judge.Violation) string {
	if failed, _ := findReason(v, judge.CallFailed); v.Property == judge.NoErrors && failed.Phase == trace.NotStarted {
		return english.T("violation.open")
	}
	return propertyMessages(v.Property).English().T("violation." + string(v.Property))
}

// Explanation returns sentences that explain how the counterexample ends.
func (cv *ConfirmedViolation) Explanation() (sentences []string) {
	for _, s := range cv.explanation {
		sentences = append(sentences, i18n.Text(s))
	}
	return sentences
}

// Output returns the lines that the program printed before it exited, or the exception that it printed before it hung.
func (cv *ConfirmedViolation) Output() []string { return cv.violation.Output }
