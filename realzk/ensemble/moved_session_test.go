package ensemble_test

import (
	"errors"
	"io"
	"slices"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// The leader accepts a session's writes only from the server that last asked it to resume the session. The manual relies on
// this under "Moved sessions".
func TestMovedSession(t *testing.T) {
	t.Parallel()
	const tick = 10 * time.Second // so long that no session or follower times out
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: tick})
	leader := leaderOf(t, e)
	first, second := (leader+1)%3, (leader+2)%3

	t.Run("former server", func(t *testing.T) {
		former := dialWithTimeout(t, e.Addrs()[first], 20*tick)
		current := former.resumeAt(e.Addrs()[leader])
		current.awaitSession()
		former.wantRejectedCreate("/former", current)
	})

	t.Run("abandoned attempt", func(t *testing.T) {
		original := dialWithTimeout(t, e.Addrs()[first], 20*tick)
		must(t, e.Cut(second, leader, true))
		abandoned := original.resumeAt(e.Addrs()[second])
		newest := original.resumeAt(e.Addrs()[leader])
		newest.awaitSession()
		newest.call(zk.NewCreate("/before", nil, zk.Persistent, nil, 0))

		must(t, e.Cut(second, leader, false))
		abandoned.awaitSession() // the attempt has now reached the leader
		newest.wantRejectedCreate("/after", abandoned)
	})
}

// resumeAt asks the server at addr to resume the session of c.
func (c *conn) resumeAt(addr string) *conn {
	c.t.Helper()
	return sendConnect(c.t, addr, &wire.ConnectRequest{Timeout: c.session.Timeout, Session: c.session.Session, Password: c.session.Password})
}

// wantRejectedCreate checks that a create closes the connection without a reply, and that the witness does not find the znode.
func (c *conn) wantRejectedCreate(name string, witness *conn) {
	c.t.Helper()
	c.xid++
	c.write(wire.AppendRequest(nil, c.xid, zk.NewCreate(name, nil, zk.Persistent, nil, 0)))
	must(c.t, c.net.SetReadDeadline(time.Now().Add(tier.WaitTimeout)))
	if frame, err := wire.ReadFrame(c.net, wire.MaxFrame); !errors.Is(err, io.EOF) {
		c.t.Errorf("the create of %s returned %x, %v; want the connection closed", name, frame, err)
	}
	witness.call(&wire.SyncRequest{Path: "/"})
	children := witness.call(&wire.GetChildrenRequest{Path: "/"}).(*wire.ChildrenReply).Children
	if slices.Contains(children, name[1:]) {
		c.t.Errorf("%s was created", name)
	}
}
