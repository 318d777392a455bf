package zkcore

import (
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// prepareDeleteContainer fills t with the outcome of a deleteContainer request. The opcode is meant for the server's
// own sweep, so it checks no permission, and deletes any childless znode that is not ephemeral.
func (c *Core) prepareDeleteContainer(t *Txn, r *wire.UnknownRequest) {
	path, _, _ := cutString(r.Body)
	slash := strings.LastIndexByte(path, '/')
	if slash < 0 || strings.IndexByte(path, 0) >= 0 || isSystemPath(path) {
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
