package realzk

import (
	"testing"

	"lockstep/internal/repotest/tracelaws"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// newWatchingTap returns a connection that watches the children of /lock.
func newWatchingTap(t *testing.T) *tapFixture {
	f := newTap(t)
	f.open()
	f.request(&wire.GetChildrenRequest{Path: "/top/lock", Watch: true})
	f.reply(2, zk.OK, &wire.ChildrenReply{})
	f.read()
	return f
}

// A frame can be read from the socket just before the socket closes, and be handled just after.
func TestFrameAfterCloseIsNotRecorded(t *testing.T) {
	for name, frame := range map[string][]byte{
		"notification": eventFrame(zk.EventDeleted, "/top/lock"),
		"ping reply":   wire.AppendReply(nil, wire.Header{Xid: wire.XidPing, Zxid: 2}, nil),
	} {
		t.Run(name, func(t *testing.T) {
			f := newWatchingTap(t)
			f.Lock()
			f.conn.closeSocket()
			f.Unlock()
			before := f.dump()

			f.Lock()
			err := f.conn.handleServerFrame(frame)
			f.Unlock()
			if err != nil {
				t.Fatal(err)
			}
			f.wantTrace(before)
		})
	}
}

// The socket can also close while a notification waits for the listing that explains it.
func TestNotificationAfterCloseHasAWatch(t *testing.T) {
	f := newWatchingTap(t)
	closed := make(chan struct{})
	f.Lock()
	go func() {
		defer close(closed)
		f.Lock() // succeeds when the notification begins to wait
		defer f.Unlock()
		f.conn.closeSocket()
	}()
	err := f.conn.handleServerFrame(eventFrame(zk.EventChildrenChanged, "/top/lock"))
	f.Unlock()
	<-closed
	if err != nil {
		t.Fatal(err)
	}
	f.w.rt.Flush()
	tracelaws.Assert(t, f.w.Trace())
}
