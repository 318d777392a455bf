package zkinfer

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/zk"
)

// A Tree holds the inferred state of the znodes. Replies arrive on several connections and may be out of transaction
// order, so an update that is older than the known state is ignored.
type Tree struct {
	onChange   func(path string, z trace.Znode)
	nodes      map[string]*znode
	tombstones []string // paths of deleted znodes, oldest first
}

// NewTree returns an empty tree. The tree calls onChange for every znode that changes, with a zero Znode for a
// deletion. The callback does not identify a server, because the traffic does not reveal which servers have applied the
// change.
func NewTree(onChange func(path string, z trace.Znode)) *Tree {
	return &Tree{onChange: onChange, nodes: map[string]*znode{}}
}

// A Client identifies the sender of a request.
type Client struct {
	Node    trace.Node
	Session int64
}

// A Request is a client request that awaits its reply.
type Request struct {
	By  Client // client that sent the request
	Xid int32
	Req zk.Request
	At  int // number of the trace event for the request's arrival at the server, or -1
}

// A znode is the inferred state of one path. A deleted znode is kept for a while, because a reply still in flight may
// set a watch on it or report an older write.
type znode struct {
	exists            bool
	mode              trace.ZnodeMode
	owner             int64
	creator           trace.Node // client that created the znode, or trace.NoNode
	czxid             int64
	mzxid             int64
	pzxid             int64
	deleteZxid        int64 // zxid of its last deletion, or 0
	deleteZxidUnknown bool  // the znode was deleted in a transaction whose zxid is unknown
	isRecreated       bool  // an earlier znode had the same path
	version           int32
	size              int32
	children          map[string]bool

	// These fields identify the requests that last changed the znode: by creating it, setting its data, deleting it,
	// and creating or deleting a child. Each holds the number of the trace event for the request's arrival, or -1 if it
	// is unknown.
	createEvent, setEvent, deleteEvent, childEvent int
}

func newZnode() *znode { return &znode{createEvent: -1, setEvent: -1, deleteEvent: -1, childEvent: -1} }

// maxTombstones limits the number of deleted znodes that a Tree remembers. A deleted znode matters only while replies
// are in flight, which usually takes milliseconds, so the limit is ample.
const maxTombstones = 4096

func (t *Tree) publish(path string) {
	z := t.nodes[path]
	var state trace.Znode
	if z.exists {
		state = trace.Znode{Mode: z.mode, Owner: z.owner, Creator: z.creator, Czxid: z.czxid, Mzxid: z.mzxid, Pzxid: z.pzxid,
			Version: z.version, Children: int32(len(z.children)), Size: z.size}
	}
	t.onChange(path, state)
}

// AddExisting adds a znode whose creation was not observed. It does nothing if the znode is already known to exist, or
// to have been deleted after s.Czxid. creator is the process that created the znode, or [trace.NoNode] if it is not
// known to be one of the trace's processes.
func (t *Tree) AddExisting(path string, s *zk.Stat, creator trace.Node) {
	z := t.entry(path)
	if z.exists || s.Czxid < z.deleteZxid {
		return
	}
	t.addAncestors(path)
	*z = znode{exists: true, mode: trace.PersistentZnode, owner: s.EphemeralOwner, creator: creator, czxid: s.Czxid, mzxid: s.Mzxid, pzxid: s.Pzxid,
		version: s.Version, size: s.DataLength, children: map[string]bool{}, deleteZxid: z.deleteZxid, createEvent: -1, setEvent: -1, deleteEvent: z.deleteEvent, childEvent: -1}
	if s.EphemeralOwner != 0 {
		z.mode = trace.EphemeralZnode
	}
	t.updateParent(path)
	t.publish(path)
}

// addAncestors adds the unknown ancestors of path, which must exist although they were not observed.
func (t *Tree) addAncestors(path string) {
	if parent := zk.Parent(path); path != "/" && t.nodes[parent] == nil {
		t.AddExisting(parent, new(zk.Stat), trace.NoNode)
	}
}

func (t *Tree) create(path string, mode zk.Mode, size int, client Client, zxid int64, cause int) {
	t.addAncestors(path)
	t.touchParent(path, zxid, cause)
	z := t.entry(path)
	if zxid < max(z.czxid, z.deleteZxid) {
		return
	}
	created := znode{exists: true, mode: zktrace.Mode(mode), creator: client.Node, czxid: zxid, mzxid: zxid, pzxid: zxid, size: int32(size),
		children: map[string]bool{}, deleteZxid: z.deleteZxid, createEvent: cause, setEvent: -1, deleteEvent: z.deleteEvent, childEvent: -1}
	created.isRecreated = z.czxid != 0
	if z.mzxid > zxid { // a later setData was observed first
		created.mzxid, created.version, created.size, created.setEvent = z.mzxid, z.version, z.size, z.setEvent
	}
	if mode.IsEphemeral() {
		created.owner = client.Session
	}
	*z = created
	t.updateParent(path)
	t.publish(path)
}

