package check

import (
	"context"
	"errors"
	"slices"

	"lockstep/scenarios"
)

// These name the warnings about a lagging server.
const (
	laggingServerUse = "lagging-server"
	staleReadUse     = "stale-read"
)

// TryLaggingServer adds a warning to the outcome of a check of p, if a ZooKeeper lock survives a lost reply on one server,
// but not when its client reconnects to a server that lags. It replaces the jobs of p, so it does not suit a scenario.
func (out *Outcome) TryLaggingServer(ctx context.Context, p *scenarios.Plan) error {
	if !out.canTryLag() {
		return nil
	}
	lagged, err := runLagInEachMode(ctx, p)
	if errors.Is(err, context.DeadlineExceeded) {
		return nil // the verdict already assumes a single server
	}
	if lagged.hasMistake() {
		trial := useTrial{name: lagUse(lagged.Mistake), clients: 2, finding: lagged.Mistake, severity: warns}
		out.trials = append([]useTrial{trial}, out.trials...) // the verdict shows the run of its first warning
	}
	return err
}

// WarnsOfLag reports whether [Outcome.TryLaggingServer] has added a warning.
func (out *Outcome) WarnsOfLag() bool {
	return slices.ContainsFunc(out.trials, func(t useTrial) bool { return t.name == laggingServerUse || t.name == staleReadUse })
}

func (out *Outcome) canTryLag() bool {
	losesReplies := out.Budget[LostReply]+out.Budget[LostConnection] > 0
	return serviceOf(out.Plan).Sessions && losesReplies && out.Found() == nil && len(out.Plan.Processes) > 1
}

func lagUse(f *Finding) string {
	if f.ensembleCause == staleRead {
		return staleReadUse
	}
	return laggingServerUse
}

// runLagInEachMode returns the worst outcome of [interruptEachWrite] among the lock's modes.
func runLagInEachMode(ctx context.Context, p *scenarios.Plan) (*Outcome, error) {
	var worst *Outcome
	for _, p := range plansByMode(p) {
		f, isComplete, err := interruptEachWrite(ctx, p)
		if err != nil {
			return nil, err
		}
		out := &Outcome{Plan: p, Result: &Result{Complete: isComplete}}
		if f != nil {
			*out.findingSlot(f.What) = f
		}
		if out.Mistake != nil {
			return out, nil
		}
		if !isComplete {
			out.addDoubt(surveyText.T("lag-incomplete"))
		}
		if worst == nil || out.isWorseThan(worst) {
			worst = out
		}
	}
	return worst, ctx.Err()
}
