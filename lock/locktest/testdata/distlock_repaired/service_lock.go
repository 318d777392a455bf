// Right: PASS. This is ../distlock with two changes: it repeats a Delete that has had no answer, and it looks for the znode
// of such a Create until a server answers.
//
// Package distlock is a lock as a Go service has it: go-zookeeper, a context, channels, a mutex and a goroutine.
package distlock

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path"
	"sort"
	"strings"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"
)

var ErrNotLocked = errors.New("distlock: not locked")

type Mutex struct {
	conn *zk.Conn
	dir  string

	mu   sync.Mutex
	node string
	lost chan struct{}
	stop context.CancelFunc
}

func New(conn *zk.Conn, dir string) *Mutex { return &Mutex{conn: conn, dir: dir} }

// Lock blocks until the lock is held or ctx is done.
func (m *Mutex) Lock(ctx context.Context) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, err := m.conn.Create(m.dir, nil, 0, zk.WorldACL(zk.PermAll)); err != nil && !errors.Is(err, zk.ErrNodeExists) {
		return fmt.Errorf("create dir: %w", err)
	}
	node, err := m.create()
	if err != nil {
		return fmt.Errorf("create: %w", err)
	}
	if err := m.wait(ctx, path.Base(node)); err != nil {
		m.delete(node)
		return err
	}
	m.node = node
	m.lost = make(chan struct{})
	wctx, cancel := context.WithCancel(context.Background())
	m.stop = cancel
	go m.monitor(wctx, node, m.lost)
	return nil
}

// create replaces CreateProtectedEphemeralSequential, which looks for its znode only once, and so not through an outage.
func (m *Mutex) create() (string, error) {
	prefix := fmt.Sprintf("_c_%016x%016x-lock-", rand.Uint64(), rand.Uint64())
	node, err := m.conn.Create(m.dir+"/"+prefix, nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll))
	for createErr := err; isUnanswered(err); {
		var kids []string
		if kids, _, err = m.conn.Children(m.dir); err != nil {
			continue
		}
		for _, k := range kids {
			if strings.HasPrefix(k, prefix) {
				return m.dir + "/" + k, nil
			}
		}
		return "", createErr
	}
	return node, err
}

func isUnanswered(err error) bool {
	return errors.Is(err, zk.ErrConnectionClosed) || errors.Is(err, zk.ErrNoServer)
}

func seq(s string) string { return s[strings.LastIndex(s, "-")+1:] }

func (m *Mutex) wait(ctx context.Context, me string) error {
	for {
		kids, _, err := m.conn.Children(m.dir)
		if errors.Is(err, zk.ErrConnectionClosed) {
			select {
			case <-time.After(200 * time.Millisecond):
				continue
			case <-ctx.Done():
				return ctx.Err()
			}
		} else if err != nil {
			return fmt.Errorf("children: %w", err)
		}
		sort.Slice(kids, func(i, j int) bool { return seq(kids[i]) < seq(kids[j]) })
		at := -1
		for i, k := range kids {
			if k == me {
				at = i
			}
		}
		if at < 0 {
			return errors.New("distlock: our node is gone")
		}
		if at == 0 {
			return nil
		}
		ok, _, ch, err := m.conn.ExistsW(m.dir + "/" + kids[at-1])
		if err != nil {
			return fmt.Errorf("watch: %w", err)
		}
		if !ok {
			continue
		}
		select {
		case <-ch:
		case <-time.After(30 * time.Second): // belt and braces
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

func (m *Mutex) monitor(ctx context.Context, node string, lost chan struct{}) {
	for {
		ok, _, ch, err := m.conn.ExistsW(node)
		if err != nil || !ok {
			close(lost)
			return
		}
		select {
		case <-ch:
		case <-ctx.Done():
			return
		}
	}
}

// Lost is closed when the lock may have been lost.
func (m *Mutex) Lost() <-chan struct{} { m.mu.Lock(); defer m.mu.Unlock(); return m.lost }

func (m *Mutex) Unlock() error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.node == "" {
		return ErrNotLocked
	}
	m.stop()
	node := m.node
	m.node = ""
	if err := m.delete(node); err != nil && !errors.Is(err, zk.ErrNoNode) {
		return fmt.Errorf("unlock: %w", err)
	}
	return nil
}

func (m *Mutex) delete(node string) error {
	for {
		if err := m.conn.Delete(node, -1); !isUnanswered(err) {
			return err
		}
	}
}
