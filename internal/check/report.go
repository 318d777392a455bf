package check

// NewReport returns the report for an outcome. retries is the value that was passed to [Plan].
func NewReport(r *LockVerdict, retries int) Report {
	report := Report{
		Lock:        r.Plan.Lock,
		Processes:   r.Plan.Processes,
		Faults:      map[string]int{},
		Again:       retries,
		Verdict:     string(r.Status()),
		States:      r.States,
		Depth:       r.Depth,
		Rounds:      r.rounds(),
		Complete:    r.Complete,
		Runs:        r.Runs,
		Reasons:     r.Reasons(),
		Warnings:    r.warnings(),
		Assumptions: r.assumptions(),
		NotTried:    flagNames(r.untriedFaults(), ""),
		Unfired:     flagNames(r.Unfired, ""),
		Unreached:   r.Unreached,

		Use:               r.failedUse,
		AlsoTried:         r.triedUses(),
		WorkloadsNotTried: r.untriedWorkloads(""),
	}
	for f, n := range r.faultBudget() {
		if f < int(NumFaults) || n > 0 {
			report.Faults[Fault(f).String()] = n
		}
	}
	if f := r.Found(); f != nil {
		report.Found = f.String()
		report.Steps = f.Steps()
		report.Property = violationKeys[f.Kind]
		report.Cause = f.Diagnosis().Report()
		if report.Cause == nil {
			report.LastLines = f.lastLines()
		}
	}
	return report
}
