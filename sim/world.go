package sim

import (
	"context"
	"fmt"
	"time"

	"lockstep/internal/slab"
	"lockstep/trace"
)

// A World is a simulation: a set of nodes, the network between them, a virtual clock, and an agenda of pending messages
// and timers.
//
// Create a world with [New], add and start its nodes, and then call [World.Step] or [World.RunFor]. Events are recorded
// in its trace. Call [World.Close] when done. A World is not safe for concurrent use.
type World struct {
	now   trace.Time
	nodes []nodeState
	trace *trace.Trace
	err   error // error that stopped the simulation

	agenda          // pending messages and timers; agenda.go
	seq      uint64 // number of items ever put on the agenda, which breaks ties
	activity        // how many of them keep a run from ending; activity.go
	network         // link.go
	currentStep

	sources slab.Of[Source] // allocates the sources of all processes
	stats   loopStats       // loop_detection.go

	hasSeenPanic bool // a task has made a call while panicking; runtime_panic.go
}

// currentStep describes the step that a world is taking.
type currentStep struct {
	step       item // the message or timer that is being handled
	stepStart  int  // number of the step's first event
	cause      int  // number of the event that will be recorded as the next event's cause, or -1
	manualFire bool // the step was started by Fire
}

// Options configures a [World].
type Options struct {
	Seed    uint64        // seed for the jitter
	Latency time.Duration // one-way latency of a link, before jitter and injected delays
	Jitter  time.Duration // upper bound on the random delay added to each message
}

// New returns an empty world that records its events in t.
func New(t *trace.Trace, o Options) *World {
	return &World{trace: t, network: newNetwork(o), cause: -1}
}

// Add adds a node to the world and returns its ID, a [trace.Node]. Call [World.Start] to start it.
func (w *World) Add(name string, role trace.Role, n Node) trace.Node {
	w.nodes = append(w.nodes, nodeState{node: n})
	return w.trace.AddNode(name, role)
}

// Start starts a node that was added with [World.Add], and records the start in the trace.
func (w *World) Start(id trace.Node) {
	w.cause = w.trace.Add(&trace.Event{At: w.now, Kind: trace.Work, Node: id, Peer: trace.NoNode, Cause: -1, Work: trace.WorkInfo{Kind: trace.Starts}})
	w.nodes[id].started = true
	w.nodes[id].node.Start(Handle{w, id})
}

// Step delivers the message or fires the timer that is due first. Ties are broken by creation order. Step returns false
// if the agenda is empty or the simulation has failed; see [World.Err].
func (w *World) Step() bool {
	if w.err != nil || !w.pop(&w.step) { // agenda.go
		return false
	}
	w.perform(&w.step) // deliver.go
	return true
}

// RunFor takes all steps that are due within d, and advances the clock by d. It returns early with an error if ctx is
// done or the simulation fails, as it does when a program panics. A program that is still blocked is not an error.
func (w *World) RunFor(ctx context.Context, d time.Duration) error {
	end := w.now.Add(d)
	for steps := 0; ; steps++ {
		if due, ok := w.NextAt(); !ok || due > end {
			w.Advance(end)
			return w.errOrUnfinishedPanic()
		}
		if steps&0xfff == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		if !w.Step() {
			return w.err
		}
	}
}

// NextAt returns the time at which the next step is due, or false if the agenda is empty.
func (w *World) NextAt() (trace.Time, bool) {
	first := w.peek()
	if first == nil {
		return 0, false
	}
	return first.due, true
}

// Advance moves the clock forward to t. It panics if a step is due earlier.
func (w *World) Advance(t trace.Time) {
	if due, ok := w.NextAt(); ok && due < t {
		panic(fmt.Sprintf("sim: cannot advance to %v past a step due at %v", t, due))
	}
	w.now = max(w.now, t)
}

// Trace returns the trace in which the world records its events.
func (w *World) Trace() *trace.Trace { return w.trace }

// Now returns the virtual time.
func (w *World) Now() trace.Time { return w.now }

// Node returns the node with the given ID.
func (w *World) Node(id trace.Node) Node { return w.nodes[id].node }

// Handle returns a handle with which the code that runs the world can act on behalf of a node.
func (w *World) Handle(id trace.Node) Handle { return Handle{w, id} }

// Health returns a node's state: running, paused or crashed.
func (w *World) Health(id trace.Node) trace.Health { return w.nodes[id].health }

// Reachable reports whether peer is running and is not partitioned from node.
func (w *World) Reachable(node, peer trace.Node) bool {
	l := w.links[trace.NewLinkKey(node, peer)]
	return w.nodes[peer].health == trace.Alive && (l == nil || !l.state.Partitioned)
}

// Say adds a line of narration to the trace.
func (w *World) Say(text string) {
	w.trace.Add(&trace.Event{At: w.now, Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: text})
}

// Close stops the coroutines of all processes and clears the agenda. A closed world can still be inspected, but not
// stepped.
func (w *World) Close() {
	for i := range w.nodes {
		if p, ok := w.nodes[i].node.(*Proc); ok {
			p.close()
		}
	}
	w.agenda = agenda{}
}
