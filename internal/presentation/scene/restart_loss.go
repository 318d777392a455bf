package scene

import (
	"slices"

	"lockstep/trace"
	"lockstep/trace/fault"
)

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
