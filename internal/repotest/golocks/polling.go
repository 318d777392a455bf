package golocks

import (
	"context"
	"crypto/rand"
	"errors"
	"slices"
	"sync"
	"time"
)

const (
	minBackoff = 20 * time.Millisecond
	maxBackoff = 500 * time.Millisecond
)

// A pollingLock is a queue of sequential znodes that waiters poll with backoff.
// A waiter whose session expires joins the queue again. A value is for use by
// one goroutine at a time.
type pollingLock struct {
	dir     directory
	mistake mistake
	name    string    // non-empty during the hold
	once    sync.Once // used only by releasesOnlyOnce
}

func (l *pollingLock) Lock(ctx context.Context) error {
	if l.name != "" {
		return errBusy
	}
	if err := l.dir.ensure(ctx); err != nil {
		return err
	}
	token := rand.Text()
	name, err := l.poll(ctx, token)
	if err != nil {
		cleanupErr := finish(func() error {
			return l.dir.withdraw(context.WithoutCancel(ctx), token)
		})
		return errors.Join(err, cleanupErr)
	}
	l.name = name
	return nil
}

func (l *pollingLock) Unlock() error {
	name := l.name
	if name == "" {
		return errNotHeld
	}
	l.name = ""
	if l.mistake == releasesOnlyOnce {
		var err error
		l.once.Do(func() {
			err = l.release(name)
		})
		return err
	}
	return l.release(name)
}

func (l *pollingLock) release(name string) error {
	if l.mistake == triesDeleteOnce {
		return l.dir.conn.Delete(l.dir.child(name), -1)
	}
	return finish(func() error {
		return l.dir.remove(context.Background(), name)
	})
}

// poll returns the name of the znode with the token once it is first.
func (l *pollingLock) poll(ctx context.Context, token string) (string, error) {
	name := ""
	backoff := minBackoff
	for ctx.Err() == nil {
		names, _, err := l.dir.conn.Children(l.dir.path)
		if err == nil {
			name = nameWithToken(names, token)
		}
		// A failed request returns no names, which looks like a free lock.
		listed := err == nil || l.mistake == usesFailedListing
		if listed && name != "" && !l.isBlocked(names, name) {
			return name, nil
		}

		if err == nil && name == "" {
			_, err = l.dir.enqueue(token)
			if err == nil {
				continue
			}
		}
		if isTransient(err) {
			err = l.dir.sync(ctx)
		}
		if err != nil {
			return "", err
		}
		if err := sleep(ctx, backoff); err != nil {
			return "", err
		}
		backoff = min(2*backoff, maxBackoff)
	}
	return "", ctx.Err()
}

// isBlocked reports whether one of the names is ahead of own in the queue.
func (l *pollingLock) isBlocked(names []string, own string) bool {
	if l.mistake == trustsListOrder {
		return names[0] != own
	}
	return slices.ContainsFunc(names, func(other string) bool {
		if l.mistake == checksOnlyPreviousNumber {
			return sequence(other) == sequence(own)-1
		}
		return sequence(other) < sequence(own)
	})
}
