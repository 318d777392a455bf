package realzk

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// Reader reads the znodes of an existing ensemble on its own session. It sets no watches and modifies no znodes.
type Reader struct {
	session *zkclient.Session
	dialer  *zkclient.Dialer
	stop    func() bool
}

// NewReader opens a session on the first server that accepts one. The connection lasts until Close is called or ctx
// ends. If no server is usable, the error is an [*UnusableError].
func (c Cluster) NewReader(ctx context.Context) (*Reader, error) {
	sess, err := c.dialAccepted(ctx, "reading", nil)
	if err != nil {
		return nil, err
	}
	return &Reader{sess, c.Dialer, context.AfterFunc(ctx, sess.Disconnect)}, nil
}

// Close closes the session.
func (r *Reader) Close() {
	r.stop()
	r.session.Close()
}

// Children returns the names of a znode's children, in no particular order.
func (r *Reader) Children(path string) ([]string, error) {
	children, _, err := r.List(path)
	return children, err
}

// Znode returns a znode's stat and data. The data is nil if the session lacks permission to read it.
func (r *Reader) Znode(path string) (zk.Stat, []byte, error) {
	_, reply, err := r.session.Do(&wire.GetDataRequest{Path: path})
	if err == nil {
		got := reply.(*wire.DataReply)
		return got.Stat, got.Data, nil
	}
	if !errors.Is(err, zk.ErrNoAuth) {
		return zk.Stat{}, nil, err
	}
	if _, reply, err = r.session.Do(&wire.ExistsRequest{Path: path}); err != nil {
		return zk.Stat{}, nil, err
	}
	return reply.(*zk.StatReply).Stat, nil, nil
}

// EnsembleSize returns the number of servers in the configuration that ZooKeeper publishes since version 3.5. It
// returns 0 for a standalone server, or if the configuration cannot be read.
func (r *Reader) EnsembleSize() int {
	_, data, _ := r.Znode(configNode)
	return strings.Count("\n"+string(data), "\nserver.")
}

// List returns a znode's children and stat in one request.
func (r *Reader) List(path string) ([]string, zk.Stat, error) {
	_, reply, err := r.session.Do(&wire.GetChildrenRequest{Path: path, WantStat: true})
	if err != nil {
		return nil, zk.Stat{}, err
	}
	got := reply.(*wire.ChildrenReply)
	return got.Children, got.Stat, nil
}

// Authenticate adds digest credentials of the form user:password to the session.
func (r *Reader) Authenticate(digest string) error {
	if _, _, err := r.session.Do(&wire.AuthRequest{Scheme: "digest", Auth: []byte(digest)}); err != nil {
		return fmt.Errorf("digest authentication failed: %w", err)
	}
	return nil
}

// CheckCredentials returns an error if the reader's dialer has digest credentials and the ACL of path still denies read
// access. It ignores all other failures.
func (r *Reader) CheckCredentials(path string) error {
	if !r.dialer.HasDigests() {
		return nil
	}
	if _, _, err := r.session.Do(&wire.GetDataRequest{Path: path}); errors.Is(err, zk.ErrNoAuth) {
		return r.dialer.Denied(path)
	}
	return nil
}

// Addr returns the address of the connected server.
func (r *Reader) Addr() string { return r.session.Addr() }

// ServerID returns the ID of the connected server, which is the top byte of the session ID.
func (r *Reader) ServerID() uint8 { return uint8(r.session.ID >> 56) }
