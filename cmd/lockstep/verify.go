package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/internal/backend/agreement"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

func newVerifyCmd() *cobra.Command {
	c := runFlags{targetSpec: "real"}
	cmd := &cobra.Command{
		Use:   "verify [SCENARIO…]",
		Short: "Check that the simulator agrees with real servers",
		Long: `Run each scenario in the simulator and on real servers, then compare the
requests, lock holders, order of events and timing. Counts and order must match,
and times must fall within the expected bounds. If the runs disagree, verify
reports the first difference and exits with status 1. If the machine was too
busy to tell, the status is 3.

SCENARIO may also be a saved run or a link. A counterexample, a branch or a won
challenge keeps its order of events, and every reply is compared. It is skipped
if a real ZooKeeper cannot follow it.

With no arguments, it verifies every lesson that can run on real servers.
Redis lessons are skipped if Redis is not installed, unless you pass --on real.
A --set value applies to each scenario that has that parameter.

Skipping a scenario that you named is an error. The exit status is 3 if the
servers do not allow it, and 2 if it cannot be verified at all. The status is
also 3 if --set made a scenario too large, or if every lesson was skipped.`,
		Example: `  lockstep verify
  lockstep verify queue redis-failover
  lockstep verify --set timeout=2s --set tick=500ms
  lockstep verify herd --set n=20 --on zk://127.0.0.1:2181
  lockstep verify counterexample.yaml`,
		ValidArgsFunction: completeScenarios,
		RunE: func(cmd *cobra.Command, names []string) error {
			if !c.target.Real() {
				return fmt.Errorf("--on %s: verify needs real servers; use real, ensemble:1, ensemble:3, ensemble:5 or zk://host:port,…", c.targetSpec)
			}
			named := len(names) > 0
			if !named {
				names = scenarios.Names()
			}
			cases, err := c.loadCases(cmd, names)
			if err != nil {
				return err
			}
			usesEnsemble := func(c agreement.Case) bool { return backend.UsesEnsemble(c.Plan) }
			c.target.SkipMissing = !named && !cmd.Flags().Changed("on") && slices.ContainsFunc(cases, usesEnsemble)
			defer c.target.Close()
			verified, err := agreement.VerifyAll(cmd.Context(), c.target, cases, verifyProgress(cmd, len(cases)))
			if c.format == "json" {
				err = cmp.Or(err, printJSON(cmd.OutOrStdout(), verified))
			} else if len(verified) > 0 {
				printVerified(cmd.OutOrStdout(), verified, len(cases), c.targetSpec)
			}
			for _, v := range verified {
				if v.Limit != nil && (named || len(c.set) > 0 && backend.IsConnectionLimit(v.Limit)) {
					err = cmp.Or(err, fmt.Errorf("%s: %w", v.Scenario, v.Limit))
				}
			}
			return cmp.Or(err, verifyStatus(verified), skipStatus(verified, named))
		},
	}
	c.register(cmd, "text", "json")
	return cmd
}

// verifyStatus returns the error for the exit status, or nil if every scenario matched or was skipped. A difference takes
// precedence over an inconclusive comparison.
func verifyStatus(all []*agreement.CaseResult) error {
	var err error
	for _, v := range all {
		switch {
		case v.Agrees, v.Skipped != "":
		case v.Inconclusive != "":
			err = &exitError{exitServerUnavailable, nil}
		default:
			return &exitError{exitCheckFailed, nil}
		}
	}
	return err
}

// skipStatus returns an error if a skipped scenario was named, or if nothing was compared. Status 0 would claim an
// agreement that no run has shown.
func skipStatus(all []*agreement.CaseResult, named bool) error {
	hasCompared := false
	for _, v := range all {
		switch {
		case v.Skipped == "":
			hasCompared = true
		case named:
			return fmt.Errorf("cannot verify %s: %w", v.Scenario, errors.New(v.Skipped))
		}
	}
	if !hasCompared {
		return &exitError{exitServerUnavailable, errors.New("no scenario could be verified on these servers")}
	}
	return nil
}

// loadCases returns the runs that the names of scenarios, trace files and links stand for.
func (f *runFlags) loadCases(cmd *cobra.Command, names []string) ([]agreement.Case, error) {
	runs := make([]realRun, len(names))
	var err error
	for i, name := range names {
		if isSavedRun(name) {
			if runs[i], err = openRealRun(cmd, name); err != nil {
				return nil, err
			}
		}
	}
	plans, err := f.bindAll(cmd, slices.DeleteFunc(slices.Clone(names), isSavedRun))
	if err != nil {
		return nil, err
	}
	var cases []agreement.Case
	for i, run := range runs {
		if !isSavedRun(names[i]) {
			if run, err = realRunOf(cmd.Context(), plans[0], f.seed); err != nil {
				return nil, err
			}
			plans = plans[1:]
		}
		cases = append(cases, agreement.Case{Plan: run.plan, Seed: run.seed, Ordered: run.ordered})
	}
	return cases, nil
}

