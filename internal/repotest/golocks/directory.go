package golocks

import (
	"context"
	"errors"
	"strings"

	"github.com/go-zookeeper/zk"
)

// A directory is the persistent parent of the znodes of one lock. It is never
// deleted, so its version and its sequence numbers only grow.
type directory struct {
	conn *zk.Conn
	path string
}

func (d directory) child(name string) string {
	return d.path + "/" + name
}

// ensure creates the directory unless it exists.
func (d directory) ensure(ctx context.Context) error {
	err := retry(ctx, d.conn, d.create)
	if errors.Is(err, zk.ErrNodeExists) {
		return nil
	}
	return err
}

// create returns zk.ErrNodeExists only if another client creates the directory
// between the two requests.
func (d directory) create() error {
	exists, _, err := d.conn.Exists(d.path)
	if err != nil || exists {
		return err
	}
	_, err = d.conn.Create(d.path, nil, zk.FlagPersistent, zk.WorldACL(zk.PermAll))
	return err
}

// sync waits for a working connection. Later reads show the outcome of a write
// whose reply was lost, even if the client has moved to another server.
func (d directory) sync(ctx context.Context) error {
	return retry(ctx, d.conn, func() error {
		_, err := d.conn.Sync(d.path)
		return err
	})
}

func (d directory) list(ctx context.Context) ([]string, error) {
	var names []string
	err := retry(ctx, d.conn, func() error {
		var err error
		names, _, err = d.conn.Children(d.path)
		return err
	})
	return names, err
}

// enqueue sends one request to create a sequential znode, and returns its name.
func (d directory) enqueue(token string) (string, error) {
	const flags = zk.FlagEphemeral | zk.FlagSequence
	created, err := d.conn.Create(d.child(token+separator), nil, flags, zk.WorldACL(zk.PermAll))
	return strings.TrimPrefix(created, d.child("")), err
}

// remove deletes a sequential znode. No other client can ever have the same
// name, so the request is safe to repeat in any session.
func (d directory) remove(ctx context.Context, name string) error {
	err := retry(ctx, d.conn, func() error {
		return d.conn.Delete(d.child(name), -1)
	})
	if errors.Is(err, zk.ErrNoNode) {
		return nil
	}
	return err
}

// find returns the name of the sequential znode with the token, or "". It also
// finds a znode that was created by a request whose reply was lost.
func (d directory) find(ctx context.Context, token string) (string, error) {
	if err := d.sync(ctx); err != nil {
		return "", err
	}
	names, err := d.list(ctx)
	return nameWithToken(names, token), err
}

// withdraw deletes the sequential znode with the token, if there is one.
func (d directory) withdraw(ctx context.Context, token string) error {
	name, err := d.find(ctx, token)
	if err != nil || name == "" {
		return err
	}
	return d.remove(ctx, name)
}
