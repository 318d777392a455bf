package recipe_test

import (
	"fmt"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// fixture is a simulation in which clients a, b, c, … contend for the lock at /l. An extra client, "hand", calls the
// operator function of newFixture each time it receives the order "touch".
type fixture struct {
	*testing.T
	w   *sim.World
	log []string
}

// newFixture starts the simulation. If limit is positive, the contenders give up after that time.
func newFixture(t *testing.T, lockRecipe string, contenders int, limit time.Duration, operator func(c zk.Client, p *fakezk.Process)) *fixture {
	r, ok := recipe.Find(lockRecipe)
	if !ok {
		t.Fatalf("unknown recipe %q", lockRecipe)
	}
	f := &fixture{T: t}
	f.w = sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})
	server := trace.Node(contenders + 1)
	contender := func(name string) func(p *fakezk.Process) {
		return func(p *fakezk.Process) {
			l := r.New(p, locktarget.Target{Name: "/l", ZK: p.ZK()})
			var giveUp []zk.Source
			if limit > 0 {
				giveUp = append(giveUp, p.After(limit))
			}
			err := l.Acquire(giveUp...)
			f.log = append(f.log, fmt.Sprintf("%s acquires: %v", name, err))
			if err != nil {
				return
			}
			p.Wait(p.Order("release"))
			f.log = append(f.log, fmt.Sprintf("%s releases: %v", name, l.Release()))
		}
	}
	for i := range contenders {
		name := string(rune('a' + i))
		f.w.Add(name, trace.Process, fakezk.NewProcess(contender(name), []trace.Node{server}, 6*time.Second))
	}
	f.w.Add("hand", trace.Process, fakezk.NewProcess(func(p *fakezk.Process) {
		for {
			p.Wait(p.Order("touch"))
			operator(p.ZK(), p)
		}
	}, []trace.Node{server}, 6*time.Second))
	zkServer := fakezk.NewServer(zkcore.Options{Tick: 2000})
	f.w.Add("zk", trace.Server, zkServer)
	f.w.Start(server)
	if err := zkServer.Provide(f.w.Handle(server), zk.Znode{Path: "/l"}); err != nil {
		t.Fatal(err)
	}
	f.w.Start(server - 1)
	for i := range contenders {
		f.w.Start(trace.Node(i))
		f.run(20 * time.Millisecond)
	}
	t.Cleanup(f.w.Close)
	return f
}

func (f *fixture) run(d time.Duration) {
	if err := f.w.RunFor(f.Context(), d); err != nil {
		f.Fatal(err)
	}
}

func (f *fixture) order(node, order string) {
	n, _ := f.w.Trace().NodeNamed(node)
	if err := f.w.Order(n, order); err != nil {
		f.Fatal(err)
	}
	f.run(20 * time.Millisecond)
}

func (f *fixture) expect(want ...string) {
	f.Helper()
	if fmt.Sprint(f.log) != fmt.Sprint(want) {
		f.Errorf("\n got %q\nwant %q", f.log, want)
	}
	f.log = nil
}

// childCount returns the number of znodes in the lock's directory.
func (f *fixture) childCount() int {
	server, _ := f.w.Trace().NodeNamed("zk")
	return len(f.w.Trace().Head().Children(server, "/l"))
}

func noOperator(zk.Client, *fakezk.Process) {}

// A client that gives up deletes its znode, so that its successor does not wait for it.
func TestGiveUpDeletesZnode(t *testing.T) {
	for _, recipe := range []string{"queue", "children", "queue-unchecked"} {
		t.Run(recipe, func(t *testing.T) {
			f := newFixture(t, recipe, 3, 5*time.Second, noOperator)
			f.expect("a acquires: <nil>")
			f.run(6 * time.Second)
			if recipe == "queue-unchecked" {
				// This recipe's bug: c mistakes the deletion of b's znode for a release.
				f.expect("c acquires: <nil>", "b acquires: gave up waiting")
				return
			}
			f.expect("b acquires: gave up waiting", "c acquires: gave up waiting")
			if n := f.childCount(); n != 1 {
				t.Errorf("%d znodes are left, want the holder's", n)
			}
		})
	}
}

// The predecessor is deleted between the contender's getChildren and exists calls. The exists call then watches a znode
// that will never be created, so the contender must list the children again.
func TestPredecessorDeletedBeforeWatch(t *testing.T) {
	f := newFixture(t, "queue", 2, 0, noOperator)
	f.expect("a acquires: <nil>")
	f.order("b", "release") // stays queued until b holds the lock
	if err := f.w.Inject(fault.Fault{Kind: fault.Crash, Node: "b"}); err != nil {
		t.Fatal(err)
	}
	f.run(10 * time.Second) // b's first znode is deleted
	if err := f.w.Inject(fault.Fault{Kind: fault.Restart, Node: "b"}); err != nil {
		t.Fatal(err)
	}
	counts := &f.w.Trace().Head().Counts
	// Step until b has sent its exists request.
	for before, steps := counts.Requests[trace.Exists], 0; counts.Requests[trace.Exists] == before; steps++ {
		if steps == 1000 || !f.w.Step() {
			t.Fatal("b did not send an exists request")
		}
	}
	// Deliver a's delete to the server before b's exists.
	server, _ := f.w.Trace().NodeNamed("zk")
	a, _ := f.w.Trace().NodeNamed("a")
	if err := f.w.Order(a, "release"); err != nil {
		t.Fatal(err)
	}
	for _, c := range f.w.Choices() {
		if c.Node == server && c.From == a && c.Message != nil {
			f.w.Take(c)
			break
		}
	}
	f.run(time.Second)
	f.expect("a releases: <nil>", "b acquires: <nil>")
}

