package scene

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// isForgotten reports whether the picture should drop the balance that a client has read, because the client has restarted since and
// will never write it back. A client that is still down keeps it, to show what the crash has interrupted.
func (b *builder) isForgotten(share view.AccountUsage) bool {
	hasWritten := share.Wrote != 0 || share.Refused
	isDown := b.cursor.State().Procs[share.Node].Health == trace.Crashed
	if hasWritten || isDown {
		return false
	}
	read, ok := b.latestAccess(share.Node)
	return ok && b.hasCrashedSince(share.Node, read.Event)
}

// latestAccess returns the latest access of client n to the account, and reports whether there is one.
func (b *builder) latestAccess(n trace.Node) (trace.AccountAccess, bool) {
	for _, entry := range slices.Backward(b.trace.Summary().Accesses) {
		if entry.Node == n && entry.Event < b.cursor.N() {
			return entry, true
		}
	}
	return trace.AccountAccess{}, false
}

func (b *builder) hasCrashedSince(n trace.Node, event int) bool {
	return slices.ContainsFunc(b.trace.Summary().Landmarks, func(l trace.Landmark) bool {
		return l.Kind == trace.CrashMark && l.Node == n && event < l.Event && l.Event < b.cursor.N()
	})
}

// A restartLoss is a client's key that a server no longer had when it restarted.
type restartLoss struct {
	event         int
	at            trace.Time
	server, owner trace.Node
}

// noteRestartLoss records a change to a key if e is a restart that loses it. A key that would have expired anyway is no loss.
func (x *runIndex) noteRestartLoss(e *trace.Event, change *trace.KeyChange) {
	isRestart := e.Kind == trace.Fault && e.Fault == fault.Restart
	losesLiveKey := change.New.Kind == trace.NoKey && change.Old.Expires > e.At
	if !isRestart || !losesLiveKey {
		return
	}
	for _, owner := range x.trace.Owners(change.Old) {
		x.restartLosses = append(x.restartLosses, restartLoss{event: e.N, at: e.At, server: change.Key.Server, owner: owner})
	}
}

// holdersWhoLostKey returns the names of the clients that have held a lock since before a server lost their key in a restart.
func (b *builder) holdersWhoLostKey(server trace.Node) (names []string) {
	for _, loss := range b.restartLosses {
		if loss.server != server || loss.event >= b.cursor.N() {
			continue
		}
		owner := b.state.Procs[loss.owner]
		heldAtLoss := owner.IsHolder() && owner.Since <= loss.at
		if heldAtLoss {
			names = append(names, b.trace.Name(loss.owner))
		}
	}
	return slices.Compact(names)
}
