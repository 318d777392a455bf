package sim

import (
	"fmt"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// A FaultHandler is a node that implements service-specific faults, such as session expiry.
type FaultHandler interface {
	// Can returns an error if the fault cannot be injected now.
	Can(Handle, fault.Fault) error
	Inject(Handle, fault.Fault) error // applies a fault that Can has accepted
}

// A clockReader is a node whose visible state depends on its wall clock. ClockMoved is called after the clock jumps, so
// that the node can update the trace. The simulated program itself does not notice the jump.
type clockReader interface{ ClockMoved(Handle) }

// A statementKeeper is a server on which a waiting statement can outlive its connection. KeepStatement is called before
// a disconnect that names an operation.
type statementKeeper interface {
	KeepStatement(p Handle, client trace.Node)
}

// Can returns an error if the fault cannot be injected now. [World.Inject] makes the same check.
func (w *World) Can(f fault.Fault) error {
	_, _, err := w.resolveFault(f)
	return err
}

// resolveFault returns the node that a fault targets and, for a link fault, the nodes at the other end of the affected
// links. It returns an error if the fault cannot be injected now, for example if no [FaultHandler] accepts a session
// fault.
func (w *World) resolveFault(f fault.Fault) (node trace.Node, peers []trace.Node, err error) {
	node, ok := w.trace.NodeNamed(f.Node)
	if !ok {
		return node, nil, fmt.Errorf("%v: unknown client or server %q", f, f.Node)
	}
	if peers, err = w.peers(f, node); err != nil {
		return node, nil, err
	}
	n := &w.nodes[node]
	state := fault.State{Started: n.started, Crashed: n.health == trace.Crashed, Paused: n.health == trace.Paused}
	for _, peer := range peers {
		l := w.links[trace.NewLinkKey(node, peer)]
		state.AddLink(l != nil && l.state.Partitioned)
	}
	if err := f.Kind.Check(state); err != nil {
		return node, nil, fmt.Errorf("%v: %w", f, err)
	}
	return node, peers, f.Kind.Apply(func(op fault.Capability) (err error) {
		if op&fault.Sessions != 0 {
			_, _, err = w.sessionHandler(fault.Fault{Kind: op.Kind(), Node: f.Node}, node)
		}
		return err
	})
}

// Inject applies a fault, or a recovery such as a restart. If that is not possible now, it returns an error and leaves
// the world unchanged.
func (w *World) Inject(f fault.Fault) error {
	node, peers, err := w.resolveFault(f)
	if err != nil {
		return err
	}
	e := trace.Event{At: w.now, Kind: trace.Fault, Node: node, Peer: trace.NoNode, Cause: -1, Fault: f.Kind, By: f.By, Text: f.Operation}
	if len(peers) == 1 {
		e.Peer = peers[0]
	}
	w.cause = w.trace.Add(&e)
	return f.Kind.Apply(func(op fault.Capability) error { return w.performFault(op, f, node, peers) })
}

// performFault carries out op, which is one of the primitive operations that make up the fault f.
func (w *World) performFault(op fault.Capability, f fault.Fault, node trace.Node, peers []trace.Node) error {
	switch op {
	case fault.Kill:
		w.crash(node)
	case fault.Boot:
		w.restart(node)
	case fault.Suspend:
		w.nodes[node].health = trace.Paused
		w.traceLife(node)
	case fault.Continue:
		w.resume(node)
	case fault.ShiftClock:
		w.nodes[node].clockOffset += trace.Time(f.By)
		if n, ok := w.nodes[node].node.(clockReader); ok && w.nodes[node].health != trace.Crashed {
			n.ClockMoved(Handle{w, node})
		}
	case fault.Block:
		w.forEachLink(node, peers, w.cut)
	case fault.Unblock:
		w.forEachLink(node, peers, w.heal)
	case fault.SetLatency:
		w.forEachLink(node, peers, func(a, b trace.Node) {
			l := w.link(a, b)
			l.state.Delay = trace.Time(f.By)
			w.trace.SetLink(trace.NewLinkKey(a, b), l.state)
		})
	case fault.LoseRequest:
		w.forEachLink(node, peers, func(a, b trace.Node) { w.link(a, b).dropRequest = true })
	case fault.LoseReply:
		w.forEachLink(node, peers, func(a, b trace.Node) {
			l := w.link(a, b)
			l.dropReply, l.replyTo = true, f.Operation
		})
	case fault.Reset:
		w.forEachLink(node, peers, func(a, b trace.Node) {
			if server, ok := w.nodes[b].node.(statementKeeper); ok && f.Operation != "" {
				server.KeepStatement(Handle{w, b}, a)
			}
			if w.connection(a, b) != 0 {
				w.breakConnection(a, b)
			}
		})
	case fault.ExpireSession, fault.CloseSession:
		f.Kind = op.Kind()
		handler, at, err := w.sessionHandler(f, node)
		if err != nil {
			return err
		}
		return handler.Inject(at, f)
	}
	return nil
}

// forEachLink calls a function for each link between the given node and one of the peers. It also clears w.fifo, so
// that all later messages are subject to link faults.
func (w *World) forEachLink(node trace.Node, peers []trace.Node, do func(a, b trace.Node)) {
	w.fifo = false
	for _, peer := range peers {
		do(node, peer)
	}
}

// peers returns the nodes at the other end of the links that a fault affects. These are the peer named in the fault or,
// if none is named, all servers other than the target. It returns nil for a fault that does not act on links.
func (w *World) peers(f fault.Fault, node trace.Node) ([]trace.Node, error) {
	if !f.Kind.OnLink() {
		return nil, nil
	}
	if f.Peer != "" {
		peer, ok := w.trace.NodeNamed(f.Peer)
		if !ok || peer == node {
			return nil, fmt.Errorf("%v: the peer %q must be another client or server", f, f.Peer)
		}
		return []trace.Node{peer}, nil
	}
	var peers []trace.Node
	for i, info := range w.trace.Nodes {
		if trace.Node(i) != node && info.Role == trace.Server {
			peers = append(peers, trace.Node(i))
		}
	}
	if len(peers) == 0 {
		return nil, fmt.Errorf("%v: it has no link to another server", f)
	}
	return peers, nil
}

// sessionHandler returns the node that implements a session fault. [fault.Close] is handled by the target itself, which
// must be running, and [fault.Expire] by the first running server that accepts it.
func (w *World) sessionHandler(f fault.Fault, node trace.Node) (FaultHandler, Handle, error) {
	byServer := f.Kind == fault.Expire
	if !byServer && w.nodes[node].health != trace.Alive {
		return nil, Handle{}, fmt.Errorf("%v: it is not running", f)
	}
	err := fmt.Errorf("%v: no running server supports this fault", f)
	for i, info := range w.trace.Nodes {
		at := Handle{w, trace.Node(i)}
		handler, ok := w.nodes[i].node.(FaultHandler)
		eligible := trace.Node(i) == node
		if byServer {
			eligible = info.Role == trace.Server && w.nodes[i].health == trace.Alive
		}
		if !ok || !eligible {
			continue
		}
		if err = handler.Can(at, f); err == nil {
			return handler, at, nil
		}
	}
	return nil, Handle{}, err
}

// A connLister is a node that can list its connections.
type connLister interface{ Connections() []Connection }

// crash stops a node abruptly. Its operating system still closes its connections, so each peer receives the messages
// already sent and then a [Hangup].
func (w *World) crash(node trace.Node) {
	n := &w.nodes[node]
	n.health = trace.Crashed
	n.orderPending = false
	n.incarnation++
	for _, it := range n.parkedItems {
		if it.msg != nil {
			w.recordLoss(&it)
			w.refuse(&it)
		}
	}
	n.parkedItems = nil
	if p, ok := n.node.(*Proc); ok {
		p.close()
	}
	w.traceLife(node)
	if c, ok := n.node.(connLister); ok {
		for _, c := range c.Connections() {
			w.hangup(node, c)
		}
	}
}

func (w *World) restart(node trace.Node) {
	n := &w.nodes[node]
	n.health = trace.Alive
	// Reset the node's state in the trace, including any lock that it believed it held. Keep only LatestHold, which
	// depends on the node's job and so survives a restart.
	w.trace.SetProc(node, trace.Proc{LatestHold: w.trace.Head().Procs[node].LatestHold})
	w.trace.SetServerRole(node, trace.ServerRole{})
	n.node.Start(Handle{w, node})
}

// resume ends a node's pause and reschedules the items that were parked during it. They keep their due times, and so
// run before anything that is due later.
func (w *World) resume(node trace.Node) {
	n := &w.nodes[node]
	n.health = trace.Alive
	n.orderPending = false
	w.traceLife(node)
	parked := n.parkedItems
	n.parkedItems = nil
	for _, it := range parked {
		w.schedule(&it)
	}
}

// traceLife records in the trace whether a node is running, paused or crashed.
func (w *World) traceLife(node trace.Node) {
	p := w.trace.Head().Procs[node]
	if p.Health = w.nodes[node].health; p.Health == trace.Crashed {
		p.Waiting, p.WaitOn = false, ""
	}
	w.trace.SetProc(node, p)
}
