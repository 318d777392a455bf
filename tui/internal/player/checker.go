package player

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/check"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

// A checkResult is the result of model checking a run's lock. The check runs in the background, so the user can keep
// stepping.
type checkResult struct {
	*check.LockVerdict
	rec    *scenarios.Recording
	answer *scenarios.Plan // the plan that was checked if it has no run of its own, or nil
	err    error           // error returned by the check, or nil
}

func (v *checkResult) plan() *scenarios.Plan { return cmp.Or(v.answer, v.rec.Plan) }

// judges reports whether the verdict is about the given code.
func (v *checkResult) judges(code string) bool {
	judged := v.plan().Starter()
	if v.answer != nil || v.rec.Edited() || v.plan().LockFile() != "" {
		judged = v.plan().Recipe.Sources[0].Text
	}
	return strings.TrimSpace(textfile.ExpandTabs(textfile.Decode(judged))) == strings.TrimSpace(code)
}

// Limits on the duration and size of a background check. A check that reaches a limit without finding a violation is
// reported as inconclusive.
var (
	checkTimeout = 20 * time.Second
	maxStates    = 2_000_000
)

// A checker runs one check at a time in the background.
type checker struct {
	run    *scenarios.Recording // whose lock is being checked, or nil
	cancel func()               // cancels the most recent check; may be nil
}

// start returns a command that checks the lock of the current branch, or nil if that is in progress. It cancels any other check.
func (c *checker) start(ctx context.Context, tree *branchTree) tea.Cmd {
	rec := tree.shown().rec
	if c.run == rec {
		return nil
	}
	if c.cancel != nil {
		c.cancel()
	}
	ctx, cancel := context.WithCancel(ctx)
	c.cancel = cancel
	c.run = rec
	var limits check.Options
	if first := tree.original(); first.isCounterexample && rec.Plan.Exercise.Ask == "" { // an edit must face the same faults
		limits.Budget = first.verdict.Budget
	}
	return func() tea.Msg {
		defer cancel()
		if rec.Plan.Exercise.Ask == "" { // a grade has its own limits, and must not depend on the machine's speed
			limits.MostStates = maxStates
			var stop context.CancelFunc
			ctx, stop = context.WithTimeout(ctx, checkTimeout)
			defer stop()
		}
		v := &checkResult{rec: rec}
		v.LockVerdict, v.err = check.Exercise(ctx, rec.Plan, limits)
		if errors.Is(v.err, context.Canceled) {
			return nil
		}
		return v
	}
}
