package main

import (
	"errors"
	"fmt"
	"math"
	"math/rand"
	"net"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

// An exampleLock is a queue lock. Delete this file once you check your own.
type exampleLock struct {
	conn      *zk.Conn
	dir, mine string
}

// retry repeats a call that fails because the connection is lost, for about a minute.
func retry(call func() error) (err error) {
	for range 600 {
		var network net.Error
		if err = call(); err != zk.ErrConnectionClosed && err != zk.ErrNoServer && !errors.As(err, &network) {
			break
		}
		time.Sleep(100 * time.Millisecond)
	}
	return err
}

func (l *exampleLock) enqueue(prefix string) error {
	names, _, err := l.conn.Children(l.dir)
	if err == zk.ErrNoNode {
		_, err = l.conn.Create(l.dir, nil, 0, zk.WorldACL(zk.PermAll))
	}
	if err != nil && err != zk.ErrNodeExists {
		return err
	}
	for _, l.mine = range names {
		if strings.HasPrefix(l.mine, prefix) {
			return nil // an earlier create succeeded, but its reply was lost
		}
	}
	created, err := l.conn.Create(l.dir+"/"+prefix, nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll))
	l.mine = path.Base(created)
	return err
}

func (l *exampleLock) Lock() error {
	_, err := l.TryLock(math.MaxInt64)
	return err
}

func (l *exampleLock) TryLock(timeout time.Duration) (bool, error) {
	deadline, prefix := time.After(timeout), fmt.Sprintf("%016x_", rand.Uint64())
	if err := retry(func() error { return l.enqueue(prefix) }); err != nil {
		return false, err
	}
	for {
		var queue []string
		if err := retry(func() (err error) { queue, _, err = l.conn.Children(l.dir); return err }); err != nil {
			return false, err
		}
		slices.SortFunc(queue, func(a, b string) int { return strings.Compare(a[len(prefix):], b[len(prefix):]) })
		position := slices.Index(queue, l.mine)
		if position < 0 {
			return false, fmt.Errorf("%s was deleted", l.mine)
		} else if position == 0 {
			return true, nil
		}
		var changed <-chan zk.Event
		err := retry(func() (err error) { _, _, changed, err = l.conn.GetW(l.dir + "/" + queue[position-1]); return err })
		if err == zk.ErrNoNode {
			continue
		} else if err != nil {
			return false, err
		}
		select {
		case <-changed:
		case <-deadline:
			return false, l.Unlock()
		}
	}
}

func (l *exampleLock) Unlock() error {
	if err := retry(func() error { return l.conn.Delete(l.dir+"/"+l.mine, -1) }); err != zk.ErrNoNode {
		return err
	}
	return nil
}
