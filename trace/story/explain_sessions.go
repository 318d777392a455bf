package story

import (
	"slices"
	"strings"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/view"
)

// This file explains faults and the session expiries that they cause.

// explainFault explains a fault and its expected consequences.
func (x *explainer) explainFault(e *trace.Event) {
	who := x.name(e.Node)
	faultName := faultKeyName(e)
	server := x.isServer(e.Node)
	if server && x.explainServerFault(e, faultName) {
		return
	}
	weight := 8
	switch {
	case faultName == "close": // the sentence about the server closing the session is more informative
		weight = minorWeight
	case faultName == "heal" && x.wasAnnounced(e):
		weight = minorWeight - 1
	}
	x.addFault(e, weight, x.faultKey(e))
	if server && faultName == "cut" && x.state.Procs[e.Node].Life == trace.Alive && x.servers.Role(e.Node) == trace.Following && x.servers.CutOff(x.state, e.Node) {
		x.add(8, "fault.cut.alone", "who", who)
	}
	p := x.state.Procs[e.Node]
	s, known := x.state.Sessions[p.Session]
	if !server && known && s.State == trace.SessionTimeout && faultName == "heal" && p.View != trace.SessionExpired {
		x.add(7, "fault.heal.over", "who", who)
	}
	if server || !known || s.State != trace.SessionOpen || !x.servers.ExpiresSessions(x.state) {
		return
	}
	switch faultName {
	case "crash", "cut", "pause":
		x.explainDeadline(e.Node, s)
		if p.IsHolder() && faultName != "crash" {
			x.add(6, "fault.believes", "who", who)
		}
	case "heal":
		x.add(6, "fault.heal.open", "who", who)
	}
}

// faultKeyName returns the name of e's fault as it appears in message keys.
func faultKeyName(e *trace.Event) string {
	if e.Fault == fault.Delay && e.By == 0 {
		return "delay.off"
	}
	return strings.ReplaceAll(e.Fault.String(), " ", "_")
}

// faultKey returns the message key for the fault in e. This is the first of the preferred keys that is in the
// catalogue, or else a general key that applies to every service.
func (x *explainer) faultKey(e *trace.Event, preferred ...string) string {
	if i := slices.IndexFunc(preferred, x.hasMessage); i >= 0 {
		return preferred[i]
	}
	key := "fault." + faultKeyName(e)
	switch {
	case !x.hasMessage(key):
		return "fault.other"
	case (e.Fault == fault.Cut || e.Fault == fault.Delay) && len(x.linkedPeers(e)) > 0, // the node's other links are unaffected
		e.Peer != trace.NoNode && (len(x.servers.Nodes) > 1 || x.isServer(e.Node)):
		return x.variant(key, ".link")
	case x.isServer(e.Node):
		return x.variant(key, ".server")
	case e.Fault == fault.Pause && x.state.Sessions[x.state.Procs[e.Node].Session].State != trace.SessionOpen:
		return key + ".idle"
	case x.state.Procs[e.Node].Holds == "" || x.view.ClaimOf(e.Node) == nil:
		return x.variant(key, ".free")
	}
	return key
}

// linkedPeers returns the nodes whose links to e.Node are affected by the fault e.
func (x *explainer) linkedPeers(e *trace.Event) []trace.Node {
	if e.Peer != trace.NoNode {
		return []trace.Node{e.Peer}
	}
	var peers []trace.Node
	for _, change := range e.Changes {
		if link, ok := change.(*trace.LinkChange); ok {
			peers = append(peers, link.Key.A, link.Key.B)
		}
	}
	if len(peers) > 0 && !x.isServer(e.Node) { // the changes to some of its links can be recorded in later events
		peers = append(peers, x.servers.Nodes...)
	}
	slices.Sort(peers)
	return slices.DeleteFunc(slices.Compact(peers), func(n trace.Node) bool { return n == e.Node })
}