// bindAll loads and binds several scenarios. It is an error if --set names a parameter that none of them has.
func (f *runFlags) bindAll(cmd *cobra.Command, names []string) ([]*scenarios.Plan, error) {
	var all []*scenarios.Scenario
	known := map[string]bool{}
	for _, name := range names {
		s, err := loadScenario(cmd, name)
		if err != nil {
			return nil, err
		}
		all = append(all, s)
		for _, p := range s.Params {
			known[p.Name] = true
		}
	}
	values, err := f.paramValues()
	if err != nil {
		return nil, err
	}
	for name := range values {
		if !known[name] {
			return nil, fmt.Errorf("--set %s=%s: none of the scenarios has a parameter named %s", name, values[name], name)
		}
	}
	var plans []*scenarios.Plan
	for _, s := range all {
		params := map[string]string{}
		for _, p := range s.Params {
			if v, ok := values[p.Name]; ok {
				params[p.Name] = v
			}
		}
		plan, err := bindAndWarn(s, params)
		if err != nil {
			return nil, err
		}
		plans = append(plans, plan)
	}
	return plans, nil
}

// verifyProgress returns a function that logs the outcome for one scenario and the number of scenarios done so far.
func verifyProgress(cmd *cobra.Command, total int) func(*agreement.CaseResult) {
	done := 0
	return func(r *agreement.CaseResult) {
		outcome := "differed"
		switch {
		case r.Agrees:
			outcome = "matched"
		case r.Skipped != "":
			outcome = "skipped"
		case r.Failed != "":
			outcome = "failed"
		case r.Inconclusive != "":
			outcome = "inconclusive"
		case r.FailsAlike():
			outcome = "alike"
		}
		done++
		outcome = servingText.T("verify.outcome." + outcome)
		cmd.PrintErrln("lockstep:", servingText.T("verify.progress", "done", done, "total", total, "name", r.Scenario, "outcome", outcome))
	}
}

// printVerified prints the results of the verify command. The total is the number of scenarios requested, including any
// that did not run.
func printVerified(w io.Writer, all []*agreement.CaseResult, total int, on string) {
	paint := newPainter()
	var agree, differ, alike, inconclusive, skipped int
	var versions []string
	for _, v := range all {
		versions = append(versions, v.Versions...)
		switch {
		case v.Skipped != "":
			skipped++
			fmt.Fprintf(w, "- %s\n\n", servingText.T("verify.skipped", "name", v.Scenario, "reason", i18n.Diagnostic(v.Skipped)))
			continue
		case v.Failed != "":
			differ++
			fmt.Fprintf(w, "%s %s\n\n", paint.bad("✗"), servingText.T("verify.failed", "name", v.Scenario, "reason", i18n.Diagnostic(v.Failed)))
			continue
		case v.Inconclusive != "":
			inconclusive++
			seconds := fmt.Sprintf("%.2f", v.Stalls.Stalled.Seconds())
			fmt.Fprintf(w, "? %s\n", servingText.T("verify.inconclusive", "name", v.Scenario, "runs", v.Stalls.Attempts))
			fmt.Fprintf(w, "  %s\n\n", servingText.T("verify.stalled", "seconds", seconds, "outcome", i18n.Diagnostic(v.Stalls.Last.Error())))
			continue
		case v.Agrees:
			agree++
			fmt.Fprintf(w, "%s %s: %s\n", paint.good("✓"), v.Scenario, i18n.Text(v.Title))
		case v.FailsAlike():
			alike++
			fmt.Fprintf(w, "%s %s\n", paint.bad("✗"), servingText.T("verify.alike", "name", v.Scenario))
		default:
			differ++
			fmt.Fprintf(w, "%s %s: %s\n", paint.bad("✗"), v.Scenario, i18n.Text(v.Title))
		}
		if v.Verdict != nil {
			fmt.Fprintf(w, "  %s\n", strings.Join(verdictLines(v.Verdict, v.Verdict.Sentences()), "\n  "))
		} else {
			v.Fprint(w, false)
		}
		fmt.Fprintln(w)
	}
	if agree+differ+alike > 0 {
		slices.Sort(versions)
		reported := cmp.Or(i18n.JoinItems(slices.Compact(versions)...), servingText.T("verify.versions.unknown"))
		fmt.Fprintln(w, servingText.T("verify.versions", "versions", reported))
	}
	if on == "real" {
		on = servingText.T("verify.real")
	}
	counts := []string{servingText.N("verify.count.matched", agree)}
	if differ > 0 {
		counts = append(counts, paint.bad(servingText.N("verify.count.differed", differ)))
	}
	if alike > 0 {
		counts = append(counts, paint.bad(servingText.N("verify.count.alike", alike)))
	}
	if inconclusive > 0 {
		counts = append(counts, servingText.N("verify.count.inconclusive", inconclusive))
	}
	if skipped > 0 {
		counts = append(counts, servingText.N("verify.count.skipped", skipped))
	}
	if total > len(all) {
		counts = append(counts, servingText.N("verify.count.unrun", total-len(all)))
	}
	fmt.Fprintln(w, servingText.T("verify.summary", "target", on, "counts", i18n.JoinClauses(counts...)))
}
