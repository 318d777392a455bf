package fromtrace

import (
	"cmp"

	"lockstep/internal/analysis/cause"
	"lockstep/trace"
)

// explainError explains the last call of a client that has failed. If the client is unknown, it takes that of any.
func (r *run) explainError(client trace.Node, from int) cause.Cause {
	failed := latest(r.calls, func(c *call) bool {
		isOfClient := client == trace.NoNode || c.client == client
		return isOfClient && c.end >= from && r.hasFailed(c) && !c.isUnwinding
	})
	if failed == nil {
		return cause.Cause{}
	}
	event := min(failed.end, r.last)
	acquire := r.acquireOf(failed.client, failed.start)
	if acquire == nil {
		return cause.Cause{}
	}
	found := cause.OfError(r.describeFailure(failed, acquire, event))
	switch {
	case r.isExcused(acquire, event):
		return cause.Cause{}
	case r.hasStolenZnode(acquire, event):
		return r.explainTheft([]*call{acquire}, event)
	case acquire.acquired && len(acquire.steps) == 0:
		if entry := cause.OfEntry(r.entryOf(acquire, nil)); entry.Kind == cause.StaleState {
			return entry
		}
	case !acquire.acquired:
		waiter := r.waiterAt(acquire, min(acquire.end, event))
		found = cmp.Or(cause.OfQueueing(waiter), found, cause.OfDroppedName(waiter))
	}
	if failed.Call == cause.InGiveUp && acquire.errorText != "" { // the first error may have led to the second
		if first := cause.OfError(r.describeFailure(acquire, acquire, event)); first.Kind != cause.UnhandledLoss {
			return cmp.Or(first, found)
		}
	}
	return found
}

// hasFailed reports whether a call has ended with an error. Without asides, only the end of the job shows that.
func (r *run) hasFailed(c *call) bool {
	return c.errorText != "" || c.end != never && c.line == 0 && r.StateAfter(c.end).Procs[c.client].Phase == trace.Failed
}

func (r *run) describeFailure(c, acquire *call, event int) cause.Failure {
	f := cause.Failure{Client: r.Trace.Name(c.client), Call: c.Call, Steps: c.stepsAt(event), Line: c.errorLine, Root: r.Trace.Root()}
	if c.Call == cause.InGiveUp {
		f.CleanupSteps = len(f.Steps)
		f.Steps = append(acquire.stepsAt(event), f.Steps...)
	}
	return f
}
