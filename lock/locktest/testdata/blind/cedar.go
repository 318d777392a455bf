package blind

import (
	"context"
	"crypto/rand"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/go-zookeeper/zk"
)

// Cedar is a lock with its own connection. A client that finds the parent
// empty adds a uniquely named child, with a compare-and-swap on the parent's
// version, and holds the lock if its child is the only one.
type Cedar struct {
	conn    *zk.Conn
	path    string
	life    context.Context
	stop    context.CancelFunc
	breaks  atomic.Int64 // connections lost so far
	current atomic.Pointer[cedarTenure]
}

// cedarTenure is one attempt, from its first request to its cleanup.
type cedarTenure struct {
	name  string
	end   context.CancelFunc
	gone  chan error
	watch <-chan zk.Event // on our own znode; stays closed once it has fired
	lease atomic.Pointer[cedarLease]
}

// cedarLease is proof that the session cannot have expired yet.
type cedarLease struct {
	breaks int64
	until  time.Time
}

// DialCedar connects and returns a lock on path, which is created if it is missing.
func DialCedar(addrs []string, dial zk.Dialer, path string) (*Cedar, error) {
	s := &Cedar{path: path}
	conn, _, err := zk.Connect(addrs, sessionTimeout,
		zk.WithDialer(dial), zk.WithLogger(quiet{}), zk.WithEventCallback(s.onEvent))
	if err != nil {
		return nil, err
	}
	s.conn = conn
	s.life, s.stop = context.WithCancel(context.Background())
	return s, nil
}

func (s *Cedar) onEvent(ev zk.Event) {
	if ev.Type == zk.EventSession && (ev.State == zk.StateDisconnected || ev.State == zk.StateExpired) {
		s.breaks.Add(1)
	}
}

// Lock waits for the lock or for the end of ctx.
func (s *Cedar) Lock(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	run, end := context.WithCancel(s.life)
	t := &cedarTenure{name: "slot-" + rand.Text(), end: end, gone: make(chan error, 1)}
	granted := make(chan error, 1)
	go s.serve(run, t, granted)
	select {
	case err := <-granted:
		if err != nil {
			end()
			return err
		}
		s.current.Store(t)
		return nil
	case <-ctx.Done():
		end()
		return ctx.Err()
	}
}

// Unlock releases the lock.
func (s *Cedar) Unlock() error {
	t := s.current.Swap(nil)
	if t == nil {
		return errNotHeld
	}
	t.end()
	return await(t.gone)
}

// Holds reports whether the caller may still act as the holder.
func (s *Cedar) Holds() bool {
	t := s.current.Load()
	if t == nil || s.life.Err() != nil {
		return false
	}
	select {
	case <-t.watch:
		return false
	default:
	}
	l := t.lease.Load()
	return l.breaks == s.breaks.Load() && time.Now().Before(l.until)
}

// Close ends the session.
func (s *Cedar) Close() {
	s.stop()
	s.conn.Close()
}

// serve sends all the requests of one tenure, so its cleanup comes last.
func (s *Cedar) serve(ctx context.Context, t *cedarTenure, granted chan<- error) {
	node := s.path + "/" + t.name
	var err error
	for won := false; !won && err == nil; {
		err = retry(ctx, s.conn, func() (err error) {
			won, err = s.step(ctx, t.name)
			return err
		})
	}
	if err == nil {
		err = retry(ctx, s.conn, func() (err error) {
			_, _, t.watch, err = s.conn.GetW(node)
			return err
		})
	}
	if err == nil {
		err = s.renew(ctx, t)
	}
	granted <- err
	if err == nil {
		s.keep(ctx, t)
		<-ctx.Done()
	}
	t.gone <- retry(s.life, s.conn, func() error {
		return ignore(s.conn.Delete(node, -1), zk.ErrNoNode)
	})
}

// step looks at the parent, makes one move and reports whether we have won.
func (s *Cedar) step(ctx context.Context, name string) (bool, error) {
	node := s.path + "/" + name
	slots, parent, err := s.conn.Children(s.path)
	if is(err, zk.ErrNoNode) {
		return false, ensurePath(s.conn, s.path)
	}
	if err != nil {
		return false, err
	}
	slots = slices.DeleteFunc(slots, func(n string) bool { return !strings.HasPrefix(n, "slot-") })
	switch {
	case len(slots) == 0:
		_, err := s.conn.Multi(
			&zk.SetDataRequest{Path: s.path, Data: []byte{}, Version: parent.Version},
			&zk.CreateRequest{Path: node, Data: []byte{}, Acl: openACL(), Flags: zk.FlagEphemeral},
		)
		return false, ignore(err, zk.ErrBadVersion, zk.ErrNoNode, zk.ErrNodeExists)
	case len(slots) == 1 && slots[0] == name:
		return true, nil
	case slices.Contains(slots, name):
		// The parent was created anew and reached the same version. Step back.
		return false, ignore(s.conn.Delete(node, -1), zk.ErrNoNode)
	}
	_, _, watch, err := s.conn.GetW(s.path + "/" + slots[0])
	if err != nil {
		return false, ignore(err, zk.ErrNoNode)
	}
	select {
	case <-watch:
	case <-ctx.Done():
	}
	return false, nil
}

// keep renews the lease until the tenure ends or the znode is gone.
func (s *Cedar) keep(ctx context.Context, t *cedarTenure) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-time.After(renewEvery):
		}
		if s.renew(ctx, t) != nil {
			t.lease.Store(&cedarLease{})
			return
		}
	}
}

// renew starts a new lease, counted from before the request was sent.
func (s *Cedar) renew(ctx context.Context, t *cedarTenure) error {
	return retry(ctx, s.conn, func() error {
		l := &cedarLease{breaks: s.breaks.Load(), until: time.Now().Add(leaseTime)}
		if _, err := s.conn.Sync(s.path); err != nil {
			return err
		}
		ok, stat, err := s.conn.Exists(s.path + "/" + t.name)
		if err != nil {
			return err
		}
		if !ok || stat.EphemeralOwner != s.conn.SessionID() {
			return errLost
		}
		t.lease.Store(l)
		return nil
	})
}
