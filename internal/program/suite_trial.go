package program

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/program/judge"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file puts the result of a Go test's run into words. Like the output of "go test", they are in English.

// A Trial is the result of one run of a [Suite].
type Trial struct {
	Trace   *trace.Trace
	Failure []string // the lines that describe what is wrong, or nil
	Doubt   string   // why the run has not shown that the lock passes, or ""

	Notes     []string // on how the clients wait
	TimedOut  bool     // an acquire has given up after the timeout that it was given
	Outlasted bool     // a call was still retrying at the end of a burst
}

// describe returns the trial of a run. v is the violation to report, or nil.
func (s *Suite) describe(r *run, v *judge.Violation) *Trial {
	t := &Trial{Trace: r.trace, TimedOut: r.steps.has(try) && r.steps.has(awaitTimeout)}
	switch {
	case r.halted != nil:
		p := r.halted.process
		t.Failure = []string{fmt.Sprintf("%s has stopped: %s", r.halted.name, p.exitStatus())}
		t.Failure = append(t.Failure, listFrames(userFrames(p.exitStacks()[0].frames))...)
		t.Failure = append(t.Failure, faultLines(r.trace, Source{})...)
	case v != nil:
		f := newFinding(&confirmation{result: &r.result}, v)
		t.Trace = f.Told
		t.Failure = f.testFailure()
	default:
		t.Doubt = r.abandoned
		t.Notes = waitingNotes(r.verdict.Notes)
	}
	return t
}

// noteProbe records how far the clean run of a probe has got. t is nil if the run was not that of a probe.
func (trial *Trial) noteProbe(t *tour, r *run) {
	switch {
	case t == nil || trial.Doubt != "":
	case !t.fired:
		trial.Doubt = "the run did not reach " + t.probe.site.String()
	case t.probe.action == burst:
		trial.Outlasted = !r.verdict.RetriesUsedUp
	}
}

// testFailure returns the lines of a finding in a Go test.
func (cv *ConfirmedViolation) testFailure() []string {
	title, words := cv.Title(), english.For("gotest")
	lines := []string{strings.ToUpper(title[:1]) + title[1:] + "."}
	lines = append(lines, faultLines(cv.Steps, cv.Source)...)
	lines = append(lines, explainIn(words, cv.violation)...)
	source := cv.Source.about(cv.violation.Clients())
	lines = slices.Concat(lines, source.LastRequests(), source.Listing())
	if fix := fixIn(words, cv.violation); fix != "" {
		lines = append(lines, "Fix: "+fix)
	}
	if example := cv.Example(); example != "" {
		lines = append(lines, "To learn about this bug:", "    lockstep "+example)
	}
	return lines
}

// about returns the part of a source that concerns some clients.
func (s Source) about(clients []int) Source {
	isOther := func(name string) bool {
		return !slices.ContainsFunc(clients, func(i int) bool { return clientName(i) == name })
	}
	s.Stacks = slices.DeleteFunc(slices.Clone(s.Stacks), func(st SourceStack) bool { return isOther(st.Client) })
	s.last = maps.Clone(s.last)
	maps.DeleteFunc(s.last, func(name string, _ story.Line) bool { return isOther(name) })
	return s
}

// faultLines returns a line for each distinct fault of a run. That of a lost message names the request, with its position.
func faultLines(t *trace.Trace, source Source) (lines []string) {
	transcript := slices.Collect(story.Counterexample(t))
	cursor := t.Cursor()
	for e, ok := cursor.Next(); ok; e, ok = cursor.Next() {
		if e.Kind != trace.Fault {
			continue
		}
		client := t.Name(e.Node)
		text := "Fault: " + fault.Fault{Kind: e.Fault, Node: client}.String()
		isHit := func(l story.Line) bool { return l.At >= e.At && l.Node == client && l.Arrow == "→" }
		if i := slices.IndexFunc(transcript, isHit); e.Fault.IsDrop() && i >= 0 {
			text += ", at " + transcript[i].Text
			if position := source.Position(transcript[i]); position != "" {
				text += " (" + position + ")"
			}
		}
		lines = append(lines, text)
	}
	return slices.Compact(lines)
}
