package zkcore

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// eventRecorder is a Sink that records watch events in order.
type eventRecorder []sessionEvent

type sessionEvent struct {
	session int64
	zk.Event
}

func (r *eventRecorder) Event(session int64, e zk.Event) { *r = append(*r, sessionEvent{session, e}) }
func (r *eventRecorder) Expiring(int64)                  {}

// A testbed wraps a core and refers to its sessions by name.
type testbed struct {
	t        *testing.T
	core     *Core
	now      int64
	sessions map[string]wire.ConnectReply
	events   eventRecorder // events since the last call of wantEvents
	next     Next          // action returned by the last request
	hdr      wire.Header
}

// newTestbed returns a testbed with the named sessions, each with a 30 s timeout.
func newTestbed(t *testing.T, o Options, sessions ...string) *testbed {
	if o.ServerID == 0 {
		o.ServerID = 1
	}
	b := &testbed{t: t, core: New(o), sessions: map[string]wire.ConnectReply{}}
	for _, name := range sessions {
		b.open(name, 30000)
	}
	return b
}

func (b *testbed) open(name string, timeout int32) wire.ConnectReply {
	b.t.Helper()
	reply, v := b.core.Connect(b.now, &wire.ConnectRequest{Timeout: timeout})
	if v != (ConnectResult{Status: Opened}) {
		b.t.Fatalf("opening %s: %+v", name, v)
	}
	b.sessions[name] = reply
	return reply
}

// reconnect moves a session to a new connection.
func (b *testbed) reconnect(name string) ConnectResult {
	_, v := b.core.Connect(b.now, &wire.ConnectRequest{Timeout: 30000, Session: b.id(name), Password: b.sessions[name].Password})
	return v
}

func (b *testbed) id(name string) int64 { return b.sessions[name].Session }

func (b *testbed) name(session int64) string {
	for name, reply := range b.sessions {
		if reply.Session == session {
			return name
		}
	}
	return fmt.Sprintf("%#x", session)
}

// request sends r and returns the reply's body and error code.
func (b *testbed) request(name string, r zk.Request) (zk.Reply, zk.Error) {
	var reply zk.Reply
	b.hdr, reply, b.next = b.core.Request(b.now, b.id(name), 1, r, &b.events)
	return reply, b.hdr.Err
}

// must sends r and stops the test if it fails.
func (b *testbed) must(name string, r zk.Request) zk.Reply {
	b.t.Helper()
	reply, err := b.request(name, r)
	if err != zk.OK {
		b.t.Fatalf("%s of %s, %+v: %v", r.Op(), name, r, err)
	}
	return reply
}

// wantError sends r and checks its error code.
func (b *testbed) wantError(name string, r zk.Request, want zk.Error) {
	b.t.Helper()
	if _, err := b.request(name, r); err != want {
		b.t.Errorf("%s of %s, %+v: %v, want %v", r.Op(), name, r, err, want)
	}
}

// create creates a znode and returns its path.
func (b *testbed) create(name, path string, mode zk.Mode) string {
	b.t.Helper()
	return b.must(name, zk.NewCreate(path, nil, mode, nil, 1000)).(*zk.CreateReply).Path
}

func (b *testbed) delete(name, path string) {
	b.t.Helper()
	b.must(name, &zk.DeleteRequest{Path: path, Version: -1})
}

func (b *testbed) set(name, path string) {
	b.t.Helper()
	b.must(name, &zk.SetDataRequest{Path: path, Version: -1})
}

func (b *testbed) stat(path string) zk.Stat {
	b.t.Helper()
	at := b.core.tree.find(path)
	if at == none {
		b.t.Fatalf("%s does not exist", path)
	}
	var s zk.Stat
	b.core.tree.nodes[at].fillStat(&s)
	return s
}

func (b *testbed) exists(path string) bool { return b.core.tree.find(path) != none }

func (b *testbed) children(path string) string {
	b.t.Helper()
	return strings.Join(b.core.tree.list(b.core.tree.find(path)).names, " ")
}

// watchExists sets a watch with an exists request.
func (b *testbed) watchExists(name, path string) {
	b.request(name, &wire.ExistsRequest{Path: path, Watch: true})
}
func (b *testbed) watchData(name, path string) {
	b.request(name, &wire.GetDataRequest{Path: path, Watch: true})
}
func (b *testbed) watchChildren(name, path string) {
	b.request(name, &wire.GetChildrenRequest{Path: path, Watch: true})
}

// wantEvents checks the events since the last call against a list such as "A Deleted /x, B ChildrenChanged /".
func (b *testbed) wantEvents(want string) {
	b.t.Helper()
	var got []string
	for _, e := range b.events {
		got = append(got, b.name(e.session)+" "+e.Event.String())
	}
	b.events = nil
	if g := strings.Join(got, ", "); g != want {
		b.t.Errorf("events:\n got %s\nwant %s", g, want)
	}
}

// watches returns a session's watches in the form "child /a, data /b".
func (b *testbed) watches(name string) string {
	kinds := []string{"data", "child"}
	modes := []string{"", " lasting", " recursive"}
	var all []string
	w := &b.core.watches
	for at := b.core.sessions.all[b.core.sessions.find(b.id(name))].watches; at != none; at = w.all[at].sessionNext {
		e := w.all[at]
		all = append(all, kinds[e.kind]+" "+w.paths[e.path].path+modes[e.mode])
	}
	slices.Sort(all)
	return strings.Join(all, ", ")
}
