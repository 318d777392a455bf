// Package netfault injects partitions, delays and drops into real connections.
//
// A [Link] holds the faults between two nodes, and a [Queue] holds the messages in flight in one direction of a
// connection. The caller synchronizes both, so that it can record a delivery in the same critical section. [Relay]
// combines them for byte streams that need no recording.
package netfault

import (
	"time"

	"lockstep/trace/fault"
)

// Link is the state of the network between two nodes. The zero value is a healthy link.
type Link struct {
	Cut   bool          // messages are held until the link heals, as with TCP retransmission
	Delay time.Duration // latency added in each direction

	dropRequest, dropReply bool
	replyTo                string // limits dropReply to one operation, unless it is ""
}

// Apply performs an operation on the link. It ignores operations that do not concern links. The delay is used only for
// fault.SetLatency.
func (l *Link) Apply(op fault.Capability, delay time.Duration) {
	switch op {
	case fault.Block, fault.Unblock:
		l.Cut = op == fault.Block
	case fault.SetLatency:
		l.Delay = delay
	case fault.LoseRequest:
		l.dropRequest = true
	case fault.LoseReply:
		l.dropReply, l.replyTo = true, ""
	}
}

// LimitDrop limits a pending fault.DropReply to the reply to an operation. It has no effect for "".
func (l *Link) LimitDrop(operation string) {
	if operation != "" {
		l.replyTo = operation
	}
}

// Spares reports whether a pending fault.DropReply waits for the reply to another operation.
func (l *Link) Spares(operation string) bool { return l.replyTo != "" && l.replyTo != operation }

// TakeDrop reports whether a fault of the given kind is pending, and clears that fault. The kind must be
// fault.DropRequest or fault.DropReply.
func (l *Link) TakeDrop(kind fault.Kind) (pending bool) {
	if kind == fault.DropRequest {
		pending, l.dropRequest = l.dropRequest, false
	} else {
		pending, l.dropReply = l.dropReply, false
	}
	return pending
}
