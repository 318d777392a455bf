package scene

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// addStoredOn names the servers of a cluster whose data agrees with the picture, which shows only one copy.
func (b *builder) addStoredOn() {
	servers := b.view.Servers()
	if len(servers.Nodes) < 2 {
		return
	}
	b.Reported = servers.Inferred()
	for _, n := range servers.Nodes {
		if b.storesShownEntries(n) {
			b.StoredOn = append(b.StoredOn, b.trace.Name(n))
		}
	}
}

// storesShownEntries reports whether a server's copy of the keys or znodes agrees with the scene.
func (b *builder) storesShownEntries(server trace.Node) bool {
	if b.hasKeys {
		return b.hasShownKeys(server)
	}
	if b.Reported {
		return b.reportsShownZnodes(server)
	}
	return maps.Equal(b.versions(server), b.versions(b.view.Servers().Shown))
}

// reportsShownZnodes reports whether a real server has listed exactly the znodes of the scene. Its listing has only ephemeral
// znodes, so it cannot confirm a scene that has a persistent one.
func (b *builder) reportsShownZnodes(server trace.Node) bool {
	listed := hindsight.Listing(b.cursor, server)
	isUnlisted := func(e Entry) bool { return !e.Missing && listed[e.Path] == 0 }
	if listed == nil || slices.ContainsFunc(b.Entries, isUnlisted) {
		return false
	}
	return maps.Equal(listed, b.ephemeralsOn(b.view.Servers().Shown))
}

// ephemeralsOn returns the session that owns each ephemeral znode in a server's tree, by path.
func (b *builder) ephemeralsOn(server trace.Node) map[string]int64 {
	owners := map[string]int64{}
	for path, z := range b.state.ZnodesOn(server) {
		if z.Mode == trace.EphemeralZnode {
			owners[path] = z.Owner
		}
	}
	return owners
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

// hasShownKeys reports whether a server stores the keys of the scene, for the same owners, and no other key that a client owns.
func (b *builder) hasShownKeys(server trace.Node) bool {
	if b.state.ServerRoles[server].Kind == trace.Sentinel {
		return false // it stores no keys, and so would agree with every empty scene
	}
	for _, c := range b.view.Claims() {
		if !b.storesClaim(server, c) {
			return false
		}
	}
	return !b.storesHiddenKey(server)
}

// storesClaim reports whether a server has the key of a claim. Independent masters can give one key to different clients, and the
// scene then has an entry for each. Such a master must have the key for the claim's owner.
func (b *builder) storesClaim(server trace.Node, c view.Claim) bool {
	owners := b.trace.Owners(b.state.Keys[trace.KeyID{Server: server, Name: c.Name}])
	if c.Of > 1 {
		return slices.Contains(owners, c.Owner)
	}
	return len(owners) > 0
}

// storesHiddenKey reports whether a server has a key that clients own, but that the scene shows for none of them.
func (b *builder) storesHiddenKey(server trace.Node) bool {
	for at, key := range b.state.Keys {
		if at.Server != server {
			continue
		}
		owners := b.trace.Owners(key)
		isShown := slices.ContainsFunc(owners, func(n trace.Node) bool { return b.hasClaim(n, at.Name) })
		if len(owners) > 0 && !isShown {
			return true
		}
	}
	return false
}

// hasClaim reports whether client n has a claim with the given name.
func (b *builder) hasClaim(n trace.Node, name string) bool {
	return slices.ContainsFunc(b.view.Claims(), func(c view.Claim) bool { return c.Name == name && c.Owner == n })
}
