package golocks

import (
	"context"
	"crypto/rand"
	"errors"
	"time"

	"github.com/go-zookeeper/zk"
)

const (
	holderName     = "holder"
	acquireTimeout = 5 * time.Second
	staleAfter     = 3 * time.Second // used only by breaksOldLock
)

// A singleLock is one ephemeral znode for which all waiters compete. A value is
// for use by one goroutine at a time.
//
// Every holder's znode has the same path and version, so a plain delete can hit
// a successor's znode. The transaction that creates the znode therefore also
// writes the token to the directory, and the transaction that deletes it checks
// the directory's version.
type singleLock struct {
	dir     directory
	mistake mistake
	token   string // non-empty during the hold
}

// Lock gives up with an error after acquireTimeout.
func (l *singleLock) Lock(ctx context.Context) error {
	if l.token != "" {
		return errBusy
	}
	ctx, cancel := context.WithTimeout(ctx, acquireTimeout)
	defer cancel()
	if err := l.prepare(ctx); err != nil {
		return err
	}

	token := rand.Text()
	if l.mistake == returnsClaimError {
		// A fast path that takes every error for proof that the claim failed.
		err := l.claim(token)
		if err == nil {
			l.token = token
		}
		if !errors.Is(err, zk.ErrNodeExists) {
			return err
		}
	}
	if err := l.compete(ctx, token); err != nil {
		cleanupErr := finish(func() error {
			return l.abandon(token)
		})
		return errors.Join(err, cleanupErr)
	}
	l.token = token
	return nil
}

func (l *singleLock) Unlock() error {
	token := l.token
	if token == "" {
		return errNotHeld
	}
	l.token = ""
	return finish(func() error {
		if l.mistake == deletesWithoutCheck {
			return l.dir.remove(context.Background(), holderName)
		}
		return l.release(token)
	})
}

func (l *singleLock) prepare(ctx context.Context) error {
	if l.mistake == rejectsExistingParent {
		return retry(ctx, l.dir.conn, l.dir.create)
	}
	return l.dir.ensure(ctx)
}

func (l *singleLock) compete(ctx context.Context, token string) error {
	for ctx.Err() == nil {
		err := l.claim(token)
		if err == nil {
			return nil
		}
		uncertain := isTransient(err)
		if uncertain {
			err = l.dir.sync(ctx)
		}
		if err != nil && !errors.Is(err, zk.ErrNodeExists) {
			return err
		}

		owner, events, err := l.watchHolder(ctx)
		if errors.Is(err, zk.ErrNoNode) {
			continue
		}
		if err != nil {
			return err
		}
		if owner == token {
			return nil // the claim succeeded, but its reply was lost
		}
		if uncertain && l.mistake == assumesCreateSucceeded {
			return nil
		}
		if err := l.awaitRelease(ctx, events); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// claim sends one transaction that creates the znode and records the token.
func (l *singleLock) claim(token string) error {
	create := &zk.CreateRequest{
		Path:  l.dir.child(holderName),
		Data:  []byte(token),
		Acl:   zk.WorldACL(zk.PermAll),
		Flags: zk.FlagEphemeral,
	}
	if l.mistake == createsPersistentZnode {
		create.Flags = zk.FlagPersistent
	}
	record := &zk.SetDataRequest{Path: l.dir.path, Data: []byte(token), Version: -1}
	_, err := l.dir.conn.Multi(create, record)
	return err
}

// watchHolder returns the token of the current holder and a watch on its znode.
func (l *singleLock) watchHolder(ctx context.Context) (string, <-chan zk.Event, error) {
	var data []byte
	var events <-chan zk.Event
	err := retry(ctx, l.dir.conn, func() error {
		var err error
		data, _, events, err = l.dir.conn.GetW(l.dir.child(holderName))
		return err
	})
	return string(data), events, err
}

func (l *singleLock) awaitRelease(ctx context.Context, events <-chan zk.Event) error {
	var stale <-chan time.Time
	if l.mistake == breaksOldLock {
		stale = time.After(staleAfter)
	}
	select {
	case <-events:
		return nil
	case <-stale:
		return l.dir.remove(ctx, holderName)
	case <-ctx.Done():
		return ctx.Err()
	}
}

// abandon cleans up after a failed Lock, whose last claim may have succeeded.
func (l *singleLock) abandon(token string) error {
	ctx := context.Background()
	if l.mistake == deletesHolderOnTimeout {
		return l.dir.remove(ctx, holderName)
	}
	if err := l.dir.sync(ctx); err != nil {
		return err
	}
	return l.release(token)
}

// release deletes the znode if it has the token. It is safe in any session.
func (l *singleLock) release(token string) error {
	conn := l.dir.conn
	err := retry(context.Background(), conn, func() error {
		data, stat, err := conn.Get(l.dir.path)
		if err != nil || string(data) != token {
			return err
		}
		if l.mistake == checksThenDeletes {
			return conn.Delete(l.dir.child(holderName), -1)
		}
		_, err = conn.Multi(
			&zk.CheckVersionRequest{Path: l.dir.path, Version: stat.Version},
			&zk.DeleteRequest{Path: l.dir.child(holderName), Version: -1},
		)
		return err
	})
	if errors.Is(err, zk.ErrNoNode) || errors.Is(err, zk.ErrBadVersion) {
		return nil // an earlier request or an expiry has deleted the znode
	}
	return err
}
