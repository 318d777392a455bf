package judge

import (
	"cmp"
	"slices"

	"lockstep/internal/findings"
	"lockstep/internal/lockznode"
	"lockstep/internal/status"
	"lockstep/trace"
	"lockstep/trace/view"
	"lockstep/zk"
)

// waiter returns a client that is acquiring the lock when the trace ends, or [trace.NoNode].
func (p *part) waiter() trace.Node {
	return trace.Node(slices.IndexFunc(p.Trace.Head().Procs, func(proc trace.Proc) bool {
		return proc.Phase == trace.Acquiring && proc.Life != trace.Crashed
	}))
}

// isHeld reports whether a client holds the lock when the trace ends, and has not lost it to an expiry.
func (p *part) isHeld() bool {
	last := p.Trace.Len() - 1
	return slices.ContainsFunc(p.Trace.Head().Holders(), func(n trace.Node) bool {
		a := p.AcquisitionOf(n, last)
		return a != nil && !p.HasExpired(a, last)
	})
}

// stuckClient finds a client that waits for the lock forever. The script may also have stopped because it needs a waiter.
func (p *part) stuckClient() (Reason, bool) {
	if p.waiter() == trace.NoNode {
		return Reason{}, false
	}
	f, ok := p.report.First(findings.Progress)
	isStuck := ok && f.Status == findings.Violation
	if !isStuck && p.stop == nil {
		return Reason{}, false
	}
	return p.explainWait(f), true
}

// explainWait returns the reason for a finding about waits, which is the zero value if the waiters are merely queued.
func (p *part) explainWait(f findings.Finding) Reason {
	r := Reason{Kind: StillWaits, Event: p.Trace.Len() - 1, Client: cmp.Or(f.Client(), p.Trace.Name(p.waiter()))}
	if a, _ := p.timedOut(); a != nil && a.End == never {
		return Reason{Kind: NeverGivesUp, Event: r.Event, Client: p.intent.Quitter}
	}
	if client, orphan := p.orphan(); orphan != nil {
		return Reason{Kind: WaitsForItself, Event: r.Event, Client: p.Trace.Name(client), Path: orphan.Path}
	}
	obstacle := f.Obstacle
	isOwnCycle := obstacle.Cause == status.Deadlocked && len(obstacle.Owners) == 1
	isLeftover := slices.Contains([]status.Cause{status.CrashedOwner, status.FormerOwner, status.LeftBehind}, obstacle.Cause)
	switch {
	case obstacle.Cause == status.OwnClaim || isOwnCycle:
		r.Kind, r.Path = WaitsForItself, cmp.Or(obstacle.Claim.Name, p.Trace.Head().Procs[p.node(r.Client)].WaitOn)
	case isLeftover:
		r.Kind, r.Path, r.Other = WaitsForLeftover, obstacle.Claim.Name, p.Trace.Name(obstacle.Claim.Owner)
	case obstacle.Cause == status.MissingZnode:
		r.Kind, r.Path = WaitsForMissing, obstacle.Path
	case zk.SequenceNumber(obstacle.Claim.Name) != "" && !p.hasClaim(r.Client):
		r.Kind, r.Path, r.Other = WaitsWithoutZnode, obstacle.Claim.Name, p.Trace.Name(obstacle.Claim.Owner)
	}
	return r
}

// hasClaim reports whether a client has a znode, key or row when the trace ends.
func (p *part) hasClaim(client string) bool {
	return view.At(p.After(p.Trace.Len()-1)).ClaimOf(p.node(client)) != nil
}

// orphan returns a waiter that is behind its own znode, whose reply was lost. That also explains the wait of a client that polls,
// which watches nothing. The znode is nil if there is none.
func (p *part) orphan() (trace.Node, *lockznode.Znode) {
	existing := map[trace.Node][]*lockznode.Znode{}
	for _, a := range p.Attempts {
		existing[a.Client] = append(existing[a.Client], a.OwnAfter(p.Trace.Len()-1)...)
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
