package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/check"
	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
)

// offerAllFaults follows a pass, which holds only for the faults that were tried.
func (c *checkCommand) offerAllFaults(w io.Writer, cmd *cobra.Command) {
	omitted := []string{"save", "force", "tui"}
	for _, fault := range c.faultFlags() {
		omitted = append(omitted, fault.name)
	}
	command := fmt.Sprintf("%s check %s %s--all-faults", invocation(), shellQuote(cmd.Flags().Arg(0)), sharedFlags(cmd, omitted...))
	fmt.Fprintln(w, cells.Pad(i18n.WithLabel(checkText.T("label.next"), ""), detailIndent)+command) // not wrapped, so that it can be copied
}

// surveyRow is one row of the --all-faults table, as encoded in JSON.
type surveyRow struct {
	Case    string `json:"case"`
	Command string `json:"command,omitempty"` // command line that opens the counterexample, if any
	Writes  bool   `json:"writes,omitempty"`  // the holders read and update the account
	check.Report
}

// survey implements --all-faults, which checks each kind of fault in turn. In text format, it prints each row of the
// table as soon as that check has finished.
func (c *checkCommand) survey(ctx context.Context, cmd *cobra.Command, name string, p *scenarios.Plan) error {
	w := cmd.OutOrStdout()
	if c.format == "json" {
		w = io.Discard
	}
	var outcomes []*check.Outcome
	var rows []surveyRow
	var commands []string
	var addedWrites []string // the cases that write to the account although neither the flags nor the scenario ask for it
	for _, sc := range check.Survey(p) {
		load := sc.Workload
		if exceeds(load, c.workload) {
			continue
		}
		load = check.Workload{Rounds: cmp.Or(load.Rounds, c.workload.Rounds), Timeout: cmp.Or(load.Timeout, c.workload.Timeout),
			Hold: cmp.Or(load.Hold, c.workload.Hold), Writes: load.Writes || c.workload.Writes, NewSession: c.workload.NewSession}
		out, err := c.check(ctx, p, load, sc.Options(c.options))
		if err != nil {
			return err
		}
		row := surveyRow{Case: sc.Name, Writes: out.ChecksWrites(), Report: check.NewReport(out, c.retries)}
		if sc.Workload.Writes && !c.workload.Writes && !p.UsesAccount() {
			addedWrites = append(addedWrites, sc.Name)
		}
		if out.Found() != nil {
			row.Command = fmt.Sprintf("%s check %s %s%s --tui", invocation(), shellQuote(name), sharedFlags(cmd), caseFlags(sc, out))
			commands = append(commands, "  "+row.Command)
		}
		if len(rows) == 0 {
			fmt.Fprintf(w, "%s%s\n", cells.Pad(checkText.T("survey.case"), 17), checkText.T("survey.verdict"))
		}
		printSurveyRow(w, sc.Name, out)
		outcomes, rows = append(outcomes, out), append(rows, row)
	}
	fmt.Fprintln(w)
	printFirstCause(w, rows, outcomes)
	if addedWrites != nil {
		printHanging(w, "", 0, checkText.T("survey.writes", "cases", i18n.List(addedWrites)))
		fmt.Fprintln(w)
	}
	printDetails(w, check.SurveyDetails(p, outcomes))
	c.offerNewSession(w, cmd, p)
	if commands != nil {
		fmt.Fprintf(w, "\n%s\n%s\n", checkText.T("survey.open"), strings.Join(commands, "\n"))
	}
	if c.format == "json" {
		if err := printJSON(cmd.OutOrStdout(), map[string]any{"lock": p.Lock, "verdict": check.WorstStatus(outcomes), "cases": rows}); err != nil {
			return err
		}
	}
	return c.exitStatus(outcomes...)
}

// exceeds reports whether a workload goes beyond one of the nonzero bounds.
func exceeds(w, bounds check.Workload) bool {
	moreRounds := bounds.Rounds > 0 && w.Rounds > bounds.Rounds
	longerHold := bounds.Hold > 0 && w.Hold > bounds.Hold
	longerWait := bounds.Timeout > 0 && w.Timeout > bounds.Timeout
	return moreRounds || longerHold || longerWait
}

func printSurveyRow(w io.Writer, name string, out *check.Outcome) {
	status, note := out.Status(), out.Summary()
	switch {
	case len(out.Unfired) > 0:
		note = checkText.T("survey.never-fired")
	case status == check.Pass:
		fmt.Fprintf(w, "%s%s\n", cells.Pad(name, 17), paintStatus(status, status.Label()))
		return
	}
	printHanging(w, cells.Pad(name, 17)+paintStatus(status, cells.Pad(status.Label(), 15)), 32, note)
}

// caseFlags returns the flags that reproduce the counterexample of a case. That of a semaphore may have several crashes.
func caseFlags(sc check.Case, out *check.Outcome) string {
	if crashes := out.Budget[check.Crash]; crashes > 1 {
		return fmt.Sprintf("--%v %d", check.Crash, crashes)
	}
	return sc.Flags
}

// printFirstCause explains the first failure in the table, if there is one.
func printFirstCause(w io.Writer, rows []surveyRow, outcomes []*check.Outcome) {
	for i, out := range outcomes {
		if out.Mistake != nil {
			fmt.Fprintln(w, checkText.T("survey.first-failure", "case", rows[i].Case))
			printCause(w, out.Mistake)
			fmt.Fprintln(w)
			return
		}
	}
}
