package locktest_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/repotest/golocks"
	repaired "lockstep/lock/locktest/testdata/distlock_repaired"
)

// libraryLock adapts go-zookeeper's own lock, which takes no context.
type libraryLock struct{ lock *gozk.Lock }

func (l libraryLock) Lock(context.Context) error { return l.lock.Lock() }
func (l libraryLock) Unlock() error              { return l.lock.Unlock() }

func newLibraryLock(conn *gozk.Conn, path string) libraryLock {
	return libraryLock{gozk.NewLock(conn, path, gozk.WorldACL(gozk.PermAll))}
}

// A wrapped lock calls before, and then a correct lock.
type wrapped struct {
	golocks.Mutex
	before func(context.Context) (after func(error))
}

func (w wrapped) Lock(ctx context.Context) error {
	after := w.before(ctx)
	err := w.Mutex.Lock(ctx)
	after(err)
	return err
}

// newPeeking returns a correct lock, of which a goroutine waits for the mutex that Lock holds.
func newPeeking(conn *gozk.Conn, path string) wrapped {
	m := repaired.New(conn, path)
	return wrapped{m, func(context.Context) func(error) {
		time.AfterFunc(time.Millisecond, func() { m.Lost() })
		return func(error) {}
	}}
}

// newForgetful returns a lock that keeps its own mutex after an error.
func newForgetful(conn *gozk.Conn, path string) wrapped {
	var mu sync.Mutex
	return wrapped{repaired.New(conn, path), func(context.Context) func(error) {
		mu.Lock()
		return func(err error) {
			if err == nil {
				mu.Unlock()
			}
		}
	}}
}

// sharing returns a constructor of correct locks whose calls of Lock all take one mutex.
func sharing(mu *sync.Mutex) func(*gozk.Conn, string) wrapped {
	return func(conn *gozk.Conn, path string) wrapped {
		return wrapped{repaired.New(conn, path), func(context.Context) func(error) {
			mu.Lock()
			return func(error) { mu.Unlock() }
		}}
	}
}

// spinning returns a constructor of locks that loop without blocking until stop is set.
func spinning(stop *atomic.Bool) func(*gozk.Conn, string) wrapped {
	return func(conn *gozk.Conn, path string) wrapped {
		return wrapped{repaired.New(conn, path), func(context.Context) func(error) {
			for !stop.Load() {
			}
			return func(error) {}
		}}
	}
}

// A skittish lock closes its session as soon as its connection breaks, and opens another for its next Lock.
type skittish struct {
	connect func() (*gozk.Conn, <-chan gozk.Event, error)
	path    string

	conn    *gozk.Conn
	lock    golocks.Mutex
	dropped *atomic.Bool
}

type quiet struct{}

func (quiet) Printf(string, ...any) {}

func newSkittish(addrs []string, dial gozk.Dialer, path string) (*skittish, error) {
	connect := func() (*gozk.Conn, <-chan gozk.Event, error) {
		return gozk.Connect(addrs, 30*time.Second, gozk.WithDialer(dial), gozk.WithLogger(quiet{}))
	}
	s := &skittish{connect: connect, path: path}
	return s, s.open()
}

func (s *skittish) open() error {
	conn, events, err := s.connect()
	if err != nil {
		return err
	}
	dropped := new(atomic.Bool)
	s.conn, s.dropped = conn, dropped
	s.lock = newLibraryLock(conn, s.path)
	go func() {
		for e := range events {
			if e.State == gozk.StateDisconnected {
				dropped.Store(true)
				conn.Close()
			}
		}
	}()
	return nil
}

func (s *skittish) Lock(ctx context.Context) error {
	if s.dropped.Load() {
		if err := s.open(); err != nil {
			return err
		}
	}
	return s.lock.Lock(ctx)
}

func (s *skittish) Unlock() error {
	if s.dropped.Load() {
		return nil
	}
	return s.lock.Unlock()
}

func (s *skittish) Close() { s.conn.Close() }

// A honest lock is a skittish one that tells when it has dropped its session.
type honest struct{ *skittish }

func (h honest) Holds() bool { return !h.dropped.Load() }

func newHonest(addrs []string, dial gozk.Dialer, path string) (honest, error) {
	s, err := newSkittish(addrs, dial, path)
	return honest{s}, err
}

// A singleUse lock closes its connection in Unlock.
type singleUse struct {
	libraryLock
	conn *gozk.Conn
}

func newSingleUse(conn *gozk.Conn, path string) singleUse {
	return singleUse{newLibraryLock(conn, path), conn}
}

func (s singleUse) Unlock() error {
	s.conn.Close()
	return nil
}

var errNoConfig = errors.New("no configuration")
