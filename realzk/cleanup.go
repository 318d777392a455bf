package realzk

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"time"

	"lockstep/internal/zookeeper/zkchroot"
)

// NewZnode returns a random path under the existing znode parent, for use as Config.Znode.
func NewZnode(parent string) string { return string(zkchroot.NewRoot(parent)) }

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
		err = zkchroot.Root(znode).Remove(ctx, sess)
		sess.Close()
	}
	if err != nil {
		return &CleanupError{znode, err}
	}
	return nil
}
