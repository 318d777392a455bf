package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/check"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
)

// offerAllFaults follows a pass, which holds only for the faults that were tried.
func (c *checkCommand) offerAllFaults(w io.Writer, cmd *cobra.Command) {
	omitted := []string{"save", "force", "tui"}
	for _, fault := range c.faultFlags() {
		omitted = append(omitted, fault.name)
	}
	printNext(w, "", checkLine(cmd, "--all-faults", omitted...))
}

// surveyRow is one row of the --all-faults table, as encoded in JSON.
type surveyRow struct {
	Case    string `json:"case"`
	Command string `json:"command,omitempty"` // command line that opens the counterexample, if any
	Writes  bool   `json:"writes,omitempty"`  // the holders read and update the account
	check.Report

	outcome *check.Outcome
	flags   string // select this case alone
}

// extraRow is a [check.ExtraCase], as encoded in JSON.
type extraRow struct {
	Case    string       `json:"case"`
	Verdict check.Status `json:"verdict"`
	Bounds  string       `json:"bounds"`
	Warning string       `json:"warning,omitempty"`
	Command string       `json:"command,omitempty"` // command line that shows the run of the warning
	Reasons []string     `json:"reasons,omitempty"` // why the case is inconclusive

	result check.ExtraCase
}

// A survey holds the results of --all-faults.
type survey struct {
	*checkCommand
	cmd *cobra.Command

	rows        []surveyRow
	extras      []extraRow
	addedWrites []string          // the cases that write to the account although neither the flags nor the scenario ask for it
	firstWith   map[string]string // for each note in the table, the case that has stated it
	retryNotes  []string          // how a retry was added to the timeout, or why it could not be
}

// runSurvey implements --all-faults, which checks each kind of fault in turn. In text format, it prints each row of the
// table as soon as that check has finished.
func (c *checkCommand) runSurvey(ctx context.Context, cmd *cobra.Command, p *scenarios.Plan) error {
	w := cmd.OutOrStdout()
	if c.format == "json" {
		w = io.Discard
	}
	s := &survey{checkCommand: c, cmd: cmd, extras: []extraRow{}, firstWith: map[string]string{}}
	for _, sc := range check.Survey(p) {
		sc, fits := sc.Within(c.workload)
		if !fits {
			continue
		}
		row, err := s.runCase(ctx, sc)
		if err != nil {
			return err
		}
		if sc.Workload.Writes && !c.workload.Writes && !p.UsesAccount() {
			s.addedWrites = append(s.addedWrites, sc.Name)
		}
		if len(s.rows) == 0 {
			s.options = s.options.After(row.outcome)
			fmt.Fprintf(w, "%s%s\n", cells.Pad(checkText.T("survey.case"), caseWidth), checkText.T("survey.verdict"))
		}
		s.printRow(w, sc.Name, row.outcome)
		s.rows = append(s.rows, row)
	}
	if err := s.runExtraCases(ctx); err != nil {
		return err
	}
	s.printReport(w)
	if c.format == "json" {
		report := map[string]any{"lock": p.Lock, "verdict": s.status(), "cases": s.rows, "extra_cases": s.extras,
			"faults_not_tried": s.untriedFaults()}
		if err := printJSON(cmd.OutOrStdout(), report); err != nil {
			return err
		}
	}
	return c.exitStatus(s.outcomes()...)
}

func (s *survey) outcomes() (all []*check.Outcome) {
	for _, row := range s.rows {
		all = append(all, row.outcome)
	}
	return all
}

// untriedFaults returns the names of the faults that no case has tried.
func (s *survey) untriedFaults() []string {
	untried := append([]string{}, s.rows[0].NotTried...)
	for _, row := range s.rows {
		untried = slices.DeleteFunc(untried, func(fault string) bool { return !slices.Contains(row.NotTried, fault) })
	}
	return untried
}

func (s *survey) status() check.Status { return check.WorstStatus(s.outcomes()) }

