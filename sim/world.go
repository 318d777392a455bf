package sim

import (
	"context"
	"fmt"
	"time"

	"lockstep/sim/slab"
	"lockstep/trace"
)

// Options describe a world.
type Options struct {
	Seed    uint64
	Latency time.Duration // of every link, each way
	Jitter  time.Duration // up to so much is added to a message's latency, from the seed
	// Histories are what clones of processes are made from. Without them a run is faster and
	// takes less memory, and its world cannot be cloned.
	Histories bool
}

// World is everything that happens, and all that could happen next.
type World struct {
	opts  Options
	now   trace.Time
	seq   uint64
	rand  Rand
	trace *trace.Trace
	nodes []place
	agenda
	links    map[trace.LinkKey]*link
	closing  map[direction]int // hangups under way
	plain    bool              // no link was ever troubled and latencies are equal: order needs no care
	cause    int
	began    int  // the number of the first event of the present step
	step     item // that is being taken
	inFlight int  // messages under way, heartbeats aside
	busy     int  // those of them that are of clients and about more than a connection
	amongst  int  // those of them that are between servers
	pending  int  // timers that keep the run from ending
	sources  slab.Of[Source]
	tally    tally // of what processes ask for: see endless.go
	broken   error // why it goes on no more

	deliberate bool // the present step comes from Fire
}

// direction is from one node to another.
type direction struct{ from, to trace.Node }

// place is what the world keeps of a node.
type place struct {
	node    Node
	in, out int32  // messages under way to it, and from it
	birth   uint32 // incarnation: timers of a former one do not fire
	life    trace.Life
	started bool
	ordered bool // an order is waiting for it to be resumed
	clock   trace.Time
	marks   int64  // unique texts that it was given: see Runtime.Unique
	parked  []item // what came while it was paused
}

// New makes an empty world that writes to a trace.
func New(t *trace.Trace, o Options) *World {
	return &World{opts: o, rand: NewRand(o.Seed), trace: t, links: map[trace.LinkKey]*link{}, closing: map[direction]int{},
		plain: o.Jitter == 0, cause: -1}
}

// Trace is what has happened.
func (w *World) Trace() *trace.Trace { return w.trace }

// Now is the virtual time.
func (w *World) Now() trace.Time { return w.now }

// Add puts a node into the world. It does nothing until it is started.
func (w *World) Add(name string, role trace.Role, n Node) trace.Node {
	w.nodes = append(w.nodes, place{node: n})
	return w.trace.AddNode(name, role)
}

// Start lets a node begin.
func (w *World) Start(id trace.Node) {
	w.cause = w.trace.Add(&trace.Event{At: w.now, Kind: trace.Work, Node: id, Peer: trace.NoNode, Cause: -1, Work: trace.Deed{What: trace.Starts}})
	w.nodes[id].started = true
	w.nodes[id].node.Start(Place{w, id})
}

// Node gives what stands at a place.
func (w *World) Node(id trace.Node) Node { return w.nodes[id].node }

// Place lets a driver act as a node.
func (w *World) Place(id trace.Node) Place { return Place{w, id} }

// Life says whether a node runs.
func (w *World) Life(id trace.Node) trace.Life { return w.nodes[id].life }

// Quiet reports whether no message is under way, heartbeats aside: whatever has changed,
// everybody who wants to know has been told.
func (w *World) Quiet() bool { return w.inFlight == 0 && !w.working() }

// Idle is how long nothing but heartbeats has happened. While a process sleeps, or a
// script's timer is set, something is still to come, and it is 0.
func (w *World) Idle() time.Duration {
	if w.busy > 0 || w.pending > 0 {
		return 0
	}
	idle := w.now.Sub(w.trace.Summary().Active)
	if w.amongst > 0 {
		// They may be about what a client has asked for, which is the last that has happened. Or servers
		// may go on for ever about clients that have given up.
		idle = max(0, idle-mostHops*w.slowest())
	}
	return idle
}

