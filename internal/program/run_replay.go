package program

import "slices"

// This file takes the steps of a script.

// replay executes a step of a script. The program may behave differently this time, so replay first lets the client
// catch up, and skips a step that does not become possible.
func (r *run) replay(st step) {
	if r.over() {
		return
	}
	if st.action.opens() {
		r.open(st.action)
		return
	}
	if st.action == sweep {
		r.awaitRest()
	}
	c := r.clients[st.client]
	for range maxStepsPerRound / 10 {
		r.settle()
		if st.action.hitsRequest() && r.tasks.hasOp(st.op) {
			r.exposeTask(c, st.op)
		}
		r.wait(func() bool { return r.can(st) || !r.isWorthWaitingFor(st) })
		switch pending := r.catchUpSteps(c); {
		case r.over():
			return
		case r.can(st):
			r.apply(st)
			return
		case len(pending) == 0 || st.action == deliver:
			return
		default:
			r.apply(pending[0])
		}
	}
}

// isWorthWaitingFor reports whether time alone may make a step of a script possible.
func (r *run) isWorthWaitingFor(st step) bool {
	c := r.clients[st.client]
	switch {
	case st.action == deliver: // only another step can produce a message to deliver
		return false
	case len(r.catchUpSteps(c)) > 0:
		return false
	case st.action == lapse && r.hasAbandonedSession(c): // it becomes possible however silent the client is
		return true
	}
	return r.silence(c) <= r.replayWait(c)
}

// catchUpSteps returns the enabled steps that serve c or deliver to it.
func (r *run) catchUpSteps(c *client) []step {
	return slices.DeleteFunc(r.enabled(), func(st step) bool { return st.client != c.Index || !st.action.passesMessage() })
}
