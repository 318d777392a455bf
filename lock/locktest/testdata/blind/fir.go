package blind

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"
	"strings"

	"github.com/go-zookeeper/zk"
)

// Fir is a fair lock: a queue of ephemeral sequential znodes.
type Fir struct {
	conn   *zk.Conn
	path   string
	prefix string // of our znode, while we hold the lock
}

// NewFir returns a lock on path, which is created if it is missing.
func NewFir(conn *zk.Conn, path string) *Fir {
	return &Fir{conn: conn, path: path}
}

// Lock waits for the lock or for the end of ctx.
func (q *Fir) Lock(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	prefix := rand.Text() + "-lock-"
	// Unbuffered, so that both sides agree on whether the lock was handed over.
	result := make(chan error)
	go func() {
		name, err := q.join(ctx, prefix)
		if err == nil {
			err = q.wait(ctx, name)
		}
		select {
		case result <- err:
			if err == nil {
				return
			}
		case <-ctx.Done():
		}
		_ = q.leave(context.WithoutCancel(ctx), prefix)
	}()
	select {
	case err := <-result:
		if err == nil {
			q.prefix = prefix
		}
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Unlock releases the lock.
func (q *Fir) Unlock() error {
	prefix := q.prefix
	if prefix == "" {
		return errNotHeld
	}
	q.prefix = ""
	done := make(chan error, 1)
	go func() { done <- q.leave(context.Background(), prefix) }()
	return await(done)
}

// join adds a znode to the queue and returns its name.
func (q *Fir) join(ctx context.Context, prefix string) (name string, err error) {
	sent := false
	err = retry(ctx, q.conn, func() error {
		if sent {
			mine, err := q.find(prefix)
			if err != nil {
				return err
			}
			if len(mine) > 0 {
				name = mine[0]
				return nil
			}
		}
		sent = true
		for {
			node, err := q.conn.Create(q.path+"/"+prefix, nil, zk.FlagEphemeral|zk.FlagSequence, openACL())
			if !is(err, zk.ErrNoNode) {
				name = strings.TrimPrefix(node, q.path+"/")
				return err
			}
			if err := ensurePath(q.conn, q.path); err != nil {
				return err
			}
		}
	})
	return name, err
}

// wait returns nil once name is first in the queue.
func (q *Fir) wait(ctx context.Context, name string) error {
	for {
		var queue []string
		err := retry(ctx, q.conn, func() (err error) {
			queue, err = q.list()
			return err
		})
		if err != nil {
			return err
		}
		i := slices.Index(queue, name)
		if i < 0 {
			return errLost
		}
		if i == 0 {
			return nil
		}
		var watch <-chan zk.Event
		err = retry(ctx, q.conn, func() (err error) {
			_, _, watch, err = q.conn.GetW(q.path + "/" + queue[i-1])
			return err
		})
		if is(err, zk.ErrNoNode) {
			continue
		}
		if err != nil {
			return err
		}
		select {
		case ev := <-watch:
			if ev.Type == zk.EventNodeDeleted {
				return nil // our turn
			}
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// leave deletes every znode of one attempt.
func (q *Fir) leave(ctx context.Context, prefix string) error {
	return retry(ctx, q.conn, func() error {
		mine, err := q.find(prefix)
		if err != nil {
			return err
		}
		for _, name := range mine {
			if err := q.conn.Delete(q.path+"/"+name, -1); ignore(err, zk.ErrNoNode) != nil {
				return err
			}
		}
		return nil
	})
}

// find returns the znodes of one attempt, even from a server that lags.
func (q *Fir) find(prefix string) ([]string, error) {
	if _, err := q.conn.Sync(q.path); ignore(err, zk.ErrNoNode) != nil {
		return nil, err
	}
	names, err := q.list()
	if err != nil {
		return nil, ignore(err, zk.ErrNoNode)
	}
	return slices.DeleteFunc(names, func(n string) bool { return !strings.HasPrefix(n, prefix) }), nil
}

// list returns the queue in order.
func (q *Fir) list() ([]string, error) {
	names, _, err := q.conn.Children(q.path)
	if err != nil {
		return nil, err
	}
	names = slices.DeleteFunc(names, func(n string) bool { return sequence(n) < 0 })
	slices.SortFunc(names, func(a, b string) int { return cmp.Compare(sequence(a), sequence(b)) })
	return names, nil
}
