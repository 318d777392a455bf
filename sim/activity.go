package sim

import (
	"time"

	"lockstep/trace"
)

// activity counts the items on the agenda that keep a world from being quiet or idle.
type activity struct {
	inFlight       int // messages on the agenda, excluding heartbeats and routine retries
	clientInFlight int // subset of inFlight: client traffic, excluding connection setup and teardown
	peerInFlight   int // subset of inFlight: traffic between servers
	pendingTimers  int // timers that keep the run from ending
}

// Quiet reports whether no message is in flight and no server is executing a request. It ignores heartbeats, routine
// retries, and messages held by a partition or a paused node.
func (w *World) Quiet() bool { return w.inFlight == 0 && !w.working() }

// Idle returns how long there has been no activity other than heartbeats and routine retries. It returns 0 while a
// client's message is in flight or a foreground timer, such as a sleep, is pending.
func (w *World) Idle() time.Duration {
	if w.clientInFlight > 0 || w.pendingTimers > 0 {
		return 0
	}
	idle := w.now.Sub(w.trace.Summary().Active)
	if w.peerInFlight > 0 {
		// Messages between servers may belong to the last client request, so allow time for that request to complete.
		// The allowance is limited, because servers may exchange messages indefinitely about clients that have given
		// up.
		idle = max(0, idle-maxHops*w.maxLatency())
	}
	return idle
}

// maxHops is the length of the chain of messages between servers that a write normally causes: it is
// forwarded, proposed, acknowledged and committed.
const maxHops = 4

// maxLatency returns an upper bound on the one-way latency of any link, including jitter and injected delays.
func (w *World) maxLatency() time.Duration {
	delay := trace.Time(0)
	for _, l := range w.links {
		delay = max(delay, l.state.Delay)
	}
	return w.opts.Latency + w.opts.Jitter + time.Duration(delay)
}

// Drain takes steps for as long as a client's message is in flight, and returns the number of steps taken, which is at
// most limit. The world is neither quiet nor idle before any of these steps, so a driver need not check [World.Quiet]
// and [World.Idle] between them.
func (w *World) Drain(limit int) (steps int) {
	for steps < limit && w.clientInFlight > 0 && w.Step() {
		steps++
	}
	return steps
}
