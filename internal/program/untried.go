package program

import "lockstep/internal/i18n"

// impossibleFaults names the faults that Lockstep cannot inject into a program. The message "untried" describes them.
var impossibleFaults = []string{"long-outage", "server-failover", "pause", "restart", "delete-holder", "clock-jump"}

// OmittedFaults returns the names of the faults that Lockstep can inject into a program, but that the options have left out.
func (out *CheckResult) OmittedFaults() (omitted []string) {
	for _, a := range faultActions {
		if a != noAction && !out.shouldInject(a) {
			omitted = append(omitted, caseName(a))
		}
	}
	o := &out.options
	hasChosenFaults := o.Schedule != nil || o.Budget != nil
	for _, a := range flaglessFaults {
		if hasChosenFaults && !o.Schedule.has(a) {
			omitted = append(omitted, caseName(a))
		}
	}
	return omitted
}

// describeUntried names the omitted faults, and then the impossible ones.
func (out *CheckResult) describeUntried() (lines []string) {
	var names []string
	for _, name := range out.OmittedFaults() {
		names = append(names, msg.T("untried.fault."+name))
	}
	if names != nil {
		lines = append(lines, msg.T("untried.omitted", "faults", i18n.List(names)))
	}
	return append(lines, msg.T("untried"))
}
