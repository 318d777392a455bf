package zkinfer

import (
	"testing"

	"lockstep/trace"
	"lockstep/zk"
)

const testSession = 0x100abcd

// newTree returns a tree that contains /lock, and a map that mirrors its znodes.
func newTree() (*Tree, map[string]trace.Znode) {
	znodes := map[string]trace.Znode{}
	t := NewTree(func(path string, z trace.Znode) { znodes[path] = z })
	t.AddExisting("/lock", &zk.Stat{Czxid: 2, Mzxid: 2, Pzxid: 2}, trace.NoNode)
	return t, znodes
}

// A write applies one observed change to a tree.
type write func(*Tree)

func createAt(zxid int64) write {
	return func(t *Tree) { t.create("/lock/a", zk.Ephemeral, 0, Client{3, testSession}, zxid, 1) }
}

func deleteAt(zxid int64) write { return func(t *Tree) { t.Delete("/lock/a", zxid, 2) } }

func setAt(zxid int64) write {
	return func(t *Tree) {
		t.setData("/lock/a", &zk.Stat{Mzxid: zxid, Version: int32(zxid), DataLength: int32(zxid)}, 3)
	}
}

// permute calls f with the writes in every order.
func permute(writes []write, f func([]write)) {
	if len(writes) == 0 {
		f(nil)
		return
	}
	for i := range writes {
		rest := append(append([]write(nil), writes[:i]...), writes[i+1:]...)
		permute(rest, func(order []write) { f(append([]write{writes[i]}, order...)) })
	}
}

// The final tree is the same in whichever order the replies to concurrent writes are observed.
func TestTreeIgnoresReplyOrder(t *testing.T) {
	znodeAt := func(czxid, mzxid int64) trace.Znode {
		z := trace.Znode{Mode: trace.EphemeralZnode, Owner: testSession, Creator: 3, Czxid: czxid, Mzxid: mzxid, Pzxid: czxid}
		if mzxid > czxid {
			z.Version, z.Size = int32(mzxid), int32(mzxid)
		}
		return z
	}
	for _, c := range []struct {
		name   string
		writes []write
		want   trace.Znode
		pzxid  int64 // the parent's Pzxid
	}{
		{"created", []write{createAt(5)}, znodeAt(5, 5), 5},
		{"set", []write{createAt(5), setAt(6), setAt(7)}, znodeAt(5, 7), 5},
		{"deleted", []write{createAt(5), setAt(6), deleteAt(7)}, trace.Znode{}, 7},
		{"recreated", []write{createAt(5), deleteAt(6), createAt(7)}, znodeAt(7, 7), 7},
		{"recreated and set", []write{createAt(5), setAt(6), deleteAt(7), createAt(8), setAt(9)}, znodeAt(8, 9), 8},
		{"deleted twice", []write{createAt(5), deleteAt(6), createAt(7), deleteAt(8)}, trace.Znode{}, 8},
		{"created and deleted by one multi", []write{func(t *Tree) { createAt(5)(t); deleteAt(5)(t) }}, trace.Znode{}, 5},
	} {
		t.Run(c.name, func(t *testing.T) {
			permute(c.writes, func(order []write) {
				tree, znodes := newTree()
				for _, w := range order {
					w(tree)
				}
				if got := znodes["/lock/a"]; got != c.want {
					t.Errorf("the znode is %+v, want %+v", got, c.want)
				}
				children := int32(0)
				if c.want.Mode != trace.NoZnode {
					children = 1
				}
				if got := znodes["/lock"]; got.Pzxid != c.pzxid || got.Children != children {
					t.Errorf("its parent is %+v, want pzxid %d and %d children", got, c.pzxid, children)
				}
			})
		})
	}
}

// A watch is due to fire if the state it covers changed after the zxid at which it was set.
func TestChangedSince(t *testing.T) {
	expire := func(t *Tree) { t.Delete("/lock/a", 0, 9) } // deleted by session expiry
	for _, c := range []struct {
		name   string
		writes []write
		kind   trace.WatchKind
		path   string
		armed  int64
		want   bool
	}{
		{"nothing known", nil, trace.DataWatch, "/lock/a", 5, false},
		{"data, unchanged", []write{createAt(5)}, trace.DataWatch, "/lock/a", 5, false},
		{"data, set before", []write{createAt(5), setAt(6)}, trace.DataWatch, "/lock/a", 6, false},
		{"data, set since", []write{createAt(5), setAt(6)}, trace.DataWatch, "/lock/a", 5, true},
		{"data, deleted since", []write{createAt(5), deleteAt(6)}, trace.DataWatch, "/lock/a", 5, true},
		{"data, deleted and recreated since", []write{createAt(5), deleteAt(6), createAt(7)}, trace.DataWatch, "/lock/a", 5, true},
		{"data, recreated before", []write{createAt(5), deleteAt(6), createAt(7)}, trace.DataWatch, "/lock/a", 7, false},
		{"data, expired", []write{createAt(5), expire}, trace.DataWatch, "/lock/a", 8, true},
		{"data, recreated after an expiry", []write{createAt(5), expire, createAt(9)}, trace.DataWatch, "/lock/a", 9, false},
		{"exist, still missing", []write{createAt(5), deleteAt(6)}, trace.ExistWatch, "/lock/a", 6, false},
		{"exist, created since", []write{createAt(5)}, trace.ExistWatch, "/lock/a", 4, true},
		{"exist, created and deleted since", []write{createAt(5), deleteAt(6)}, trace.ExistWatch, "/lock/a", 4, true},
		{"exist, expired before", []write{createAt(5), expire}, trace.ExistWatch, "/lock/a", 8, false},
		{"child, unchanged", []write{createAt(5), setAt(6)}, trace.ChildWatch, "/lock", 5, false},
		{"child, created since", []write{createAt(5)}, trace.ChildWatch, "/lock", 4, true},
		{"child, deleted since", []write{createAt(5), deleteAt(6)}, trace.ChildWatch, "/lock", 5, true},
		{"child watch on a deleted znode", []write{createAt(5), deleteAt(6)}, trace.ChildWatch, "/lock/a", 5, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			tree, _ := newTree()
			for _, w := range c.writes {
				w(tree)
			}
			if got := tree.ChangedSince(WatchKey{c.path, c.kind}, c.armed); got != c.want {
				t.Errorf("got %v, want %v", got, c.want)
			}
		})
	}
}
