package partjudge

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/analysis/view"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

// waiter returns a client that is acquiring the lock when the trace ends, or [trace.NoNode].
func (p *part) waiter() trace.Node {
	return trace.Node(slices.IndexFunc(p.Trace.Head().Procs, func(proc trace.Proc) bool {
		return proc.Phase == trace.Acquiring && proc.Health != trace.Crashed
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

// stuckClient detects a client that waits for the lock forever. The script may also have stopped because it needs a waiter.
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
	if a, _ := p.timedOut(); a != nil && a.End == traceindex.Never {
		return Reason{Kind: NeverGivesUp, Event: r.Event, Client: p.intent.Quitter}
	}
	r.Cause = p.causeOf(findings.Progress, r.Client)
	if p.waitsBehindOrphan(r.Cause) {
		r.Kind, r.Client, r.Path = WaitsForItself, r.Cause.Client, r.Cause.Znode
		return r
	}
	obstacle := f.Obstacle
	isOwnCycle := obstacle.Cause == status.Deadlocked && len(obstacle.Owners) == 1
	isLeftover := slices.Contains([]status.Cause{status.CrashedOwner, status.FormerOwner, status.LeftBehind}, obstacle.Cause)
	switch {
	case obstacle.Cause == status.OwnClaim || isOwnCycle:
		r.Kind, r.Path = WaitsForItself, cmp.Or(obstacle.Claim.Name, p.Trace.Head().Procs[p.Trace.Lookup(r.Client)].WaitOn)
	case isLeftover:
		r.Kind, r.Path, r.Other = WaitsForLeftover, obstacle.Claim.Name, p.Trace.Name(obstacle.Claim.Owner)
	case obstacle.Cause == status.MissingZnode:
		r.Kind, r.Path = WaitsForMissing, obstacle.Path
	case lockname.IsSequential(obstacle.Claim.Name) && !p.hasClaim(r.Client):
		r.Kind, r.Path, r.Other = WaitsWithoutZnode, obstacle.Claim.Name, p.Trace.Name(obstacle.Claim.Owner)
	}
	return r
}

// hasClaim reports whether a client has a znode, key or row when the trace ends.
func (p *part) hasClaim(client string) bool {
	return view.At(p.After(p.Trace.Len()-1)).ClaimOf(p.Trace.Lookup(client)) != nil
}

// waitsBehindOrphan reports whether a cause is a znode whose reply was lost, and whose creator still waits. That also
// explains the wait of a client that polls, which watches nothing.
func (p *part) waitsBehindOrphan(c cause.Cause) bool {
	return c.Kind.IsOrphan() && p.Trace.Head().Procs[p.Trace.Lookup(c.Client)].Phase == trace.Acquiring
}
