package check

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/story"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A violation without a known cause still has code to look at: what each client did last. Those lines are facts of the run. They
// are no cause, because the mistake is often a line that is missing.

// maxLeftZnodes limits the znodes whose creation a report shows.
const maxLeftZnodes = 3

// isUnavoidable reports whether the violation follows from a fault that takes any lock from its holder. In ZooKeeper, every fault
// that ends a hold is of that kind. A lease can also end because it was not renewed, and a key be lost in a failover that another
// lock survives.
func (ce *Counterexample) isUnavoidable() bool {
	if ce.Kind != NeedsFencing {
		return false
	}
	isPause := func(_ *trace.Cursor, e *trace.Event) bool { return e.Kind == trace.Fault && e.Fault == fault.Pause }
	return serviceOf(ce.Run.Plan).Sessions || ce.suffered.Budget[Expiry] > 0 || lastEvent(ce.Run.Trace, isPause) < ce.Run.Trace.Len()
}

// lastLines returns the last request or wait of each client in the violation, the creation of each znode that is left behind,
// and the requests that have taken the lock from a holder.
// It returns nil if the violation needs no such lines, because it states its own line or no line could prevent it.
func (ce *Counterexample) lastLines() (lines []cause.ExecutedLine) {
	if ce.Kind == RuntimeError || ce.isUnavoidable() {
		return nil
	}
	t := ce.Run.Trace
	if ce.IsOwnCause() {
		return ce.timedWaitLine()
	}
	clients, event := ce.involvedClients()
	for _, n := range clients {
		a, ok := lastAside(t, n, event, recipelog.Request, recipelog.Wait, recipelog.TimedWait, recipelog.Pause)
		if !ok {
			continue
		}
		did := cause.LastWait
		if a.Kind == recipelog.Request {
			did = cause.LastRequest
		}
		lines = append(lines, cause.ExecutedLine{Client: t.Name(n), Did: did, Source: ce.sourceOf(a)})
	}
	if ce.Kind == Stuck {
		lines = append(lines, ce.leftZnodes()...)
	} else if event < t.Len() { // holders have overlapped
		lines = append(ce.intrusionLines(clients, event), lines...)
	}
	return slices.DeleteFunc(lines, func(w cause.ExecutedLine) bool { return w.Line == 0 })
}

// timedWaitLine returns the wait in which the client has missed its wakeup, or nil if its line is not known.
func (ce *Counterexample) timedWaitLine() []cause.ExecutedLine {
	t := ce.Run.Trace
	wait, ok := lastAside(t, t.Lookup(ce.client), t.Len(), recipelog.TimedWait, recipelog.Pause)
	if !ok {
		return nil
	}
	source := ce.sourceOf(wait)
	if source.Line == 0 {
		return nil
	}
	return []cause.ExecutedLine{{Client: ce.client, Did: cause.LastWait, Source: source}}
}

// involvedClients returns the clients of the violation, and its event. If holders have overlapped, those are the holders when they
// last began to. Otherwise they are all clients that have done something, at the end of the run.
func (ce *Counterexample) involvedClients() (clients []trace.Node, event int) {
	t := ce.Run.Trace
	isAboutHolders := ce.Kind == TooManyHolders || ce.Kind == NeedsFencing || ce.Kind == LostUpdate
	if overlaps := t.Summary().Violations; isAboutHolders && len(overlaps) > 0 {
		last := overlaps[len(overlaps)-1]
		return last.Holders, last.Event
	}
	for _, name := range ce.Run.Plan.Processes {
		if n, ok := t.NodeNamed(name); ok {
			clients = append(clients, n)
		}
	}
	return clients, t.Len()
}

// lastAside returns the last aside of one of some kinds that a client has before an event, and whose line [Counterexample.sourceOf] can find.
func lastAside(t *trace.Trace, client trace.Node, event int, kinds ...recipelog.Kind) (recipelog.Aside, bool) {
	for _, a := range slices.Backward(t.Asides) {
		hasLine := a.Line > 0 || !a.InTask
		if trace.Node(a.Node) == client && a.Before <= event && hasLine && slices.Contains(kinds, a.Kind) {
			return a, true
		}
	}
	return recipelog.Aside{}, false
}

// sourceOf returns the line of a request or wait. An aside has none if the recipe has loaded the whole entry point from another
// file, but the trace has the position of each client's main task.
func (ce *Counterexample) sourceOf(a recipelog.Aside) cause.Source {
	if a.Line > 0 {
		return quote(ce.Run.Plan.Recipe, int(a.Line))
	}
	c := ce.Run.Trace.Cursor()
	c.Seek(min(a.Before+1, ce.Run.Trace.Len()))
	return quoteSource(ce.Run.Plan.Recipe, c.State().SourcePositions[a.Node])
}

// leftZnodes returns the creation of each znode that outlives the acquire which has created it, although its client does not hold
// the lock.
func (ce *Counterexample) leftZnodes() (lines []cause.ExecutedLine) {
	t := ce.Run.Trace
	end := t.Head()
	byPath := func(a, b trace.ZnodeKey) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Server, b.Server))
	}
	for _, key := range slices.SortedFunc(maps.Keys(end.Znodes), byPath) {
		z := end.Znodes[key]
		if z.Creator == trace.NoNode || !mayBlock(end, key.Path, z) {
			continue
		}
		if maker := end.Procs[z.Creator]; maker.IsHolder() || maker.Phase == trace.Releasing {
			continue
		}
		created := creationOf(t, key.Path)
		request, ok := lastAside(t, z.Creator, created, recipelog.Request)
		if ok && hasReturnedSince(t, z.Creator, created) {
			source := ce.sourceOf(request)
			lines = append(lines, cause.ExecutedLine{Client: t.Name(z.Creator), Did: cause.LeftZnode, Znode: story.ShortName(key.Path), Source: source})
		}
	}
	lines = slices.Compact(lines) // each server of an ensemble has a copy
	return lines[:min(len(lines), maxLeftZnodes)]
}

// mayBlock reports whether a znode can be a claim on the lock, unlike a directory or a counter, which is meant to stay.
func mayBlock(end *trace.State, path string, z trace.Znode) bool {
	isAwaited := slices.ContainsFunc(end.Procs, func(p trace.Proc) bool { return p.WaitOn == path })
	return z.Children == 0 && (z.Mode == trace.EphemeralZnode || zk.SequenceNumber(path) != "" || isAwaited)
}

// hasReturnedSince reports whether one of a client's calls has ended after an event.
func hasReturnedSince(t *trace.Trace, client trace.Node, event int) bool {
	return slices.ContainsFunc(t.Asides, func(a recipelog.Aside) bool {
		return trace.Node(a.Node) == client && a.Before > event && a.Kind == recipelog.Return && !a.InTask
	})
}
