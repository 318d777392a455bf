package scene

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// addDeletedKeys keeps a key or row in its place if a client has deleted it in this step although it was another's. An empty
// server would look the same after a release or an expiry. The step starts at the event numbered from.
func (b *builder) addDeletedKeys(from int) {
	if !b.hasKeys {
		return
	}
	masters := view.Masters(b.state)
	if len(masters) != 1 {
		return
	}
	seen := map[string]bool{} // only the last change of a key explains its absence
	for n := b.cursor.N() - 1; n >= max(from, b.cursor.N()-maxLookBackEvents); n-- {
		e := b.cursor.At(n)
		for _, change := range slices.Backward(e.Changes) {
			key, ok := change.(*trace.KeyChange)
			if !ok || key.Key.Server != masters[0] || seen[key.Key.Name] {
				continue
			}
			seen[key.Key.Name] = true
			if deleter := b.foreignDeleter(e, key); deleter != trace.NoNode && slices.Contains(b.shared, key.Key.Name) {
				b.editEntry(key.Key.Name).markDeletedBy(b.trace.Name(deleter), b.trace.Name(key.Old.Owner))
			}
		}
	}
}

// foreignDeleter returns the client whose command deletes another client's key in event e, or NoNode. A command that only finds
// the key expired does not count.
func (b *builder) foreignDeleter(e trace.Event, change *trace.KeyChange) trace.Node {
	old := change.Old
	deletesOwnedKey := change.New.Kind == trace.NoKey && old.Owner != trace.NoNode
	hasExpired := e.Kind == trace.Expired || old.Expires <= e.At
	if !deletesOwnedKey || hasExpired {
		return trace.NoNode
	}
	request := fact.Origin(b.cursor, e)
	isCommand := request.Kind == trace.Recv && request.Msg.Class == trace.Request
	if !isCommand || slices.Contains(b.trace.Owners(old), request.Peer) {
		return trace.NoNode
	}
	return request.Peer
}
