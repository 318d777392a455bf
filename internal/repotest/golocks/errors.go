package golocks

import (
	"errors"

	"github.com/go-zookeeper/zk"
)

var (
	errBusy           = errors.New("golocks: the lock value is already in use")
	errNotHeld        = errors.New("golocks: the lock is not held")
	errNotQueued      = errors.New("golocks: the znode is not in the queue")
	errLost           = errors.New("golocks: the lock was lost during the hold")
	errCleanupPending = errors.New("golocks: the znode will be deleted in the background")
)

// isTransient reports whether a request failed without a definite answer, in
// which case the server may or may not have applied it. It lists the definite
// answers because the library passes on arbitrary write errors of the transport.
func isTransient(err error) bool {
	switch err {
	case nil, zk.ErrNoNode, zk.ErrNodeExists, zk.ErrBadVersion, zk.ErrNotEmpty,
		zk.ErrNoChildrenForEphemerals, zk.ErrNoAuth, zk.ErrAuthFailed,
		zk.ErrInvalidACL, zk.ErrInvalidFlags, zk.ErrInvalidPath,
		zk.ErrBadArguments, zk.ErrAPIError, zk.ErrClosing:
		return false
	}
	return true
}
