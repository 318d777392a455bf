package view

import (
	"slices"

	"lockstep/trace"
)

// Only returns a view that is restricted to one lock. It omits the claims that are known to belong to other locks, and
// has each process's state with respect to that lock.
func (v *View) Only(lock string) *View {
	s := *v.state
	s.Procs = slices.Clone(v.state.Procs)
	for n := range s.Procs {
		p := &s.Procs[n]
		held := p.Holds.Contains(lock)
		p.Holds = p.Holds.Of(lock)
		if p.LatestHold.Lock == lock || p.Phase < trace.Acquiring || p.Phase > trace.Releasing {
			continue
		}
		p.Waiting, p.WaitOn = false, ""
		p.Phase = trace.Idle
		if held {
			p.Phase, p.Since = trace.Holding, v.acquiredAt(trace.Node(n), lock)
		}
	}
	return &View{cursor: v.cursor, trace: v.trace, state: &s, servers: v.Servers(), lockFilter: lock}
}

// acquiredAt returns the time at which process n last acquired the lock, or 0 if it has not acquired it.
func (v *View) acquiredAt(n trace.Node, lock string) trace.Time {
	for _, l := range slices.Backward(v.trace.Summary().Landmarks) {
		if l.Event >= v.cursor.N() || l.Kind != trace.AcquiredMark || l.Node != n {
			continue
		}
		for p := range trace.ChangesOf[*trace.ProcChange](v.cursor.At(l.Event).Changes) {
			if p.Node == n && p.New.LatestHold.Lock == lock {
				return l.At
			}
		}
	}
	return 0
}

// State returns the state that the view describes.
func (v *View) State() *trace.State { return v.state }
