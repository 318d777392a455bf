package zktrace

import (
	"lockstep/fakezk/zkcore"
	"lockstep/trace"
)

// This file records the state changes of a [zkcore.Core] in a trace.

// Znode records that a znode was created or changed. requester is the client whose request is being served, or
// [trace.NoNode].
func Znode(t *trace.Trace, server, requester trace.Node, z *zkcore.Znode) {
	t.SetZnode(server, z.Path, trace.Znode{
		Mode: Mode(z.Mode), Owner: z.Stat.EphemeralOwner, Creator: creator(t, server, requester, z),
		Czxid: z.Stat.Czxid, Mzxid: z.Stat.Mzxid, Pzxid: z.Stat.Pzxid,
		Version: z.Stat.Version, Children: z.Stat.NumChildren, Size: z.Stat.DataLength,
	})
}

// creator returns the client that created z, or [trace.NoNode] if it is unknown. If the trace already has this server's
// copy of z, the recorded creator is kept. Otherwise the creator is the requester. If there is no requester, as when a
// snapshot is loaded, the creator is taken from another server's copy.
func creator(t *trace.Trace, server, requester trace.Node, z *zkcore.Znode) trace.Node {
	known := t.Head().Znodes
	if old := known[trace.ZnodeKey{Server: server, Path: z.Path}]; old.Mode != trace.NoZnode && old.Czxid == z.Stat.Czxid {
		return old.Creator
	}
	if requester != trace.NoNode {
		return requester
	}
	for n := range t.Nodes {
		if other := known[trace.ZnodeKey{Server: trace.Node(n), Path: z.Path}]; other.Mode != trace.NoZnode && other.Czxid == z.Stat.Czxid {
			return other.Creator
		}
	}
	return trace.NoNode
}

// AddWatch records that a watch was set.
func AddWatch(t *trace.Trace, server trace.Node, session int64, path string, kind zkcore.WatchKind, mode zkcore.WatchMode) {
	key := trace.WatchKey{Server: server, Session: session, Path: path}
	_, exists := t.Head().Znodes[trace.ZnodeKey{Server: server, Path: path}]
	switch {
	case mode == zkcore.Persistent:
		key.Kind = trace.PersistentWatch
	case mode == zkcore.Recursive:
		key.Kind = trace.RecursiveWatch
	case kind == zkcore.ChildWatch:
		key.Kind = trace.ChildWatch
	case exists:
		key.Kind = trace.DataWatch
	default: // a data watch on a missing znode, shown as waiting for its creation
		key.Kind = trace.ExistWatch
	}
	t.SetWatch(key, true)
}

// RemoveWatch removes a watch recorded by [AddWatch]. The core does not report whether the watch was one-time,
// persistent or recursive, so RemoveWatch clears all three from the trace.
func RemoveWatch(t *trace.Trace, server trace.Node, session int64, path string, kind zkcore.WatchKind) {
	kinds := []trace.WatchKind{trace.DataWatch, trace.ExistWatch, trace.PersistentWatch, trace.RecursiveWatch}
	if kind == zkcore.ChildWatch {
		kinds = []trace.WatchKind{trace.ChildWatch, trace.PersistentWatch, trace.RecursiveWatch}
	}
	for _, k := range kinds {
		t.SetWatch(trace.WatchKey{Server: server, Session: session, Path: path, Kind: k}, false)
	}
}