// mostHops is how many messages servers exchange one after the other to answer a client, at most: a
// write is forwarded, proposed, acknowledged and committed.
const mostHops = 4

// slowest is how long a message takes on the slowest link.
func (w *World) slowest() time.Duration {
	delay := trace.Time(0)
	for _, l := range w.links {
		delay = max(delay, l.state.Delay)
	}
	return w.opts.Latency + w.opts.Jitter + time.Duration(delay)
}

// NextAt is when the next step is due; false when nothing will ever happen again.
func (w *World) NextAt() (trace.Time, bool) {
	first := w.peek()
	if first == nil {
		return 0, false
	}
	return first.due, true
}

// Step takes the step that is due first, of those due at once the one that was made first.
// It reports false when there is none, or when the world is broken: see [World.Broken].
func (w *World) Step() bool {
	if w.broken != nil || !w.pop(&w.step) {
		return false
	}
	w.perform(&w.step)
	return true
}

// Drain takes at most limit steps while a client's message is in flight, and returns their number.
// Before each of these steps, the world is neither quiet nor idle.
func (w *World) Drain(limit int) (steps int) {
	for steps < limit && w.busy > 0 && w.Step() {
		steps++
	}
	return steps
}

// Advance moves the time on where nothing happens. It must not pass over a step.
func (w *World) Advance(to trace.Time) {
	if at, ok := w.NextAt(); ok && at < to {
		panic(fmt.Sprintf("sim: cannot advance to %v past a step due at %v", to, at))
	}
	w.now = max(w.now, to)
}

// RunFor takes the steps that are due within d, and moves the time on by d.
func (w *World) RunFor(ctx context.Context, d time.Duration) error {
	end := w.now.Add(d)
	for steps := 0; ; steps++ {
		if at, ok := w.NextAt(); !ok || at > end {
			w.Advance(end)
			return w.broken
		}
		if steps&0xfff == 0 && ctx.Err() != nil {
			return ctx.Err()
		}
		if !w.Step() {
			return w.broken
		}
	}
}

// CanOrder says why a process cannot be given an order now, nil if it can.
func (w *World) CanOrder(id trace.Node) error {
	at := &w.nodes[id]
	switch _, ok := at.node.(*Proc); {
	case !ok || !at.started:
		return fmt.Errorf("%s has not been started", w.trace.Name(id))
	case at.life == trace.Crashed:
		return fmt.Errorf("%s has crashed", w.trace.Name(id))
	}
	return nil
}

// Order gives a process an order: a driver's way to let it go on. Who is paused gets it when it
// is resumed.
func (w *World) Order(id trace.Node, name string) error {
	if err := w.CanOrder(id); err != nil {
		return err
	}
	w.began = w.trace.Len()
	if at := &w.nodes[id]; at.life == trace.Paused {
		at.ordered = true
		w.setTimer(id, w.now, Timer{timerWake, int64(orderID(name))}, false)
	} else {
		at.node.(*Proc).giveOrder(Place{w, id}, name)
	}
	return nil
}

// Ordered reports whether an order waits for a process to be resumed.
func (w *World) Ordered(id trace.Node) bool { return w.nodes[id].ordered }

// Reachable reports whether a message from one node would arrive at another now.
func (w *World) Reachable(from, to trace.Node) bool {
	l := w.links[trace.NewLinkKey(from, to)]
	return w.nodes[to].life == trace.Alive && (l == nil || !l.state.Cut)
}

// Say puts a line of a narrator into the trace.
func (w *World) Say(text string) {
	w.trace.Add(&trace.Event{At: w.now, Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: text})
}

// Close ends every process's coroutine. A closed world can still be looked at, not stepped.
func (w *World) Close() {
	for i := range w.nodes {
		if p, ok := w.nodes[i].node.(*Proc); ok {
			p.close()
		}
	}
	w.agenda = agenda{}
}