// runCase checks one case, with a retry if the case calls for one and --again does not say otherwise.
func (s *survey) runCase(ctx context.Context, sc check.Case) (surveyRow, error) {
	clients := sc.RetryClients(s.plan)
	if clients == 0 || s.cmd.Flags().Changed("again") {
		return s.checkRow(ctx, sc, s.plan, s.retries)
	}
	s.retryNotes = []string{surveyText.N("retry", clients)}
	retried, err := s.checkRow(ctx, sc, s.plan.LimitClients(clients), 1)
	if err != nil {
		return retried, err
	}
	if retried.outcome.Holds() && clients == len(s.plan.Processes) {
		return retried, nil
	}
	// Without the retry, the search covers every client, gets further within its limits, and gives a simpler counterexample.
	plain, err := s.checkRow(ctx, sc, s.plan, 0)
	if err != nil || retried.outcome.Uncontended() { // too few clients for the permits are no reason to doubt the lock
		return plain, err
	}
	if retried.outcome.Unsupported() { // nor is a retry that nobody asked for and that Lockstep cannot run
		s.retryNotes = retried.Reasons
		return plain, nil
	}
	if retried.outcome.Status() == check.Inconclusive && plain.outcome.Status() == check.Inconclusive {
		plain.outcome.Certain = min(plain.outcome.Certain, retried.outcome.Certain) // the case needs both searches
	}
	if plain.outcome.Status() == check.WorstStatus([]*check.Outcome{plain.outcome, retried.outcome}) {
		return plain, nil
	}
	return retried, nil
}

// retryStates is the default limit of a search to which the survey adds a retry. It keeps that to seconds.
const retryStates = 500_000

func (s *survey) checkRow(ctx context.Context, sc check.Case, p *scenarios.Plan, retries int) (surveyRow, error) {
	load := s.workload
	load.Rounds = cmp.Or(sc.Workload.Rounds, load.Rounds)
	load.Timeout = cmp.Or(sc.Workload.Timeout, load.Timeout)
	load.Hold = cmp.Or(sc.Workload.Hold, load.Hold)
	load.Writes = sc.Workload.Writes || load.Writes
	o := sc.Options(s.options)
	if retries != s.retries {
		o.MostStates = cmp.Or(s.statesLimit(s.cmd), retryStates)
		sc.Flags += fmt.Sprintf(" --again %d", retries)
	}
	out, err := s.check(ctx, p, load, retries, o)
	if err != nil {
		return surveyRow{}, err
	}
	row := surveyRow{Case: sc.Name, Writes: out.ChecksWrites(), Report: check.NewReport(out, retries), outcome: out, flags: caseFlags(sc, out)}
	if out.Found() != nil {
		row.Command = checkLine(s.cmd, row.flags+" --tui")
	}
	return row, nil
}

func (s *survey) runExtraCases(ctx context.Context) error {
	surveyed := map[string]*check.Outcome{}
	for _, row := range s.rows {
		surveyed[row.Case] = row.outcome
	}
	o := s.options
	o.MostStates = s.statesLimit(s.cmd)
	o.HoldChosen = s.workload.Hold > 0
	o.Open.Jobs = s.isRecipe
	extras, err := check.ExtraCases(ctx, s.plan, s.workload, s.retries, o, surveyed)
	for _, c := range extras {
		row := extraRow{Case: c.Name, Verdict: c.Outcome.Status(), Bounds: c.Bounds, Warning: c.Warning, result: c}
		row.Reasons = check.NewReport(c.Outcome, s.retries).Reasons
		if c.Fails {
			row.Command = checkLine(s.cmd, c.Flags+" --tui")
		} else if c.Warning != "" {
			row.Command = checkLine(s.cmd, cmp.Or(c.Flags, "--all-faults")) // the survey itself prints a run that has no flags
		}
		s.extras = append(s.extras, row)
	}
	return err
}

// caseFlags returns the flags that reproduce the counterexample of a case. That of a semaphore may have several crashes.
func caseFlags(sc check.Case, out *check.Outcome) string {
	if crashes := out.Budget[check.Crash]; crashes > 1 {
		return fmt.Sprintf("--%v %d", check.Crash, crashes)
	}
	return sc.Flags
}
