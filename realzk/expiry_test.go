package realzk

import (
	"io"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tracelaws"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

const ownedZnode = "/lock/a"

// createZnode opens a session that owns ownedZnode.
func (f *tapFixture) createZnode() {
	f.open()
	f.request(zk.NewCreate("/top"+ownedZnode, nil, zk.Ephemeral, nil, 0))
	f.reply(5, zk.OK, &zk.CreateReply{Path: "/top" + ownedZnode})
	f.read()
}

// outlastTimeout makes the session silent for longer than its timeout.
func (f *tapFixture) outlastTimeout() {
	f.Lock()
	defer f.Unlock()
	f.conn.session.lastActive = time.Now().Add(-4 * time.Second)
}

// hangUp closes the server's end, and waits until the library has noticed.
func (f *tapFixture) hangUp() {
	f.t.Helper()
	f.server.Close()
	if _, err := f.conn.Read(make([]byte, 4)); err != io.EOF {
		f.t.Errorf("the library reads %v, want EOF", err)
	}
}

// listEmptyLock acts as an observer that finds no children in the lock's directory.
func (f *tapFixture) listEmptyLock() {
	f.Lock()
	defer f.Unlock()
	f.w.tree.Compare("/lock", nil, 6, 6, func(path string) { f.w.explainDeletion(path) })
}

func (f *tapFixture) wantState(session trace.SessionState, hasZnode bool) {
	f.t.Helper()
	dump := f.dump()
	state := f.w.Trace().Head()
	_, exists := state.Znodes[trace.ZnodeKey{Server: f.w.servers[0].ID, Path: ownedZnode}]
	if got := state.Sessions[sessionID].State; got != session || exists != hasZnode {
		f.t.Errorf("the session is %v and its znode exists = %v, want %v and %v\n%s", got, exists, session, hasZnode, dump)
	}
	tracelaws.Assert(f.t, f.w.Trace())
}

// A server also hangs up when it loses its leader, so even a silent session has expired only once its znode is gone.
func TestHangupIsNoEvidenceOfExpiry(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	f.outlastTimeout()
	f.hangUp()
	f.wantState(trace.SessionOpen, true)
	f.listEmptyLock()
	f.wantState(trace.SessionTimeout, false)
}

func TestExpiryCausesHangup(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	f.outlastTimeout()
	f.listEmptyLock()
	f.hangUp()
	if dump := f.dump(); !strings.Contains(dump, "9 expired zk c1 (inferred) because of 6\n10 send zk c1 hangup because of 9\n") {
		t.Errorf("the trace is\n%s", dump)
	}
}

// After a long election, a znode may be gone because its owner's last request was committed.
func TestLostDeleteIsNoEvidenceOfExpiry(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	f.request(&zk.DeleteRequest{Path: "/top" + ownedZnode, Version: zk.AnyVersion})
	f.hangUp()
	f.outlastTimeout()
	f.listEmptyLock()
	f.wantState(trace.SessionOpen, false)
}

func TestLostDeleteIsForgottenOnceListed(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	f.request(&zk.DeleteRequest{Path: "/top" + ownedZnode, Version: zk.AnyVersion})
	f.hangUp()
	f.Lock()
	f.w.forgetLostWrites()
	f.Unlock()
	f.outlastTimeout()
	f.listEmptyLock()
	f.wantState(trace.SessionTimeout, false)
}

// refuseResume makes the client ask for its session on a new connection, and the server refuse.
func (f *tapFixture) refuseResume() {
	next := connectTap(f.t, f.w, f.m)
	next.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 3000, Session: sessionID}))
	next.receive()
	next.send(wire.AppendConnectReply(nil, &wire.ConnectReply{}))
	next.read()
}

func TestRefusalIsEvidenceOfExpiry(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	f.hangUp()
	f.refuseResume()
	f.wantState(trace.SessionTimeout, false)
}

// After a server fault, the leader may refuse a session whose expiry it cannot commit.
func TestRefusalAfterServerFaultAwaitsDeletion(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	f.hangUp()
	f.Lock()
	f.w.serverFaulted = true
	f.Unlock()
	f.refuseResume()
	f.wantState(trace.SessionOpen, true)
	f.listEmptyLock()
	f.wantState(trace.SessionTimeout, false)
}

func TestLostCloseIsNoExpiry(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	f.request(&wire.CloseRequest{})
	f.hangUp()
	f.refuseResume()
	f.wantState(trace.SessionEnded, false)
}

// Another client's reply may show that the znode is gone before the observer sees it. No fault is needed for that: on a
// busy machine, the observer's server can lag by a second.
func TestExpiryPrecedesReplyThatRevealsIt(t *testing.T) {
	const path = "/top" + ownedZnode
	for _, c := range []struct {
		name    string
		request zk.Request
		err     zk.Error
		reply   zk.Reply
	}{
		{"get_children", &wire.GetChildrenRequest{Path: "/top/lock"}, zk.OK, &wire.ChildrenReply{}},
		{"exists", &wire.ExistsRequest{Path: path}, zk.ErrNoNode, nil},
		{"get", &wire.GetDataRequest{Path: path}, zk.ErrNoNode, nil},
		{"delete", &zk.DeleteRequest{Path: path, Version: zk.AnyVersion}, zk.ErrNoNode, nil},
		{"create", zk.NewCreate(path, nil, zk.Ephemeral, nil, 0), zk.OK, &zk.CreateReply{Path: path}},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := newTap(t)
			f.createZnode()
			f.outlastTimeout()
			other := f.openOther(sessionID + 1)
			other.request(c.request)
			other.reply(7, c.err, c.reply)
			other.read()
			if dump := f.dump(); !strings.Contains(dump, "15 expired zk c1 (inferred) because of 6\n16 send zk c2 reply "+c.name) {
				t.Errorf("the trace is\n%s", dump)
			}
		})
	}
}

func TestCreateReplyAfterExpiryLeavesNoZnode(t *testing.T) {
	f := newTap(t)
	f.open()
	f.request(zk.NewCreate("/top"+ownedZnode, nil, zk.Ephemeral, nil, 0))
	f.Lock()
	f.conn.session.expire(6)
	f.Unlock()
	f.reply(5, zk.OK, &zk.CreateReply{Path: "/top" + ownedZnode})
	f.read()
	f.wantState(trace.SessionTimeout, false)
}
