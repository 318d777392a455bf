package live

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Check returns an error if the backend can never inject the fault.
func (d Driver) Check(f fault.Fault) error {
	if name := d.Trace().Name(d.world.resource); name != "" && (f.Node == name || f.Peer == name) {
		return errors.New("faults of the protected resource can only be simulated")
	}
	f = d.world.clientFirst(f)
	if f.Kind.OnLink() && f.Peer != "" && d.world.Server(f.Peer) == nil {
		return fmt.Errorf("a client has no link to %q; expected a server: %s", f.Peer, joinNames(d.world.Servers))
	}
	switch err := d.world.service.Check(f); {
	case err != nil:
		return err
	case f.Kind.OnLink() && len(d.world.peers(f)) == 0:
		return errors.New("it has no link to another server")
	case f.Kind.Needs(fault.SetLatency) && f.By < 0:
		return errors.New("the delay must not be negative")
	}
	return nil
}

// Inject injects or clears a fault now.
func (d Driver) Inject(f fault.Fault) error {
	err := d.Check(f)
	if err == nil {
		start := time.Now()
		d.world.Mu.Lock() // the fault must precede its effects in the trace
		err = d.world.inject(d.world.clientFirst(f))
		d.world.recordInjection(f, time.Since(start))
		d.world.Mu.Unlock()
		d.world.Flush()
	}
	if err != nil {
		return fmt.Errorf("%v: %w", f, err)
	}
	return nil
}

// A deferredFault waits for an event.
type deferredFault struct {
	fault.Fault
	isDue func(*trace.Event) bool
}

// InjectBefore injects a fault just before the first event for which isDue is true, unless cancel has been called. A script
// cannot do that itself, because the clients keep running while it reads the trace. isDue is called from any goroutine, but
// never concurrently.
func (d Driver) InjectBefore(f fault.Fault, isDue func(*trace.Event) bool) (cancel func()) {
	set := func(deferred *deferredFault) {
		d.world.Mu.Lock()
		defer d.world.Mu.Unlock()
		d.world.deferred = deferred
	}
	set(&deferredFault{f, isDue})
	return func() { set(nil) }
}

// injectDeferred injects the deferred fault if it waits for e.
func (w *World) injectDeferred(e *trace.Event) {
	deferred := w.deferred
	if deferred == nil || !deferred.isDue(e) {
		return
	}
	w.deferred = nil
	if err := w.inject(deferred.Fault); err != nil {
		w.Halt(fmt.Errorf("%v: %w", deferred.Fault, err))
	}
}

// clientFirst returns f with its endpoints swapped if it is a link fault that names a server first and a client second.
// Otherwise it returns f unchanged.
func (w *World) clientFirst(f fault.Fault) fault.Fault {
	if f.Kind.OnLink() && f.Peer != "" && w.Server(f.Node) != nil && w.Server(f.Peer) == nil {
		f.Node, f.Peer = f.Peer, f.Node
	}
	return f
}

// peers returns the servers at the far ends of the links that f affects. The result is empty unless f is a link fault.
func (w *World) peers(f fault.Fault) []*Node {
	return slices.DeleteFunc(slices.Clone(w.Servers), func(s *Node) bool {
		return !f.Kind.OnLink() || s.Name == f.Node || f.Peer != "" && s.Name != f.Peer
	})
}

func (w *World) inject(f fault.Fault) (err error) {
	n, peers := w.Server(f.Node), w.peers(f)
	if n == nil {
		if n, err = w.client(f.Node); err != nil {
			return err
		}
	}
	state := fault.State{Started: n.IsServer || n.Process != nil, Crashed: n.Life == trace.Crashed, Paused: n.Life == trace.Paused}
	for _, peer := range peers {
		state.AddLink(n.Link(peer).Cut)
	}
	if err := cmp.Or(f.Kind.Check(state), w.service.CheckState(f.Kind, n)); err != nil {
		return err
	}
	e := trace.Event{Kind: trace.Fault, Node: n.ID, Peer: trace.NoNode, Cause: -1, Fault: f.Kind, By: f.By, Text: f.Operation}
	if len(peers) == 1 {
		e.Peer = peers[0].ID
	}
	n.LastFault = w.Add(e)
	return f.Kind.Apply(func(op fault.Capability) error { return w.perform(op, f, n, peers) })
}

// perform carries out one operation of a fault on the node, its links and the service.
func (w *World) perform(op fault.Capability, f fault.Fault, n *Node, peers []*Node) (err error) {
	if err := n.perform(op, f.By); err != nil {
		return err
	}
	var before []netfault.Link
	for _, peer := range peers {
		l := *n.Link(peer)
		before = append(before, l)
		l.Apply(op, f.By)
		l.LimitDrop(f.Operation)
		n.setLink(peer, l)
	}
	if err = w.service.Apply(op, f.By, n, peers); err != nil {
		for i, peer := range peers {
			n.setLink(peer, before[i])
		}
	}
	for _, other := range slices.Concat(w.Clients, w.Servers) {
		other.Cond.Broadcast()
	}
	return err
}

// perform carries out the part of an operation that affects the node itself.
func (n *Node) perform(op fault.Capability, by time.Duration) error {
	switch op {
	case fault.Kill:
		n.setLife(trace.Crashed)
		if !n.IsServer {
			n.Process.kill()
		}
	case fault.Boot:
		n.UpdateState(func(s *trace.Proc) { *s = trace.Proc{Health: trace.Crashed} })
		n.setLife(trace.Alive)
		if !n.IsServer {
			return n.start()
		}
	case fault.Suspend:
		n.setLife(trace.Paused)
	case fault.Continue:
		n.setLife(trace.Alive)
		if !n.IsServer {
			n.Process.dispatch()
		}
	case fault.ShiftClock:
		n.clockSkew += by
	}
	return nil
}

func (n *Node) setLink(peer *Node, l netfault.Link) {
	*n.Link(peer) = l
	n.world.Change(func(t *trace.Trace) {
		t.SetLink(trace.NewLinkKey(n.ID, peer.ID), trace.Link{Partitioned: l.Cut, Delay: trace.Time(l.Delay)})
	})
}
