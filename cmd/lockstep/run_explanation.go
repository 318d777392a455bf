package main

import (
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/story"
	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

// hasLesson reports whether a lesson explains the run, so that the summary need not recount it.
func hasLesson(p *scenarios.Plan, r *scenarios.Result) bool {
	return p.Card.Term != "" && p.Card.Describes(r)
}

// explanationLines returns what led to the result of a run, and what became of the servers and the account. It omits
// what the lines of the result already say.
func explanationLines(run *scenarios.FinishedRun, result []string) []string {
	p, r, t := run.Plan, run.Result, run.Trace
	var lines []string
	switch {
	case endingOf(run) != nil:
		lines = slices.Concat(recap.Background(t, run.Findings()), successorLines(run))
	case t.Kept() && !hasLesson(p, r):
		lines = slices.Concat(recap.Recount(t, run.Findings()), successorLines(run))
	default:
		lines = slices.Concat(crashLines(p, r), successorLines(run), rejectionLines(r))
	}
	if r.Verdict != nil { // it has taken the place of the result, but lacks the amounts and causes
		lines = append(lines, lossLines(r)...)
		if cause := recap.OverlapCause(run.Findings()); cause != "" {
			lines = append(lines, cause)
		}
	}
	lines = slices.Concat(lines, accountLines(r), observationLines(p, r))
	if r.Verdict != nil {
		return lines
	}
	return withoutRepeats(lines, result)
}

// withoutRepeats removes the lines with which one of the earlier lines starts.
func withoutRepeats(lines, earlier []string) []string {
	return slices.DeleteFunc(lines, func(line string) bool {
		return slices.ContainsFunc(earlier, func(e string) bool { return strings.HasPrefix(e, line) })
	})
}

// crashLines says how the crashes of servers affected the clients. Crashes with the same time and effect share a line.
func crashLines(p *scenarios.Plan, r *scenarios.Result) (lines []string) {
	if p.World.Servers <= 1 { // a single server is down until the script restarts it
		return nil
	}
	for crashes := r.ServerCrashes; len(crashes) > 0; {
		first := crashes[0]
		var servers []string
		for len(crashes) > 0 && crashes[0].AtMS == first.AtMS && crashes[0].ServedAfterMS == first.ServedAfterMS {
			servers = append(servers, crashes[0].Server)
			crashes = crashes[1:]
		}
		at := trace.Time(time.Duration(first.AtMS) * time.Millisecond)
		crash := runText.T("crash", "servers", i18n.List(servers), "at", at.String())
		lines = append(lines, i18n.JoinSentences(crash, describeOutage(first.ServedAfterMS)))
	}
	return lines
}

// describeOutage words a [scenarios.ServerCrash.ServedAfterMS]. It returns "" if there was no outage.
func describeOutage(servedAfterMS int64) string {
	switch {
	case servedAfterMS < 0:
		return runText.T("crash.down")
	case servedAfterMS > 0:
		return runText.T("crash.outage", "time", formatMilliseconds(servedAfterMS))
	}
	return ""
}

// formatMilliseconds returns a duration of a result in a unit that suits its length.
func formatMilliseconds(ms int64) string { return story.Duration(time.Duration(ms) * time.Millisecond) }

// successorLines names the server that last became ZooKeeper's leader or Redis's master after a fault. The verdict of a timed replay
// has done that.
func successorLines(run *scenarios.FinishedRun) []string {
	successions := fact.Successions(run.Trace)
	if len(successions) == 0 || run.Result.Verdict.IsTimed() {
		return nil
	}
	last := successions[len(successions)-1]
	key := "leader"
	if last.Kind == fact.Promoted {
		key = "master"
	}
	return []string{runText.N(key, len(successions), "server", run.Trace.Name(last.Who[0]))}
}

// accountLines describes an account that has lost nothing. A loss is part of the result.
func accountLines(r *scenarios.Result) []string {
	if r.Account.Due <= 0 || r.Account.Lost > 0 {
		return nil
	}
	return []string{runText.T("balance.right", "balance", r.Account.Holds)}
}

// rejectionLines counts the writes that the account has rejected.
func rejectionLines(r *scenarios.Result) []string {
	if r.Writes.Refused == 0 {
		return nil
	}
	return []string{runText.N("rejected", r.Writes.Refused)}
}

// observationLines returns what the card of a user's scenario says about the run. The observations of the built-in lessons
// only repeat the result or the counts.
func observationLines(p *scenarios.Plan, r *scenarios.Result) []string {
	if course.IsLesson(p.Scenario) || !hasLesson(p, r) {
		return nil
	}
	return translateAll(p.Card.Observations(r))
}

func translateAll(texts []string) (translated []string) {
	for _, text := range texts {
		translated = append(translated, i18n.Text(text))
	}
	return translated
}
