package check

import (
	"cmp"
	"context"
	"errors"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/record/recipelog"
	"lockstep/scenarios"
)

// These name the runs with a lagging server.
const (
	laggingServerUse = "lagging-server"
	staleReadUse     = "stale-read"
)

// TryLaggingServer completes the check of a ZooKeeper lock that survives a lost reply on one server. It returns the outcome of a
// run in which the lock fails when its client reconnects to a server that lags, or else out. It replaces the jobs of p, so it does
// not suit a scenario.
func (out *LockVerdict) TryLaggingServer(ctx context.Context, p *scenarios.Plan) (*LockVerdict, error) {
	if !out.canTryLag() {
		return out, nil
	}
	lagged, err := runLagInEachMode(ctx, p)
	switch {
	case errors.Is(err, context.DeadlineExceeded):
		return out, nil // the verdict already assumes a single server
	case lagged.hasMistake():
		return lagged, nil
	}
	return out, err
}

func (out *LockVerdict) canTryLag() bool {
	losesReplies := out.Budget[LostReply]+out.Budget[LostConnection] > 0
	return serviceOf(out.Plan).Sessions && losesReplies && out.Mistake == nil && len(out.Plan.Processes) > 1
}

// lagFailure returns the outcome for a run of [interruptEachWrite] that breaks the lock.
func lagFailure(f *Counterexample) *LockVerdict {
	out := ensembleVerdict(f)
	out.Budget[LostConnection] = 1
	out.failedUse = lagUse(f)
	out.Notes = []string{envMsg.T("found."+laggingServerUse, "violation", f)}
	return out
}

// staleReadCause blames the first read that the lagging server has answered. A sync before it also covers the later ones.
func (ce *Counterexample) staleReadCause() cause.Cause {
	t := ce.Run.Trace
	reply, _ := firstStaleReply(t)
	request, _ := lastAside(t, reply.Peer, reply.N, recipelog.Request)
	return cause.Cause{
		Kind:      cause.StaleRead,
		Client:    t.Name(reply.Peer),
		Operation: reply.Msg.Op.String(),
		Line:      int(cmp.Or(request.CallerLine, request.Line)),
	}
}

func lagUse(f *Counterexample) string {
	if f.ensembleCause == staleRead {
		return staleReadUse
	}
	return laggingServerUse
}

// runLagInEachMode returns the worst outcome of [interruptEachWrite] among the lock's modes.
func runLagInEachMode(ctx context.Context, p *scenarios.Plan) (*LockVerdict, error) {
	var worst *LockVerdict
	for _, p := range plansByMode(p) {
		f, isComplete, err := interruptEachWrite(ctx, p)
		if err != nil {
			return nil, err
		}
		if f != nil && f.Kind != NeedsFencing {
			return lagFailure(f), nil
		}
		out := &LockVerdict{Plan: p, Result: &Result{Complete: isComplete, Fencing: f}}
		if !isComplete {
			out.addDoubt(surveyText.T("lag-incomplete"))
		}
		if worst == nil || out.isWorseThan(worst) {
			worst = out
		}
	}
	return worst, ctx.Err()
}
