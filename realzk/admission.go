package realzk

import (
	"fmt"
	"slices"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/realio/netfault"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A refusedError is the error of a request that was not sent. The shell recognizes it by the method Refused.
type refusedError struct{ error }

func (refusedError) Refused()        {}
func (e refusedError) Unwrap() error { return e.error }

// admit returns an error if a request must not be sent, because the servers are too old for it or because it would lock
// the cleanup out. In the first case, admit ends the run and does not return, unless Config.AllowNoTTL is set.
func (c *client) admit(req zk.Request) error {
	t := c.process.Enter()
	defer c.process.Leave()
	w := c.world
	if err := w.release.Check(req); err != nil {
		if !w.cfg.AllowNoTTL { // the program must not react to the error, or the outcome would blame the lock
			w.rt.Halt(err)
			t.BlockUntilKilled()
		}
		return refusedError{err}
	}
	if w.cfg.Machines == nil && w.locksCleanupOut(req) {
		return refusedError{fmt.Errorf("this ACL could keep Lockstep from deleting the children of %s afterwards; "+
			"grant a, or both r and d, to world:anyone or to a user from addauth, or try it with --on real", *wire.PathOf(req))}
	}
	return nil
}

// locksCleanupOut reports whether a request sets an ACL under which a znode can have children that the cleanup cannot
// delete. The znode's own deletion depends only on its parent's ACL.
func (w *World) locksCleanupOut(req zk.Request) bool {
	switch r := req.(type) {
	case *zk.CreateRequest:
		return !r.Mode.IsEphemeral() && allowsChildren(r.ACL) && !w.admitsCleanup(r.ACL)
	case *wire.SetACLRequest:
		if len(r.ACL) == 0 || w.tree.Exists(r.Path) && w.tree.Owner(r.Path) != 0 {
			return false // the server rejects an empty ACL, and children of an ephemeral znode
		}
		return (w.mayHaveChildren(r.Path) || allowsChildren(r.ACL)) && !w.admitsCleanup(r.ACL)
	}
	return false
}

// mayHaveChildren reports whether a znode has children, or a request that is under way may create one.
func (w *World) mayHaveChildren(path string) bool {
	createsChild := func(r *pendingRequest) bool {
		if r == nil {
			return false
		}
		create, ok := r.Req.(*zk.CreateRequest)
		return ok && zk.Parent(create.Path+"0") == path // the path of a sequential znode may end in a slash
	}
	return w.tree.HasChildren(path) || slices.ContainsFunc(w.conns, func(cn *conn) bool {
		isInFlight := slices.ContainsFunc(cn.up, func(p netfault.Packet[message]) bool { return createsChild(p.Value.request) })
		return isInFlight || slices.ContainsFunc(cn.pending, createsChild)
	})
}

func allowsChildren(acl []zk.ACL) bool {
	return slices.ContainsFunc(acl, func(entry zk.ACL) bool { return entry.Perms&zk.PermCreate != 0 })
}

// admitsCleanup reports whether an ACL lets the cleanup replace it, or list and delete the znode's children.
func (w *World) admitsCleanup(acl []zk.ACL) bool {
	const listAndDelete = zk.PermRead | zk.PermDelete
	var granted zk.Perm
	for _, entry := range acl {
		if w.coversCleanup(entry) {
			granted |= entry.Perms
		}
	}
	return granted&zk.PermAdmin != 0 || granted&listAndDelete == listAndDelete
}

// coversCleanup reports whether an entry of an ACL is certain to apply to the session of the cleanup. That session has
// the credentials of all clients, but the address from which the servers see it is unknown.
func (w *World) coversCleanup(entry zk.ACL) bool {
	switch entry.Scheme {
	case "world", "auth":
		return true // or the server rejects the ACL
	case "digest":
		digests := slices.Concat(w.cfg.Dialer.Security().Digests, w.clientDigests)
		return slices.ContainsFunc(digests, func(d []byte) bool { return zkcore.Digest(string(d)) == entry.ID })
	}
	return false
}
