package main

import (
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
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
	return append([]string{ending}, problems...), report.Finish.IsBad() || len(problems) > 0
}

// unfinishedLines says how to get the ending of a what-if that was not played out.
func unfinishedLines(rec *scenarios.Recording) []string {
	isOpen := rec.Driven() && !rec.PlayedOut() && rec.Stopped == nil
	if !isOpen || rec.Real() || rec.IsShell() || !rec.Plan.UsesLock() {
		return nil
	}
	if linkTo, err := rec.LinkTo(); err == nil { // the player needs no link
		if link := linkTo(rec.FinishMove()); len(link) <= maxPrintedLink {
			return []string{runText.T("unfinished"), "  " + invocation() + " run " + shellQuote(link)}
		}
	}
	return []string{runText.T("unfinished.player", "program", invocation())}
}
