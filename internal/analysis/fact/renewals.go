package fact

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// This file finds what becomes of the renewals of a lease, and of the background task that sends them.

// mayRenew reports whether a message belongs to a script that the trace classifies as an acquisition because it contains SET.
func mayRenew(m *trace.Msg) bool { return m.Purpose == trace.Take && m.Op == trace.Command("EVAL") }

// MarkRenewal corrects the purpose of the message in e if it belongs to a script with which a holder sets its lock's key again.
// That is a renewal. The client's state is the one at e.
func MarkRenewal(c *trace.Cursor, e *trace.Event, client trace.Proc) {
	if !mayRenew(&e.Msg) || client.Phase != trace.Holding || !client.Holds.Contains(e.Msg.Path) {
		return
	}
	sent, ok := traceindex.Sent(c, e)
	if !ok || sent.At <= client.Since { // a slow master is still answering the acquisition
		return
	}
	e.Msg.Purpose = trace.Renew
	if e.Msg.Err == trace.Taken {
		e.Msg.Err = trace.TooLate
	}
}

// markRenewal applies [MarkRenewal] to e and to the request that it belongs to.
func (k *keyScanner) markRenewal(e, request *trace.Event, client trace.Node) {
	if mayRenew(&e.Msg) {
		MarkRenewal(k.cursor, e, k.before(e.N).State().Procs[client])
		request.Msg.Purpose = e.Msg.Purpose
	}
}

// renewals describes one client's renewals on several masters in a step.
type renewals struct {
	last   *trace.Event
	failed map[trace.Node]bool // whether the latest one failed, for each master on which one has ended
}

// recordRenewal records the end of a renewal on one of several masters: the arrival of its reply, or the loss of a message.
func (k *keyScanner) recordRenewal(e *trace.Event, client, master trace.Node) {
	r := k.renewals[client]
	if r == nil {
		r = &renewals{failed: map[trace.Node]bool{}}
		k.renewals[client] = r
	}
	r.last = e
	r.failed[master] = e.Kind == trace.Lost || e.Msg.Err != ""
}

// renewalOutcomes reports on which masters each client's renewals have failed, and whether the others are a majority.
func (k *keyScanner) renewalOutcomes() {
	for _, client := range slices.Sorted(maps.Keys(k.renewals)) {
		r := k.renewals[client]
		failed := slices.DeleteFunc(slices.Clone(k.masters), func(master trace.Node) bool { return !r.failed[master] })
		f := Fact{Nodes: failed, Total: len(k.masters)}
		switch {
		case len(failed) == 0:
			k.add(r.last, KeepsRenewing, client, Fact{})
		case f.Total-len(failed) < Quorum(f.Total):
			k.add(r.last, RenewalLacksMajority, client, f)
		default:
			k.add(r.last, RenewalFailsOnSome, client, f)
		}
	}
}

// taskFailures reports the errors that end a holder's background tasks. Nothing else shows why its renewals stop.
func (s *scanner) taskFailures() {
	for _, a := range s.trace.Asides {
		isInStep := s.first < a.Before && a.Before <= s.cursor.N()
		if !isInStep || !a.IsTaskFailure() {
			continue
		}
		client := trace.Node(a.Node)
		if s.before(a.Before).State().Procs[client].Phase == trace.Holding {
			e := s.cursor.At(a.Before - 1)
			s.add(&e, TaskFails, client, Fact{Text: a.Text})
		}
	}
}
