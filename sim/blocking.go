package sim

import (
	"time"

	"lockstep/trace"
)

// A server may hold back a reply until something happens or a timeout passes. A client that repeats such a request is
// polling, although the timer runs on the server.

type blockRequest struct{ limit time.Duration }

// WillBlock announces a request that times out on the server. Like a pause, it keeps a run from settling too early.
func (r *Runtime) WillBlock(limit time.Duration) { r.Call(blockRequest{limit}) }

// Unblocked sets [Runtime.Again] after such a request.
func (r *Runtime) Unblocked(again bool) { r.current.again = again }

// Deliberate reports whether the current timer was fired by [World.Fire].
func (p Place) Deliberate() bool { return p.w.deliberate }

// Blocker is a server that times out the requests it holds back.
type Blocker interface {
	// BlockedClient returns the client whose request a timer ends, or NoNode.
	BlockedClient(Timer) trace.Node
	// Blocks reports whether it is holding back a request of the client.
	Blocks(client trace.Node) bool
}

// BlockTimers returns the pending timers with which servers will end a client's blocked requests.
func (w *World) BlockTimers(client trace.Node) (timers []Choice) {
	for _, it := range w.all() {
		if b, ok := w.nodes[it.node].node.(Blocker); ok && it.msg == nil && it.life == w.nodes[it.node].birth && b.BlockedClient(it.timer) == client {
			timers = append(timers, it.choice())
		}
	}
	return timers
}
