package sim

import (
	"time"

	"lockstep/trace"
)

// A blockRequest tells the simulator that the server may delay its reply to the task's next request. The limit field is
// the longest possible delay. The wait is recorded as a pause before a retry, because a client that repeats such a
// request is polling, even though the timer runs on the server.

type blockRequest struct{ limit time.Duration }

// WillBlock declares that the server may delay its reply to the task's next request, by at most the given limit. The
// wait counts as a pause before a retry, so that a driver can let it finish; see [World.RetryPending].
func (r *Runtime) WillBlock(limit time.Duration) { r.Call(blockRequest{limit}) }

// Unblocked records that a request announced by [Runtime.WillBlock] has returned, and whether the task is about to
// retry it. The value of again becomes the result of [Runtime.Again]. If it is false, the wait no longer counts as a
// pending retry.
func (r *Runtime) Unblocked(again bool) {
	r.current.isRetry = again
	if !again {
		r.WillBlock(0) // clear the announced timeout
	}
}

// ListenForReply is like [Runtime.Listen], but listens for a reply that the server has deferred. The trace shows the
// process as waiting for the named resource. If the task is retrying (see [Runtime.Again]), the wait counts as polling
// instead.
func (r *Runtime) ListenForReply(from trace.Node, topic, resource string) *Source {
	s := r.NewSource(Token, resource)
	if r.Again() {
		s.id, s.isPath = s.id|pauseBit, false
	}
	r.Call(listenRequest{from, subscription{topic, s.id}})
	return s
}

// A worker is a server that takes several steps to execute a request.
type worker interface {
	// Working reports whether the server is partway through a request, other than a routine retry.
	Working() bool
}

// working reports whether a running server is in the middle of a request other than a routine retry.
func (w *World) working() bool {
	for i := len(w.nodes) - 1; i >= 0 && w.trace.Nodes[i].Serves(); i-- {
		if s, ok := w.nodes[i].node.(worker); ok && w.nodes[i].health == trace.Alive && s.Working() {
			return true
		}
	}
	return false
}

// FiredManually reports whether the current step is a timer fired by [World.Fire].
func (p Handle) FiredManually() bool { return p.world.manualFire }

// A Blocker is a server that can delay its reply to a request, and that ends such a wait with a timeout.
type Blocker interface {
	// BlockedClient returns the client whose request the timer would time out, or [trace.NoNode].
	BlockedClient(Timer) trace.Node
	// Blocks reports whether the server is delaying its reply to a request from the client.
	Blocks(client trace.Node) bool
}

// BlockTimers returns the pending server timers that will time out the client's blocked requests.
func (w *World) BlockTimers(client trace.Node) (timers []Choice) {
	for _, it := range w.all() {
		if b, ok := w.nodes[it.node].node.(Blocker); ok && it.msg == nil && it.incarnation == w.nodes[it.node].incarnation && b.BlockedClient(it.timer) == client {
			timers = append(timers, it.choice())
		}
	}
	return timers
}
