package zkcore

import (
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Prepare validates a write and returns its transaction, which consumes a zxid even if the write fails. Permissions are
// checked against ids, the identities of the requesting connection. The caller must apply every transaction, in zxid
// order. Later calls to Prepare see a transaction's effects even before it is applied.
//
// Prepare is for the leader of an ensemble. [Core.Request] performs both phases for a standalone server.
func (c *Core) Prepare(now, session int64, ids []Identity, r zk.Request) *Txn {
	t := new(Txn)
	_, isClose := r.(*wire.CloseRequest) // a session may be closed twice: by its client and by expiry
	if s := c.sessions.find(session); !isClose && (s == none || c.sessions.all[s].closing) {
		c.begin(t, now, session)
		t.fail(zk.ErrSessionExpired)
		return t
	}
	c.pending.enabled = true
	c.prepare(t, now, session, ids, r)
	c.pending.enabled = false
	return t
}

// begin resets t and assigns it the next zxid.
func (c *Core) begin(t *Txn, now, session int64) {
	c.lastPrepared++
	*t = Txn{Zxid: c.lastPrepared, Time: c.options.Epoch + now, Session: session}
}

// prepare assigns t the next zxid and fills it with the outcome of the write r (PrepRequestProcessor.pRequest). It does
// not check that the session is open.
func (c *Core) prepare(t *Txn, now, session int64, ids []Identity, r zk.Request) {
	c.begin(t, now, session)
	switch r := r.(type) {
	case *wire.MultiRequest:
		c.prepareMulti(t, ids, r)
	case *wire.CloseRequest:
		c.prepareClose(t)
	case *wire.UnknownRequest:
		if r.Code == zk.OpDeleteContainer && c.options.Version.DecodesDeleteContainer() {
			c.prepareDeleteContainer(t, r)
		} else {
			t.fail(c.unknownWriteResult(r))
		}
	default:
		if err := c.prepareOne(t, ids, r); err != zk.OK {
			t.fail(err)
		}
	}
}

// prepareOne fills t with the outcome of a create, delete, setData, setACL or check request. If it returns an error,
// the caller must pass that error to t.fail.
func (c *Core) prepareOne(t *Txn, ids []Identity, r zk.Request) zk.Error {
	switch r := r.(type) {
	case *zk.CreateRequest:
		return c.prepareCreate(t, ids, r)
	case *zk.DeleteRequest:
		return c.prepareDelete(t, ids, r)
	case *zk.SetDataRequest:
		return c.prepareSetData(t, ids, r)
	case *wire.SetACLRequest:
		return c.prepareSetACL(t, ids, r)
	case *zk.CheckRequest:
		return c.prepareCheck(t, ids, r)
	}
	return zk.ErrMarshalling
}

// unknownWriteResult returns the error code for a write that is represented as an UnknownRequest.
func (c *Core) unknownWriteResult(r *wire.UnknownRequest) zk.Error {
	switch r.Code {
	case zk.OpReconfig:
		switch {
		case r.Body == nil:
		case c.options.Refuse:
			return zk.ErrUnimplemented
		default:
			return errReconfigDisabled
		}
	case zk.OpDeleteContainer:
		// ZooKeeper 3.8.0 parses the whole frame as the path. The zero bytes in the header make that path invalid.
		return zk.ErrBadArguments
	case zk.OpCreateSession:
		// On a real server, this request re-creates the current session with the timeout in its body. That timeout
		// applies only until the session's next packet, so it is ignored here.
		if len(r.Body) >= 4 {
			return zk.OK
		}
	}
	return zk.ErrMarshalling
}

const errReconfigDisabled zk.Error = -123

func (c *Core) prepareDelete(t *Txn, ids []Identity, r *zk.DeleteRequest) zk.Error {
	slash := strings.LastIndexByte(r.Path, '/')
	if slash < 0 || strings.IndexByte(r.Path, 0) >= 0 || IsSystemPath(r.Path) {
		return zk.ErrBadArguments
	}
	parent := c.lookup(r.Path[:slash])
	if !parent.exists {
		return zk.ErrNoNode
	}
	if !permitted(parent.acl, zk.PermDelete, ids) {
		return zk.ErrNoAuth
	}
	n := c.lookup(r.Path)
	if !n.exists {
		return zk.ErrNoNode
	}
	if r.Version != -1 && r.Version != n.version {
		return zk.ErrBadVersion
	}
	if n.children > 0 {
		return zk.ErrNotEmpty
	}
	t.Op, t.Path = zk.OpDelete, r.Path
	c.addPendingDelete(t.Zxid, r.Path, slash, parent)
	return zk.OK
}

func (c *Core) addPendingDelete(zxid int64, path string, slash int, parent changeRecord) {
	if c.pending.enabled {
		parent.children--
		c.pending.add(zxid, path[:slash], parent)
		c.pending.add(zxid, path, changeRecord{})
	}
}

// lookupChecked is like lookup, but fails unless the znode exists, its ACL grants perm to ids, and its data has the
// given version. The version -1 matches any.
func (c *Core) lookupChecked(path string, ids []Identity, perm zk.Perm, version int32) (changeRecord, zk.Error) {
	n := c.lookup(path)
	switch {
	case !n.exists:
		return n, zk.ErrNoNode
	case !permitted(n.acl, perm, ids):
		return n, zk.ErrNoAuth
	case version != -1 && version != n.version:
		return n, zk.ErrBadVersion
	}
	return n, zk.OK
}

func (c *Core) prepareSetData(t *Txn, ids []Identity, r *zk.SetDataRequest) zk.Error {
	if !zk.ValidPath(r.Path) {
		return zk.ErrBadArguments
	}
	n, err := c.lookupChecked(r.Path, ids, zk.PermWrite, r.Version)
	if err != zk.OK {
		return err
	}
	n.version++
	t.Op, t.Path, t.Data, t.Version = zk.OpSetData, r.Path, r.Data, n.version
	c.pending.add(t.Zxid, r.Path, n)
	return zk.OK
}

func (c *Core) prepareSetACL(t *Txn, ids []Identity, r *wire.SetACLRequest) zk.Error {
	if !zk.ValidPath(r.Path) {
		return zk.ErrBadArguments
	}
	acl, ok := fixACL(r.ACL, ids)
	if !ok {
		return zk.ErrInvalidACL
	}
	n, err := c.lookupChecked(r.Path, ids, zk.PermAdmin, -1) // the ACL has its own version, checked below
	if err != zk.OK {
		return err
	}
	if r.Version != -1 && r.Version != n.aversion {
		return zk.ErrBadVersion
	}
	n.aversion++
	n.acl = acl
	t.Op, t.Path, t.ACL, t.Version = zk.OpSetACL, r.Path, acl, n.aversion
	c.pending.add(t.Zxid, r.Path, n)
	return zk.OK
}

func (c *Core) prepareCheck(t *Txn, ids []Identity, r *zk.CheckRequest) zk.Error {
	if !zk.ValidPath(r.Path) {
		return zk.ErrBadArguments
	}
	n, err := c.lookupChecked(r.Path, ids, zk.PermRead, r.Version)
	if err != zk.OK {
		return err
	}
	t.Op, t.Path, t.Version = zk.OpCheck, r.Path, n.version+1
	return zk.OK
}

// prepareDeleteContainer fills t with the outcome of a deleteContainer request. The opcode is meant for the server's
// own sweep, so it checks no permission, and deletes any childless znode that is not ephemeral.
func (c *Core) prepareDeleteContainer(t *Txn, r *wire.UnknownRequest) {
	path, _, _ := cutString(r.Body)
	slash := strings.LastIndexByte(path, '/')
	if slash < 0 || strings.IndexByte(path, 0) >= 0 || IsSystemPath(path) {
		t.fail(zk.ErrBadArguments)
		return
	}
	switch n := c.lookup(path); {
	case !n.exists:
		t.fail(zk.ErrNoNode)
	case n.children > 0:
		t.fail(zk.ErrNotEmpty)
	case n.mode == zk.Ephemeral:
		t.fail(zk.ErrBadVersion)
	default:
		t.Op, t.Path = zk.OpDelete, path
		c.addPendingDelete(t.Zxid, path, slash, c.lookup(path[:slash]))
	}
}