// addFault adds a sentence about a fault. If the narrator has just announced the fault, it prefers the variant of the
// message that describes only the effect.
func (x *explainer) addFault(e *trace.Event, weight int, key string, args ...string) {
	if x.wasAnnounced(e) {
		key = x.variant(key, ".effect")
	}
	x.add(weight, key, append(args, "who", x.name(e.Node), "peer", List(nodeNames(x.cursor, x.linkedPeers(e))), "text", x.cursor.Trace().FaultOf(e).String())...)
}

// wasAnnounced reports whether the fault e was preceded by narration in the same step and at the same time.
func (x *explainer) wasAnnounced(e *trace.Event) bool {
	for n := e.N - 1; n >= max(x.firstEvent, e.N-maxShortStepEvents); n-- {
		if past := x.cursor.At(n); past.Kind == trace.Say {
			return past.At == e.At && !x.cursor.Trace().Withdrawn(n)
		}
	}
	return false
}

// explainDeadline explains when the session of a crashed, paused or partitioned client will expire, and what happens to
// its znode.
func (x *explainer) explainDeadline(n trace.Node, s trace.Session) {
	key, remaining, timeout := "deadline", s.Deadline.Sub(x.state.At), time.Duration(s.Timeout)*time.Millisecond
	if remaining <= 0 { // the step has reached the deadline, and the expiry is explained when it happens
		return
	}
	if x.state.Procs[n].Life == trace.Crashed {
		key += ".crash"
	}
	if remaining > timeout { // explain why the remaining time can exceed the timeout
		key += ".tick"
	}
	if x.deadlineMayMove(n) {
		key = x.unknownDeadlineKey()
	}
	sentences := []string{x.format(key, "who", x.name(n), "at", x.clockTime(s.Deadline), "timeout", x.teller.Seconds(timeout))}
	if count := x.countEphemerals(x.state.Procs[n].Session); count > 0 {
		sentences = append(sentences, x.format(x.plural("deadline.ephemeral", count)))
	} else if c := x.persistentClaim(n); c != nil {
		sentences = append(sentences, x.format("deadline.persistent"))
	}
	x.addText(7, sentences...)
}

// countEphemerals returns the number of ephemeral znodes that a session owns.
func (x *explainer) countEphemerals(session int64) int {
	count := 0
	for key, z := range x.state.Znodes {
		if key.Server == x.server && z.Mode == trace.EphemeralZnode && z.Owner == session {
			count++
		}
	}
	return count
}

// persistentClaim returns process n's claim on a lock if it is a persistent znode, and nil otherwise.
func (x *explainer) persistentClaim(n trace.Node) *view.Claim {
	if c := x.view.ClaimOf(n); c != nil && c.Ends == trace.Forever && x.state.Procs[n].Part.Lock != "" {
		return c
	}
	return nil
}

// clockTime formats a moment of the run. Unlike a countdown, it reads the same from the start and the end of a step.
func (x *explainer) clockTime(t trace.Time) string {
	return x.teller.Seconds(t.Sub(0).Truncate(time.Millisecond))
}

// unknownDeadlineKey returns the message key for a session whose expiry time is not known yet.
func (x *explainer) unknownDeadlineKey() string {
	if x.servers.Replicated() {
		return "deadline.quorum"
	}
	return "deadline.unknown"
}

// deadlineMayMove reports whether a message that client n has already sent can still extend its session. The message may
// be in transit, or a follower may not have reported it to the leader yet.
func (x *explainer) deadlineMayMove(n trace.Node) bool {
	if x.servers.Replicated() {
		return true
	}
	for at := range x.state.InFlight {
		if e := x.cursor.At(at); e.Node == n && x.isServer(e.Peer) && e.Msg.Class != trace.Hangup {
			return !x.servers.CutOff(x.state, n)
		}
	}
	return false
}

