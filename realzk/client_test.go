package realzk_test

import (
	"slices"
	"testing"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk"
	"lockstep/trace"
	"lockstep/zk"
)

// checker reports failures from within a program, which must not call t.Fatal.
type checker struct{ *testing.T }

func (c checker) equal(what string, got, want any) {
	c.Helper()
	if got != want {
		c.Errorf("%s: got %v, want %v", what, got, want)
	}
}

// testClient checks the results of the zk.Client methods and of Env.Wait.
func testClient(t *testing.T, addrs []string) {
	programs := map[string]func(checker, *realzk.Process){
		"create and delete": func(t checker, p *realzk.Process) {
			c := p.ZK()
			path, err := c.Create("/lock/a", []byte("x"), zk.Persistent)
			t.equal("path", path, "/lock/a")
			t.equal("error", err, nil)
			path, _ = c.Create("/lock/s-", nil, zk.EphemeralSequential)
			t.equal("sequential path", path, "/lock/s-0000000001")
			_, err = c.Create("/lock/a", nil, zk.Persistent)
			t.equal("exists", err, zk.ErrNodeExists)
			_, err = c.Create("/none/a", nil, zk.Persistent)
			t.equal("no parent", err, zk.ErrNoNode)
			_, err = c.Create("/lock/s-0000000001/b", nil, zk.Persistent)
			t.equal("under an ephemeral", err, zk.ErrNoChildrenForEphemeral)
			_, err = c.Create("/lock//a", nil, zk.Persistent)
			t.equal("bad path", err, zk.ErrBadArguments)
			_, err = c.Create("lock", nil, zk.Persistent)
			t.equal("relative path", err, zk.ErrBadArguments)
			_, err = c.Create("/lock/x", nil, zk.Mode(9))
			t.equal("bad mode", err, zk.ErrBadArguments)
			t.equal("not empty", c.Delete("/lock", -1), zk.ErrNotEmpty)
			t.equal("wrong version", c.Delete("/lock/a", 7), zk.ErrBadVersion)
			t.equal("delete", c.Delete("/lock/a", 0), nil)
			t.equal("second delete", c.Delete("/lock/a", -1), zk.ErrNoNode)
			_, err = c.Create("/lock/c", nil, zk.Container)
			t.equal("container", err, nil)
			_, err = c.Create("/lock/t", nil, zk.PersistentTTL, zk.WithTTL(60_000))
			t.equal("ttl", err, nil)
		},
		"read and write": func(t checker, p *realzk.Process) {
			c := p.ZK()
			c.Create("/lock/e", []byte("one"), zk.Ephemeral)
			data, stat, err := c.Get("/lock/e")
			t.equal("data", string(data), "one")
			t.equal("owner", stat.EphemeralOwner, c.Session())
			t.equal("error", err, nil)
			stat, err = c.Set("/lock/e", []byte("two"), 0)
			t.equal("version", stat.Version, int32(1))
			t.equal("error", err, nil)
			stat, exists, err := c.Exists("/lock/e")
			t.equal("exists", exists, true)
			t.equal("length", stat.DataLength, int32(3))
			t.equal("error", err, nil)
			_, exists, err = c.Exists("/lock/f")
			t.equal("missing znode exists", exists, false)
			t.equal("error", err, nil)
			_, _, err = c.Get("/lock/f")
			t.equal("get missing znode", err, zk.ErrNoNode)
			c.Create("/lock/n", nil, zk.Persistent)
			data, _, _ = c.Get("/lock/n")
			t.equal("null data", data == nil, true)
			names, err := c.Children("/lock")
			slices.Sort(names)
			t.equal("children", slices.Equal(names, []string{"e", "n"}), true)
			t.equal("error", err, nil)
			names, _ = c.Children("/")
			t.equal("the root's children", slices.Equal(names, []string{"lock"}), true)
			t.equal("sync", c.Sync("/lock"), nil)
		},
		"ACL": func(t checker, p *realzk.Process) {
			c := p.ZK()
			_, err := c.Create("/lock/r", nil, zk.Persistent, zk.WithACL(zk.ReadOnlyACL...))
			t.equal("create", err, nil)
			_, err = c.Set("/lock/r", nil, -1)
			t.equal("read-only", err, zk.ErrNoAuth)
			t.equal("auth", c.AddAuth("digest", []byte("me:secret")), nil)
			_, err = c.Create("/lock/m", nil, zk.Persistent, zk.WithACL(zk.CreatorACL...))
			t.equal("create", err, nil)
			acl, _, err := c.GetACL("/lock/m")
			t.equal("error", err, nil)
			t.equal("scheme", acl[0].Scheme, "digest")
			stat, err := c.SetACL("/lock/m", zk.OpenACL, 0)
			t.equal("set", err, nil)
			t.equal("version", stat.Aversion, int32(1))
			_, err = c.SetACL("/lock/m", nil, -1)
			t.equal("no ACL", err, zk.ErrInvalidACL)
		},
		"multi": func(t checker, p *realzk.Process) {
			c := p.ZK()
			results, err := c.Multi(zk.NewCreate("/lock/a", nil, zk.Persistent, nil, 0), zk.NewCreate("/lock/a/s-", nil, zk.PersistentSequential, nil, 0))
			t.equal("error", err, nil)
			t.equal("created path", results[1].Reply.(*zk.CreateReply).Path, "/lock/a/s-0000000000")
			results, err = c.Multi(&zk.SetDataRequest{Path: "/lock/a", Version: -1}, &zk.CheckRequest{Path: "/lock/none"}, &zk.DeleteRequest{Path: "/lock/a"})
			t.equal("failed", err, zk.ErrNoNode)
			var errs []zk.Error
			for _, r := range results {
				errs = append(errs, r.Err)
			}
			t.equal("results", slices.Equal(errs, []zk.Error{zk.OK, zk.ErrNoNode, zk.ErrRuntimeInconsistency}), true)
			_, err = c.Multi(&wire.GetDataRequest{Path: "/lock"})
			t.equal("a read in a multi", err, zk.ErrUnimplemented)
		},
		"watches": func(t checker, p *realzk.Process) {
			c := p.ZK()
			fires := func(what string, w zk.Watch, want zk.EventType) {
				t.Helper()
				late := p.After(5 * time.Second)
				if p.Wait(w, late) != zk.Source(w) {
					t.Errorf("%s: the watch did not fire", what)
					return
				}
				t.equal(what, w.Event().Type, want)
			}
			_, _, missing, _ := c.ExistsW("/lock/a")
			_, children, _ := c.ChildrenW("/lock")
			c.Create("/lock/a", nil, zk.Persistent)
			fires("exists", missing, zk.EventCreated)
			t.equal("path", missing.Event().Path, "/lock/a")
			fires("children", children, zk.EventChildrenChanged)
			_, _, data, _ := c.GetW("/lock/a")
			c.Set("/lock/a", nil, -1)
			fires("get", data, zk.EventDataChanged)
			_, _, present, _ := c.ExistsW("/lock/a")
			_, below, _ := c.ChildrenW("/lock/a")
			c.Delete("/lock/a", -1)
			fires("exists", present, zk.EventDeleted)
			fires("children of a deleted znode", below, zk.EventDeleted)
			// GetW and ChildrenW set no watch on a missing znode.
			_, _, noData, err := c.GetW("/lock/b")
			t.equal("error", err, zk.ErrNoNode)
			_, noChildren, err := c.ChildrenW("/lock/b")
			t.equal("error", err, zk.ErrNoNode)
			_, _, both, _ := c.ExistsW("/lock/b")
			c.Create("/lock/b", nil, zk.Persistent)
			fires("exists", both, zk.EventCreated)
			soon := p.After(0)
			t.equal("no watch", p.Wait(noData, noChildren, soon), soon)
		},
		"waits": func(t checker, p *realzk.Process) {
			first, second := p.After(0), p.After(0)
			p.Wait(second)
			p.Wait(first)
			t.equal("first fired source", p.Wait(nil, first, second), first)
			t.equal("a timer stays fired", p.Wait(second), second)
			t.equal("Order returns the same source", p.Order("go"), p.Order("go"))
			m := p.Mark()
			t.equal("passed", p.Passed(m, time.Hour), false)
			t.equal("passed", p.Passed(m, 0), true)
			var order []string
			done := 0
			for _, name := range []string{"a", "b"} {
				p.Go(name, func() {
					order = append(order, name) // safe because only one task runs at a time
					p.ZK().Exists("/lock/" + name)
					done++
				})
			}
			t.equal("tasks start only when their parent blocks", len(order), 0)
			for done < 2 {
				p.Wait(p.After(time.Millisecond))
			}
			t.equal("tasks run in creation order", slices.Equal(order, []string{"a", "b"}), true)
		},
		"close": func(t checker, p *realzk.Process) {
			c := p.ZK()
			_, _, watch, _ := c.ExistsW("/lock/a")
			t.equal("state", c.State(), zk.StateConnected)
			t.equal("close", c.Close(), nil)
			t.equal("state", c.State(), zk.StateClosed)
			t.equal("lost", p.Wait(c.Lost()), c.Lost())
			t.equal("watch", p.Wait(watch), zk.Source(watch))
			t.equal("watch event", watch.Event(), zk.Event{Type: zk.EventSession, State: zk.StateClosed})
			_, err := c.Create("/lock/a", nil, zk.Persistent)
			t.equal("call after close", err, zk.ErrSessionClosing)
			t.equal("second close", c.Close(), zk.ErrSessionClosing)
		},
	}
	for name, program := range programs {
		t.Run(name, func(t *testing.T) {
			d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Program: func(p *realzk.Process) {
				p.Phase(trace.Idle, trace.Hold{}, "")
				program(checker{t}, p)
				p.Phase(trace.Done, trace.Hold{}, "")
			}})
			d.start("c1")
			d.runUntil("done", func() bool { return d.proc("c1").Phase == trace.Done })
		})
	}
}
