package golocks

import (
	"context"
	"time"

	"github.com/go-zookeeper/zk"
)

const (
	retryDelay = 50 * time.Millisecond

	// The library does not report that a Conn was closed. An open Conn leaves
	// StateDisconnected at once, so one that is found in that state after this
	// many consecutive failures is closed.
	closedAfter = 20

	// cleanupWait limits how long a caller waits for its znode to be deleted.
	cleanupWait = 30 * time.Second
)

// retry repeats an idempotent request until the server answers, ctx ends or conn
// is closed.
func retry(ctx context.Context, conn *zk.Conn, request func() error) error {
	disconnected := 0
	for disconnected < closedAfter {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := request(); !isTransient(err) {
			return err
		}
		if err := sleep(ctx, retryDelay); err != nil {
			return err
		}
		if conn.State() == zk.StateDisconnected {
			disconnected++
		} else {
			disconnected = 0
		}
	}
	return zk.ErrClosing
}

// finish runs a cleanup that must not be abandoned while the session may be
// alive. In a long outage it returns early and the cleanup continues.
func finish(cleanup func() error) error {
	result := make(chan error, 1)
	go func() {
		result <- cleanup()
	}()
	select {
	case err := <-result:
		return err
	case <-time.After(cleanupWait):
		return errCleanupPending
	}
}

func sleep(ctx context.Context, delay time.Duration) error {
	select {
	case <-time.After(delay):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