// explainExpiry explains why a server expires a session, and which znodes it deletes.
func (x *explainer) explainExpiry(e *trace.Event) {
	p := x.state.Procs[e.Peer]
	deleted, notified := x.deletedZnodes(e), x.notifiedClients(e)
	timeout, former := expiredSession(x.cursor, e) // the client may never have learned of this session
	args := []string{"who", x.name(e.Peer), "gone", List(deleted), "names", List(nodeNames(x.cursor, notified)), "timeout", x.teller.Seconds(timeout)}
	key := "expired.forced"
	if e.Cause >= 0 {
		// The cause is the client's last message, unless the expiry was injected as a fault. It is then the fault or, in an
		// ensemble, the message that commits it.
		if last := x.cursor.At(e.Cause); last.Kind != trace.Fault {
			key = "expired"
			if x.servers.Replicated() { // the leader learns of contacts indirectly, and an election restarts every timer
				key = "expired.leader"
			}
			if e.At.Sub(last.At) < timeout {
				key = "expired.decided"
			}
			if former {
				key = "expired.former"
			}
			if e.At.Sub(last.At) < timeout && x.expiryWasInjected(e) {
				key = "expired.forced"
			}
			args = append(args, "heard", last.At.String())
		}
	}
	x.add(9, key, args...)
	switch {
	case len(deleted) > 0 && len(notified) > 0 && len(x.violations) > 0:
		x.add(causeWeight, "expired.cause", args...)
	case len(deleted) > 0 && len(notified) == 0:
		if waiters := x.describeUnreachableWaiters(e); waiters != "" {
			x.addText(8, x.format("deletes", "who", x.name(e.Node), "base", List(deleted)), waiters)
		} else {
			x.add(8, "expired.gone", args...)
		}
	case len(deleted) > 0:
		x.add(8, "expired.told", args...)
	default:
		if x.persistentClaim(e.Peer) != nil {
			x.add(8, "expired.stays", args...)
		}
	}
	if p.IsHolder() && !x.view.HasLock(e.Peer) {
		key = "expired.believes"
		if slices.Contains(notified, e.Peer) { // of the deletion, but not of the expiry
			key = "fault.believes"
		}
		x.add(8, key, args...)
	}
}

// expiryWasInjected reports whether a fault has ordered the client's session to expire since its previous expiry.
func (x *explainer) expiryWasInjected(expiry *trace.Event) bool {
	for _, l := range slices.Backward(x.cursor.Trace().Summary().Landmarks) {
		switch {
		case l.Event >= expiry.N || l.Node != expiry.Peer:
		case l.Mark == trace.ExpiryMark:
			return false
		case l.Mark == trace.FaultMark && x.cursor.At(l.Event).Fault == fault.Expire:
			return true
		}
	}
	return false
}

func (x *explainer) sessionTimeout(session int64) time.Duration {
	return time.Duration(x.state.Sessions[session].Timeout) * time.Millisecond
}

// explainPendingExpiries explains how much time remains for the sessions of crashed, paused or partitioned clients.
func (x *explainer) explainPendingExpiries() {
	for n, p := range x.state.Procs {
		client := trace.Node(n)
		s, known := x.state.Sessions[p.Session]
		if x.isServer(client) || !x.servers.ExpiresSessions(x.state) {
			continue
		}
		silent := p.Life != trace.Alive || x.servers.CutOff(x.state, client)
		if !known || s.State != trace.SessionOpen || !silent {
			continue
		}
		key := "runs_out"
		remaining := s.Deadline.Sub(x.state.At)
		switch {
		case x.deadlineMayMove(client):
			key = x.unknownDeadlineKey()
		case remaining <= 0:
			key = "runs_out.due"
		case p.Life == trace.Crashed:
			key = "runs_out.crash"
		}
		x.add(minorWeight, key, "who", x.name(client), "left", Span(remaining), "timeout", x.teller.Seconds(x.sessionTimeout(p.Session)))
	}
}
