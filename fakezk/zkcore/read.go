package zkcore

import (
	"slices"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Reads are answered from the local tree, as in FinalRequestProcessor, so they may miss writes that other servers have
// applied. In this file, pos is the position of the requesting session.

// exists answers an exists request with the znode's Stat. It sets the requested watch even if the znode does not exist.
func (c *Core) exists(pos int32, r *wire.ExistsRequest) (zk.Reply, zk.Error) {
	if strings.IndexByte(r.Path, 0) >= 0 {
		return nil, zk.ErrBadArguments
	}
	at := c.tree.find(r.Path)
	needsRead := at != none && c.options.Version.ExistsNeedsRead()
	if needsRead && !permitted(c.tree.nodes[at].acl, zk.PermRead, c.sessions.all[pos].ids) {
		return nil, zk.ErrNoAuth
	}
	if r.Watch {
		c.setWatch(pos, r.Path, DataWatch, OneShot)
	}
	if at == none {
		return nil, zk.ErrNoNode
	}
	return c.statReply(at), zk.OK
}

// findReadable returns the position of the znode at path if the session has one of the permissions in perm.
func (c *Core) findReadable(pos int32, path string, perm zk.Perm) (int32, zk.Error) {
	at := c.tree.find(path)
	if at == none {
		return none, zk.ErrNoNode
	}
	if !permitted(c.tree.nodes[at].acl, perm, c.sessions.all[pos].ids) {
		return none, zk.ErrNoAuth
	}
	return at, zk.OK
}

func (c *Core) getData(pos int32, r *wire.GetDataRequest) (zk.Reply, zk.Error) {
	at, err := c.findReadable(pos, r.Path, zk.PermRead)
	if err != zk.OK {
		return nil, err
	}
	if r.Watch {
		c.setWatch(pos, r.Path, DataWatch, OneShot)
	}
	n := &c.tree.nodes[at]
	reply := &wire.DataReply{Data: n.data}
	n.fillStat(&reply.Stat)
	return reply, zk.OK
}

func (c *Core) getChildren(pos int32, r *wire.GetChildrenRequest) (zk.Reply, zk.Error) {
	at, err := c.findReadable(pos, r.Path, zk.PermRead)
	if err != zk.OK {
		return nil, err
	}
	if r.Watch {
		c.setWatch(pos, r.Path, ChildWatch, OneShot)
	}
	c.listing = c.tree.list(at)
	reply := &wire.ChildrenReply{Children: c.listing.Names(), HasStat: r.WantStat}
	if r.WantStat {
		c.tree.nodes[at].fillStat(&reply.Stat)
	}
	return reply, zk.OK
}

func (c *Core) getACL(pos int32, r *wire.GetACLRequest) (zk.Reply, zk.Error) {
	at, err := c.findReadable(pos, r.Path, zk.PermRead|zk.PermAdmin)
	if err != zk.OK {
		return nil, err
	}
	n := &c.tree.nodes[at]
	reply := &wire.ACLReply{ACL: n.acl}
	if !permitted(n.acl, zk.PermAdmin, c.sessions.all[pos].ids) {
		reply.ACL = maskDigests(n.acl)
	}
	n.fillStat(&reply.Stat)
	return reply, zk.OK
}

func (c *Core) getAllChildrenNumber(pos int32, r *wire.ChildrenNumberRequest) (zk.Reply, zk.Error) {
	at, err := c.findReadable(pos, r.Path, zk.PermRead)
	if err != zk.OK {
		return nil, err
	}
	number := c.tree.countDescendants(at)
	if r.Path == "" {
		number++ // ZooKeeper counts paths with the prefix r.Path+"/", which here matches the root too
	}
	return &wire.ChildrenNumberReply{Number: number}, zk.OK
}

// getEphemerals returns the session's ephemeral znodes whose paths start with r.Prefix, which need not be a valid path.
// If the prefix is "" or "/" after trimming white space, all of them match.
func (c *Core) getEphemerals(pos int32, r *wire.GetEphemeralsRequest) zk.Reply {
	paths := c.sessions.all[pos].ephemeralPaths(c.options.Version)
	if paths == nil {
		paths = []string{} // an empty list, not null
	}
	if trimmed := strings.Trim(r.Prefix, javaWhitespace); trimmed != "" && trimmed != "/" {
		paths = slices.DeleteFunc(paths, func(path string) bool { return !strings.HasPrefix(path, r.Prefix) })
	}
	return &wire.EphemeralsReply{Paths: paths}
}

// javaWhitespace holds the characters that java.lang.String.trim removes.
const javaWhitespace = "\x00\x01\x02\x03\x04\x05\x06\x07\x08\t\n\x0b\x0c\r\x0e\x0f" +
	"\x10\x11\x12\x13\x14\x15\x16\x17\x18\x19\x1a\x1b\x1c\x1d\x1e\x1f "

// A Listing is a reference-counted list of a znode's children. It is not modified until every reader has released it.
type Listing struct {
	names []string
	refs  int // number of unreleased references
}

// Names returns the names of the children in the server's order.
func (l *Listing) Names() []string { return l.names[:len(l.names):len(l.names)] }

// Release drops one reference to l, after which the caller must not read it. Once all references are dropped, its
// memory can be reused for the next listing. Calling Release is optional.
func (l *Listing) Release() {
	if len(l.names) > 0 { // an empty listing may be emptyListing, which all cores share
		l.refs--
	}
}

// emptyListing is the listing of a znode that has never had a child.
var emptyListing = &Listing{names: []string{}}

// Listing returns the listing from the most recent successful getChildren, so that the caller can release it.
func (c *Core) Listing() *Listing { return c.listing }
