package blind

import (
	"context"
	"crypto/rand"

	"github.com/go-zookeeper/zk"
)

// Juniper is a lock on one ephemeral znode, whose data names its owner.
// Every acquisition also raises the version of the parent.
type Juniper struct {
	conn   *zk.Conn
	parent string
	node   string
	token  string // while we hold the lock
}

// NewJuniper returns a lock on path, which must exist.
func NewJuniper(conn *zk.Conn, path string) *Juniper {
	return &Juniper{conn: conn, parent: path, node: path + "/owner"}
}

// Lock waits for the lock or for the end of ctx.
func (m *Juniper) Lock(ctx context.Context) error {
	err := ctx.Err()
	if err != nil {
		return err
	}
	token := rand.Text()
	result := make(chan error, 1)
	go func() {
		defer close(result)
		result <- m.acquire(ctx, token)
	}()
	select {
	case err = <-result:
	case <-ctx.Done():
		err = ctx.Err()
	}
	if err != nil {
		go func() {
			<-result // acquire has sent its last request
			_ = m.release(token)
		}()
		return err
	}
	m.token = token
	return nil
}

// Unlock releases the lock.
func (m *Juniper) Unlock() error {
	token := m.token
	if token == "" {
		return errNotHeld
	}
	m.token = ""
	done := make(chan error, 1)
	go func() { done <- m.release(token) }()
	return await(done)
}

func (m *Juniper) acquire(ctx context.Context, token string) error {
	for {
		err := retry(ctx, m.conn, func() error {
			_, err := m.conn.Multi(
				&zk.CreateRequest{Path: m.node, Data: []byte(token), Acl: openACL(), Flags: zk.FlagEphemeral},
				&zk.SetDataRequest{Path: m.parent, Data: []byte{}, Version: -1},
			)
			return err
		})
		if !is(err, zk.ErrNodeExists) {
			return err
		}

		var (
			owner []byte
			stat  *zk.Stat
			watch <-chan zk.Event
		)
		err = retry(ctx, m.conn, func() (err error) {
			owner, stat, watch, err = m.conn.GetW(m.node)
			return err
		})
		if is(err, zk.ErrNoNode) {
			continue
		}
		if err != nil {
			return err
		}
		if string(owner) == token && stat.EphemeralOwner == m.conn.SessionID() {
			return nil // we created it, and the reply was lost
		}
		select {
		case <-watch:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// release deletes the znode if it carries token.
func (m *Juniper) release(token string) error {
	return retry(context.Background(), m.conn, func() error {
		// Without a server the session ends, and takes the znode with it.
		return ignore(m.remove(token), zk.ErrNoNode, zk.ErrNoServer)
	})
}

func (m *Juniper) remove(token string) error {
	for {
		if _, err := m.conn.Sync(m.parent); err != nil {
			return err
		}
		// Read the version first: any later owner makes the check below fail.
		_, parent, err := m.conn.Get(m.parent)
		if err != nil {
			return err
		}
		owner, _, err := m.conn.Get(m.node)
		if err != nil || string(owner) != token {
			return err
		}
		_, err = m.conn.Multi(
			&zk.CheckVersionRequest{Path: m.parent, Version: parent.Version},
			&zk.DeleteRequest{Path: m.node, Version: -1},
		)
		if !is(err, zk.ErrBadVersion) {
			return err
		}
	}
}
