package findings

import (
	"slices"

	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// rescue detects a waiter that a timer wakes while the lock is free, and that then acquires it although no other client wakes it.
func (j *judge) rescue() []Finding {
	if !j.Wakeup {
		return nil
	}
	for _, a := range slices.Backward(j.history().Acquisitions) {
		if a.End < j.From {
			break
		}
		woken := j.lastWakeupIfTimer(a.Client, a.Start+1, a.End)
		if woken != traceindex.Never && len(j.history().StateAfter(woken-1).Holders()) == 0 {
			return []Finding{j.violation(Wakeup, a.End, a.Client)}
		}
	}
	return nil
}

// lastWakeupIfTimer returns the last event in [from, to] that wakes a client, provided that it is a timeout. Otherwise it returns
// [traceindex.Never]. The timer of a blocking pop runs on the server, so that timeout arrives as a reply.
func (j *judge) lastWakeupIfTimer(client trace.Node, from, to int) int {
	h := j.history()
	ownTimer := h.LastTimerWakeup(client, from, to)
	for n := to; n >= from && n != ownTimer; n-- {
		e := h.Event(n)
		if e.Kind != trace.Recv || e.Node != client {
			continue
		}
		endsPop := e.Msg.Class == trace.Reply && e.Msg.Purpose == trace.Block && e.Msg.Err == ""
		switch {
		case endsPop && e.Msg.Number == 0:
			return n
		case endsPop, e.Msg.Class == trace.Notice && j.requesterOf(&e, from) != client:
			return traceindex.Never
		}
	}
	return ownTimer
}

// requesterOf returns the client whose request has caused an event, or [trace.NoNode] if none sent since event from has.
func (j *judge) requesterOf(e *trace.Event, from int) trace.Node {
	for n := e.Cause; n >= from; {
		cause := j.history().Event(n)
		if cause.Kind == trace.Send && cause.Msg.Class == trace.Request {
			return cause.Node
		}
		n = cause.Cause
	}
	return trace.NoNode
}
