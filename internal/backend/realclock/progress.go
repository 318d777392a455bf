package realclock

import (
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A progress counts what has happened in a run. The counts never decrease, so they show which of two runs is behind.
type progress struct {
	acquisitions int
	releases     int
	failed       int // clients
	expired      int // clients
}

func progressAt(t *trace.Trace, state *trace.State, events int) progress {
	s := standingAt(t, state, events)
	p := progress{acquisitions: len(s.Acquired), failed: len(s.Failed), expired: len(s.Expired)}
	for _, l := range landmarksBefore(t, events) {
		if l.Kind == trace.ReleasedMark {
			p.releases++
		}
	}
	return p
}

// isBehind reports whether other has something that p lacks.
func (p progress) isBehind(other progress) bool {
	return p.acquisitions < other.acquisitions || p.releases < other.releases || p.failed < other.failed || p.expired < other.expired
}

// countSeeking returns the number of clients that are trying to connect.
func countSeeking(state *trace.State) (count int) {
	for _, p := range state.Procs {
		if p.SeeksServer() {
			count++
		}
	}
	return count
}

// masterOf returns the Redis server that clients are led to, or NoNode unless there is exactly one.
func masterOf(state *trace.State) trace.Node {
	if masters := view.Masters(state); len(masters) == 1 {
		return masters[0]
	}
	return trace.NoNode
}

// holdsMessages reports whether a pause, a partition or a delay is in effect.
func holdsMessages(state *trace.State) bool {
	for _, link := range state.Links {
		if link.Partitioned || link.Delay > 0 {
			return true
		}
	}
	for _, p := range state.Procs {
		if p.Health == trace.Paused {
			return true
		}
	}
	return false
}

// haveAllEnded reports whether no client can do anything more.
func haveAllEnded(t *trace.Trace, state *trace.State) bool {
	for n, p := range state.Procs {
		hasEnded := p.Phase == trace.NotStarted || p.Phase == trace.Done || p.Phase == trace.Failed || p.Health == trace.Crashed
		if t.Nodes[n].Role == trace.Process && !hasEnded {
			return false
		}
	}
	return true
}
