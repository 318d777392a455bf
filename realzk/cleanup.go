package realzk

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"regexp"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// NewZnode returns a random path under the existing znode parent, for use as Config.Znode.
func NewZnode(parent string) string {
	var unique [8]byte
	rand.Read(unique[:])
	return zk.Join(parent, fmt.Sprintf("lockstep-%x", unique))
}

var runZnodePattern = regexp.MustCompile(`/lockstep-[0-9a-f]{16}$`)

// CleanupError reports that a run's root znode could not be removed.
type CleanupError struct {
	Znode string
	Err   error
}

func (e *CleanupError) Error() string {
	return fmt.Sprintf("could not remove %s from the servers: %v", e.Znode, e.Err)
}
func (e *CleanupError) Unwrap() error { return e.Err }

// cleanupTimeout limits the removal of a run's znodes, even if the run was interrupted.
const cleanupTimeout = 5 * time.Second

// addDigest keeps a client's credential for the cleanup.
func (w *World) addDigest(userPassword []byte) {
	w.clientDigests = append(w.clientDigests, userPassword)
	if w.cfg.OnDigest != nil {
		w.cfg.OnDigest(userPassword)
	}
}

func (w *World) cleanup() error {
	ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
	defer cancel()
	cluster := w.cluster()
	cluster.Dialer = cluster.Dialer.WithDigests(w.clientDigests)
	return cluster.Remove(ctx, string(w.chroot))
}

// Remove deletes a run's root znode and all its descendants, including the ephemeral znodes of sessions that are still
// open. Any error is a [*CleanupError].
func (c Cluster) Remove(ctx context.Context, znode string) error {
	if !runZnodePattern.MatchString(znode) {
		return &CleanupError{znode, errors.New("the znode was not created by a Lockstep run")}
	}
	sess, err := c.dialAny(ctx, "removing "+znode, nil)
	if err == nil {
		if err = removeTree(ctx, sess, znode); errors.Is(err, zk.ErrNoAuth) {
			openTree(ctx, sess, znode)
			if err = removeTree(ctx, sess, znode); err != nil {
				err = fmt.Errorf("%w; the remaining znodes may have lost their access restrictions", err)
			}
		}
		sess.Close()
	}
	if err != nil {
		return &CleanupError{znode, err}
	}
	return nil
}

// openTree removes the access restrictions from a znode and its descendants, as far as their ACLs allow.
func openTree(ctx context.Context, sess *zkclient.Session, path string) {
	if ctx.Err() != nil {
		return
	}
	sess.Do(&wire.SetACLRequest{Path: path, ACL: zk.OpenACL, Version: zk.AnyVersion})
	children, _ := listChildren(sess, path)
	for _, child := range children {
		openTree(ctx, sess, zk.Join(path, child))
	}
}

func listChildren(sess *zkclient.Session, path string) ([]string, error) {
	_, reply, err := sess.Do(&wire.GetChildrenRequest{Path: path})
	if err != nil {
		return nil, fmt.Errorf("listing %s: %w", path, err)
	}
	return reply.(*wire.ChildrenReply).Children, nil
}

// removeTree deletes a znode and all its descendants. It retries if the znode is not empty, because a request that was
// sent before the run ended may still create a child.
func removeTree(ctx context.Context, sess *zkclient.Session, path string) error {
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
