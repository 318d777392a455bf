package sim

import (
	"fmt"
	"slices"

	"lockstep/trace"
)

// CanOrder returns an error if the node cannot be given an order now. See [World.Order].
func (w *World) CanOrder(id trace.Node) error {
	n := &w.nodes[id]
	switch _, ok := n.node.(*Proc); {
	case !ok || !n.started:
		return fmt.Errorf("%s has not been started", w.trace.Name(id))
	case n.health == trace.Crashed:
		return fmt.Errorf("%s has crashed", w.trace.Name(id))
	}
	return nil
}

// Order sends an order, which is a named signal from the driver, to a process that waits for it with [Runtime.Order]. A
// paused process receives the order when it resumes.
func (w *World) Order(id trace.Node, name string) error {
	if err := w.CanOrder(id); err != nil {
		return err
	}
	w.stepStart = w.trace.Len()
	if n := &w.nodes[id]; n.health == trace.Paused {
		n.orderPending = true
		w.setTimer(id, w.now, Timer{timerWake, int64(orderID(name))}, false)
	} else {
		n.node.(*Proc).giveOrder(Handle{w, id}, name)
	}
	return nil
}

// HasPendingOrder reports whether a paused process will receive an order when it resumes. See [World.Order].
func (w *World) HasPendingOrder(id trace.Node) bool { return w.nodes[id].orderPending }

// AwaitsOrder reports whether a running process has a task that is waiting for the named order. See [World.Order].
func (w *World) AwaitsOrder(id trace.Node, name string) bool {
	p, ok := w.nodes[id].node.(*Proc)
	if !ok || w.nodes[id].health != trace.Alive {
		return false
	}
	order := orderID(name)
	return slices.ContainsFunc(p.tasks, func(t taskState) bool { return slices.Contains(t.waits, order) })
}
