// Package blind is a set of exclusive ZooKeeper locks. See VERDICTS.md.
package blind

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"github.com/go-zookeeper/zk"
)

const (
	retryPause = 100 * time.Millisecond
	unlockWait = 5 * time.Second

	sessionTimeout = 12 * time.Second
	leaseTime      = sessionTimeout / 2
	renewEvery     = leaseTime / 3
)

var (
	errLost    = errors.New("blind: our znode is gone")
	errNotHeld = errors.New("blind: lock is not held")
	errPending = errors.New("blind: release continues in the background")
)

func openACL() []zk.ACL { return zk.WorldACL(zk.PermAll) }

type quiet struct{}

func (quiet) Printf(string, ...any) {}

// is reports whether err matches any of the targets.
func is(err error, targets ...error) bool {
	return slices.ContainsFunc(targets, func(t error) bool { return errors.Is(err, t) })
}

// ignore returns nil if err matches any of the targets, and err otherwise.
func ignore(err error, targets ...error) error {
	if is(err, targets...) {
		return nil
	}
	return err
}

// final reports whether err is a definite answer. The other errors cannot be
// listed, because the library passes on whatever a failed write returned.
func final(err error) bool {
	return err == nil || is(err,
		zk.ErrNoNode, zk.ErrNodeExists, zk.ErrBadVersion, zk.ErrNotEmpty,
		zk.ErrNoAuth, zk.ErrAuthFailed, zk.ErrInvalidACL, zk.ErrInvalidPath,
		zk.ErrBadArguments, zk.ErrNoChildrenForEphemerals, zk.ErrClosing, errLost)
}

// retry repeats op until it has a definite answer, ctx ends or conn is closed.
func retry(ctx context.Context, conn *zk.Conn, op func() error) error {
	closed := 0
	for ctx.Err() == nil {
		// A live Conn only passes through StateDisconnected; a closed one stays.
		down := conn.State() == zk.StateDisconnected
		err := op()
		if final(err) {
			return err
		}
		if down && is(err, zk.ErrConnectionClosed) && conn.State() == zk.StateDisconnected {
			closed++
		} else {
			closed = 0
		}
		if closed == 10 {
			return zk.ErrClosing
		}
		select {
		case <-ctx.Done():
		case <-time.After(retryPause):
		}
	}
	return ctx.Err()
}

// ensurePath creates path and its ancestors.
func ensurePath(conn *zk.Conn, path string) error {
	for i := 1; i <= len(path); i++ {
		if i < len(path) && path[i] != '/' {
			continue
		}
		if _, err := conn.Create(path[:i], nil, 0, openACL()); ignore(err, zk.ErrNodeExists) != nil {
			return err
		}
	}
	return nil
}

// sequence returns the counter at the end of a znode's name, or -1.
func sequence(name string) int {
	if len(name) < 10 {
		return -1
	}
	n, err := strconv.Atoi(name[len(name)-10:])
	if err != nil {
		return -1
	}
	return n
}

// await waits for a release, which carries on if it takes too long.
func await(done <-chan error) error {
	select {
	case err := <-done:
		return err
	case <-time.After(unlockWait):
		return errPending
	}
}
