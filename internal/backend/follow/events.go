package follow

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/realverdict"
	"lockstep/trace"
)

// An eventComparer compares the events of a mirrored run with those of the simulated run that it repeats.
type eventComparer struct {
	simulated *trace.Trace
	cursor    *trace.Cursor // of simulated
	compared  int           // number of events that are the same
	// A lock may build a name from a session ID or a zxid, so the runs can have different names for one znode.
	realNames, simulatedNames map[string]string
	// suspects holds the latest reply to each client that may differ from the simulated one, and so would explain a later difference.
	suspects map[trace.Node]realverdict.Difference
	found    *realverdict.Difference
}

// batchSize is the number of events that are compared at once. Reading the end of a trace costs as much for one event as for that many.
const batchSize = 64

func newEventComparer(simulated *trace.Trace) *eventComparer {
	return &eventComparer{
		simulated:      simulated,
		cursor:         simulated.Cursor(),
		realNames:      map[string]string{},
		simulatedNames: map[string]string{},
		suspects:       map[trace.Node]realverdict.Difference{},
	}
}

// matchesSoFar reports whether no difference has been found. It compares events in batches, so it may notice one late.
func (c *eventComparer) matchesSoFar(mirrored *trace.Trace) bool {
	if mirrored.Len() >= c.compared+batchSize {
		c.firstDifference(mirrored, mirrored.Len(), false)
	}
	return c.found == nil
}

// firstDifference returns the first difference among a number of events, or nil. If the run is complete, missing events count too.
func (c *eventComparer) firstDifference(mirrored *trace.Trace, events int, isComplete bool) *realverdict.Difference {
	cursor := mirrored.Cursor()
	for c.found == nil && c.compared < events {
		real := new(cursor.At(c.compared))
		if c.compared == c.simulated.Len() {
			c.recordDifference(nil, real)
		} else if simulated := new(c.cursor.At(c.compared)); c.match(simulated, real) {
			c.compared++
		} else {
			c.recordDifference(simulated, real)
		}
	}
	if c.found == nil && isComplete && c.compared < c.simulated.Len() {
		c.recordDifference(new(c.cursor.At(c.compared)), nil)
	}
	return c.found
}

// match reports whether two events are the same, apart from the values that a real server chooses.
func (c *eventComparer) match(simulated, real *trace.Event) bool {
	if shapeOf(simulated) != shapeOf(real) || !c.matchName(simulated.Msg.Path, real.Msg.Path) {
		return false
	}
	if simulated.Kind == trace.Work && simulated.Work.Kind == trace.SetUp {
		for z := range trace.ChangesOf[*trace.ZnodeChange](simulated.Changes) {
			c.matchName(z.Key.Path, z.Key.Path)
		}
	}
	if simulated.Kind != trace.Recv || simulated.Msg.Class != trace.Reply {
		return true
	}
	switch {
	case readsRoot(&real.Msg):
		c.suspects[real.Node] = realverdict.Difference{Kind: realverdict.Chroot, Subject: real.Msg.Path}
	case simulated.Msg.Op == trace.GetChildren && isReordered(&simulated.Msg, &real.Msg):
		c.suspects[real.Node] = realverdict.Difference{Kind: realverdict.ChildOrder, Subject: real.Msg.Path}
	}
	return simulated.Msg.Op != trace.Create || c.matchName(simulated.Msg.Text, real.Msg.Text)
}

// matchName reports whether two paths stand for the same znode. Two paths that are both new do.
func (c *eventComparer) matchName(simulated, real string) bool {
	knownReal, isSimulatedKnown := c.realNames[simulated]
	_, isRealKnown := c.simulatedNames[real]
	if isSimulatedKnown || isRealKnown {
		return isSimulatedKnown && knownReal == real
	}
	c.realNames[simulated], c.simulatedNames[real] = real, simulated
	return true
}

// readsRoot reports whether a reply lists or counts the children of "/", of which a chroot lacks one; see systemZnode.
func readsRoot(reply *trace.Msg) bool {
	return reply.Path == "/" && slices.Contains([]trace.Op{trace.GetChildren, trace.Exists, trace.Get}, reply.Op)
}

// isReordered reports whether two listings show the same names in different orders, as far as the trace stores them.
func isReordered(simulated, real *trace.Msg) bool {
	a, b := simulated.Children(), real.Children()
	return !slices.Equal(a, b) && slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// A shape holds the parts of an event that cannot depend on session IDs or zxids, unless a client has acted differently.
type shape struct {
	at         trace.Time
	kind       trace.EventKind
	node, peer trace.Node
	class      trace.Class
	op         trace.Op
	mode       trace.ZnodeMode
	watch      bool
	failed     bool
	phase      trace.ProcPhase
}

func shapeOf(e *trace.Event) shape {
	s := shape{at: e.At, kind: e.Kind, node: e.Node, peer: e.Peer, class: e.Msg.Class, op: e.Msg.Op, mode: e.Msg.Mode,
		watch: e.Msg.Watch, failed: e.Msg.Err != ""}
	if change, ok := fact.LastProcChange(e); ok && e.Kind == trace.Phase {
		s.phase = change.New.Phase
	}
	return s
}

// recordDifference records the first pair of events that differ. One of them is nil if its run has ended.
func (c *eventComparer) recordDifference(simulated, real *trace.Event) {
	client := trace.NoNode
	for _, e := range []*trace.Event{simulated, real} {
		switch {
		case e == nil || e.Node == trace.NoNode:
		case c.simulated.Nodes[e.Node].Role == trace.Process:
			if _, isSuspect := c.suspects[client]; !isSuspect {
				client = e.Node
			}
		case client == trace.NoNode:
			client = e.Peer
		}
	}
	c.found = &realverdict.Difference{Kind: realverdict.Behavior, Event: c.compared, Client: c.simulated.Name(client),
		Simulated: describeAction(simulated, client), Real: describeAction(real, client)}
	if cause, isSuspect := c.suspects[client]; isSuspect {
		c.found.Kind, c.found.Subject = cause.Kind, cause.Subject
	}
}

// describeAction returns what a client does in an event, or "" if the event is not about that client.
func describeAction(e *trace.Event, client trace.Node) string {
	switch {
	case e == nil || e.Node != client && e.Peer != client:
		return ""
	case e.Kind == trace.Phase:
		return shapeOf(e).phase.String()
	case e.Msg.Op != trace.NoOp:
		return strings.Join(strings.Fields(e.Msg.Op.String()+" "+e.Msg.Path+" "+e.Msg.Err), " ")
	case e.Kind == trace.Send:
		return e.Msg.Class.String()
	}
	return e.Kind.String()
}
