package main

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"lockstep/internal/caveat"
	"lockstep/internal/fact/recount"
	"lockstep/internal/i18n"
	"lockstep/internal/parts"
	"lockstep/internal/parts/partsview"
	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

var runText = i18n.Area("run")

// printResult prints the summary of a run. It lists passing expectations if detail is set, and otherwise only counts
// them. The trace is nil if the run's events were not kept.
func printResult(ctx context.Context, w io.Writer, p *scenarios.Plan, r *scenarios.Result, tr *trace.Trace, detail bool) {
	if !r.Verdict.EndsAtDifference() && printOutcome(w, p, r, tr, detail) {
		printParagraph(w, lessonLines(ctx, p, r))
	}
}

// printOutcome prints the part of the summary that is about this run. It reports whether the lesson's summary applies.
func printOutcome(w io.Writer, p *scenarios.Plan, r *scenarios.Result, tr *trace.Trace, detail bool) bool {
	printParagraph(w, append(outcomeLines(p, r, tr), expectationLines(p, r, detail)...))
	if failure := told.AcquireFailure(r); failure != "" {
		lines := []string{newPainter().bad("✗ " + failure)}
		if r.OK() { // only the expectations decide the verdict and the exit status
			lines = []string{newPainter().bad(runText.T("warning", "warning", failure)), runText.T("unchecked", "command", invocation()+" check")}
		}
		printParagraph(w, lines)
		return false // the lesson's summary assumes a working lock
	}
	return !r.Diverged()
}

// printParts prints the table of a script that has parts. Beside a run on the real clock, it shows a simulated one.
func printParts(ctx context.Context, w io.Writer, p *scenarios.Plan, r *scenarios.Result, tr *trace.Trace) {
	const width = 78 // with its indent, it fits a terminal of 80 columns
	if r.Parts == nil {
		return
	}
	rec := &scenarios.Recording{Plan: p, Result: r, Trace: tr}
	columns := []parts.Column{parts.ColumnOf(rec)}
	if rec.Real() && r.Verdict == nil {
		if simulated, err := scenarios.Count(ctx, p, r.Seed); err != nil {
			printParagraph(w, []string{runText.T("warning", "warning", i18n.WithLabel(parts.SimulatorHeading(), err.Error()))})
		} else {
			columns = slices.Insert(columns, 0, parts.Column{Heading: parts.SimulatorHeading(), Parts: simulated.Parts})
		}
	}
	l, table := newPainter().look, parts.NewTable(columns...).Advise(p, invocation())
	printParagraph(w, partsview.Lines(table, l, width, partsview.AllReasons))
	printParagraph(w, append(l.Wrap(look.Normal, i18n.JoinSentences(table.Notes...), width), "  "+table.Command))
}

func printParagraph(w io.Writer, lines []string) {
	if len(lines) > 0 {
		fmt.Fprintf(w, "\n  %s\n", strings.Join(lines, "\n  "))
	}
}

