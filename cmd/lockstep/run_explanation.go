package main

import (
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
)

// hasLesson reports whether a lesson explains the run, so that the summary need not recount it.
func hasLesson(p *scenarios.Plan, r *scenarios.Result) bool {
	return p.Card.Term != "" && p.Card.Describes(r)
}

// explanationLines returns what led to the result of a run, and what became of the servers and the account. It omits
// what the lines of the result already say.
func explanationLines(rec *scenarios.Recording, result []string) []string {
	p, r, t := rec.Plan, rec.Result, rec.Trace
	var lines []string
	switch {
	case finishOf(rec) != nil:
		lines = slices.Concat(recap.Background(t, rec.Findings()), successorLines(t))
	case t.Kept() && !hasLesson(p, r):
		lines = slices.Concat(recap.Of(t).Sentences(), recap.TaskFailure(t, rec.Findings()), successorLines(t))
	default:
		lines = slices.Concat(crashLines(p, r), successorLines(t), rejectionLines(r))
	}
	if r.Verdict != nil { // it has taken the place of the result, but lacks the amounts
		lines = append(lines, lossLines(r)...)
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
func formatMilliseconds(ms int64) string { return story.Span(time.Duration(ms) * time.Millisecond) }

// successorLines names the server that last became ZooKeeper's leader or Redis's master after a fault.
func successorLines(t *trace.Trace) (lines []string) {
	start := firstFault(t)
	if start < 0 || !t.Kept() {
		return nil
	}
	var leaders, masters []trace.Node
	reported := trace.NoNode // the last real server that has called itself the leader
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		leader := fact.Elected(e)
		if before, ok := modeBeforeLeading(e); ok {
			isSuccessor := reported != trace.NoNode && reported != e.Node
			if isSuccessor || before == trace.Refuses { // a leader that was merely slow to answer has not been elected again
				leader = e.Node
			}
			reported = e.Node
		}
		switch {
		case e.N < start:
		case leader != trace.NoNode:
			leaders = append(leaders, leader)
		case e.Kind == trace.Work && e.Work.What == trace.Replaces:
			masters = append(masters, e.Work.About)
		}
	}
	masters = slices.Compact(masters) // several sentinels can announce one promotion
	if n := len(leaders); n > 0 {
		lines = append(lines, runText.N("leader", n, "server", t.Name(leaders[n-1])))
	}
	if n := len(masters); n > 0 {
		lines = append(lines, runText.N("master", n, "server", t.Name(masters[n-1])))
	}
	return lines
}

// modeBeforeLeading returns the previous mode of a real server that says in e that it has become the leader. Its election is
// not in the trace. A deposed leader may repeat its claim for a while, which does not count.
func modeBeforeLeading(e *trace.Event) (before trace.ServerMode, ok bool) {
	for _, change := range e.Changes {
		if r, isReport := change.(*trace.ReportChange); isReport && r.New.Mode == trace.LeaderMode {
			return r.Old.Mode, r.Old.Mode != trace.LeaderMode
		}
	}
	return trace.NoMode, false
}

// firstFault returns the number of the first event that injects a fault, or -1.
func firstFault(t *trace.Trace) int {
	for _, l := range t.Summary().Landmarks {
		if l.Mark == trace.FaultMark {
			return l.Event
		}
	}
	return -1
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
	if p.Scenario.Lesson() != "" || !hasLesson(p, r) {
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
