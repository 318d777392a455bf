package sweep

import (
	"time"

	"lockstep/trace"
)

// overholdRules cover the sentence that attributes an overlap to Lockstep's own wait.
var overholdRules = []rule{
	{holding, "cause", func(c claim) bool {
		return c.each("who", func(name string) bool { return outlastsLease(c.fold, name) || holdsForWholeLease(c, name) })
	}},
	{holding, "cause", func(c claim) bool { return len(c.clients(did(c.incidents, overlaps))) > 1 }},
}

// outlastsLease reports whether a lease of a client has ended during a hold that it had not begun to release. A lease that
// is stored in the value of a key has no event of its own, so the loss of the key stands for its end.
func outlastsLease(f *fold, client string) bool {
	isHolding := false
	for _, i := range f.incidents {
		if i.who != client {
			continue
		}
		switch i.verb {
		case acquires:
			isHolding = true
		case releases, stepsBack, fails:
			isHolding = false
		case losesLease, losesKey:
			if isHolding {
				return true
			}
		}
	}
	return false
}

// holdsForWholeLease reports whether an overlap begins only after a client has held the lock for as long as the TTL that it
// requested. Its key may be gone by then, as after a failover, and so have no expiry. But it would have expired in any case.
func holdsForWholeLease(c claim, client string) bool {
	var acquisition *incident
	for _, i := range c.incidents {
		switch {
		case i.verb == overlaps && acquisition != nil:
			request := c.m.last(0, acquisition.event, func(e *trace.Event) bool {
				return e.Kind == trace.Send && e.Msg.Class == trace.Request && e.Msg.Purpose == trace.Take && c.name(e.Node) == client
			})
			hasTTL := request != nil && request.Msg.Number > 0
			return hasTTL && i.at.Sub(acquisition.at) >= time.Duration(request.Msg.Number)*time.Millisecond
		case i.who != client:
		case i.verb == acquires:
			acquisition = &i
		case i.verb == releases, i.verb == stepsBack, i.verb == fails:
			acquisition = nil
		}
	}
	return false
}
