package follow

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// A multi-lock's holders name resources, and no two may hold the same one. The trace's summary counts only permits.

// A resource is a part of a lock that one client at a time may hold.
type resource struct{ lock, name string }

// resourceOverlap returns the first two clients that hold the same resource at once, or nil.
func resourceOverlap(t *trace.Trace) []trace.Node {
	requested, held := make([][]resource, len(t.Nodes)), make([][]resource, len(t.Nodes))
	c := t.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		for _, change := range e.Changes {
			p, isProc := change.(*trace.ProcChange)
			if !isProc {
				continue
			}
			n := p.Node
			switch {
			case p.Acquires():
				if other := holderOfAny(c.State(), held, requested[n], n); other != trace.NoNode && p.New.IsHolder() {
					return []trace.Node{other, n}
				}
				held[n] = append(held[n], requested[n]...)
			case p.New.Holds == "":
				held[n] = nil
			}
			if e.Kind != trace.Phase {
				continue
			}
			switch p.New.Phase {
			case trace.Acquiring:
				requested[n] = resourcesOf(p.New.Part.Lock, e.Text)
			case trace.Releasing:
				released := resourcesOf(p.New.Part.Lock, e.Text)
				held[n] = slices.DeleteFunc(held[n], func(r resource) bool { return slices.Contains(released, r) })
			}
		}
	}
	return nil
}

// holderOfAny returns a client other than except that holds one of the wanted resources, or [trace.NoNode].
func holderOfAny(state *trace.State, held [][]resource, wanted []resource, except trace.Node) trace.Node {
	isWanted := func(r resource) bool { return slices.Contains(wanted, r) }
	for i, resources := range held {
		if n := trace.Node(i); n != except && slices.ContainsFunc(resources, isWanted) && state.Procs[n].IsHolder() {
			return n
		}
	}
	return trace.NoNode
}

// resourcesOf parses the text of an event that requests or releases a lock.
func resourcesOf(lock, text string) (all []resource) {
	for name := range strings.SplitSeq(text, ", ") {
		if name != "" {
			all = append(all, resource{lock, name})
		}
	}
	return all
}