func (t *Tree) setData(path string, s *zk.Stat, cause int) {
	z := t.entry(path)
	isLaterInMulti := z.exists && s.Mzxid == z.mzxid && s.Version > z.version // the operations of a multi share one zxid
	if s.Mzxid <= max(z.mzxid, z.deleteZxid) && !isLaterInMulti {
		return
	}
	z.mzxid, z.version, z.size, z.setEvent = s.Mzxid, s.Version, s.DataLength, cause
	t.publish(path)
}

// Delete records the deletion of a znode. zxid is 0 if the transaction is unknown, and cause is the number of the trace
// event that led to it.
func (t *Tree) Delete(path string, zxid int64, cause int) {
	z := t.entry(path)
	if zxid == 0 && !z.exists {
		return
	}
	t.touchParent(path, zxid, cause)
	if zxid != 0 && zxid < max(z.czxid, z.deleteZxid) {
		return
	}
	z.exists, z.deleteZxidUnknown, z.deleteZxid, z.deleteEvent, z.children = false, zxid == 0, zxid, cause, nil
	t.updateParent(path)
	t.publish(path)
	if t.tombstones = append(t.tombstones, path); len(t.tombstones) > maxTombstones {
		if z := t.nodes[t.tombstones[0]]; z != nil && !z.exists {
			delete(t.nodes, t.tombstones[0])
		}
		t.tombstones = t.tombstones[1:]
	}
}

// entry returns the state of a path, creating it if necessary.
func (t *Tree) entry(path string) *znode {
	z := t.nodes[path]
	if z == nil {
		z = newZnode()
		t.nodes[path] = z
	}
	return z
}

// touchParent records that the children of path's parent have changed.
func (t *Tree) touchParent(path string, zxid int64, cause int) {
	if p := t.nodes[zk.Parent(path)]; p != nil && path != "/" && (zxid > p.pzxid || zxid == 0) {
		p.pzxid, p.childEvent = max(p.pzxid, zxid), cause
		t.publish(zk.Parent(path))
	}
}

// updateParent adds the znode to its parent's children or removes it, according to whether it exists.
func (t *Tree) updateParent(path string) {
	p := t.nodes[zk.Parent(path)]
	if p == nil || p.children == nil || path == "/" {
		return
	}
	if t.nodes[path].exists {
		p.children[zk.Base(path)] = true
	} else {
		delete(p.children, zk.Base(path))
	}
	t.publish(zk.Parent(path))
}

