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

// noteRestartLoss records a change that e makes to a key, if it is such a loss.
func (x *runIndex) noteRestartLoss(e *trace.Event, change *trace.KeyChange) {
	isRestart := e.Kind == trace.Fault && e.Fault == fault.Restart
	if !isRestart || change.New.Kind != trace.NoKey || change.Old.Expires <= e.At {
		return
	}
	for _, owner := range x.trace.Owners(change.Old) {
		x.restartLosses = append(x.restartLosses, restartLoss{e.N, e.At, change.Key.Server, owner})
	}
}

// holdersWhoLostKey returns the names of the clients whose current hold depends on a key that a server has lost in a restart.
func (b *builder) holdersWhoLostKey(server trace.Node) (names []string) {
	for _, loss := range b.restartLosses {
		if loss.server != server || loss.event >= b.cursor.N() {
			continue
		}
		if owner := b.state.Procs[loss.owner]; owner.IsHolder() && owner.Since <= loss.at {
			names = append(names, b.trace.Name(loss.owner))
		}
	}
	return slices.Compact(names)
}
