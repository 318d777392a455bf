package fakezk_test

import (
	"fmt"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/internal/service/simenv"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A client restores its watches after a partition. The server derives the missed events by comparing the current znodes
// with the last zxid that the client saw.
func TestReconnectDeliversMissedEvents(t *testing.T) {
	setWatch := map[string]func(c zk.Client) zk.Watch{
		"data":  func(c zk.Client) zk.Watch { _, _, w, err := c.GetW("/d/x"); return must(w, err) },
		"exist": func(c zk.Client) zk.Watch { _, _, w, err := c.ExistsW("/d/x"); return must(w, err) },
		"child": func(c zk.Client) zk.Watch { _, w, err := c.ChildrenW("/d/x"); return must(w, err) },
	}
	for _, test := range []struct {
		name, watch string
		exists      bool // whether /d/x exists when the watch is set
		change      func(c zk.Client)
		want        string // "" if no event is expected
	}{
		{"data watch, deleted", "data", true, func(c zk.Client) { c.Delete("/d/x", -1) }, "Deleted /d/x"},
		{"data watch, set", "data", true, func(c zk.Client) { c.Set("/d/x", nil, -1) }, "DataChanged /d/x"},
		{"exists watch, deleted and recreated", "exist", true, func(c zk.Client) {
			c.Delete("/d/x", -1)
			create(c, "/d/x", zk.Persistent)
		}, "DataChanged /d/x"},
		{"exists watch on an absent znode, created", "exist", false, func(c zk.Client) {
			create(c, "/d/x", zk.Persistent)
		}, "Created /d/x"},
		{"exists watch on an absent znode, created and deleted", "exist", false, func(c zk.Client) {
			create(c, "/d/x", zk.Persistent)
			c.Delete("/d/x", -1)
		}, ""},
		{"child added and removed", "child", true, func(c zk.Client) {
			create(c, "/d/x/y", zk.Persistent)
			c.Delete("/d/x/y", -1)
		}, "ChildrenChanged /d/x"},
		{"child watch, deleted", "child", true, func(c zk.Client) { c.Delete("/d/x", -1) }, "Deleted /d/x"},
		{"nothing happened", "data", true, func(c zk.Client) {}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			s := newFixture(t, 6*time.Second,
				func(p *fakezk.Process, logf func(string, ...any)) {
					c := p.ZK()
					if test.exists {
						create(c, "/d/x", zk.Persistent)
					}
					w := setWatch[test.watch](c)
					if p.Wait(w, p.After(20*time.Second)) == w {
						logf("%v", w.Event())
					}
				},
				func(p *fakezk.Process, logf func(string, ...any)) {
					p.Wait(p.Order("change"))
					test.change(p.ZK())
				})
			s.runUntil(time.Second)
			s.inject(fault.Cut, "a")
			s.giveOrder(1, "change")
			s.runUntil(6 * time.Second) // a is disconnected, but its session has not expired
			if got := s.view(0); got != trace.Disconnected {
				t.Fatalf("a is %v", got)
			}
			s.inject(fault.Heal, "a")
			s.runUntil(9 * time.Second)
			if test.want == "" {
				s.expect()
			} else {
				s.expect("a: " + test.want)
			}
		})
	}
}

func (s *fixture) giveOrder(node int, order string) {
	s.Helper()
	if err := s.Order(trace.Node(node), order); err != nil {
		s.Fatal(err)
	}
}

// A watch that did not fire during a partition is still set afterwards.
func TestWatchSurvivesReconnect(t *testing.T) {
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, logf func(string, ...any)) {
			_, _, w, _ := p.ZK().ExistsW("/d/x")
			p.Wait(w)
			logf("%v", w.Event())
		},
		func(p *fakezk.Process, logf func(string, ...any)) {
			p.Wait(p.Order("change"))
			create(p.ZK(), "/d/x", zk.Persistent)
			p.ZK().Delete("/d/x", -1)
			p.Wait(p.Order("again"))
			create(p.ZK(), "/d/x", zk.Persistent)
		})
	s.runUntil(time.Second)
	s.inject(fault.Cut, "a")
	s.giveOrder(1, "change")
	s.runUntil(6 * time.Second)
	s.inject(fault.Heal, "a")
	s.runUntil(8 * time.Second)
	s.expect()
	s.giveOrder(1, "again")
	s.runUntil(9 * time.Second)
	s.expect("a: Created /d/x")
}