func outcomeLines(p *scenarios.Plan, r *scenarios.Result, tr *trace.Trace) []string {
	paint := newPainter()
	lines := []string{story.Requests(r.Requests, r.Failed)}
	switch {
	case r.WatchEvents == 0 || len(r.Acquired) == 0:
	case r.InVain > 0:
		lines = append(lines, runText.N("watch.wasted", r.WatchEvents, "wasted", r.InVain))
	default:
		lines = append(lines, runText.N("watch.useful", r.WatchEvents))
	}
	lines = append(lines, runText.N("messages", r.Messages))
	if len(r.Waiting) > 0 {
		lines = append(lines, runText.T("waiting", "clients", story.List(r.Waiting)))
	}
	recounted := tr != nil && (r.Diverged() || !p.Card.Describes(r) || p.Card.Term == "") // no lesson tells this run
	switch {
	case recounted:
		if len(r.Acquired) > 0 && len(r.Violations) == 0 {
			lines = append(lines, i18n.Area("summary").T("outcome.safe"))
		}
		lines = append(lines, recount.Of(tr).Sentences()...)
	case len(r.Waiting) > 0 && tr != nil:
		if reason := recount.Blocker(tr); reason != "" {
			lines = append(lines, reason)
		}
	}
	if r.OverlapMS > 0 {
		lines = append(lines, paint.bad(runText.T("overlap", "ms", r.OverlapMS, "holders", r.MaxHolders)))
	}
	if a := r.Account; a.Lost > 0 {
		lines = append(lines, paint.bad(runText.T("balance.wrong", "balance", a.Holds, "due", a.Due, "lost", a.Lost)))
	} else if a.Due > 0 {
		lines = append(lines, runText.T("balance.right", "balance", a.Holds))
	}
	for _, crash := range r.ServerCrashes {
		if !recounted && p.World.Servers > 1 { // a single server is down until the script restarts it
			lines = append(lines, describeCrash(crash))
		}
	}
	for _, q := range r.Predictions {
		if q.Withdrawn {
			continue
		}
		lines = append(lines, strings.TrimSpace("? "+runText.T("question", "question", i18n.Text(q.Ask),
			"answer", i18n.Choice(q.Ask, q.Label), "reason", i18n.Text(q.Because))))
	}
	return lines
}

func expectationLines(p *scenarios.Plan, r *scenarios.Result, detail bool) (lines []string) {
	paint, passed := newPainter(), 0
	for _, e := range r.Expectations {
		switch {
		case !e.OK && parts.IsStop(p, r, e):
		case !e.OK:
			line := paint.bad("✗") + " " + runText.T("failed", "expectation", e.Text, "value", e.Got)
			if !lock.IsScript(p.Scenario.File) { // a bare recipe runs in a generated scenario, which has no source lines
				line += fmt.Sprintf("  (%s:%d)", p.Scenario.Location(), e.Line)
			}
			lines = append(lines, line)
		case detail:
			lines = append(lines, paint.good("✓")+" "+e.Text)
		default:
			passed++
		}
	}
	if passed > 0 {
		lines = append(lines, paint.good("✓")+" "+runText.N("passed", passed))
	}
	return lines
}

// lessonLines returns the lesson's conclusion, its sources, and the commands to try next.
func lessonLines(ctx context.Context, p *scenarios.Plan, r *scenarios.Result) []string {
	runs := []*scenarios.Result{r}
	suggested, err := p.RunSuggested(ctx, r)
	if suggested != nil && err == nil {
		runs = append(runs, suggested)
	}
	var lines []string
	if p.Card.Describes(r) {
		lines = p.Card.Lines(runs...)
	}
	if err != nil && ctx.Err() == nil {
		lines = append(lines, caveat.FailedSuggestion(p.Card.Try, err))
	}
	if p.Card.Term != "" {
		switch next := p.Next(); {
		case next == nil || p.Card.Hint != "":
		case next.Lesson != "":
			lines = append(lines, runText.T("next.lesson", "command", invocation()+" run "+next.Lesson))
		default:
			lines = append(lines, runText.T("next.flags", "flags", "--set "+strings.Join(next.Settings(), " --set ")))
		}
		if name, other := p.Scenario.Lesson(), p.Card.Compare; other != nil && other.Lesson != "" && name != "" {
			lines = append(lines, runText.T("compare", "command", invocation()+" compare "+name+" "+other.Lesson))
		}
	}
	return append(lines, sourceLines(p)...)
}

func sourceLines(p *scenarios.Plan) (lines []string) {
	for _, url := range p.Scenario.Sources {
		lines = append(lines, runText.T("source", "url", url))
	}
	return lines
}

// describeCrash describes how a server's crash affected the clients.
func describeCrash(c scenarios.ServerCrash) string {
	text := runText.T("crash", "server", c.Server, "at", trace.Time(c.AtMS*int64(time.Millisecond)).String())
	switch {
	case c.ServedAfterMS < 0:
		return i18n.JoinSentences(text, runText.T("crash.down"))
	case c.ServedAfterMS > 0:
		return i18n.JoinSentences(text, runText.T("crash.outage", "ms", c.ServedAfterMS))
	}
	return text
}
