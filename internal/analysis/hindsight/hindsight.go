// Package hindsight says what the whole trace of a run on real ZooKeeper servers proves about one of its moments.
//
// Such a trace records what Lockstep saw, in the order in which it saw it. The notifications of one deletion are read one by one,
// the reply that names a new znode can follow a notification about it, and a server's role is only polled. A picture of the
// recorded state would show a part of a herd, or the followers of a crashed leader.
//
// Nothing here is predicted: each result follows from an event of the trace, which may be a later one. A run that is still being recorded
// therefore gives fewer results, but no false ones. The results for any other trace are empty.
package hindsight

import (
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// An index holds the results for one trace. It is not modified once it has been built.
type index struct {
	events   int // the length of the trace when it was read
	isReal   bool
	writes   writes
	ensemble ensemble
}

var indexes traceindex.Cache[*index]

func indexOf(t *trace.Trace) *index {
	return indexes.Update(t, func(x **index) {
		if *x == nil || (*x).isOutdated(t) {
			*x = newIndex(t)
		}
	})
}

// isOutdated reports whether t has grown in a way that matters.
func (x *index) isOutdated(t *trace.Trace) bool {
	staysSimulated := x.events > 0 && !x.isReal && !hasReports(t)
	return x.events != t.Len() && !staysSimulated
}

// hasReports reports whether real servers have reported in t. In a trace file of version 1, only that shows that they were real.
func hasReports(t *trace.Trace) bool { return len(t.Head().ServerStatuses) > 0 }

func newIndex(t *trace.Trace) *index {
	x := &index{events: t.Len(), isReal: servicetraits.BoundsDeadlines(t) || hasReports(t)}
	if !x.isReal {
		return x
	}
	writes, ensemble := newWriteReader(t), newEnsembleReader(t)
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		writes.read(e, c.State())
		ensemble.read(e, c.State())
	}
	x.writes = writes.writes
	x.ensemble = ensemble.ensemble
	return x
}

// Applies reports whether t was observed on real ZooKeeper servers.
func Applies(t *trace.Trace) bool { return indexOf(t).isReal }

// isServerFault reports whether e injects a fault into a server, or into its link to another server.
func isServerFault(t *trace.Trace, e *trace.Event) bool {
	isServer := func(n trace.Node) bool { return n != trace.NoNode && t.Nodes[n].Role == trace.Server }
	involvesClient := e.Peer != trace.NoNode && !isServer(e.Peer)
	return e.Kind == trace.Fault && isServer(e.Node) && !involvesClient
}