// OwnedBy returns the sorted paths of a session's ephemeral znodes.
func (t *Tree) OwnedBy(session int64) []string {
	var paths []string
	for path, z := range t.nodes {
		if z.exists && z.owner == session && session != 0 {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

// EmptyContainers returns the sorted paths of the container znodes that have no known children.
func (t *Tree) EmptyContainers() []string {
	var paths []string
	for path, z := range t.nodes {
		if z.exists && z.mode == trace.ContainerZnode && len(z.children) == 0 {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

// Owner returns the session that owns the znode, or owned it before its deletion, or 0 if there is none.
func (t *Tree) Owner(path string) int64 { return t.entry(path).owner }

// HasChildren reports whether a znode is known to have children.
func (t *Tree) HasChildren(path string) bool {
	return t.Exists(path) && len(t.nodes[path].children) > 0
}

// Ephemerals yields the ephemeral znodes in no particular order. Only EphemeralOwner and Czxid are set in each Stat.
func (t *Tree) Ephemerals(yield func(path string, stat zk.Stat) bool) {
	for path, z := range t.nodes {
		if z.exists && z.owner != 0 && !yield(path, zk.Stat{EphemeralOwner: z.owner, Czxid: z.czxid}) {
			return
		}
	}
}

// Exists reports whether the znode is known to exist.
func (t *Tree) Exists(path string) bool {
	z := t.nodes[path]
	return z != nil && z.exists
}

// ExistedAt reports whether the znode is known to exist and was created no later than zxid. If so, and a server that
// has reached zxid reports the znode as missing, the znode must have been deleted.
func (t *Tree) ExistedAt(path string, zxid int64) bool {
	return t.Exists(path) && t.nodes[path].czxid <= zxid
}

// Apply updates the tree from the reply to a successful create, delete, setData or multi request. It ignores other
// replies, including that to closeSession, so the caller must delete the ephemeral znodes of a session that ends.
func (t *Tree) Apply(req Request, hdr wire.Header, reply zk.Reply) {
	if hdr.Err != zk.OK {
		return
	}
	switch r := req.Req.(type) {
	case *wire.MultiRequest:
		multi, ok := reply.(*wire.MultiReply)
		if !ok {
			return
		}
		if _, err := wire.MultiOutcome(multi); err == nil && len(multi.Results) == len(r.Ops) {
			for i, op := range r.Ops {
				t.Apply(Request{By: req.By, Req: op, At: req.At}, hdr, multi.Results[i].Reply)
			}
		}
	case *zk.CreateRequest:
		if created, ok := reply.(*zk.CreateReply); ok {
			t.create(created.Path, r.Mode, len(r.Data), req.By, hdr.Zxid, req.At)
		}
	case *zk.DeleteRequest:
		t.Delete(r.Path, hdr.Zxid, req.At)
	case *zk.SetDataRequest:
		if set, ok := reply.(*zk.StatReply); ok {
			t.setData(r.Path, &set.Stat, req.At)
		}
	}
}

// ChangedSince reports whether the watched znode has changed after zxid in a way that would fire the given watch.
func (t *Tree) ChangedSince(key WatchKey, zxid int64) bool {
	z := t.nodes[key.Path]
	if z == nil {
		return false
	}
	// A data or child watch can be set only on an existing znode, so assume that a deletion with an unknown zxid came
	// after the watch was set.
	deleted := z.deleteZxidUnknown || z.deleteZxid > zxid
	switch key.Kind {
	case trace.DataWatch:
		return deleted || z.czxid > zxid || z.mzxid > zxid
	case trace.ExistWatch:
		return z.czxid > zxid
	default:
		return deleted || z.pzxid > zxid
	}
}

// Compare checks the tree against names, the children of dir as reported by a server. It calls the function missing for
// each known child that is not in names.
//
// zxid is the last transaction that the server had seen; children created later are ignored. pzxid is the Pzxid that
// the server reported for dir, or 0 if it is unknown. Compare stores it in the tree if it is newer than the known
// value.
func (t *Tree) Compare(dir string, names []string, pzxid, zxid int64, missing func(path string)) {
	z := t.nodes[dir]
	if z == nil || !z.exists {
		return
	}
	unlisted := maps.Clone(z.children)
	for _, name := range names {
		delete(unlisted, name)
	}
	for _, name := range slices.Sorted(maps.Keys(unlisted)) {
		path := zk.Join(dir, name)
		if t.ExistedAt(path, zxid) { // an earlier callback may have deleted this child
			missing(path)
		}
	}
	if pzxid > z.pzxid {
		z.pzxid = pzxid
		t.publish(dir)
	}
}

// A watch event does not identify the write that caused it, so the cause is inferred from other frames. The server
// sends the event before its reply to the write. The write is therefore either still pending, or its reply has already
// been read on another connection. If there is no such write, the cause is a session expiry or an unobserved client.

// FindCause returns the number of the trace event that caused a watch event, and reports whether the cause was found.
// watchZxid is the last transaction that the server had seen when it set the watch, and pending holds the unanswered
// requests.
func (t *Tree) FindCause(e zk.Event, watchZxid int64, pending iter.Seq[Request]) (cause int, found bool) {
	z := t.nodes[e.Path]
	if z == nil {
		z = newZnode()
	}
	// The event reports the first change after the watch was set, but later changes to the path may already be known.
	switch {
	case e.Type == zk.EventCreated && z.czxid > watchZxid:
		return z.createEvent, true
	case e.Type == zk.EventDataChanged && z.mzxid > watchZxid && z.mzxid > z.czxid:
		return z.setEvent, true
	case e.Type == zk.EventChildrenChanged && z.pzxid > watchZxid:
		return z.childEvent, true
	case e.Type == zk.EventDeleted && !z.exists:
		return z.deleteEvent, true
	}
	if at, ok := t.FindPendingWrite(e.Type, e.Path, pending); ok {
		return at, true
	}
	if e.Type == zk.EventDeleted && z.czxid > watchZxid { // the znode has since been recreated
		return z.deleteEvent, true
	}
	return -1, false
}

// FindPendingWrite searches the pending requests for writes that would cause the given watch event. It returns the
// number of the trace event for the arrival of the earliest one, and reports whether there is one.
func (t *Tree) FindPendingWrite(event zk.EventType, path string, pending iter.Seq[Request]) (at int, found bool) {
	for req := range pending {
		if t.causes(req.By, req.Req, event, path) && (!found || req.At < at) {
			at, found = req.At, true
		}
	}
	return at, found
}

// causes reports whether a client's request, if it succeeds, would cause the given watch event on path.
func (t *Tree) causes(client Client, req zk.Request, event zk.EventType, path string) bool {
	deletionCauses := func(deleted string) bool {
		return event == zk.EventDeleted && deleted == path || event == zk.EventChildrenChanged && zk.Parent(deleted) == path
	}
	switch r := req.(type) {
	case *zk.CreateRequest:
		return event == zk.EventCreated && strings.HasPrefix(path, r.Path) ||
			event == zk.EventChildrenChanged && zk.Parent(r.Path) == path
	case *zk.DeleteRequest:
		return deletionCauses(r.Path)
	case *zk.SetDataRequest:
		return event == zk.EventDataChanged && r.Path == path
	case *wire.MultiRequest:
		return slices.ContainsFunc(r.Ops, func(op zk.Request) bool { return t.causes(client, op, event, path) })
	case *wire.CloseRequest:
		return slices.ContainsFunc(t.OwnedBy(client.Session), deletionCauses)
	}
	return false
}
