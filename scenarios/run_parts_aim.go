package scenarios

import (
	"slices"

	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A part is written for any lock, so its step that drops the reply to a create means the request for the lock's own znode. That
// may be a multi, or follow the create of a parent. The runner learns what the request looks like from the earlier
// acquisitions, and holds the fault back until the client sends it.

// An aimedDrop is the state of that step in the running part. The zero value means that there is none.
type aimedDrop struct {
	fault        fault.Fault
	acquisitions int // before the step

	isHeldBack bool // the simulator's runner has yet to inject the fault
	trigger    dropTrigger
	seen       int    // the number of events that trigger has been given
	cancel     func() // makes a live backend forget the fault; nil if it does not hold it back
}

// A dropTrigger recognizes a client's request for the lock's own znode.
type dropTrigger struct {
	client trace.Node
	shape  traceindex.Shape // its Skip counts down
}

func (t *dropTrigger) isDue(e *trace.Event) bool {
	if e.Kind != trace.Send || e.Node != t.client || !t.shape.Requests(&e.Msg) {
		return false
	}
	t.shape.Skip--
	return t.shape.Skip < 0
}

// A deferringBackend is a live backend that can hold a fault back itself.
type deferringBackend interface {
	InjectBefore(fault.Fault, func(*trace.Event) bool) (cancel func())
}

// dropReplyToOwnCreate performs a step that drops the reply to the create of the lock's own znode.
func (r *scriptRunner) dropReplyToOwnCreate(s *ScriptStep) (bool, error) {
	r.cancelAim()
	t, aim := r.backend.Trace(), &r.parts.aim
	*aim = aimedDrop{fault: s.Fault, acquisitions: len(t.Summary().Acquired), seen: t.Len()}
	client, isNamed := t.NodeNamed(s.Fault.Node)
	example, shape := latestShape(t)
	if !isNamed || example == nil {
		return r.inject(s)
	}
	aim.fault.Operation = shape.Op.String()
	trigger := dropTrigger{client, shape}
	switch live, defers := r.backend.(deferringBackend); {
	case example.StartsWith(shape): // the fault's operation is enough
	case r.simulation != nil:
		aim.isHeldBack, aim.trigger = true, trigger
		return true, nil
	case defers:
		aim.cancel = live.InjectBefore(aim.fault, trigger.isDue)
		return true, nil
	}
	step := *s
	step.Fault = aim.fault
	return r.inject(&step)
}

// latestShape returns the latest attempt that created a znode of the lock, with the shape of that. The attempt is nil if there
// is none.
func latestShape(t *trace.Trace) (*traceindex.Attempt, traceindex.Shape) {
	if !t.Kept() {
		return nil, traceindex.Shape{}
	}
	history := traceindex.Of(t)
	for _, a := range slices.Backward(history.Attempts) {
		if shape, ok := history.Shape(a.Hold); ok && len(a.Own) > 0 {
			return a, shape
		}
	}
	return nil, traceindex.Shape{}
}

// injectAimedDrop injects the fault that a simulated run holds back, if its request has been sent. The reply takes another step.
func (r *scriptRunner) injectAimedDrop() error {
	aim := &r.parts.aim
	if !aim.isHeldBack {
		return nil
	}
	t := r.backend.Trace()
	for c := t.Cursor(); aim.seen < t.Len(); aim.seen++ {
		if e := c.At(aim.seen); aim.trigger.isDue(&e) {
			aim.isHeldBack = false
			_, err := r.inject(&ScriptStep{Kind: Inject, Fault: aim.fault})
			return err
		}
	}
	return nil
}

// cancelAim discards a fault that is still pending, so that it cannot occur in a later part.
func (r *scriptRunner) cancelAim() {
	if cancel := r.parts.aim.cancel; cancel != nil {
		cancel()
	}
	r.parts.aim = aimedDrop{}
}

// hasEvadedDrop reports whether a client has acquired the lock since the step that was to drop its reply.
func (r *scriptRunner) hasEvadedDrop(client string) bool {
	t, aim := r.backend.Trace(), &r.parts.aim
	isClient := func(n trace.Node) bool { return t.Name(n) == client }
	return aim.fault.Node == client && slices.ContainsFunc(t.Summary().Acquired[aim.acquisitions:], isClient)
}
