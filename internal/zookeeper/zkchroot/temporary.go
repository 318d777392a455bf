package zkchroot

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// NewRoot returns a root with a random name below parent. It does not create the znode.
func NewRoot(parent string) Root {
	var unique [8]byte
	rand.Read(unique[:])
	return Root(zk.Join(parent, fmt.Sprintf("lockstep-%x", unique)))
}

// Remove deletes the root, if it exists, and all its descendants.
func (c Root) Remove(ctx context.Context, sess Session) error {
	if _, _, err := sess.Do(&wire.SyncRequest{Path: "/"}); err != nil { // this server may not have the latest znodes yet
		return err
	}
	err := removeTree(ctx, sess, string(c))
	if !errors.Is(err, zk.ErrNoAuth) {
		return err
	}
	openTree(ctx, sess, string(c))
	if err := removeTree(ctx, sess, string(c)); err != nil {
		return fmt.Errorf("%w; the remaining znodes may have lost their access restrictions", err)
	}
	return nil
}

// openTree removes the access restrictions from a znode and its descendants, as far as their ACLs allow.
func openTree(ctx context.Context, sess Session, path string) {
	if ctx.Err() != nil {
		return
	}
	sess.Do(&wire.SetACLRequest{Path: path, ACL: zk.OpenACL, Version: zk.AnyVersion})
	children, _ := listChildren(sess, path)
	for _, child := range children {
		openTree(ctx, sess, zk.Join(path, child))
	}
}

func listChildren(sess Session, path string) ([]string, error) {
	_, reply, err := sess.Do(&wire.GetChildrenRequest{Path: path})
	if err != nil {
		return nil, fmt.Errorf("listing %s: %w", path, err)
	}
	return reply.(*wire.ChildrenReply).Children, nil
}

// removeTree deletes a znode and all its descendants. It retries if the znode is not empty, because a request that was
// sent before the run ended may still create a child.
func removeTree(ctx context.Context, sess Session, path string) error {
	for {
		children, listErr := listChildren(sess, path)
		if errors.Is(listErr, zk.ErrNoNode) {
			return nil
		}
		if listErr != nil && !errors.Is(listErr, zk.ErrNoAuth) { // an unreadable znode can still be deleted if it is empty
			return listErr
		}
		for _, child := range children {
			if err := removeTree(ctx, sess, zk.Join(path, child)); err != nil {
				return err
			}
		}
		_, _, err := sess.Do(&zk.DeleteRequest{Path: path, Version: -1})
		switch {
		case err == nil, errors.Is(err, zk.ErrNoNode):
			return nil
		case !errors.Is(err, zk.ErrNotEmpty):
			return fmt.Errorf("deleting %s: %w", path, err)
		case listErr != nil:
			return listErr
		case ctx.Err() != nil:
			return fmt.Errorf("deleting %s: %w after repeated attempts", path, err)
		}
	}
}
