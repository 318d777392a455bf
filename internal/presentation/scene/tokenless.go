package scene

import (
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// isTokenlessLock reports whether a key is a mutex whose value names no client, so that no claim stands for it.
func (x *runIndex) isTokenlessLock(name string, key trace.Key) bool {
	return key.Kind == trace.StringKey && key.Owner == trace.NoNode && x.trace.Permits[name] == 1 && !x.values.isCounter(name)
}

// addTokenlessLocks adds an entry for each such key on a single master. It has no edge, because the server does not know
// its owner.
func (b *builder) addTokenlessLocks() {
	masters := view.Masters(b.state)
	if len(masters) != 1 {
		return
	}
	for _, name := range b.shared {
		if key := b.state.Keys[trace.KeyID{Server: masters[0], Name: name}]; b.isTokenlessLock(name, key) {
			b.describeKey(b.editEntry(name), view.Claim{Name: name, Ends: key.Expires})
		}
	}
}
