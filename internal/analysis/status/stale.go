package status

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// mistakenKind classifies client n, which wrongly thinks that it holds a lock. It is Early if it has entered before its turn, and
// Stale if it has lost the lock since.
func (m moment) mistakenKind(n trace.Node) Kind {
	if m.hasClaim(n, awaitsGrant) {
		if m.lostZnodeWhileHolding(n) { // as in a downgrade that keeps only the later of two znodes
			return Stale
		}
		return Early
	}
	wasGrantedToOldSession := func(c view.Claim) bool { return c.Owner == n && c.Former && c.First }
	if !slices.ContainsFunc(m.view.Claims(), wasGrantedToOldSession) && m.neverClaimed(n) {
		return Early
	}
	return Stale
}

// lostZnodeWhileHolding reports whether a claim of holder n on a lock that it holds has been deleted since it became a holder.
func (m moment) lostZnodeWhileHolding(n trace.Node) bool {
	holds := m.state.Procs[n].Holds
	for i := m.cursor.N() - 1; i >= 0; i-- {
		for _, change := range m.cursor.At(i).Changes {
			switch c := change.(type) {
			case *trace.ZnodeChange:
				deletesClaim := c.New.Mode == trace.NoZnode && m.isZnodeClaim(c, n)
				if deletesClaim && holds.Contains(m.cursor.Trace().EnclosingLock(c.Key.Path)) {
					return true
				}
			case *trace.ProcChange:
				if c.Node == n && c.Old.Holds == "" {
					return false
				}
			}
		}
	}
	return false
}

// hasLapsed reports whether a granted claim has ended, although the servers have yet to remove it.
func (m moment) hasLapsed(c view.Claim) bool {
	if !c.First {
		return false
	}
	lostMajority := c.Of > 1 && c.Ends <= m.state.At
	return lostMajority || IsAborted(m.state, c)
}

// IsAborted reports whether a claim has ended with the crash of its database. The trace removes it only at the restart.
func IsAborted(state *trace.State, c view.Claim) bool {
	hasCrashed := func(n trace.Node) bool { return state.Procs[n].Health == trace.Crashed }
	return c.Open && slices.ContainsFunc(view.Masters(state), hasCrashed)
}
