package realzk

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// openOther returns a connection of c2 with a new session.
func (f *tapFixture) openOther(session int64) *tapFixture {
	other := connectTap(f.t, f.w, f.w.clientNodes[1])
	other.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 3000}))
	other.receive()
	other.send(wire.AppendConnectReply(nil, &wire.ConnectReply{Timeout: 3000, Session: session}))
	other.read()
	return other
}

// connectWatcher returns a connection of c2, which watches ownedZnode and the children of its parent.
func (f *tapFixture) connectWatcher() *tapFixture {
	w := f.openOther(sessionID + 1)
	w.request(&wire.ExistsRequest{Path: "/top" + ownedZnode, Watch: true})
	w.reply(5, zk.OK, &zk.StatReply{})
	w.read()
	w.request(&wire.GetChildrenRequest{Path: "/top/lock", Watch: true})
	w.reply(5, zk.OK, &wire.ChildrenReply{Children: []string{"a"}})
	w.read()
	return w
}

func TestNotificationOvertakesReply(t *testing.T) {
	const path = "/top" + ownedZnode
	remove := &zk.DeleteRequest{Path: path, Version: zk.AnyVersion}
	deleted := eventFrame(zk.EventDeleted, path)
	childrenChanged := eventFrame(zk.EventChildrenChanged, "/top/lock")
	create := func(watcher *tapFixture) { watcher.request(zk.NewCreate(path, nil, zk.Ephemeral, nil, 0)) }
	recreate := func(watcher *tapFixture) {
		create(watcher)
		watcher.reply(7, zk.OK, &zk.CreateReply{Path: path})
		watcher.read()
	}
	for _, c := range []struct {
		name      string
		request   zk.Request
		meanwhile func(watcher *tapFixture)
		event     []byte
		remains   bool
	}{
		{name: "delete", request: remove, event: deleted},
		{name: "close", request: &wire.CloseRequest{}, event: deleted},
		{name: "multi", request: &wire.MultiRequest{Ops: []zk.Request{remove}}, event: deleted},
		{name: "children", request: remove, event: childrenChanged},
		{name: "delete that may fail", request: &zk.DeleteRequest{Path: path, Version: 3}, event: childrenChanged, remains: true},
		{name: "two possible causes", request: remove, meanwhile: create, event: childrenChanged, remains: true},
		{name: "created again", request: remove, meanwhile: recreate, event: deleted, remains: true},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := newTap(t)
			f.createZnode()
			watcher := f.connectWatcher()
			f.request(c.request)
			if c.meanwhile != nil {
				c.meanwhile(watcher)
			}
			watcher.send(c.event)
			watcher.read()
			f.wantState(trace.SessionOpen, c.remains)
		})
	}
}

// A delete request can wait at a server that lags, while another server notifies a client of an expiry.
func TestChildrenChangedMayReportAnExpiry(t *testing.T) {
	for name, change := range map[string]func(*session){
		"silent":        func(s *session) { s.lastActive = time.Now().Add(-2 * s.timeout) },
		"forced expiry": func(s *session) { s.forcedExpiry = true },
		"expired":       func(s *session) { s.expire(0) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newTap(t)
			f.createZnode()
			earlier := f.openOther(sessionID + 2)
			f.Lock()
			change(earlier.conn.session)
			f.Unlock()
			watcher := f.connectWatcher()
			f.request(&zk.DeleteRequest{Path: "/top" + ownedZnode, Version: zk.AnyVersion})
			watcher.send(eventFrame(zk.EventChildrenChanged, "/top/lock"))
			watcher.read()
			f.wantState(trace.SessionOpen, true)
		})
	}
}

func TestOvertakenDeletionIsNarratedOnce(t *testing.T) {
	f := newTap(t)
	f.createZnode()
	watcher := f.connectWatcher()
	f.w.rt.Flush()
	from := f.w.Trace().Len()
	check := func() {
		t.Helper()
		f.wantState(trace.SessionOpen, false)
		c := f.w.Trace().Cursor()
		c.Seek(f.w.Trace().Len())
		if text := story.Of(f.w.Trace()).Step(c, from, from, nil).String(); strings.Count(text, "c1 deletes") != 1 {
			t.Errorf("got %q, want one mention of the deletion", text)
		}
	}
	f.request(&zk.DeleteRequest{Path: "/top" + ownedZnode, Version: zk.AnyVersion})
	for _, event := range [][]byte{eventFrame(zk.EventDeleted, "/top"+ownedZnode), eventFrame(zk.EventChildrenChanged, "/top/lock")} {
		watcher.send(event)
		watcher.read()
		check()
	}
	f.reply(6, zk.OK, nil)
	f.read()
	check()
}
