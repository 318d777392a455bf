package realredis

import (
	"math/rand/v2"
	"slices"
	"time"

	"lockstep/internal/realio/live"
	"lockstep/internal/realio/netfault"
	"lockstep/trace"
)

// network delivers messages between nodes in the order in which they are due.
type network struct {
	rt              *live.World
	latency, jitter time.Duration
	rand            *rand.Rand
	active          []*pipe // every non-empty pipe, and possibly some empty ones
	signal          chan struct{}

	releaseTime  time.Time     // time at which a fault was last cleared, releasing any held messages
	deliveryTime time.Time     // due time of the message being delivered, or zero
	maxLateness  time.Duration // longest time from a message's due time to the end of its delivery
}

// pipe is one direction of a connection. A pipe from a node to itself serves as a timer.
type pipe struct {
	net      *network
	from, to *live.Node
	delay    time.Duration // added to the link's delay
	closed   bool          // the receiver has closed, so messages are lost on arrival
	queue    netfault.Queue[packet]
}

type packet struct {
	msg       *trace.Msg // nil if the packet is not recorded
	sendEvent int
	deliver   func(event int)
	onLost    func() // called if the packet is lost on arrival; may be nil
}

func newNetwork(rt *live.World, seed uint64) *network {
	return &network{rt: rt, rand: rand.New(rand.NewPCG(seed, 0)), signal: make(chan struct{}, 1)}
}

// wake signals the delivery loop in run to check for due messages and server output. It does not need the mutex.
func (n *network) wake() {
	select {
	case n.signal <- struct{}{}:
	default:
	}
}

// run delivers messages until the world closes, and calls poll between batches.
func (n *network) run(poll func()) {
	for n.rt.Ctx.Err() == nil {
		var alarm <-chan time.Time
		n.rt.Mu.Lock()
		if !n.rt.Closing {
			poll()
			for range len(n.active) { // limit the batch, so that clients and the script can acquire the mutex
				if !n.deliverNext() {
					break
				}
			}
		}
		if p, due := n.next(); p != nil {
			alarm = time.After(time.Until(due))
		}
		n.rt.Mu.Unlock()
		select {
		case <-alarm:
		case <-n.signal:
		case <-n.rt.Ctx.Done():
		}
	}
}

// next returns the pipe whose message is due first, and the due time. It returns a nil pipe if all pipes are empty or
// held by faults.
func (n *network) next() (first *pipe, at time.Time) {
	n.active = slices.DeleteFunc(n.active, func(p *pipe) bool { return len(p.queue) == 0 })
	for _, p := range n.active {
		if due := p.due(); !due.IsZero() && (first == nil || due.Before(at)) {
			first, at = p, due
		}
	}
	return first, at
}

// deliverNext delivers one message, and reports false if none is due.
func (n *network) deliverNext() bool {
	p, due := n.next()
	if p == nil || due.After(time.Now()) {
		return false
	}
	n.deliveryTime = due
	if n.releaseTime.After(due) {
		n.deliveryTime = n.releaseTime
	}
	if p.to.Process != nil {
		p.to.Process.FireOverdue(due)
	}
	if pkt := p.queue.Pop(); !p.closed && p.to.Life != trace.Crashed {
		pkt.deliver(p.record(trace.Recv, pkt))
	} else {
		p.record(trace.Lost, pkt)
		if pkt.onLost != nil {
			pkt.onLost()
		}
	}
	n.maxLateness, n.deliveryTime = max(n.maxLateness, time.Since(n.deliveryTime)), time.Time{}
	return true
}

// inFlight reports whether any message in flight satisfies match. It ignores packets that are not recorded in the
// trace, and those that a fault is holding back.
func (n *network) inFlight(match func(*trace.Msg) bool) bool {
	return slices.ContainsFunc(n.active, func(p *pipe) bool {
		return !p.due().IsZero() && slices.ContainsFunc(p.queue, func(pkt netfault.Packet[packet]) bool {
			return pkt.Value.msg != nil && match(pkt.Value.msg)
		})
	})
}

// send queues a packet and, if it has a message, records it in the trace.
func (p *pipe) send(cause int, pkt packet) {
	n, link := p.net, *p.from.Link(p.to)
	if pkt.msg != nil {
		pkt.sendEvent = n.rt.Message(trace.Send, p.from.ID, p.to.ID, cause, *pkt.msg)
	}
	link.Delay += p.delay
	if p.from != p.to {
		link.Delay += n.latency + time.Duration(n.rand.Int64N(int64(n.jitter)+1))
	}
	if !n.deliveryTime.IsZero() {
		// Time spent on scheduling and on observing the server must not make a request time out.
		link.Delay -= time.Since(n.deliveryTime)
	}
	p.queue.Push(link, pkt)
	if !slices.Contains(n.active, p) {
		n.active = append(n.active, p)
	}
	n.wake()
}

// due returns when the next packet arrives, or the zero time if there is none or a fault holds it.
func (p *pipe) due() time.Time {
	if p.to.Life == trace.Paused {
		return time.Time{}
	}
	return p.queue.Due(*p.from.Link(p.to))
}

// isImmediate reports whether the pipe is empty and a packet sent now would arrive within a millisecond.
func (p *pipe) isImmediate() bool {
	link := p.from.Link(p.to)
	return len(p.queue) == 0 && !p.closed && p.to.Life == trace.Alive && !link.Cut && link.Delay+p.net.latency+p.net.jitter <= time.Millisecond
}

// discard drops all packets in flight and records their messages as lost.
func (p *pipe) discard() {
	for len(p.queue) > 0 {
		p.record(trace.Lost, p.queue.Pop())
	}
}

func (p *pipe) record(kind trace.EventKind, pkt packet) int {
	if pkt.msg == nil {
		return -1
	}
	return p.net.rt.Message(kind, p.to.ID, p.from.ID, pkt.sendEvent, *pkt.msg)
}
