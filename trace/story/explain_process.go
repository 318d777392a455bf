package story

import (
	"fmt"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// This file explains changes in a process's phase and in its view of its session.

// explainProcChange explains a change in a process's phase or session state.
func (x *explainer) explainProcChange(e *trace.Event, p *trace.ProcChange) {
	who := x.name(p.Node)
	if p.Old.Phase != p.New.Phase {
		switch p.New.Phase {
		case trace.Holding, trace.Idle:
			if p.Acquires() {
				x.explainAcquisition(e, p)
			} else if e.Text != "" {
				x.add(6, errorKey(p), "who", who, "why", i18n.Text(e.Text))
			}
		case trace.Running:
			x.add(4, "runs", "who", who, "what", e.Text)
		case trace.Acquiring:
			x.add(minorWeight, "wants", "who", who, "lock", x.teller.lockName(x.cursor, e))
		case trace.Releasing:
			key := "releases"
			switch {
			case x.state.Sessions[p.New.Session].State == trace.SessionTimeout:
				key = "releases.late"
			case x.state.Procs[p.Node].Phase == trace.Holding && x.nextAction(p.Node, e.N) == "":
				key = "releases.nested"
			case p.New.View == trace.Disconnected:
				key = "releases.offline"
			}
			x.add(x.releaseWeight(p.Node), key, "who", who)
		case trace.Failed:
			x.add(7, "failed", "who", who, "why", i18n.Text(e.Text))
		case trace.Done:
			x.add(1, "done", "who", who)
		}
	}
	if p.Old.View == p.New.View {
		return
	}
	timeout := x.sessionTimeout(p.New.Session)
	switch p.New.View {
	case trace.Connected:
		if p.Old.View == trace.Connecting || p.Old.Session != p.New.Session {
			x.add(minorWeight-1, "connected", "who", who, "timeout", x.teller.Seconds(timeout))
		} else {
			g := x.addToGroup(p.Node, "reconnected")
			if x.inGroup(p.Node, "disconnected") { // do not leave the impression that it is still disconnected
				g.weight = 7
			}
		}
	case trace.Disconnected:
		key, args := "disconnected", []string(nil)
		if ClosedByClient(x.cursor, e) {
			key, args = "disconnected.left", []string{"timeout", x.teller.Seconds(timeout)}
		} else if e.Cause >= 0 && x.cursor.At(e.Cause).Msg.Class == trace.Hangup {
			key = "disconnected.broken"
			if x.servers.Role(e.Peer) == trace.Looking && !x.closedByFault(e.Cause) {
				key, args = "disconnected.leaderless", []string{"server", x.name(e.Peer)}
			}
		}
		x.addToGroup(p.Node, key, args...).weight = 6
		if p.New.IsHolder() && x.state.Procs[p.Node].View == trace.Disconnected {
			x.addToGroup(p.Node, "holds.disconnected").weight = 6
		}
	case trace.SessionExpired:
		x.explainExpiredReply(p)
	}
}

// closedByFault reports whether the hangup that arrives in the event with the given index resulted directly from a fault,
// such as a crash.
func (x *explainer) closedByFault(arrival int) bool {
	sent := x.cursor.At(max(0, x.cursor.At(arrival).Cause))
	return sent.Cause >= 0 && x.cursor.At(sent.Cause).Kind == trace.Fault
}

// errorKey returns the message key for a call that returns an error, after which the process continues.
func errorKey(p *trace.ProcChange) string {
	if p.Old.Phase == trace.Acquiring {
		return "goes.on.acquiring"
	}
	return "goes.on"
}

// releaseWeight returns the weight of the sentence that process n starts to release a lock. It is minor, unless the
// step would otherwise end by saying that n holds the lock.
func (x *explainer) releaseWeight(n trace.Node) int {
	acquires := func(l trace.Landmark) bool { return l.Node == n && l.Mark == trace.AcquiredMark }
	if x.state.Procs[n].Phase == trace.Releasing && slices.ContainsFunc(landmarksIn(x.cursor, x.firstEvent, x.cursor.N()), acquires) {
		return 7
	}
	return minorWeight
}

// explainExpiredReply explains a server's reply that a client's session has expired. The reply is the same for any
// session that cannot be resumed.
func (x *explainer) explainExpiredReply(p *trace.ProcChange) {
	key := "expired.learns"
	switch state := x.state.Sessions[p.Old.Session].State; {
	case state == trace.SessionOpen && x.servers.RolesKnown():
		// A leader refuses a session as soon as it proposes to end it, even if it has no quorum to commit that.
		x.addToGroup(p.Node, "expired.uncommitted").weight = 8
		return
	case state == trace.SessionEnded:
		key = "expired.closed"
	case p.Old.Phase == trace.Acquiring && p.Old.Holds == "":
		key = "expired.learns.waiting"
	case p.Old.Phase == trace.Failed, p.Old.Phase == trace.Running, p.Old.Phase == trace.Idle && p.Old.Holds == "":
		key = "expired.learns.free"
	}
	x.add(7, key, "who", x.name(p.Node))
}

// phaseAt returns the phase of process n just after the event with the given index.
func (x *explainer) phaseAt(n trace.Node, event int) trace.ProcPhase {
	// If the process's state has changed since then, the first change records its earlier phase.
	for at := event + 1; at < x.cursor.N(); at++ {
		for _, change := range x.cursor.At(at).Changes {
			if p, ok := change.(*trace.ProcChange); ok && p.Node == n {
				return p.Old.Phase
			}
		}
	}
	return x.state.Procs[n].Phase
}

// numSessions returns the number of sessions opened so far.
func (x *explainer) numSessions() int { return len(x.state.Sessions) }

// explainAcquisition explains why a process believes that it has acquired the lock. The explanation differs if the
// acquisition directly follows a watch event.
func (x *explainer) explainAcquisition(e *trace.Event, p *trace.ProcChange) {
	n := p.Node
	args := []string{"who", x.name(n), "why", i18n.Text(e.Text), "lock", x.teller.lockName(x.cursor, e)}
	if cause := e.Cause; cause >= 0 && x.cursor.At(cause).Msg.Class == trace.Notice {
		for _, v := range x.violations {
			if other := slices.IndexFunc(v.Believers, func(b trace.Node) bool { return b != n && x.view.HasLock(b) }); v.Event == e.N && other >= 0 {
				x.add(causeWeight, "holds.woken.before", append(args, "owner", x.name(v.Believers[other]))...)
				return
			}
		}
		x.add(9, "holds.woken", args...)
		return
	}
	key := "holds"
	if x.isStale(n) {
		key = "believes"
	} else if x.holdExplained[n] {
		key = "holds.so"
	}
	x.add(7, x.acquisitionKey(key, n), args...)
}

// acquisitionKey returns key, or its variant for a process n that has called release again by the end of the step.
func (x *explainer) acquisitionKey(key string, n trace.Node) string {
	if p := x.state.Procs[n]; p.Holds == "" || p.Phase == trace.Releasing {
		return x.variant(key, ".past")
	}
	return key
}

// isStale reports whether process n ends the step thinking that it holds a lock which the servers do not grant it.
func (x *explainer) isStale(n trace.Node) bool {
	return x.state.Procs[n].IsHolder() && !x.view.HasLock(n)
}

// explainViolations explains the violations of mutual exclusion that start in this step.
func (x *explainer) explainViolations() {
	for _, v := range x.violations {
		for _, n := range v.Believers {
			if x.state.Sessions[x.state.Procs[n].Session].State == trace.SessionTimeout {
				x.add(causeWeight, "violation.unaware", "who", x.name(n))
			}
		}
		key, permits := "violation", x.cursor.Trace().Places[x.state.Procs[v.Believers[0]].Part.Lock]
		if permits > 1 && len(v.Believers) > permits {
			key = "violation.permits"
		}
		x.add(violationWeight, key, "names", List(nodeNames(x.cursor, v.Believers)), "permits", fmt.Sprint(permits))
	}
}

// violationsFrom returns the violations that start at an event in the range [from, c.N()).
func violationsFrom(c *trace.Cursor, from int) []trace.Overlap {
	var violations []trace.Overlap
	for _, v := range c.Trace().Summary().Violations {
		if v.Event >= from && v.Event < c.N() {
			violations = append(violations, v)
		}
	}
	return violations
}
