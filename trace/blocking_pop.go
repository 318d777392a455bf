package trace

import (
	"strings"

	"lockstep/internal/record/label"
)

// BlockedOn returns the list for which the process waits in a blocking pop, and whether it is in one.
func (p Proc) BlockedOn() (list string, blocked bool) {
	return strings.CutPrefix(p.WaitOn, label.ListPrefix)
}

// Block records that a server is withholding its reply to a client until a list has an element. It does nothing if the
// client has crashed, is not in a phase in which it can wait, or is already blocked on the list.
func (t *Trace) Block(at Time, client Node, list string, cause int) {
	p := t.head.Procs[client]
	if p.CanWait() && p.Health != Crashed && p.WaitOn != label.ListWait(list) {
		t.Add(&Event{At: at, Kind: Wait, Node: client, Peer: NoNode, Cause: cause})
		t.SetWaiting(client, true, label.ListWait(list))
	}
}

// Unblock records, as part of the latest event, that a client is no longer blocked on a list. It does nothing if the
// client was not blocked by [Trace.Block].
func (t *Trace) Unblock(client Node) {
	p := t.head.Procs[client]
	if _, blocked := p.BlockedOn(); blocked {
		t.SetWaiting(client, false, "")
	}
}
