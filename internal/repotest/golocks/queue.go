package golocks

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"strings"
	"sync"

	"github.com/go-zookeeper/zk"
)

// A queueLock is a queue of sequential znodes in which each waiter watches its
// predecessor. A monitor watches the holder's own znode during the hold.
type queueLock struct {
	dir     directory
	mistake mistake

	mu      sync.Mutex
	busy    bool     // from the start of Lock until it fails or Unlock ends
	monitor *monitor // non-nil during the hold
}

func (l *queueLock) Lock(ctx context.Context) error {
	l.mu.Lock()
	if l.busy {
		l.mu.Unlock()
		return errBusy
	}
	l.busy = true
	l.mu.Unlock()

	name, err := l.acquire(ctx)

	l.mu.Lock()
	defer l.mu.Unlock()
	if err != nil {
		if l.mistake != staysBusyAfterError {
			l.busy = false
		}
		return err
	}
	l.monitor = startMonitor(ctx, l.dir, name, l.mistake)
	return nil
}

func (l *queueLock) Unlock() error {
	l.mu.Lock()
	m := l.monitor
	l.monitor = nil
	l.mu.Unlock()
	if m == nil {
		return errNotHeld
	}

	lost := m.stop()
	err := finish(func() error {
		return l.dir.remove(context.Background(), m.name)
	})

	l.mu.Lock()
	defer l.mu.Unlock()
	l.busy = false
	return errors.Join(lost, err)
}

// acquire returns the name of the znode that holds the lock. If it fails, it
// withdraws from the queue.
func (l *queueLock) acquire(ctx context.Context) (string, error) {
	if err := l.dir.ensure(ctx); err != nil {
		return "", err
	}
	token := rand.Text()
	name, err := l.join(ctx, token)
	if err == nil {
		err = l.awaitTurn(ctx, name)
	}
	if err == nil {
		return name, nil
	}

	cleanupCtx := context.WithoutCancel(ctx)
	if l.mistake == cleansUpWithEndedContext {
		cleanupCtx = ctx
	}
	cleanupErr := finish(func() error {
		return l.dir.withdraw(cleanupCtx, token)
	})
	return "", errors.Join(err, cleanupErr)
}

// join creates exactly one znode with the token.
func (l *queueLock) join(ctx context.Context, token string) (string, error) {
	if l.mistake == retriesCreateBlindly {
		var name string
		err := retry(ctx, l.dir.conn, func() error {
			var err error
			name, err = l.dir.enqueue(token)
			return err
		})
		return name, err
	}
	for {
		name, err := l.dir.enqueue(token)
		if !isTransient(err) {
			return name, err
		}
		name, err = l.dir.find(ctx, token)
		if err != nil || name != "" {
			return name, err
		}
	}
}

func (l *queueLock) awaitTurn(ctx context.Context, name string) error {
	for {
		previous, err := l.predecessor(ctx, name)
		if err != nil || previous == "" {
			return err
		}
		events, err := l.watch(ctx, previous)
		if errors.Is(err, zk.ErrNoNode) {
			continue
		}
		if err != nil {
			return err
		}
		select {
		case event := <-events:
			// The predecessor may have been a waiter, so list the queue again.
			if l.mistake == skipsRecheck && event.Type == zk.EventNodeDeleted {
				return nil
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// predecessor returns "" if name is first in the queue.
func (l *queueLock) predecessor(ctx context.Context, name string) (string, error) {
	names, err := l.dir.list(ctx)
	if err != nil {
		return "", err
	}
	compare := compareSequence
	if l.mistake == sortsWholeNames {
		compare = strings.Compare
	}
	slices.SortFunc(names, compare)
	index, found := slices.BinarySearchFunc(names, name, compare)
	if !found && l.mistake != skipsOwnZnodeCheck {
		return "", errNotQueued // the session that created the znode has expired
	}
	if index == 0 {
		return "", nil
	}
	return names[index-1], nil
}

// watch returns zk.ErrNoNode if the znode is already deleted.
func (l *queueLock) watch(ctx context.Context, name string) (<-chan zk.Event, error) {
	var events <-chan zk.Event
	err := retry(ctx, l.dir.conn, func() error {
		var err error
		if l.mistake == ignoresMissingPredecessor {
			_, _, events, err = l.dir.conn.ExistsW(l.dir.child(name))
			return err
		}
		_, _, events, err = l.dir.conn.GetW(l.dir.child(name))
		return err
	})
	return events, err
}
