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

	// Signature is the same for two failures that have the same symptom, stacks and fix. It is "" if their causes may still differ.
	// Synopsis holds the lines that tell such failures apart.
	Signature string
	Synopsis  []string

	IsStaged  bool     // the lock has been in the situation of the run's case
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
		if refused := r.halted.FoundExisting; refused != nil {
			t.Failure = append(t.Failure, explainReason(english, *refused), "Fix: "+english.T("fix.create-race"))
		}
	case v != nil:
		f := newFinding(&confirmation{result: &r.result}, v)
		t.Trace = f.Told
		t.Synopsis = f.synopsis(s.options.Terms)
		t.Failure = slices.Concat(t.Synopsis, f.details(s.options.Terms))
		t.Signature = f.signature()
	default:
		t.Doubt = s.options.Terms.apply(r.abandoned)
		t.Notes = waitingNotes(r.verdict.Notes)
	}
	return t
}

// noteProbe records how far the clean run of a probe has got. t is nil if the run was not that of a probe.
func (s *Suite) noteProbe(trial *Trial, t *tour, r *run) {
	switch {
	case t == nil || trial.Doubt != "":
	case !t.fired:
		trial.Doubt = "the run did not reach " + s.options.Terms.apply(t.probe.site.String())
	case t.probe.action == burst:
		trial.Outlasted = !r.verdict.RetriesUsedUp
	}
}

// synopsis returns the first lines of a finding in a Go test: its title and its faults.
func (cv *ConfirmedViolation) synopsis(terms Terms) []string {
	title := terms.apply(englishTitle(cv.violation))
	return append([]string{strings.ToUpper(title[:1]) + title[1:] + "."}, faultLines(cv.Steps, cv.Source)...)
}

// details returns the other lines.
func (cv *ConfirmedViolation) details(terms Terms) (lines []string) {
	words := english.For("gotest") // these name no flag of the command
	for _, r := range cv.violation.Reasons {
		lines = append(lines, terms.apply(explainReason(words, r), displayLine(r.Text), r.Path, story.ShortName(r.Path)))
	}
	source := cv.Source.about(cv.violation.Clients())
	lines = append(lines, source.LastRequests()...)
	for _, st := range source.Stacks {
		lines = append(lines, terms.apply(english.T("where."+st.Kind, "who", st.Client)))
		lines = append(lines, listFrames(st.Frames)...)
	}
	if fix := fixIn(words, cv.violation); fix != "" {
		lines = append(lines, "Fix: "+terms.apply(fix))
	}
	if example := cv.Example(); example != "" {
		lines = append(lines, "To learn about this bug:", "    lockstep "+example)
	}
	return lines
}

// signature returns the value of [Trial.Signature].
func (cv *ConfirmedViolation) signature() string {
	var stacks []string
	for _, st := range cv.Source.about(cv.violation.Clients()).Stacks {
		stacks = append(stacks, fmt.Sprint(st.Kind, st.Frames))
	}
	fix := fixKey(cv.violation)
	if stacks == nil && fix == "" {
		return ""
	}
	slices.Sort(stacks)
	return fmt.Sprint(cv.violation.Symptom, fix, slices.Compact(stacks))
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
		if e.Kind != trace.Fault || e.Fault.IsRecovery() {
			continue
		}
		client := t.Name(e.Node)
		text := "Fault: " + fault.Fault{Kind: e.Fault, Node: client}.String()
		if e.Node == t.Server() {
			text = "Fault: an outage of all servers"
		}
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
