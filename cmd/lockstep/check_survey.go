package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"lockstep/internal/check"
	"lockstep/scenarios"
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
	if err := s.runMainCases(ctx, w); err != nil {
		return err
	}
	if err := s.runExtraCases(ctx, w); err != nil {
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

func (s *survey) runMainCases(ctx context.Context, w io.Writer) error {
	var tried []check.Case
	for _, sc := range check.Survey(s.plan) {
		sc, fits := sc.Within(s.workload)
		if !fits || s.stopsEarly() {
			s.skipped = append(s.skipped, sc.Name)
			continue
		}
		s.caseName = sc.Name
		row, err := s.runCase(ctx, sc)
		if err != nil {
			return err
		}
		row.isHasty = s.isDecided()
		if len(s.rows) == 0 {
			s.options = s.options.After(row.outcome)
		}
		s.printRow(w, row)
		s.rows = append(s.rows, row)
		tried = append(tried, sc)
	}
	s.untried = check.UntriedFaults(s.plan, tried)
	s.skipped = slices.DeleteFunc(s.skipped, func(name string) bool { return slices.Contains(s.untried, name) })
	return nil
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

// runCase checks one case, and then the course's trials of it.
func (s *survey) runCase(ctx context.Context, sc check.Case) (*caseResult, error) {
	p, o := s.fit(sc)
	row, err := s.searchCase(ctx, sc, p, o)
	if err != nil || s.keepsGrowing() { // no trial of such a lock ends either
		return row, err
	}
	load := s.workload
	load.Writes = sc.Workload.Writes || load.Writes
	o, done := s.withFlags(o)
	defer done()
	out, err := sc.TryCourse(ctx, row.outcome, s.plan, load, o)
	if err != nil || out == row.outcome {
		return row, err
	}
	return &caseResult{name: sc.Name, outcome: out, clients: len(out.Plan.Processes)}, nil
}

// withFlags completes the options of a case that [checkCommand.check] does not run. Calling done erases its progress.
func (s *survey) withFlags(o check.Options) (_ check.Options, done func()) {
	o.HoldChosen = s.workload.Hold > 0
	o.Open = s.open()
	o.Progress, done = s.progress()
	return o, done
}

// searchCase checks a case with a retry, if the case calls for one and --again does not say otherwise.
func (s *survey) searchCase(ctx context.Context, sc check.Case, p *scenarios.Plan, o check.Options) (*caseResult, error) {
	clients := sc.RetryClients(p)
	if clients == 0 || !s.mayRetry {
		return s.checkRow(ctx, sc, p, o, s.retries)
	}
	retried, err := s.checkRow(ctx, sc, p.LimitClients(clients), o, 1)
	if err != nil {
		return nil, err
	}
	if retried.clients < len(p.Processes) && retried.outcome.Holds() {
		s.retryNotes = []string{surveyText.N("retry", retried.clients)}
	}
	if retried.outcome.Holds() && retried.clients == len(p.Processes) {
		return retried, nil
	}
	// Without the retry, the search covers every client, gets further within its limits, and gives a simpler counterexample.
	plain, err := s.checkRow(ctx, sc, p, o, 0)
	if err != nil || retried.outcome.Uncontended() { // too few clients for the permits are no reason to doubt the lock
		return plain, err
	}
	if retried.outcome.Unsupported() { // nor is a retry that nobody asked for and that Lockstep cannot run
		s.retryNotes = retried.outcome.Reasons()
		return plain, nil
	}
	if retried.status() == check.Inconclusive && plain.status() == check.Inconclusive {
		plain.outcome.Certain = min(plain.outcome.Certain, retried.outcome.Certain) // the case needs both searches
	}
	if plain.status() == check.WorstStatus([]*check.LockVerdict{plain.outcome, retried.outcome}) {
		return plain, nil
	}
	return retried, nil
}

// fit returns the plan and options for a case, which may have fewer clients unless --all-faults is given.
func (s *survey) fit(sc check.Case) (*scenarios.Plan, check.Options) {
	if s.allFaults {
		return s.plan, s.options
	}
	p, o := sc.Quicken(s.plan, s.options)
	if s.cmd.Flags().Changed("states") { // the user's limit replaces the default
		return p, s.options
	}
	if s.isDecided() {
		return p, o.Undecisive()
	}
	return p, o
}

// retryStates is the default limit of a search to which the survey adds a retry. It keeps that to seconds.
const retryStates = 500_000

func (s *survey) checkRow(ctx context.Context, sc check.Case, p *scenarios.Plan, o check.Options, retries int) (*caseResult, error) {
	load := s.workload
	load.Rounds = cmp.Or(sc.Workload.Rounds, load.Rounds)
	load.Timeout = cmp.Or(sc.Workload.Timeout, load.Timeout)
	load.Hold = cmp.Or(sc.Workload.Hold, load.Hold)
	load.Writes = sc.Workload.Writes || load.Writes
	o = sc.Options(o)
	if retries != s.retries {
		o.MostStates = cmp.Or(s.statesLimit(s.cmd), o.MostStates, retryStates)
		sc.Flags += fmt.Sprintf(" --again %d", retries)
	}
	out, err := s.check(ctx, p, load, retries, o)
	if err != nil {
		return nil, err
	}
	if out.Budget[check.Crash] > o.Budget[check.Crash] { // a small use has needed more crashes
		sc.Flags = out.Budget.Flags()
	}
	clients := cmp.Or(out.Settled, len(p.Processes))
	return &caseResult{name: sc.Name, outcome: out, clients: clients, retries: retries, flags: sc.Flags, bounds: sc.Bounds}, nil
}

func (s *survey) runExtraCases(ctx context.Context, w io.Writer) error {
	surveyed := map[string]*check.LockVerdict{}
	for _, row := range s.rows {
		surveyed[row.name] = row.outcome
	}
	for _, name := range check.ExtraCases(s.plan, s.workload, s.open()) {
		row, err := s.runExtraCase(ctx, name, surveyed)
		if err != nil {
			return err
		}
		if row == nil {
			s.skipped = append(s.skipped, name)
			continue
		}
		s.printExtraRow(w, row)
		s.extras = append(s.extras, row)
	}
	return nil
}

// runExtraCase returns nil if the failures so far leave the case nothing to try.
func (s *survey) runExtraCase(ctx context.Context, name string, surveyed map[string]*check.LockVerdict) (*caseResult, error) {
	if s.stopsEarly() {
		return nil, nil
	}
	s.caseName = name
	p, o := s.fit(check.Case{})
	o.MostStates = cmp.Or(s.statesLimit(s.cmd), o.MostStates)
	o, done := s.withFlags(o)
	defer done()
	c, err := check.RunExtraCase(ctx, name, p, s.workload, s.retries, o, surveyed)
	if c == nil || err != nil {
		return nil, err
	}
	return &caseResult{name: name, outcome: c.Outcome, clients: cmp.Or(c.Outcome.Settled, len(p.Processes)), retries: c.Retries,
		flags: c.Flags, bounds: c.Bounds, briefBounds: c.BriefBounds, isHasty: s.isDecided(), description: c.Description, stall: c.Stall}, nil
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
