package program

import (
	"slices"

	"lockstep/internal/check/checkreport"
	"lockstep/internal/program/judge"
)

// noAction selects the schedules in which Lockstep only lets the clients run.
const noAction action = 0

// WithoutFaults describes how the lock behaves when nothing fails. A report starts with it, because users meet that behavior
// every day, and a finding that needs a rare fault must not hide it. It has no lines if the check has seen nothing of it.
func (out *CheckResult) WithoutFaults() checkreport.Detail {
	return checkreport.Detail{
		Label: msg.T("label.no-faults"),
		Lines: slices.Concat(out.resultWithoutFaults(), waitingNotes(out.observed), out.timeoutNotes()),
	}
}

// findingsWithoutFaults returns the findings that need no fault.
func (out *CheckResult) findingsWithoutFaults() (found []*ConfirmedViolation) {
	if out.options.Schedule != nil { // the search has kept to the faults of that schedule
		return nil
	}
	numbers := slices.Concat(out.caseOf(noAction).Findings, out.caseOf(longHold).Findings) // a long hold has a row, but is no fault
	for i, f := range out.Findings {
		if slices.Contains(numbers, i+1) {
			found = append(found, f)
		}
	}
	return found
}

// resultWithoutFaults names the findings that need no fault or, if there are none, sums up the schedules that had no fault.
func (out *CheckResult) resultWithoutFaults() (lines []string) {
	if out.options.Schedule != nil {
		return nil
	}
	for _, f := range out.findingsWithoutFaults() {
		lines = append(lines, msg.T("finding", "n", slices.Index(out.Findings, f)+1, "title", f.Title()))
	}
	plain, held := out.caseOf(noAction), out.caseOf(longHold)
	if lines == nil && plain.Clean && out.hasNoSuspectsWithoutFaults() {
		return []string{msg.N("no-faults.clean", plain.Runs+held.Runs)}
	}
	return lines
}

// hasNoSuspectsWithoutFaults reports whether no schedule without faults had a violation, not even an unconfirmed one.
func (out *CheckResult) hasNoSuspectsWithoutFaults() bool {
	return len(out.cases[noAction].violations) == 0 && len(out.cases[longHold].violations) == 0 && out.suspected() == nil
}

// caseOf returns the row of the score card to which an action belongs.
func (out *CheckResult) caseOf(a action) Case {
	all := out.Cases()
	return all[slices.IndexFunc(all, func(c Case) bool { return c.Name == caseName(a) })]
}

// waitingNotes describes how clients wait for the lock. The judge takes these notes only before a run's first fault.
func waitingNotes(observed judge.Notes) (all []string) {
	if observed.Unfair {
		all = append(all, msg.T("note.unfair"))
	}
	if observed.Polls {
		all = append(all, msg.T("note.polls"))
	}
	if observed.Wakeups > 1 {
		all = append(all, msg.T("note.herd", "n", observed.Wakeups))
	}
	return all
}

// timeoutNotes returns a note if the program supports try, but no such call has given up.
func (out *CheckResult) timeoutNotes() []string {
	if out.noTimeouts || !out.neverTimedOut() {
		return nil
	}
	return []string{msg.T("note.never-timed-out", "time", out.options.timeout())}
}
