package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/internal/check"
)

// A survey checks each kind of fault in turn. It is what check does without a fault flag.
type survey struct {
	*checkCommand
	cmd *cobra.Command

	rows       []*caseResult
	extras     []*caseResult
	untried    []string          // the faults that have no row
	skipped    []string          // the other cases that concern the lock, but have no row
	firstWith  map[string]string // for each note in the table, the case that has stated it
	retryNotes []string          // why the timeout has no retry, or one with fewer clients
}

// A caseResult is one row of a survey's table.
type caseResult struct {
	name    string
	outcome *check.LockVerdict
	clients int    // the most that the case has used, apart from the small uses of the lock
	retries int    // of a failed job
	flags   string // select this case alone, or "" if no flags do
	bounds  string // what the case has tried, if its name does not tell
	isHasty bool   // it had only the small limit on states; see [survey.isDecided]

	// These are set only for an extra case.
	briefBounds string                // replaces bounds in the table, or is ""
	description string                // of its failure or stall
	stall       *check.Counterexample // see [check.ExtraCase]
}

func (r *caseResult) status() check.Status { return r.outcome.Status() }

// runSurvey runs the survey and reports its verdict. In text format, it prints each row of the table as soon as that check has
// finished.
func (c *checkCommand) runSurvey(ctx context.Context, cmd *cobra.Command) error {
	w := cmd.OutOrStdout()
	if c.format == "json" {
		w = io.Discard
	}
	s := &survey{checkCommand: c, cmd: cmd, firstWith: map[string]string{}}
	if err := s.runCases(ctx, w); err != nil {
		return err
	}
	s.printReport(w)
	if c.format == "json" {
		if err := printJSON(cmd.OutOrStdout(), s.jsonReport()); err != nil {
			return err
		}
	}
	if err := s.showRun(w); err != nil {
		return err
	}
	return c.exitStatus(outcomesOf(s.decisive())...)
}

// stopsEarly reports whether the lock has failed without a fault. Every other case would find the same run.
func (s *survey) stopsEarly() bool {
	return !s.allFaults && len(s.rows) > 0 && s.rows[0].status() == check.Fail
}

// isDecided reports whether the remaining cases cannot lead to a pass, so that a small search is enough for each. That is so
// after a failure, or if even the search without faults does not end. The user's own limit has precedence.
func (s *survey) isDecided() bool {
	if s.allFaults || s.cmd.Flags().Changed("states") || len(s.rows) == 0 {
		return false
	}
	return s.status() == check.Fail || s.keepsGrowing()
}

// keepsGrowing reports whether the lock's state has grown without bound in the case without faults.
func (s *survey) keepsGrowing() bool { return len(s.rows) > 0 && s.rows[0].outcome.Growth() != "" }

func outcomesOf(rows []*caseResult) (all []*check.LockVerdict) {
	for _, row := range rows {
		all = append(all, row.outcome)
	}
	return all
}

// decisive returns the cases that count for the verdict. An extra case counts only if it has found a violation.
func (s *survey) decisive() []*caseResult {
	isIgnored := func(row *caseResult) bool { return row.status() == check.Pass || row.status() == check.Inconclusive }
	return slices.Concat(s.rows, slices.DeleteFunc(slices.Clone(s.extras), isIgnored))
}

func (s *survey) status() check.Status { return check.WorstStatus(outcomesOf(s.decisive())) }

func withStatus(rows []*caseResult, status check.Status) []*caseResult {
	return slices.DeleteFunc(slices.Clone(rows), func(row *caseResult) bool { return row.status() != status })
}

// deciding returns the cases that have the survey's verdict.
func (s *survey) deciding() []*caseResult { return withStatus(s.decisive(), s.status()) }

// shown returns the case whose run --save and --tui show: the first failure with two holders, or else the first failure, or
// else the first run that needs fencing. It returns nil if there is no run.
func (s *survey) shown() *caseResult {
	var twoHolders, failure, fencing *caseResult
	for _, row := range s.decisive() {
		switch out := row.outcome; {
		case out.Mistake != nil && out.Mistake.Kind == check.TooManyHolders:
			twoHolders = cmp.Or(twoHolders, row)
		case out.Mistake != nil:
			failure = cmp.Or(failure, row)
		case out.Fencing != nil:
			fencing = cmp.Or(fencing, row)
		}
	}
	return cmp.Or(twoHolders, failure, fencing)
}

// showRun saves or opens the survey's run, as the flags specify.
func (s *survey) showRun(w io.Writer) error {
	row := s.shown()
	if row == nil {
		if s.save.Path != "" {
			fmt.Fprintf(w, "\n%s\n", surveyText.T("not-saved"))
		}
		return nil
	}
	run := row.outcome.Found().Run
	if err := s.saveRun(s.cmd, run.Save); err != nil {
		return err
	}
	if s.save.Path != "" {
		s.offerRealRun(w, run)
	}
	return s.openFinding(s.cmd, row.outcome)
}

// commandLine returns the command line that checks a case alone, with the added flags.
func (s *survey) commandLine(row *caseResult, added string) string {
	flags := row.flags
	clients := max(row.clients, len(row.outcome.Plan.Processes)) // a small use may have more
	if clients != len(s.plan.Processes) {
		flags = fmt.Sprintf("--clients %d %s", clients, flags)
	}
	return checkLine(s.cmd, flags+" "+added)
}

// command returns the command line that opens the run of a case, or "" if it has no run or no command opens it.
func (s *survey) command(row *caseResult) string {
	switch {
	case row.outcome.Found() == nil && row.stall == nil:
		return ""
	case row.flags != "":
		return s.commandLine(row, "--tui")
	case row == s.shown():
		return checkLine(s.cmd, s.selection()+" --tui")
	}
	return ""
}

// selection returns the flag that selects this survey again, if it needs one.
func (s *survey) selection() string {
	if s.allFaults {
		return "--all-faults"
	}
	return ""
}
