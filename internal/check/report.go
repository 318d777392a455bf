package check

import "lockstep/internal/analysis/cause"

// Report is the machine-readable outcome of a check.
type Report struct {
	Lock      string         `json:"lock"`
	Processes []string       `json:"processes"`
	Faults    map[string]int `json:"faults"`
	Again     int            `json:"again"`           // maximum number of retries of a failed job
	Verdict   string         `json:"verdict"`         // one of the Status constants
	Found     string         `json:"found,omitempty"` // description of the violation
	Steps     int            `json:"steps,omitempty"` // length of the counterexample
	States    int            `json:"states"`
	Depth     int            `json:"depth"`

	Property string `json:"property,omitempty"` // name of the violated property
	Rounds   int    `json:"rounds"`
	Complete bool   `json:"complete"`
	Runs     int    `json:"runs"`
	// Reasons explains why the check does not prove the lock correct. It can be set if the verdict is Inconclusive or
	// FencingNeeded.
	Reasons     []string `json:"reasons,omitempty"`
	Warnings    []string `json:"warnings,omitempty"` // behavior that is probably a bug, but violates no property
	Assumptions []string `json:"assumptions"`
	NotTried    []string `json:"faults_not_tried,omitempty"`
	Unfired     []string `json:"faults_never_fired,omitempty"` // requested faults that were never injected
	Unreached   []int    `json:"lines_not_reached,omitempty"`  // lines of the recipe that never ran

	Use               string   `json:"use,omitempty"`                 // the additional check that found the violation, such as "two-waiters"
	AlsoTried         []string `json:"also_tried,omitempty"`          // the additional checks that found none, with their bounds
	WorkloadsNotTried []string `json:"workloads_not_tried,omitempty"` // flags that would add timeouts or writes

	Cause *cause.Report `json:"cause,omitempty"` // the mistake that the counterexample shows, if that is known

	LastLines []cause.ExecutedLine `json:"last_lines,omitempty"` // if it is not, what the clients of the violation did last
}

// NewReport returns the report for an outcome. retries is the value that was passed to [Plan].
func NewReport(r *Outcome, retries int) Report {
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
