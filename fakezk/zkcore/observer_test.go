package zkcore

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A mirror is an Observer that rebuilds the core's state from notifications.
type mirror struct {
	znodes   map[string]Znode
	watches  map[string]WatchMode
	sessions map[int64]int64 // deadline by session ID
	expired  []bool          // for each ended session, whether it expired
}

func newMirror() *mirror {
	return &mirror{znodes: map[string]Znode{}, watches: map[string]WatchMode{}, sessions: map[int64]int64{}}
}

func watchKey(session int64, path string, kind WatchKind) string {
	return fmt.Sprintf("%x %d %q", session, kind, path)
}

func (m *mirror) ZnodeChanged(z *Znode)     { m.znodes[z.Path] = *z }
func (m *mirror) ZnodeDeleted(path string)  { delete(m.znodes, path) }
func (m *mirror) SessionMoved(id, at int64) { m.sessions[id] = at }
func (m *mirror) WatchArmed(session int64, path string, kind WatchKind, mode WatchMode) {
	m.watches[watchKey(session, path, kind)] = mode
}
func (m *mirror) WatchGone(session int64, path string, kind WatchKind) {
	delete(m.watches, watchKey(session, path, kind))
}
func (m *mirror) SessionOpened(id int64, _ int32, deadline int64) { m.sessions[id] = deadline }
func (m *mirror) SessionEnded(id int64, expired bool) {
	delete(m.sessions, id)
	m.expired = append(m.expired, expired)
}

// An observer that is attached from the start can reconstruct the whole state.
func TestObserverSeesAllChanges(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := &randomDriver{core: New(randomOptions(t))}
		observed := newMirror()
		for at := range d.core.tree.nodes { // report the initial znodes
			d.core.SetObserver(observed)
			d.core.reportZnode(int32(at))
		}
		d.open()
		d.open()
		r := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		for range 300 {
			d.step(r)
		}
		actual := newMirror()
		c := d.core
		c.SetObserver(actual)
		for at := range c.tree.nodes {
			if c.tree.nodes[at].path != "" {
				c.reportZnode(int32(at))
			}
		}
		for pos := range c.sessions.all {
			s := &c.sessions.all[pos]
			if s.inUse {
				actual.SessionMoved(s.id, s.deadline)
				for at := s.watches; at != none; at = c.watches.all[at].sessionNext {
					e := &c.watches.all[at]
					actual.WatchArmed(s.id, c.watches.paths[e.path].path, e.kind, e.mode)
				}
			}
		}
		for what, x := range map[string][2]any{"znodes": {observed.znodes, actual.znodes}, "watches": {observed.watches, actual.watches}, "sessions": {observed.sessions, actual.sessions}} {
			if !reflect.DeepEqual(x[0], x[1]) {
				t.Fatalf("%s: observed\n%+v\nwant\n%+v", what, x[0], x[1])
			}
		}
	})
}

func TestObserver(t *testing.T) {
	b := newTestbed(t, Options{Epoch: epoch}, "A", "B")
	observed := newMirror()
	b.core.SetObserver(observed)
	b.must("A", zk.NewCreate("/t", []byte("d"), zk.PersistentTTL, nil, 9))
	want := Znode{Path: "/t", Data: []byte("d"), ACL: zk.OpenACL, Stat: b.stat("/t"), Mode: zk.PersistentTTL, TTL: 9}
	if got := observed.znodes["/t"]; !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, want %+v", got, want)
	}
	if got := observed.znodes["/"].Stat.NumChildren; got != 2 { // the parent's change is reported too
		t.Errorf("the root has %d children", got)
	}
	b.core.End(0, b.id("B"), nil)
	b.must("A", &wire.CloseRequest{})
	if !reflect.DeepEqual(observed.expired, []bool{true, false}) {
		t.Errorf("ended by expiry: %v", observed.expired)
	}
	if c := b.core.Clone(); c.observer != nil {
		t.Error("the clone has an observer")
	}
	b.core.SetObserver(nil)
	b.open("C", 0)
	if len(observed.sessions) != 0 {
		t.Error("the observer was notified after its removal")
	}
}