// Unrelated znodes in the lock's directory are not contenders.
func TestUnrelatedChildrenAreIgnored(t *testing.T) {
	for _, lockRecipe := range []string{"queue", "children"} {
		t.Run(lockRecipe, func(t *testing.T) {
			f := newFixture(t, lockRecipe, 0, 0, func(c zk.Client, p *fakezk.Process) {
				for _, name := range []string{"config", "lock-", "lock-7", "lock-000000000x", "a-0000000000"} {
					if _, err := c.Create("/l/"+name, nil, zk.Persistent); err != nil {
						t.Error(err)
					}
				}
				r, _ := recipe.Find(lockRecipe)
				l := r.New(p, locktarget.Target{Name: "/l", ZK: c})
				t.Log(l.Acquire(p.After(time.Second)))
				if err := l.Release(); err != nil {
					t.Errorf("release: %v", err)
				}
			})
			f.order("hand", "touch")
			f.run(2 * time.Second)
			if n := f.childCount(); n != 5 {
				t.Errorf("%d znodes are left, want the 5 unrelated ones", n)
			}
		})
	}
}

// An operator deletes b's znode. Client b has lost its place, and must not acquire the lock when a releases it. Client
// c, which watched b, lists the children again and waits for a.
func TestOwnZnodeDeleted(t *testing.T) {
	f := newFixture(t, "queue", 3, 0, func(c zk.Client, p *fakezk.Process) {
		if err := c.Delete("/l/lock-0000000001", -1); err != nil {
			t.Error(err)
		}
	})
	f.expect("a acquires: <nil>")
	f.order("hand", "touch")
	f.expect()
	f.order("a", "release")
	f.expect("a releases: <nil>", "c acquires: <nil>", "b acquires: its znode was deleted")
}

// A client that gives up during a partition retries until its znode is deleted. Otherwise its successors would wait for
// as long as its session lasts.
func TestGiveUpWhileDisconnected(t *testing.T) {
	for _, recipe := range []string{"queue", "children"} {
		t.Run(recipe, func(t *testing.T) {
			f := newFixture(t, recipe, 3, 5*time.Second, noOperator)
			f.run(4500 * time.Millisecond)
			f.inject(fault.Cut, "b")
			f.run(4 * time.Second)
			f.inject(fault.Heal, "b")
			f.run(2 * time.Second)
			f.expect("a acquires: <nil>", "c acquires: gave up waiting", "b acquires: gave up waiting")
			if n := f.childCount(); n != 1 {
				t.Errorf("%d znodes are left, want only the holder's", n)
			}
		})
	}
}

// A release succeeds if the delete was executed but its reply was lost.
func TestReleaseWithLostReply(t *testing.T) {
	f := newFixture(t, "queue", 2, 0, noOperator)
	f.inject(fault.DropReply, "a")
	f.order("a", "release")
	f.run(3 * time.Second)
	f.expect("a acquires: <nil>", "b acquires: <nil>", "a releases: <nil>")
	if n := f.childCount(); n != 1 {
		t.Errorf("%d znodes are left, want only b's", n)
	}
}

func (f *fixture) inject(kind fault.Kind, node string) {
	f.Helper()
	if err := f.w.Inject(fault.Fault{Kind: kind, Node: node}); err != nil {
		f.Fatal(err)
	}
}

// Release reports an error if an operator has deleted the holder's znode.
func TestReleaseWithoutZnode(t *testing.T) {
	for recipe, want := range map[string]string{"queue": "its znode was deleted", "herd": "lock is not held"} {
		f := newFixture(t, recipe, 1, 0, func(c zk.Client, p *fakezk.Process) {
			names, _ := c.Children("/l")
			for _, name := range names {
				c.Delete(zk.Join("/l", name), -1)
			}
		})
		f.order("hand", "touch")
		f.order("a", "release")
		f.expect("a acquires: <nil>", "a releases: "+want)
	}
}

// Session expiry ends a wait. A client that watches the children sees its own znode deleted, and has already sent its
// next request when the connection is closed.
func TestSessionExpiryEndsAcquire(t *testing.T) {
	for _, recipe := range []string{"herd", "persistent", "queue", "children"} {
		t.Run(recipe, func(t *testing.T) {
			f := newFixture(t, recipe, 2, 0, noOperator)
			f.expect("a acquires: <nil>")
			if err := f.w.Inject(fault.Fault{Kind: fault.Expire, Node: "b"}); err != nil {
				t.Fatal(err)
			}
			f.run(5 * time.Second)
			if recipe == "children" {
				f.expect("b acquires: ConnectionLoss")
			} else {
				f.expect("b acquires: session lost while waiting")
			}
		})
	}
}

func TestReleaseUnheld(t *testing.T) {
	for _, name := range []string{"queue", "children", "herd"} {
		f := newFixture(t, name, 0, 0, func(c zk.Client, p *fakezk.Process) {
			r, _ := recipe.Find(name)
			if err := r.New(p, locktarget.Target{Name: "/l", ZK: c}).Release(); err != recipe.ErrNotHeld {
				t.Errorf("%s: %v", name, err)
			}
		})
		f.order("hand", "touch")
	}
}

// Every built-in recipe loads, can be found by name and has a title.
func TestBuiltinRecipesLoad(t *testing.T) {
	for _, r := range recipe.Recipes() {
		if found, ok := recipe.Find(r.Name); !ok || found != r {
			t.Errorf("%s is not found", r.Name)
		}
		if r.Title == "" || r.Title == r.Name || r.Sources[0].File != r.Name+".star" {
			t.Errorf("%s: %q in %s", r.Name, r.Title, r.Sources[0].File)
		}
	}
}
