package main

import (
	"slices"

	"lockstep/internal/fact"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

// maxErrors is the largest number of errors that a summary quotes.
const maxErrors = 3

// errorLines quotes the first errors with which jobs ended, and names the other clients that stopped with one.
func errorLines(rec *scenarios.Recording) (lines []string) {
	t := rec.Trace
	unquoted := clientsIn(t, trace.Failed)
	var facts []fact.Fact
	if len(unquoted) > 0 && t.Kept() {
		facts = fact.Outline(t.Cursor(), 0, t.Len())
	}
	for i, f := range facts {
		if f.Kind.General() != fact.Failed || len(lines) == maxErrors {
			continue
		}
		who := t.Name(f.Who[0])
		unquoted = slices.DeleteFunc(unquoted, func(name string) bool { return name == who })
		failure := outcomeText.T("past.failed", "at", f.At, "who", who, "why", i18n.Text(f.Text))
		lines = append(lines, i18n.JoinSentences(failure, describeExpiry(t, f.Who[0], facts[:i])))
	}
	if len(unquoted) > 0 {
		lines = append(lines, runText.T("errored", "clients", i18n.List(unquoted)))
	}
	return lines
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
			return runText.T("expired.session", "who", t.Name(client), "at", f.At)
		case fact.Acquired:
			return ""
		}
	}
	return ""
}
