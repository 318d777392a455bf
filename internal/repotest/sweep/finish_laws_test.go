package sweep

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	checker "lockstep/internal/check"
	"lockstep/internal/presentation/keystep"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// endingLaws checks the endings of the what-ifs of one run. Each what-if has one fault, and no wait.
type endingLaws struct {
	base     *scenarios.Recording
	verdicts map[checker.Fault]checker.Status
}

// checkIdleLease verifies that no unsafe ending follows an idle lease that the script has not asked for.
func (l *endingLaws) checkIdleLease(rec *scenarios.Recording) error {
	f := rec.Findings().Ending
	if f == nil || f.Kind != findings.Unsafe || f.BeganBeforeMove {
		return nil
	}
	if holder := idleThroughLease(rec); holder != "" && holder != idleThroughLease(l.base) {
		return fmt.Errorf("%s is unsafe, but %s only waited for an order until its lease ended", linkOf(rec), holder)
	}
	return nil
}

// idleThroughLease returns a holder in the first overlap of a run that had done nothing for about a lease, or "". It returns "" if
// any of the holders was paused or cut off. It reads only the trace, and so is independent of the runner's own observation.
func idleThroughLease(rec *scenarios.Recording) (holder string) {
	t := rec.Trace
	overlaps := t.Summary().Violations
	if len(overlaps) == 0 || servicetraits.Of(t).Tree {
		return ""
	}
	overlap, lease := overlaps[0], rec.Plan.World.Redis.Lease
	c, lastActive := t.Cursor(), map[trace.Node]trace.Time{}
	for c.N() <= overlap.Event {
		if e, _ := c.Next(); e.Kind == trace.Send || e.Kind == trace.Phase {
			lastActive[e.Node] = e.At
		}
	}
	const requestTime = 100 * time.Millisecond // the lease starts before the reply arrives
	for _, n := range overlap.Holders {
		if c.State().Procs[n].Health == trace.Paused || view.ServersAt(c).CutOff(c.State(), n) {
			return ""
		}
		if overlap.From.Sub(lastActive[n]) >= lease-requestTime {
			holder = t.Name(n)
		}
	}
	return holder
}

// checkSuccessors verifies that an ending which names a recovery lists first the client that got the lock then, and that its
// picture shows that acquisition.
func checkSuccessors(rec *scenarios.Recording) error {
	f := rec.Findings().Ending
	if f == nil || f.Vacancy.Length == 0 {
		return nil
	}
	successor := rec.Trace.Name(rec.Trace.Cursor().At(f.Vacancy.End).Node)
	if slices.Index(f.Successors, successor) != 0 {
		return fmt.Errorf("%s recovers when %s gets the lock, but lists %v", linkOf(rec), successor, f.Successors)
	}
	if shown := keystep.Of(rec).Events.End - 1; shown != f.Vacancy.End {
		return fmt.Errorf("%s recovers in event %d, but its picture shows event %d", linkOf(rec), f.Vacancy.End, shown)
	}
	return nil
}

// TestFinish injects only one fault into each run.
func TestEndingFollowsTheFaultThatItNames(t *testing.T) {
	rec, _, err := scenarios.OpenLink(t.Context(), "lesson=queue,edition=2,move=110+do+crash+c2,move=168+do+crash+c4,move=207+do+finish", nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := checkSuccessors(rec); err != nil {
		t.Error(err)
	}
	if text := endingText(rec)[0]; !strings.Contains(text, "after c2 crashed") || !strings.Contains(text, "c3 and c5 went on to get it") {
		t.Errorf("the ending is %q", text)
	}
}

// checkedFaults gives the fault of the checker that includes a fault of a client. A partition or a pause has no equivalent, because
// it can both break a connection and end a session.
var checkedFaults = map[fault.Kind]checker.Fault{
	fault.Crash:       checker.Crash,
	fault.DropRequest: checker.LostRequest,
	fault.DropReply:   checker.LostReply,
	fault.Expire:      checker.Expiry,
}

// checkAgreesWithChecker verifies that a fault alone ends neither unsafe nor blocked, if the checker passes the lock under it.
func (l *endingLaws) checkAgreesWithChecker(t *testing.T, rec *scenarios.Recording, m scenarios.Move) error {
	f := rec.Findings().Ending
	kind, isChecked := checkedFaults[m.Fault.Kind]
	node, _ := rec.Trace.NodeNamed(m.Fault.Node)
	if f == nil || !f.IsBad() || !isChecked || rec.Trace.Nodes[node].Role != trace.Process || hasFaultBefore(rec, m.At) {
		return nil
	}
	if l.verdict(t, kind) == checker.Pass {
		return fmt.Errorf("%s is %s, but the checker passes the lock under the fault %v", linkOf(rec), f.Kind, kind)
	}
	return nil
}

func hasFaultBefore(rec *scenarios.Recording, event int) bool {
	return slices.ContainsFunc(rec.Trace.Summary().Landmarks, func(l trace.Landmark) bool {
		return l.Event < event && (l.Kind == trace.FaultMark || l.Kind == trace.ExpiryMark)
	})
}

// verdict checks the lock with the lesson's jobs under one fault.
func (l *endingLaws) verdict(t *testing.T, kind checker.Fault) checker.Status {
	if status, ok := l.verdicts[kind]; ok {
		return status
	}
	sizes, err := checker.PlansBySize(l.base.Plan, checker.Workload{}, 0, true)
	if err != nil {
		t.Fatal(err)
	}
	options := checker.Options{MostStates: 200_000}
	options.Budget[kind] = 1
	out, err := checker.Run(t.Context(), sizes, options)
	if err != nil {
		t.Fatal(err)
	}
	l.verdicts[kind] = out.Status()
	if *logsEndings {
		t.Logf("check under %v: %s", kind, out.Status())
	}
	return out.Status()
}