// The session timeout T is 6 s. The client receives its last frame, the reply to its ping of 2.002 s, at 2.004 s, and
// disconnects 2T/3 later. The server last hears from it at 2.003 s, and expires the session at the first tick after T
// has passed.
func TestPartitionExpiresSession(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		create(p.ZK(), "/d/e", zk.Ephemeral)
		if p.Wait(p.ZK().Lost(), p.ZK().Disconnected()) == p.ZK().Disconnected() {
			logf("disconnected")
		}
		_, err := p.ZK().Children("/d")
		logf("%v", err)
		if p.Wait(p.ZK().Lost()) == p.ZK().Lost() {
			logf("lost, %v", p.ZK().State())
		}
		_, err = p.ZK().Children("/d")
		logf("%v", err)
	})
	s.runUntil(3 * time.Second)
	s.inject(fault.Cut, "a")
	s.runUntil(6003 * ms)
	s.expect()
	s.runUntil(6004 * ms)
	s.expect("a: disconnected")
	ephemeral := trace.ZnodeKey{Server: 1, Path: "/d/e"}
	s.runUntil(9999 * ms)
	if s.Trace().Head().Znodes[ephemeral].Mode != trace.EphemeralZnode {
		t.Error("the ephemeral znode was deleted too early")
	}
	s.runUntil(10 * time.Second)
	if s.Trace().Head().Znodes[ephemeral].Mode != trace.NoZnode {
		t.Error("the ephemeral znode was not deleted")
	}
	s.runUntil(30 * time.Second)
	s.expect("a: disconnected") // a client that cannot reach a server is not notified of the expiry
	s.inject(fault.Heal, "a")
	s.runUntil(33 * time.Second)
	s.expect("a: disconnected", "a: SessionExpired", "a: lost, expired", "a: SessionExpired")
}

// If the connection breaks before the reply, the caller cannot tell whether the request was applied.
func TestConnectionLossIsAmbiguous(t *testing.T) {
	for kind, applied := range map[fault.Kind]bool{fault.DropRequest: false, fault.DropReply: true} {
		t.Run(kind.String(), func(t *testing.T) { testConnectionLoss(t, kind, applied) })
	}
}

func testConnectionLoss(t *testing.T, kind fault.Kind, applied bool) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		p.Wait(p.Order("go"))
		_, err := p.ZK().Create("/d/x", nil, zk.Persistent)
		logf("%v", err)
		_, exists, err := p.ZK().Exists("/d/x") // waits for the next connection
		logf("%v %v", exists, err)
	})
	s.runUntil(time.Second)
	s.inject(kind, "a")
	s.giveOrder(0, "go")
	s.runUntil(1500 * ms)
	s.expect("a: ConnectionLoss")
	for n := range s.Trace().Head().InFlight {
		t.Errorf("event %d is still in flight", n)
	}
	s.runUntil(4 * time.Second)
	s.expect("a: ConnectionLoss", fmt.Sprintf("a: %v <nil>", applied))
}

// A paused process does not run. On resuming, it receives the events that arrived before its session expired, and then
// the expiry.
func TestPause(t *testing.T) {
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, logf func(string, ...any)) {
			_, _, w, _ := p.ZK().ExistsW("/d/x")
			p.Wait(w)
			logf("%v at %v", w.Event(), p.Now().Sub(simenv.Epoch).Round(time.Second))
			p.Wait(p.ZK().Lost())
			logf("lost")
		},
		func(p *fakezk.Process, logf func(string, ...any)) {
			p.Wait(p.Order("change"))
			create(p.ZK(), "/d/x", zk.Persistent)
		})
	s.runUntil(time.Second)
	s.inject(fault.Pause, "a")
	s.giveOrder(1, "change")
	s.runUntil(60 * time.Second)
	s.expect()
	s.inject(fault.Resume, "a")
	s.runUntil(65 * time.Second)
	s.expect("a: Created /d/x at 1m0s", "a: lost")
}

// A crash closes the connection but not the session. The restarted process opens a new session.
func TestCrashAndRestart(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		defer p.ZK().Delete("/d/never", -1) // runs during unwinding and has no effect
		_, err := p.ZK().Create("/d/e", nil, zk.Ephemeral)
		logf("%v", err)
		p.Wait(p.ZK().Lost())
	})
	s.runUntil(time.Second)
	s.inject(fault.Crash, "a")
	requests := s.Trace().Head().Counts.Total()
	s.runUntil(2 * time.Second)
	s.inject(fault.Restart, "a")
	s.runUntil(3 * time.Second)
	s.expect("a: <nil>", "a: NodeExists")
	if got := s.Trace().Head().Counts.Total(); got != requests+1 {
		t.Errorf("%d requests after the crash, want 1", got-requests)
	}
}

