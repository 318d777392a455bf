package zk

import (
	"maps"
	"slices"
)

// A Znode describes a persistent znode that is created before a run starts.
type Znode struct {
	Path string
	Data []byte
	Next int32 // sequence number of the next sequential child; 0 for the default
}

// InitialTree returns the znodes to create before a run starts. The result holds a znode for each key of locks, the
// znodes in others, and all of their ancestors except the root. Each path appears once, after its ancestors.
func InitialTree(locks map[string]int, others []Znode) []Znode {
	index := map[string]int{"/": -1}
	var all, tree []Znode
	for _, path := range slices.Sorted(maps.Keys(locks)) {
		all = append(all, Znode{Path: path})
	}
	add := func(z Znode) {
		if i, seen := index[z.Path]; !seen {
			index[z.Path] = len(tree)
			tree = append(tree, z)
		} else if i >= 0 && (z.Data != nil || z.Next != 0) {
			tree[i] = z
		}
	}
	for _, z := range append(all, others...) {
		for i, b := range z.Path {
			if i > 0 && b == '/' {
				add(Znode{Path: z.Path[:i]})
			}
		}
		add(z)
	}
	return tree
}

// Stat is a znode's metadata. Its fields match org.apache.zookeeper.data.Stat, in wire order.
type Stat struct {
	Czxid          int64 // zxid of the transaction that created the znode
	Mzxid          int64 // zxid of the transaction that last set its data
	Ctime          int64 // creation time, in Unix milliseconds
	Mtime          int64 // time its data was last set, in Unix milliseconds
	Version        int32 // number of changes to its data
	Cversion       int32 // number of creations and deletions of its children
	Aversion       int32 // number of changes to its ACL
	EphemeralOwner int64 // session that owns an ephemeral znode; 0 for other modes
	DataLength     int32 // length of the data in bytes; 0 for null data
	NumChildren    int32
	Pzxid          int64 // zxid of the last creation or deletion of a child; initially Czxid
}
