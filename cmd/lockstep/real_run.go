package main

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"lockstep/internal/backend"
	"lockstep/internal/backend/realclock"
	"lockstep/internal/backend/replayable"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

// A realRun describes a run to perform on real servers.
type realRun struct {
	plan *scenarios.Plan
	seed uint64
	// ordered is the simulated run that the servers must repeat. If it is nil, they run the plan's script.
	ordered *scenarios.Recording
	step    int // the step of ordered at which the player opens, or 0
}

// realRunOf returns the run of a plan on real servers.
func realRunOf(ctx context.Context, plan *scenarios.Plan, seed uint64) (run realRun, err error) {
	run = realRun{plan: plan, seed: seed}
	if replayable.DependsOnOrder(plan, nil) {
		run.ordered, err = record(ctx, plan, seed)
	}
	return run, err
}

// openRealRun returns the run on real servers that repeats a trace file or a link.
func openRealRun(cmd *cobra.Command, name string) (realRun, error) {
	rec, step, err := openSavedRun(cmd, name, "set", "seed")
	if err != nil {
		return realRun{}, err
	}
	if err := checkRepeatable(rec, name); err != nil {
		return realRun{}, err
	}
	run := realRun{plan: rec.Plan, seed: rec.Seed}
	if replayable.DependsOnOrder(rec.Plan, rec.Moves) {
		run.ordered = rec
		run.step = step
		return run, nil
	}
	return run, checkIsPlansRun(cmd.Context(), rec)
}

// checkIsPlansRun returns an error unless a saved run is what its plan does in the simulator. On the real clock, only the
// plan runs, and its result would otherwise be taken for that of the saved run.
func checkIsPlansRun(ctx context.Context, saved *scenarios.Recording) error {
	replayed, err := record(ctx, saved.Plan, saved.Seed)
	if err != nil {
		return err
	}
	difference := trace.BehaviorDifference
	if saved.Trace.Legacy {
		difference = trace.TimelineDifference
	}
	if at, differs := difference(saved.Trace, replayed.Trace); differs {
		return fmt.Errorf("cannot repeat the saved run, because a replay of its scenario diverges at event %d; use a scenario file or a link instead", at)
	}
	return nil
}

// checkRepeatable returns an error, which says what to do instead, unless rec is the simulated run of a scenario. The
// name is that of its trace file or link.
func checkRepeatable(rec *scenarios.Recording, name string) error {
	subject, argument := name, shellQuote(name)
	if isLink(name) { // it may fill the screen
		subject, argument = "the link", "LINK"
	}
	switch {
	case rec.IsShell():
		return fmt.Errorf("%s is a shell session; to repeat its commands on real servers, use: %s shell %s --on real", subject, invocation(), argument)
	case rec.IsGoTest():
		return fmt.Errorf("%s is the trace of a Go test; to repeat it on real servers, pass locktest.Ensemble to the test", subject)
	case rec.Captured():
		return fmt.Errorf("%s is a recording of real clients, which Lockstep cannot repeat; to view it, use: %s play %s", subject, invocation(), argument)
	case rec.Real():
		return fmt.Errorf("%s is already a run on real servers; to repeat it, use the scenario or link that it came from; to view it, use: %s play %s",
			subject, invocation(), argument)
	}
	return nil
}

// confirm repeats the ordered run on the target's servers, and returns the real run with its verdict. It stops any
// temporary servers.
func (r realRun) confirm(ctx context.Context, target *backend.Target) (*scenarios.Recording, error) {
	defer target.Close()
	notice, err := realclock.Preview(ctx, r.ordered)
	if err != nil {
		return nil, r.explain(err)
	}
	if notice.Fault != "" && target.Log != nil {
		target.Log(noticeText(notice))
	}
	rec, err := target.Confirm(ctx, r.ordered)
	return rec, r.explain(err)
}

// explain adds the scenario's name to a refusal, and returns any other error unchanged.
func (r realRun) explain(err error) error {
	if errors.As(err, new(*replayable.Refusal)) {
		return fmt.Errorf("cannot run %s: %w", r.plan.Scenario.Name(), err)
	}
	return err
}

// noticeText warns of a fault between messages, and offers the nearest settled step if there is one.
func noticeText(n realclock.Notice) string {
	if n.Settled == nil {
		return n.Warning()
	}
	link, err := n.Settled.Link(0)
	if err != nil || len(link) > maxPrintedLink { // the player needs no link
		return i18n.JoinSentences(n.Warning(), runText.T("settled.player", "step", n.Step, "program", invocation()))
	}
	command := invocation() + " run " + shellQuote(link) + " --on real"
	return i18n.JoinSentences(n.Warning(), runText.T("settled", "step", n.Step)) + "\n  " + command
}
