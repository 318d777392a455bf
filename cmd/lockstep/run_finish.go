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

// finishOf returns the ending of a run that was played out, or nil. On real servers, the verdict takes its place.
func finishOf(rec *scenarios.Recording) *findings.Finish {
	if rec.Result.Verdict != nil {
		return nil
	}
	return rec.Findings().Finish
}

// finishLines states the ending of a run that was played out, and then the problems that it leaves out.
func finishLines(rec *scenarios.Recording) (lines []string, hasProblem bool) {
	report, paint := rec.Findings(), newPainter()
	ending := recap.Finish(rec.Trace, report.Finish)
	if report.Finish.IsBad() {
		ending = paint.bad(ending)
	}
	problems := lossLines(rec.Result)
	for _, f := range report.BesideFinish() {
		problems = append(problems, paint.bad(recap.Finding(rec.Trace, f)))
	}
	lines = slices.Concat([]string{ending}, finishErrorLines(rec), problems)
	if report.Finish.IsBad() || len(problems) > 0 {
		return lines, true
	}
	if warning, advice := leakWarning(rec); warning != "" {
		return append(lines, warning, advice), true
	}
	return lines, false
}

// finishErrorLines quotes the first few distinct errors of the clients that the ending names as failed.
func finishErrorLines(rec *scenarios.Recording) (lines []string) {
	isQuoted := map[string]bool{}
	for _, f := range rec.Findings().Finish.Errors {
		if f.Text != "" && !isQuoted[f.Text] && len(lines) < maxErrors {
			isQuoted[f.Text] = true
			lines = append(lines, quoteError(rec.Trace, f))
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
