// Package checkreport defines the statuses and the JSON report that the checkers of recipes and of programs share.
package checkreport

import (
	"strings"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/i18n"
)

var msg = i18n.Area("check")

// Status is the verdict of a check. Its values appear verbatim in the JSON report.
type Status string

// These are the possible verdicts.
const (
	Pass          Status = "holds"
	Fail          Status = "breaks"
	FencingNeeded Status = "needs fencing"
	Inconclusive  Status = "unknown"
)

// Label returns the verdict as it is displayed, such as PASS.
func (s Status) Label() string { return msg.T("status." + strings.ReplaceAll(string(s), " ", "-")) }

// Detail is a labeled part of the full verdict.
type Detail struct {
	Label string
	Lines []string
}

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
