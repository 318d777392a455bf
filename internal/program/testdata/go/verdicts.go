package main

import (
	"errors"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"
)

// has reports whether the variant, such as "no-recheck+lost-create", includes a bug.
func has(bug string) bool { return slices.Contains(strings.Split(variant, "+"), bug) }

// misuse returns a client that adds the variant's bug around the queue lock.
func misuse(c client, l *lock) client {
	acquire := c.acquire
	if has("times-out") {
		c.acquire = func() error { return l.acquireWithin(2 * time.Second) }
	}
	if has("deadline") { // its error has no word such as "timeout"
		c.tryAcquire = nil
		c.acquire = func() error {
			if ok, err := l.acquire(5 * time.Second); ok || err != nil {
				return err
			}
			return errors.New("the lock is busy")
		}
	}
	switch variant {
	case "keeps-mutex": // after an error
		var mu sync.Mutex
		c.tryAcquire = nil
		c.acquire = func() error {
			mu.Lock()
			if err := acquire(); err != nil {
				return err
			}
			mu.Unlock()
			return nil
		}
	case "fails-for-good": // after an error
		var failure error
		c.tryAcquire = nil
		c.acquire = func() error {
			if failure == nil {
				failure = acquire()
			}
			return failure
		}
	case "closes-on-error": // another acquire would retry forever
		c.tryAcquire = nil
		c.acquire = func() error {
			err := acquire()
			if err != nil {
				l.conn.Close()
			}
			return err
		}
	case "one-delete-alone": // repeats its delete only for a waiter
		c.release = func() error {
			if names, _ := l.children(); len(names) == 1 {
				return l.conn.Delete(dir+"/"+l.mine, -1)
			}
			return l.release()
		}
	case "clears-flag": // the repaired twin of "stale-flag"
		held := false
		c.tryAcquire = nil
		c.acquire = func() (err error) {
			if !held {
				err = acquire()
			}
			held = err == nil
			return err
		}
		c.release = func() error {
			held = false
			return l.release()
		}
	case "try-raises": // checks its deadline before it checks the queue
		c.tryAcquire = func(timeout time.Duration) (bool, error) {
			start := time.Now()
			if _, err := l.children(); err == nil && time.Since(start) > timeout {
				return false, errors.New("timed out")
			}
			return l.acquire(timeout)
		}
	case "try-never-acquires":
		c.tryAcquire = func(time.Duration) (bool, error) { return false, errors.Join(l.enqueue(), l.release()) }
	case "requeues": // forgets its znode whenever it has to wait
		c.tryAcquire = nil
		c.acquire = func() error {
			for {
				first, err := l.enqueueAlone()
				if first || err != nil {
					return err
				}
			}
		}
	case "typo":
		c.tryAcquire = nil
		c.acquire = func() error {
			first, err := l.enqueueAlone()
			if first || err != nil {
				return err
			}
			return errors.New("no such key: " + l.mine)
		}
	case "ignores-timeout":
		c.acquire = func() error { _, err := l.acquire(time.Second); return err }
	case "timeout-error", "other-error": // after a wait so short that the words matter
		c.acquire = func() error {
			if ok, err := l.acquire(300 * time.Millisecond); ok || err != nil {
				return err
			}
			return errors.New(variant)
		}
	case "bad-timeout-argument": // mentions a timeout, but fails without waiting
		c.acquire = func() error { return errors.Join(acquire(), l.release(), errors.New("invalid timeout")) }
	case "try-blocks":
		c.tryAcquire = func(time.Duration) (bool, error) { return true, acquire() }
	case "never-first": // polls, but does not recognize its znode
		c.acquire = func() error {
			err := l.enqueue()
			for err == nil {
				_, err = l.children()
			}
			return err
		}
	case "asks-once":
		var done bool
		c.acquire = func() (err error) {
			if !done {
				err = acquire()
			}
			done = true
			return err
		}
	case "single-ignores-error":
		c.acquire = func() error { l.conn.Create(dir, nil, zk.FlagEphemeral, acl); return nil }
	case "single-steals":
		c.acquire = func() error { return errors.Join(l.delete(dir), acquire()) }
		c.release = func() error { return l.conn.Delete(dir, -1) }
	case "never-waits":
		c.tryAcquire = nil
		c.acquire = func() error { _, err := l.enqueueAlone(); return err }
	case "ignores-expiry":
		c.acquire = func() error {
			if err := acquire(); err != zk.ErrSessionExpired {
				return err
			}
			return nil
		}
	case "exits-on-expiry":
		c.acquire = func() error {
			err := acquire()
			if err == zk.ErrSessionExpired {
				os.Exit(3)
			}
			return err
		}
	case "panics", "stays-broken": // if the reply to delete is lost
		broken := false
		c.release = func() error {
			broken = l.conn.Delete(dir+"/"+l.mine, -1) == zk.ErrConnectionClosed
			if broken && variant == "panics" {
				panic("cannot unlock")
			}
			return l.release()
		}
		c.acquire = func() error {
			if broken {
				return errors.New("not reentrant")
			}
			return acquire()
		}
	case "stale-flag": // stays set if delete fails
		held := false
		c.tryAcquire = nil
		c.acquire = func() (err error) {
			if !held {
				err = acquire()
			}
			held = err == nil
			return err
		}
		c.release = func() error {
			err := l.conn.Delete(dir+"/"+l.mine, -1)
			held = err != nil
			return err
		}
	case "leaks":
		c.acquire = func() error {
			l.conn.Create("/alive-", nil, zk.FlagEphemeral|zk.FlagSequence, acl)
			return acquire()
		}
	case "closes-only": // leaves its znode to a session that it never closes or resumes
		c.release = func() error { l.closed.Store(true); return l.hangUp() }
	case "new-session": // leaves its znode to a session that it never resumes, and goes on with another
		c.release = func() (err error) {
			l.closed.Store(true)
			next := &lock{address: l.address}
			next.conn, err = next.connect(l.address)
			err, l = errors.Join(err, l.hangUp()), next
			return err
		}
		c.tryAcquire, c.acquire = nil, func() error { _, err := l.acquire(time.Hour); return err }
	case "gone-extra-read":
		c.acquire = func() error {
			l.conn.Exists(dir)
			return acquire()
		}
	}
	return c
}

// acquireWithin reports a timeout as an error.
func (l *lock) acquireWithin(timeout time.Duration) error {
	if ok, err := l.acquire(timeout); ok || err != nil {
		return err
	}
	return errors.New("timed out")
}

// enqueueAlone joins the queue and reports whether the queue was empty.
func (l *lock) enqueueAlone() (bool, error) {
	if err := l.enqueue(); err != nil {
		return false, err
	}
	names, err := l.children()
	return len(names) == 1, err
}
