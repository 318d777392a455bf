// This queue lock polls. It replaces the example of a new adapter, and so connects as that does. Unless its argument is
// "careful", a waiter never checks that its own znode still exists.
package main

import (
	"errors"
	"math"
	"os"
	"path"
	"slices"
	"time"

	"github.com/go-zookeeper/zk"
)

type exampleLock struct {
	conn      *zk.Conn
	dir, mine string
}

func (l *exampleLock) Lock() error {
	_, err := l.TryLock(math.MaxInt64)
	return err
}

func (l *exampleLock) TryLock(timeout time.Duration) (acquired bool, err error) {
	acl := zk.WorldACL(zk.PermAll)
	if _, err := l.conn.Create(l.dir, nil, 0, acl); err != nil && err != zk.ErrNodeExists {
		return false, err
	}
	if l.mine, err = l.conn.Create(l.dir+"/n-", nil, zk.FlagEphemeral|zk.FlagSequence, acl); err != nil {
		return false, err
	}
	name := path.Base(l.mine)
	for start := time.Now(); time.Since(start) < timeout; time.Sleep(200 * time.Millisecond) {
		queue, _, err := l.conn.Children(l.dir)
		if err != nil {
			return false, err
		}
		if os.Args[1] == "careful" && !slices.Contains(queue, name) {
			return false, errors.New("my znode is gone")
		}
		if !slices.ContainsFunc(queue, func(other string) bool { return other < name }) {
			return true, nil
		}
	}
	return false, l.Unlock()
}

func (l *exampleLock) Unlock() error { return l.conn.Delete(l.mine, -1) }
