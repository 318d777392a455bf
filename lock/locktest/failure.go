package locktest

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/record/testrun"
	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/termtext"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

func (r *Run) isStuck() bool {
	_, isStuck := errors.AsType[*stuckError](r.err)
	return isStuck
}

// problems returns the lines that say what is wrong with a run that has ended, or nil if nothing is.
func (r *Run) problems() []string {
	if r.err != nil {
		return r.errorLines()
	}
	t := r.world.Trace()
	if e := firstRelativePath(t); e != nil {
		return []string{fmt.Sprintf("%s called %v with %q, which is not an absolute path. Children returns names; use zk.Join.",
			t.Name(e.Node), e.Msg.Op, e.Msg.Path)}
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
	if r.impasse != "" && r.doubt() == "" {
		return []string{r.impasse}
	}
	for _, f := range report.Findings {
		if f.Status == findings.Undecided && r.isOverdue && r.impasse == "" {
			lines = append(lines, recap.Finding(t, f)+" The test cannot tell whether the lock is to blame.")
		}
	}
	return lines
}

// firstRelativePath returns the first request whose path is not absolute, or nil. A server answers a read of such a path as if the
// znode were missing, so a lock can spin on it and still seem to work.
func firstRelativePath(t *trace.Trace) *trace.Event {
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		isRequest := e.Kind == trace.Send && e.Msg.Class == trace.Request
		if isRequest && e.Msg.Path != "" && !strings.HasPrefix(e.Msg.Path, "/") {
			return e
		}
	}
	return nil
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
		return append([]string{text}, lockCalls(stack)...)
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

// describeFailure saves the trace, and returns the whole message of a failure.
func (r *Run) describeFailure(test string, problems []string) string {
	lines := slices.Clone(problems)
	if r.variant.summary != "" {
		lines = append(lines, "Case: "+r.variant.summary)
	}
	if r.isOverdue && r.impasse != "" && problems[0] != r.impasse {
		lines = append(lines, r.impasse)
	}
	if !r.isStuck() { // otherwise the trace is out of date
		lines = append(lines, "At the end:")
		for _, client := range r.clients {
			lines = append(lines, "    "+client+" "+r.activity(client))
		}
	}
	if r.suite.isReal {
		lines = append(lines, fmt.Sprintf("Seed: %d. Real servers choose their own timing, so another run may differ.", r.seed))
	} else {
		lines = append(lines, fmt.Sprintf("Seed: %d. To repeat only this run, pass locktest.Seed(%[1]d).", r.seed))
	}
	if path, err := r.save(test, problems[0]); err != nil {
		lines = append(lines, "Cannot save the trace: "+err.Error())
	} else {
		lines = append(lines, "To step through it:", "    lockstep play "+cmdline.Current().Quote(path))
	}
	return strings.Join(lines, "\n")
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
		text = "is in Acquire" + r.waitClause(client)
	case p.Phase == trace.Releasing:
		text = "is in Release" + r.waitClause(client)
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

var unsafeInFileName = regexp.MustCompile(`[^\w-]+`)

// save writes the trace to a new file that outlives the test, and returns its path.
func (r *Run) save(test, problem string) (string, error) {
	const maxNameLength = 100
	name := unsafeInFileName.ReplaceAllString(test, "-")
	file, err := os.CreateTemp("", name[:min(len(name), maxNameLength)]+"-*.trace")
	if err != nil {
		return "", err
	}
	saved := testrun.Run{Title: printableLine(test), Problem: printableLine(problem), Seed: r.seed, Timing: r.world.Timing(), IsOverdue: r.isOverdue}
	return file.Name(), errors.Join(saved.Write(file, r.world.Trace()), file.Close())
}

// printableLine returns the first line of a text, in a form that a trace file accepts.
func printableLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return termtext.Escape(line)
}
