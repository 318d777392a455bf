package recap

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// This file states the findings of a run in the display language.

var messages = i18n.Area("findings")

// Finding states a finding about the run in t.
func Finding(t *trace.Trace, f findings.Finding) string {
	if f.Kind == findings.Progress {
		return waits(t, f)
	}
	var others []string
	if len(f.Clients) > 0 {
		others = f.Clients[1:]
	}
	return messages.T(string(f.Kind)+variant(t, f), "client", f.Client(), "clients", i18n.List(f.Clients), "others", i18n.List(others),
		"resource", f.Resource, "permits", permits(t), "path", f.Path, "text", f.Text, "error", errorText(f),
		"operation", story.Operation(f.Text), "amount", f.Amount, "token", story.Token(f.Token), "other_token", story.Token(f.OtherToken))
}

// TaskFailure quotes the error of a background task that a fault has made fail, if there is one.
func TaskFailure(t *trace.Trace, report *findings.Report) (sentences []string) {
	for _, f := range report.TaskFailures {
		sentences = append(sentences, i18n.Sentence(Finding(t, f)))
	}
	return sentences
}

func errorText(f findings.Finding) string {
	if f.Halts {
		return i18n.Diagnostic(f.Text)
	}
	return i18n.Reason(f.Text)
}

func variant(t *trace.Trace, f findings.Finding) string {
	switch {
	case f.Kind == findings.Exclusion && 1 < permits(t) && permits(t) < len(f.Clients):
		return ".permits"
	case f.Resource != "":
		return ".resource"
	case f.Kind == findings.LockedOut && len(f.Clients) == 1:
		return ".free"
	case f.Token < 0:
		return ".negative"
	case f.Kind == findings.Error && f.InBackground:
		return ".background"
	case f.Kind == findings.Error && f.Text == "":
		return ".unknown"
	}
	return ""
}

// waits states a finding about waits. It names every client that is still acquiring, so that one finding tells the whole
// end of the run.
func waits(t *trace.Trace, f findings.Finding) string {
	var head, obstacle string
	var cycle []trace.Node
	client, _ := t.NodeNamed(f.Client())
	switch {
	case IsDeadlock(f):
		cycle = f.Obstacle.Owners
		head = messages.T("progress.deadlock", "clients", i18n.List(t.Names(cycle)))
	case f.During == trace.Releasing:
		head = messages.T("progress.release", "client", f.Client())
	case f.During == trace.Idle:
		head = messages.T("progress.start", "client", f.Client())
	default:
		obstacle = Obstacle(t, client, f.Obstacle)
	}
	var waiters []trace.Node
	for i, p := range t.Head().Procs {
		n := trace.Node(i)
		isWaiter := status.OfProcess(p).Requests || p.Phase == trace.Running && slices.Contains(f.Clients, t.Name(n))
		if isWaiter && !slices.Contains(cycle, n) {
			waiters = append(waiters, n)
		}
	}
	if len(waiters) == 0 {
		return head
	}
	return i18n.JoinSentences(head, messages.T("progress", "clients", i18n.List(t.Names(waiters))), obstacle)
}

// IsDeadlock reports whether a finding is about several clients that wait for each other, rather than one that waits for
// itself.
func IsDeadlock(f findings.Finding) bool {
	return f.Obstacle.Cause == status.Deadlocked && len(f.Obstacle.Owners) > 1
}
