package locktest

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/program"
	"lockstep/internal/record/testrun"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// This file judges the run of a [Script] from its trace, as a lesson is judged. Such a script can pause clients and fail servers,
// for which the rules of the cases have no events.

// problems returns the lines that say what is wrong with a run that has ended, or nil if nothing is.
func (r *Run) problems() []string {
	if r.err != nil {
		return r.errorLines()
	}
	if lines := r.falseHoldsLines(); lines != nil {
		return lines
	}
	t := r.world.Trace()
	if line := relativePathProblem(t); line != "" {
		return []string{line}
	}
	report := findings.Of(findings.Run{Trace: t, Promises: testrun.Promises(r.isOverdue)})
	var lines []string
	for _, f := range report.Violations() {
		lines = append(lines, recap.Finding(t, f))
	}
	if lines != nil {
		return append(lines, causeLines(t, report.Violations()[0])...)
	}
	if l := report.Leftover; l != nil && r.isOverdue && isClaim(r.state(), l.Path) {
		lines = []string{fmt.Sprintf("%s left its znode %s behind.", t.Name(l.Client), l.Path)}
		return append(lines, causeLines(t, findings.Finding{Kind: findings.Leak, Clients: []string{t.Name(l.Client)}})...)
	}
	if r.impasse != "" {
		return []string{r.impasse}
	}
	for _, f := range report.Findings {
		if f.Status == findings.Undecided && r.isOverdue && r.impasse == "" {
			lines = append(lines, recap.Finding(t, f)+" The test cannot tell whether the lock is to blame.")
		}
	}
	return lines
}

// isClaim reports whether a znode is a claim on the lock, and not one that the lock keeps for good, such as a counter.
func isClaim(state *trace.State, path string) bool {
	for key, z := range state.Znodes {
		if key.Path == path && z.Mode == trace.EphemeralZnode {
			return true
		}
	}
	return zk.SequenceNumber(path) != ""
}

// errorLines states the error that has stopped a world. Of the stack of a panic, it keeps the lock's own calls.
func (r *Run) errorLines() []string {
	text, stack, isPanic := strings.Cut(r.err.Error(), "\n\ngoroutine ")
	if isPanic {
		return append([]string{text}, program.ParseGoroutine("goroutine "+stack).Listing()...)
	}
	if _, isLoop := errors.AsType[*sim.LoopError](r.err); isLoop && slices.ContainsFunc(r.clients, r.isInCallAfterExpiry) {
		return []string{text, "After its session has expired, every request of a client fails at once. A loop must not retry that error."}
	}
	return strings.Split(text, "\n")
}

func (r *Run) isInCallAfterExpiry(client string) bool {
	return r.isInCall(client) && r.proc(client).ConnState == trace.SessionExpired
}

// causeLines names the mistake behind a finding and the lesson about it, if the trace shows one. It omits the judge's fix, which is
// worded for recipes.
func causeLines(t *trace.Trace, f findings.Finding) (lines []string) {
	cause := fromtrace.Find(t, nil, fromtrace.Failure{Kind: f.Kind, Client: f.Client()})
	if !cause.IsKnown() {
		return nil
	}
	lines = append(lines, "Cause: "+cause.String())
	if lesson := cause.Kind.Lesson(); lesson != "" {
		lines = append(lines, "Lesson: lockstep play "+lesson)
	}
	return lines
}

// endLines says what each client is doing.
func (r *Run) endLines() []string {
	lines := []string{"At the end:"}
	for _, client := range r.clients {
		lines = append(lines, "    "+client+" "+r.activity(client))
	}
	return lines
}

// activity says what a client is doing, as the predicate of a sentence.
func (r *Run) activity(client string) string {
	p := r.proc(client)
	var text string
	switch {
	case p.Health == trace.Crashed:
		return "has crashed"
	case p.Phase == trace.NotStarted:
		return "has not started"
	case p.Phase == trace.Acquiring:
		text = "is in " + r.suite.terms.Acquire + r.waitClause(client)
	case p.Phase == trace.Releasing:
		text = "is in " + r.suite.terms.Release + r.waitClause(client)
	case p.Phase == trace.Holding:
		text = "holds the lock"
	case p.Phase == trace.Failed:
		text = "has failed: " + r.failureOf(client)
	default:
		text = "is idle"
	}
	if p.Health == trace.Paused {
		text += "; it is paused"
	}
	if r.state().Sessions[p.Session].State == trace.SessionTimeout {
		text += "; its session has expired"
	}
	return text
}

func (r *Run) waitClause(client string) string {
	waits := r.waits.describe(client)
	if r.isStaged {
		return ""
	}
	if waits == nil {
		return ", but not in Env.Wait"
	}
	return ", and waits for " + strings.Join(waits, ", and for ")
}

// failureOf returns the error with which a client has stopped.
func (r *Run) failureOf(client string) (text string) {
	t, node := r.world.Trace(), r.node(client)
	for _, l := range t.Summary().Landmarks {
		if l.Kind == trace.FailedMark && l.Node == node {
			text = t.Cursor().At(l.Event).Text
		}
	}
	return text
}
