package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/story"
	"lockstep/internal/backend"
	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/recipe"
	"lockstep/internal/text/reflow"
	"lockstep/scenarios"
)

var runText = i18n.Area("run")

// A summary prints the paragraphs that end a run: its result, the evidence for that, the lesson's conclusion, and any real
// servers.
type summary struct {
	out         io.Writer
	target      *backend.Target      // may be nil
	recording   *scenarios.Recording // the run with its steps, or nil; only such a run can be played out
	followsText bool                 // the next paragraph needs an empty line before it
	quiet       bool                 // stop before the lesson's conclusion
	detail      bool                 // list passing expectations and sources
	answers     bool                 // list the quiz questions with their answers
}

// print prints the summary of one run.
func (s *summary) print(ctx context.Context, run *scenarios.FinishedRun) {
	s.printResult(ctx, run)
	s.paragraph(serversLines(ctx, s.target, run)...)
}

// printResult prints all paragraphs that do not depend on where a run took place.
func (s *summary) printResult(ctx context.Context, run *scenarios.FinishedRun) {
	p, r := run.Plan, run.Result
	var result []string
	if r.Verdict != nil {
		lines := verdictLines(r.Verdict, recap.Verdict(run.Trace, r.Verdict))
		s.paragraph(lines[:1]...)
		s.indented(lines[1:]...)
	} else {
		result, _ = resultLines(run)
		s.paragraph(result...)
	}
	if r.Verdict.EndsAtDifference() { // the run is incomplete, so its counts would mislead
		s.printParts(ctx, run)
		return
	}
	s.indented(explanationLines(run, result)...)
	s.indented(slices.Concat(countLines(r), s.expectationLines(p, r), passedLines(s.unlisted(r)))...)
	s.printExtras(ctx, run)
	if s.recording != nil {
		s.paragraph(unfinishedLines(s.recording)...)
	}
	if !s.quiet && hasWorkingLock(r) {
		s.printConclusion(ctx, p, r)
	}
}

// hasWorkingLock reports whether a run has the lock and the faults that a lesson's conclusion assumes.
func hasWorkingLock(r *scenarios.Result) bool { return r.AcquireError == "" && !r.Diverged() }

// paragraph prints the lines, if there are any.
func (s *summary) paragraph(lines ...string) {
	if len(lines) == 0 {
		return
	}
	if s.followsText {
		fmt.Fprintln(s.out)
	}
	s.followsText = true
	for _, line := range lines {
		fmt.Fprintln(s.out, line)
	}
}

// indented is like paragraph, for lines that support the result.
func (s *summary) indented(lines ...string) { s.paragraph(indentAll(lines)...) }

func indentAll(lines []string) (indented []string) {
	for _, line := range lines {
		indented = append(indented, "  "+line)
	}
	return indented
}

// printExtras prints the paragraphs that only some runs have: quiz answers, the table of parts, and advice on the recipe.
func (s *summary) printExtras(ctx context.Context, run *scenarios.FinishedRun) {
	if s.answers {
		s.indented(answerLines(run.Result)...)
	}
	s.printParts(ctx, run)
	if course.IsLesson(run.Plan.Scenario) {
		return
	}
	if hint := check.Hint(run.Plan, run.Trace); hint != "" {
		s.paragraph(hint)
	}
}

// printParts prints the table of a script that has parts. Beside a run on the real clock, it shows a simulated one.
func (s *summary) printParts(ctx context.Context, run *scenarios.FinishedRun) {
	p, r := run.Plan, run.Result
	if r.Parts == nil {
		return
	}
	columns := []parttable.Column{parttable.ColumnOf(run)}
	if run.Real() && r.Verdict == nil {
		if simulated, err := scenarios.RunInSimulator(ctx, p, r.Seed); err != nil {
			s.indented(runText.T("warning", "warning", i18n.WithLabel(parttable.SimulatorHeading(), i18n.ErrorText(err))))
		} else {
			columns = slices.Insert(columns, 0, parttable.Column{Heading: parttable.SimulatorHeading(), Parts: simulated.Parts})
		}
	}
	width := reflow.Stdout.Width(80) - len("  ")
	l := newPainter().look
	table := parttable.NewTable(columns...).Advise(p, invocation())
	s.indented(parttable.TerminalLines(table, l, width, parttable.AllReasons)...)
	s.indented(append(l.Wrap(look.Normal, i18n.JoinSentences(table.Notes...), width), "  "+table.Command)...)
}

// countLines returns the numbers of requests, watch events and messages.
func countLines(r *scenarios.Result) []string {
	lines := []string{story.Requests(r.Requests, r.Failed)}
	notifications := story.Thousands(r.WatchEvents)
	switch {
	case r.WatchEvents == 0 || len(r.Acquired) == 0: // without a lock, no wakeup can be called unnecessary
	case r.InVain > 0:
		lines = append(lines, runText.N("watch.wasted", r.WatchEvents, "n", notifications, "wasted", story.Thousands(r.InVain)))
	case len(r.Violations) > 0: // a client may have taken the lock after a wakeup that came too early
		lines = append(lines, runText.N("watch", r.WatchEvents, "n", notifications))
	default:
		lines = append(lines, runText.N("watch.useful", r.WatchEvents, "n", notifications))
	}
	return append(lines, runText.N("messages", r.Messages, "n", story.Thousands(r.Messages)))
}

// expectationLines lists the expectations that failed, and with --detail also those that passed.
func (s *summary) expectationLines(p *scenarios.Plan, r *scenarios.Result) (lines []string) {
	paint := newPainter()
	for _, e := range r.Expectations {
		switch {
		case e.OK && s.detail:
			lines = append(lines, paint.good("✓")+" "+e.Text)
		case isListed(p, r, e):
			line := paint.bad("✗") + " " + runText.T("failed", "expectation", e.Text, "value", i18n.Observed(e.Got))
			if !recipe.IsScript(p.Scenario.File) { // a bare recipe runs in a generated scenario, which has no source lines
				line += fmt.Sprintf("  (%s:%d)", i18n.Diagnostic(p.Scenario.Location()), e.Line)
			}
			lines = append(lines, line)
		}
	}
	return lines
}

// unlisted returns the number of passing expectations that expectationLines omits.
func (s *summary) unlisted(r *scenarios.Result) int {
	if s.detail {
		return 0
	}
	return len(r.Expectations) - countFailed(r)
}

// isListed reports whether a summary lists an expectation as failed. The table of parts reports a stop.
func isListed(p *scenarios.Plan, r *scenarios.Result, e scenarios.ExpectationResult) bool {
	return !e.OK && !parttable.IsStop(p, r, e)
}

func countListed(p *scenarios.Plan, r *scenarios.Result) (n int) {
	for _, e := range r.Expectations {
		if isListed(p, r, e) {
			n++
		}
	}
	return n
}

func countFailed(r *scenarios.Result) (n int) {
	for _, e := range r.Expectations {
		if !e.OK {
			n++
		}
	}
	return n
}

func passedLines(passed int) []string {
	if passed == 0 {
		return nil
	}
	return []string{newPainter().good("✓") + " " + runText.N("passed", passed)}
}

func answerLines(r *scenarios.Result) (lines []string) {
	for _, q := range r.Predictions {
		if q.Withdrawn {
			continue
		}
		text := runText.T("question", "question", i18n.Text(q.Ask), "answer", i18n.Choice(q.Ask, q.Label), "reason", i18n.Text(q.Because))
		lines = append(lines, strings.TrimSpace("? "+text))
	}
	return lines
}
