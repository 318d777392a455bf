package scene

import (
	"maps"
	"slices"

	"lockstep/trace"
	"lockstep/trace/view"
)

// addStoredOn sets [Scene.StoredOn].
func (b *builder) addStoredOn() {
	servers := b.view.Servers()
	if len(servers.Nodes) < 2 {
		return
	}
	for _, n := range servers.Nodes {
		if b.hasKeys && b.hasShownKeys(n) || !b.hasKeys && maps.Equal(b.versions(n), b.versions(servers.Shown)) {
			b.StoredOn = append(b.StoredOn, b.trace.Name(n))
		}
	}
}

// versions returns the transaction that last modified each znode on a server, by path.
func (b *builder) versions(server trace.Node) map[string]int64 {
	all := map[string]int64{}
	for at, z := range b.state.Znodes {
		if at.Server == server {
			all[at.Path] = z.Mzxid
		}
	}
	return all
}

// hasShownKeys reports whether a server has a copy of each key in the scene, and no other key that a client owns.
func (b *builder) hasShownKeys(server trace.Node) bool {
	shown, stored := map[string]bool{}, map[string]bool{}
	for _, c := range b.view.Claims() {
		shown[c.Name] = true
	}
	for at, key := range b.state.Keys {
		if owners := b.trace.Owners(key); at.Server == server && len(owners) > 0 {
			stored[at.Name] = slices.ContainsFunc(b.view.Claims(), func(c view.Claim) bool { return c.Name == at.Name && slices.Contains(owners, c.Owner) })
		}
	}
	return b.state.Duties[server].Kind != trace.Sentinel && maps.Equal(stored, shown)
}
