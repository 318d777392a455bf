package main

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/status"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

// maxErrors is the largest number of errors that a summary quotes.
const maxErrors = 3

// errorLines quotes the most serious errors with which jobs ended, and names the other clients that stopped with one.
func errorLines(run *scenarios.FinishedRun) (lines []string) {
	t := run.Trace
	errs := slices.DeleteFunc(run.Findings().All(findings.Error), func(f findings.Finding) bool { return f.InBackground })
	var quoted []findings.Finding
	var facts []fact.Fact
	if len(errs) > 0 && t.Kept() {
		quoted = errs[:min(len(errs), maxErrors)]
		facts = fact.Outline(t.Cursor(), 0, t.Len())
	}
	for _, f := range quoted {
		client, _ := t.NodeNamed(f.Client())
		earlier := slices.DeleteFunc(slices.Clone(facts), func(later fact.Fact) bool { return later.Event > f.Event })
		lines = append(lines, i18n.JoinSentences(quoteError(t, f), describeExpiry(t, client, earlier)))
	}
	var unquoted []string
	for _, f := range errs[len(quoted):] {
		client, _ := t.NodeNamed(f.Client())
		isQuoted := slices.ContainsFunc(quoted, func(q findings.Finding) bool { return q.Client() == f.Client() })
		if !isQuoted && status.OfProcess(t.Head().Procs[client]).Kind == status.Failed { // it has not crashed or restarted since
			unquoted = append(unquoted, f.Client())
		}
	}
	if len(unquoted) > 0 {
		lines = append(lines, runText.T("errored", "clients", i18n.List(recap.InNodeOrder(t, unquoted))))
	}
	return lines
}

func quoteError(t *trace.Trace, f findings.Finding) string {
	return outcomeText.T("past.failed", "at", t.Cursor().At(f.Event).At, "who", f.Client(), "why", i18n.Reason(f.Text))
}

// describeExpiry says when a client's lease or session last expired since it acquired a lock. It returns "" if the facts
// show no such expiry.
func describeExpiry(t *trace.Trace, client trace.Node, facts []fact.Fact) string {
	for _, f := range slices.Backward(facts) {
		if !slices.Contains(f.Who, client) {
			continue
		}
		switch f.Kind {
		case fact.LeaseEnded:
			return runText.T("expired.lease", "who", t.Name(client), "at", f.At)
		case fact.SessionEnded:
			if fact.ExpiresFormerSession(t, f.Event) {
				return runText.T("expired.former", "who", t.Name(client), "at", f.At)
			}
			return runText.T("expired.session", "who", t.Name(client), "at", f.At)
		case fact.Acquired:
			return ""
		}
	}
	return ""
}
