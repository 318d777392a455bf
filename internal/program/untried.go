package program

import (
	"lockstep/internal/check/faultbudget"
	"lockstep/internal/i18n"
)

// impossibleFaults names the faults that Lockstep cannot inject into a program. The message "untried" describes them.
var impossibleFaults = []string{"server-outage", "server-failover", "partition", "pause", "restart", "delete", "clock-jump"}

// OmittedFaults returns the faults that Lockstep can inject into a program, but that the options have left out.
func (out *CheckResult) OmittedFaults() (omitted []faultbudget.Fault) {
	for f, a := range faultActions {
		if a != noAction && !out.shouldInject(a) {
			omitted = append(omitted, faultbudget.Fault(f))
		}
	}
	return omitted
}

// describeUntried names the omitted faults, and then the impossible ones.
func (out *CheckResult) describeUntried() (lines []string) {
	var names []string
	for _, f := range out.OmittedFaults() {
		names = append(names, msg.T("untried.fault."+f.String()))
	}
	if names != nil {
		lines = append(lines, msg.T("untried.omitted", "faults", i18n.List(names)))
	}
	return append(lines, msg.T("untried"))
}