func TestClose(t *testing.T) {
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, logf func(string, ...any)) {
			create(p.ZK(), "/d/e", zk.Ephemeral)
			_, _, w, _ := p.ZK().ExistsW("/d/e")
			logf("%v", p.ZK().Close())
			p.Wait(p.ZK().Lost())
			logf("%v", p.ZK().State())
			_, err := p.ZK().Children("/d")
			logf("%v", err)
			p.Wait(w)
			logf("%v", w.Event().Type) // the deletion of its own ephemeral znode fired the watch before the reply
		})
	s.runUntil(time.Second)
	s.expect("a: <nil>", "a: closed", "a: SessionClosing", "a: Deleted")
}

// The server handles the Expire fault, and the client library handles Close.
func TestExpireAndCloseFaults(t *testing.T) {
	program := func(p *fakezk.Process, logf func(string, ...any)) {
		create(p.ZK(), "/d/e-", zk.EphemeralSequential)
		p.Wait(p.ZK().Lost())
		logf("%v", p.ZK().State())
	}
	s := newFixture(t, 6*time.Second, program, program)
	s.runUntil(time.Second)
	s.inject(fault.Expire, "a")
	s.inject(fault.Close, "b")
	s.runUntil(3 * time.Second)
	s.expect("b: closed", "a: expired") // a is notified when it reconnects
	if got := s.Trace().Head().Counts.Expired; got != 1 {
		t.Errorf("%d sessions expired, want 1", got)
	}
}

// A session survives a server restart.
func TestServerRestart(t *testing.T) {
	s := newFixture(t, 6*time.Second, func(p *fakezk.Process, logf func(string, ...any)) {
		create(p.ZK(), "/d/e", zk.Ephemeral)
		p.Wait(p.ZK().Disconnected())
		logf("disconnected")
		stat, exists, err := p.ZK().Exists("/d/e")
		logf("%v %v %v", exists, stat.EphemeralOwner == p.ZK().Session(), err)
	})
	s.runUntil(time.Second)
	s.inject(fault.Crash, "zk")
	s.runUntil(2 * time.Second)
	s.expect("a: disconnected")
	s.inject(fault.Restart, "zk")
	s.runUntil(8 * time.Second)
	s.expect("a: disconnected", "a: true true <nil>")
}

// Modifying the arguments or results of a call does not affect the server.
func TestCallerOwnsBuffers(t *testing.T) {
	type recycler interface{ Recycle([]string) }
	snapshot := func(c zk.Client) string {
		children, _ := c.Children("/d")
		data, _, _ := c.Get("/d/x")
		acl, _, _ := c.GetACL("/d/x")
		return fmt.Sprint(children, string(data), acl)
	}
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, logf func(string, ...any)) {
			c := p.ZK()
			sent := []byte("data")
			if _, err := c.Create("/d/x", sent, zk.Persistent); err != nil {
				t.Error(err)
			}
			create(c, "/d/y", zk.Persistent)
			create(c, "/d/z", zk.Persistent)
			before := snapshot(c)
			copy(sent, "sent")
			for range 3 {
				children, _ := c.Children("/d")
				clear(children)
				c.(recycler).Recycle(children)
				data, _, _ := c.Get("/d/x")
				clear(data)
				acl, _, _ := c.GetACL("/d/x")
				clear(acl)
				c.Delete("/d/z", -1)
				create(c, "/d/z", zk.Persistent)
			}
			logf("%v %s", snapshot(c) == before, before)
		})
	s.runUntil(time.Second)
	s.expect("a: true [x y z]data[{31 world anyone}]")
}

// Recycling a list of children does not corrupt the list held by another process.
func TestRecycleChildList(t *testing.T) {
	type recycler interface{ Recycle([]string) }
	s := newFixture(t, 6*time.Second,
		func(p *fakezk.Process, logf func(string, ...any)) {
			c := p.ZK()
			create(c, "/d/x", zk.Persistent)
			children, _ := c.Children("/d")
			p.Wait(p.Order("look"))
			logf("%v", children)
		},
		func(p *fakezk.Process, logf func(string, ...any)) {
			c := p.ZK()
			p.Wait(p.Order("list"))
			children, _ := c.Children("/d")
			c.(recycler).Recycle(children)
			c.(recycler).Recycle(nil)
			c.Delete("/d/x", -1)
			children, _ = c.Children("/d")
			logf("%v", children)
		})
	s.runUntil(time.Second)
	s.giveOrder(1, "list")
	s.runUntil(2 * time.Second)
	s.giveOrder(0, "look")
	s.runUntil(3 * time.Second)
	s.expect("b: []", "a: [x]")
}
