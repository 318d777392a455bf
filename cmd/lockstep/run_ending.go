package main

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/presentation/playback"
	"lockstep/scenarios"
)

// maxPrintedLink is the length of the longest link in a suggested command. One that embeds files can fill a screen.
const maxPrintedLink = 300

// endingOf returns the ending of a run that was played out, or nil. On real servers, the verdict takes its place.
func endingOf(run *scenarios.FinishedRun) *findings.Ending {
	if run.Result.Verdict != nil {
		return nil
	}
	return run.Findings().Ending
}

// endingLines states the ending of a run that was played out, and then the problems that it leaves out.
func endingLines(run *scenarios.FinishedRun) (lines []string, hasProblem bool) {
	report, paint := run.Findings(), newPainter()
	ending := recap.Ending(run.Trace, report.Ending)
	if report.Ending.IsBad() {
		ending = paint.bad(ending)
	}
	problems := lossLines(run.Result)
	for _, f := range report.BesideEnding() {
		problems = append(problems, paint.bad(recap.Finding(run.Trace, f)))
	}
	lines = slices.Concat([]string{ending}, endingErrorLines(run), problems)
	if report.Ending.IsBad() || len(problems) > 0 {
		return lines, true
	}
	if warning, advice := leakWarning(run); warning != "" {
		return append(lines, warning, advice), true
	}
	return lines, false
}

// endingErrorLines quotes the first few distinct errors of the clients that the ending names as failed.
func endingErrorLines(run *scenarios.FinishedRun) (lines []string) {
	isQuoted := map[string]bool{}
	for _, f := range run.Findings().Ending.Errors {
		if f.Text != "" && !isQuoted[f.Text] && len(lines) < maxErrors {
			isQuoted[f.Text] = true
			lines = append(lines, quoteError(run.Trace, f))
		}
	}
	return lines
}

// unfinishedLines says how to get the ending of a what-if that was not played out.
func unfinishedLines(rec *scenarios.Recording) []string {
	if !playback.CanFinish(rec) || rec.IsShell() || !rec.Plan.UsesLock() {
		return nil
	}
	if linkTo, err := rec.LinkTo(); err == nil { // a run without a link can still be played out in the player
		if link := linkTo(rec.FinishMove()); len(link) <= maxPrintedLink {
			return []string{runText.T("unfinished"), "  " + invocation() + " run " + shellQuote(link)}
		}
	}
	return []string{runText.T("unfinished.player", "program", invocation())}
}
