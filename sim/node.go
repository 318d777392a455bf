package sim

import (
	"fmt"
	"time"

	"lockstep/trace"
)

// A Node is a deterministic state machine in a [World]. It must act only through the [Handle] passed to its methods.
type Node interface {
	// Start is called when the node starts, and again when it restarts after a crash. It must discard any state that a
	// crash would lose.
	Start(Handle)
	// Recv handles a message. A [Hangup] signals that the connection to the sender is closed.
	Recv(h Handle, from trace.Node, m Message)
	// Fire handles a timer that the node set.
	Fire(Handle, Timer)
}

// A Message is a value sent over a link. It must not be modified once sent, because the receiver gets the same value.
type Message interface {
	// Describe returns the message's contents, for a trace that keeps its events.
	Describe() trace.Msg
	// Tag returns the tag under which the message is counted. It is called for every message, so it should be cheap.
	Tag() trace.Tag
}

// A Timer identifies a timer that a node has set, and is passed back to the node when the timer fires. The node defines
// the meaning of both fields.
type Timer struct {
	Kind int32
	Arg  int64
}

// A Hangup is the last message on a connection. It signals that the peer has closed the connection or crashed. Conn is
// the connection number, which distinguishes an abandoned connection from its successor.
type Hangup struct{ Conn int }

// An Opener is a message that may open a connection. A connection attempt is lost on a partitioned link, and is refused
// immediately by a crashed node.
type Opener interface {
	Message
	// Opens reports whether the message opens a connection, and returns the sender's number for it.
	Opens() (conn int, ok bool)
}

// A Connection identifies a node's open or opening connection to a peer.
type Connection struct {
	Peer trace.Node
	Conn int
}

// Describe implements [Message].
func (Hangup) Describe() trace.Msg { return trace.Msg{Class: trace.Hangup} }

// Tag implements [Message].
func (Hangup) Tag() trace.Tag { return trace.Tag{Class: trace.Hangup} }

// A Handle lets a node act in its world: read the clock, send messages and set timers. It is
// valid only during the call to which it is passed.
type Handle struct {
	world *World
	node  trace.Node
}

// Node returns the node's ID.
func (p Handle) Node() trace.Node { return p.node }

// Now returns the virtual time.
func (p Handle) Now() trace.Time { return p.world.now }

// Clock returns the node's wall clock: the virtual time plus any injected clock jumps.
func (p Handle) Clock() trace.Time { return p.world.now + p.world.nodes[p.node].clockOffset }

// Trace returns the trace in which the node records its changes.
func (p Handle) Trace() *trace.Trace { return p.world.trace }

// Halt stops the simulation, because the node was set up in a way that cannot work. [World.Err] then returns the error.
func (p Handle) Halt(err error) {
	if p.world.err == nil {
		p.world.err = fmt.Errorf("%s: %w", p.Trace().Name(p.node), err)
	}
}

// Event records an event at this node and makes it the cause of subsequent events. It fills in At, Node and Cause.
func (p Handle) Event(e trace.Event) { p.world.cause = p.EventWithCause(p.world.cause, e) }

// EventWithCause records an event with an explicit cause and returns its number. Unlike [Handle.Event], it does not
// change the current cause.
func (p Handle) EventWithCause(cause int, e trace.Event) int {
	e.At, e.Node, e.Cause = p.world.now, p.node, cause
	return p.world.trace.Add(&e)
}

// Cause returns the number of the event that will be recorded as the cause of the next one. That is the event that
// began the current step, unless [Handle.Event] or [Handle.SetCause] has replaced it.
func (p Handle) Cause() int { return p.world.cause }

// SetCause makes the earlier event with the given number the cause of subsequent events.
func (p Handle) SetCause(event int) { p.world.cause = event }

// Send sends a message to another node and returns the number of the Send event.
func (p Handle) Send(to trace.Node, m Message) int { return p.world.send(p.node, to, m) }

// Hangup closes the connection to peer. Inbound messages in flight are lost. Outbound messages still arrive, followed
// by a [Hangup].
func (p Handle) Hangup(peer trace.Node, conn int) { p.world.hangup(p.node, Connection{peer, conn}) }

// After sets a timer that fires after d. A background timer, such as a heartbeat, does not keep a run from ending.
func (p Handle) After(d time.Duration, t Timer, background bool) {
	p.world.setTimer(p.node, p.world.now.Add(d), t, background)
}

// nodeState is the world's record of a node.
type nodeState struct {
	node              Node
	inbound, outbound int32  // numbers of messages on the agenda to and from the node
	incarnation       uint32 // incremented by each crash, which invalidates earlier timers
	health            trace.Health
	started           bool
	orderPending      bool // an order will be delivered when the node resumes
	clockOffset       trace.Time
	uniqueCount       int64  // number of strings returned by Runtime.Unique
	parkedItems       []item // messages and timers that became due during a pause
}
