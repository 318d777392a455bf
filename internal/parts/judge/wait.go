package judge

import (
	"cmp"
	"slices"

	"lockstep/internal/fact/recount"
	"lockstep/internal/lockznode"
	"lockstep/internal/status"
	"lockstep/trace"
)

// waiter returns a client that is acquiring the lock when the trace ends, or [trace.NoNode].
func (r *run) waiter() trace.Node {
	return trace.Node(slices.IndexFunc(r.trace.Head().Procs, func(proc trace.Proc) bool {
		return proc.Phase == trace.Acquiring && proc.Life != trace.Crashed
	}))
}

// isHeld reports whether a client holds the lock when the trace ends, and has not lost it to an expiry.
func (r *run) isHeld() bool {
	last := r.trace.Len() - 1
	return slices.ContainsFunc(r.trace.Head().Holders(), func(n trace.Node) bool {
		a := r.acquisitionOf(n, last)
		return a != nil && !r.hasExpired(a, last)
	})
}

// stuckClient finds a client that waits for the lock forever: the script has stopped, or the run is over with a free lock
// that something else keeps it from.
func (p *part) stuckClient() (Reason, bool) {
	if p.waiter() == trace.NoNode {
		return Reason{}, false
	}
	if p.stop != nil {
		return p.explainWait(), true
	}
	if !p.isFinal || p.isHeld() {
		return Reason{}, false
	}
	reason := p.explainWait()
	return reason, reason.Kind != StillWaits // the script may have paused or partitioned it
}

func (p *part) explainWait() Reason {
	r := Reason{Kind: StillWaits, Event: p.trace.Len() - 1, Client: p.trace.Name(p.waiter())}
	if a, _ := p.timedOut(); a != nil && a.End == never {
		return Reason{Kind: NeverGivesUp, Event: r.Event, Client: p.Quitter}
	}
	if client, orphan := p.orphan(); orphan != nil {
		return Reason{Kind: WaitsForItself, Event: r.Event, Client: p.trace.Name(client), Path: orphan.Path}
	}
	client, obstacle, _ := recount.BlockedClient(p.trace)
	if client == trace.NoNode {
		return r
	}
	r.Client, r.Path = p.trace.Name(client), obstacle.Claim.Name
	isOwnCycle := obstacle.Cause == status.Deadlocked && len(obstacle.Owners) == 1
	isLeftover := slices.Contains([]status.Cause{status.CrashedOwner, status.FormerOwner, status.LeftBehind}, obstacle.Cause)
	switch {
	case obstacle.Cause == status.OwnClaim || isOwnCycle:
		r.Kind, r.Path = WaitsForItself, cmp.Or(r.Path, p.trace.Head().Procs[client].WaitOn)
	case isLeftover:
		r.Kind, r.Other = WaitsForLeftover, p.trace.Name(obstacle.Claim.Owner)
	case obstacle.Cause == status.MissingZnode:
		r.Kind, r.Path = WaitsForMissing, obstacle.Path
	}
	return r
}

// orphan returns a waiter that is behind its own znode, whose reply was lost. That also explains the wait of a client that polls,
// which watches nothing. The znode is nil if there is none.
func (p *part) orphan() (trace.Node, *lockznode.Znode) {
	existing := map[trace.Node][]*lockznode.Znode{}
	for _, a := range p.Attempts {
		existing[a.Client] = append(existing[a.Client], a.OwnAfter(p.trace.Len()-1)...)
		own := existing[a.Client]
		if a.End != never || len(own) == 0 || own[0].Lost == never {
			continue
		}
		if shape, _ := p.Shape(a.Hold); !shape.Sequential || len(own) > 1 {
			return a.Client, own[0]
		}
	}
	return trace.NoNode, nil
}
