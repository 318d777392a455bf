package zkcore

import (
	"math/rand/v2"
	"testing"

	"pgregory.net/rapid"

	"lockstep/zk"
)

// checkInvariants checks that the redundant data structures of c are consistent.
func checkInvariants(t rapid.TB, c *Core) {
	t.Helper()
	ephemerals := checkTree(t, c)
	checkSessions(t, c, ephemerals)
	watches := checkSessionWatches(t, c)
	checkWatchedPaths(t, c, watches)
}

// checkTree checks the znodes and their indexes, and returns the number of ephemeral znodes.
func checkTree(t rapid.TB, c *Core) (ephemerals int) {
	t.Helper()
	live, inSets := 0, 0
	for at := range c.tree.nodes {
		n := &c.tree.nodes[at]
		if n.path == "" {
			continue
		}
		live++
		if c.tree.find(n.path) != int32(at) {
			t.Fatalf("%s is not found", n.path)
		}
		if list := c.tree.sweepList(n.mode); list != nil && (*list)[n.sweepIndex] != int32(at) {
			t.Fatalf("%s is not in the list for sweeping", n.path)
		}
		if at != root {
			parent := &c.tree.nodes[n.parent]
			if zk.Parent(n.path) != parent.path || parent.children == nil || !parent.children.contains(c.tree.name(int32(at))) {
				t.Fatalf("%s is not a child of %s", n.path, parent.path)
			}
		}
		if n.mode == zk.Ephemeral {
			ephemerals++
			s := c.sessions.find(n.owner)
			if s == none || c.sessions.all[s].ephemerals == nil || !c.sessions.all[s].ephemerals.contains(n.path) {
				t.Fatalf("%s is not an ephemeral of %x", n.path, n.owner)
			}
		}
		if n.children != nil {
			n.children.forEach(func(string, int32) { inSets++ })
			if n.createCount < 0 || n.path != "/" && n.path != "/zookeeper" && int(n.createCount) < n.children.size {
				t.Fatalf("%s: %d creates, %d children", n.path, n.createCount, n.children.size)
			}
		}
	}
	if live-1 != inSets || live-1 != c.tree.paths.used || live+len(c.tree.free) != len(c.tree.nodes) {
		t.Fatalf("%d znodes, %d children, %d paths, %d free of %d", live, inSets, c.tree.paths.used, len(c.tree.free), len(c.tree.nodes))
	}
	return ephemerals
}

// checkSessionWatches checks each session's list of watches, and returns the total number of watches.
func checkSessionWatches(t rapid.TB, c *Core) (watches int) {
	t.Helper()
	w := &c.watches
	for pos := range c.sessions.all {
		s := &c.sessions.all[pos]
		if !s.inUse {
			continue
		}
		if !s.connected && s.watches != none {
			t.Fatalf("%x watches without a connection", s.id)
		}
		prev := none
		for at := s.watches; at != none; prev, at = at, w.all[at].sessionNext {
			e := &w.all[at]
			watches++
			if e.session != int32(pos) || e.sessionPrev != prev || w.get(e.path, e.session, e.kind, e.mode) != at {
				t.Fatalf("%x: watch %+v is linked or indexed incorrectly", s.id, e)
			}
		}
	}
	return watches
}

// checkSessions checks the session index and the expiry buckets, and that the sessions own the given number of
// ephemeral znodes.
func checkSessions(t rapid.TB, c *Core, ephemerals int) {
	t.Helper()
	sessions, scheduled, owned := 0, 0, 0
	for pos := range c.sessions.all {
		s := &c.sessions.all[pos]
		if !s.inUse {
			continue
		}
		sessions++
		if s.ephemerals != nil {
			owned += s.ephemerals.size
		}
	}
	for i, b := range c.sessions.buckets {
		if b.first == none || i > 0 && c.sessions.buckets[i-1].deadline >= b.deadline {
			t.Fatalf("buckets %v", c.sessions.buckets)
		}
		for at := b.first; at != none; at = c.sessions.all[at].next {
			scheduled++
			if c.sessions.all[at].deadline != b.deadline {
				t.Fatalf("%x in the wrong bucket", c.sessions.all[at].id)
			}
		}
	}
	if sessions != c.sessions.byID.used || sessions != scheduled || owned != ephemerals {
		t.Fatalf("%d sessions, %d ids, %d scheduled, %d ephemerals too many", sessions, c.sessions.byID.used, scheduled, ephemerals-owned)
	}
}

// checkWatchedPaths checks each path's lists of watches, and that the watch table holds the given number of watches.
func checkWatchedPaths(t rapid.TB, c *Core, watches int) {
	t.Helper()
	w := &c.watches
	listed, paths := 0, 0
	recursive := [numWatchKinds]int{}
	for p := range w.paths {
		if w.paths[p].lists == noWatches || w.paths[p].lists == ([numWatchKinds][2]watchList{}) {
			continue
		}
		paths++
		if w.lookup(w.paths[p].path, hashString(w.paths[p].path)) != int32(p) {
			t.Fatalf("watched path %q is not found", w.paths[p].path)
		}
		for kind, lists := range w.paths[p].lists {
			for r, list := range lists {
				prev := none
				for at := list.first; at != none; prev, at = at, w.all[at].next {
					listed++
					e := &w.all[at]
					if e.path != int32(p) || int(e.kind) != kind || (e.mode == Recursive) != (r == 1) || e.prev != prev {
						t.Fatalf("%q: watch %+v is linked or indexed incorrectly", w.paths[p].path, e)
					}
					recursive[kind] += r
				}
				if list.last != prev {
					t.Fatalf("%q: the list ends at %d", w.paths[p].path, list.last)
				}
			}
		}
	}
	if watches != listed || watches != w.byKey.used || paths != w.byPath.used || watches+len(w.free) != len(w.all) || recursive != w.recursive {
		t.Fatalf("%d watches of sessions, %d of paths, %d keys, %d free of %d, %d paths and %d; recursive %v and %v",
			watches, listed, w.byKey.used, len(w.free), len(w.all), paths, w.byPath.used, recursive, w.recursive)
	}
}

func TestInvariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newRandomDriver(randomOptions(t))
		steps := rapid.IntRange(1, 150).Draw(t, "steps")
		r := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		for range steps {
			d.step(r)
			checkInvariants(t, d.core)
		}
	})
}
