package zkcore

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A clone is independent of the original, and reaches the same state after the same steps.
func TestClone(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		o, seed := randomOptions(t), rapid.Uint64().Draw(t, "seed")
		d := newRandomDriver(o)
		r := rand.New(rand.NewPCG(seed, 0))
		for range rapid.IntRange(0, 60).Draw(t, "before") {
			d.step(r)
		}
		before := dumpState(d.core)
		c := &randomDriver{d.core.Clone(), d.now, slices.Clone(d.sessions)}
		if got := dumpState(c.core); got != before {
			t.Fatalf("the clone is\n%s\nwant\n%s", got, before)
		}

		var steps []string
		rc := rand.New(rand.NewPCG(seed, 1))
		grandchild := c.core.Clone()
		for range 40 {
			steps = append(steps, c.step(rc))
			checkInvariants(t, c.core)
		}
		for _, other := range []*Core{d.core, grandchild} {
			if got := dumpState(other); got != before {
				t.Fatalf("modifying a clone changed another core to\n%s\nwant\n%s", got, before)
			}
		}
		rm := rand.New(rand.NewPCG(seed, 1))
		for i := range steps {
			if got := d.step(rm); got != steps[i] {
				t.Fatalf("step %d:\n%s\nand the clone\n%s", i, got, steps[i])
			}
		}
		checkInvariants(t, d.core)
		if x, y := dumpState(d.core), dumpState(c.core); x != y {
			t.Fatalf("\n%s\nand the clone\n%s", x, y)
		}
	})
}

// Clones can be used concurrently.
func TestClonesInParallel(t *testing.T) {
	d := newRandomDriver(Options{ServerID: 1})
	r := rand.New(rand.NewPCG(5, 0))
	for range 200 {
		d.step(r)
	}
	const clones = 4
	texts := make([]string, clones)
	var wg sync.WaitGroup
	for i := range clones {
		c := &randomDriver{d.core.Clone(), d.now, slices.Clone(d.sessions)}
		wg.Go(func() {
			r := rand.New(rand.NewPCG(5, 1))
			for range 200 {
				c.step(r)
			}
			texts[i] = dumpState(c.core)
		})
	}
	wg.Wait()
	for _, text := range texts {
		if text != texts[0] {
			t.Fatalf("\n%s\nand\n%s", text, texts[0])
		}
	}
}

// A listing shared by a clone and its original is never reused, even after it is released.
func TestCloneDoesNotReuseSharedListing(t *testing.T) {
	c, ids := newCoreWithSessions(t, 1)
	c.Request(0, ids[0], 1, zk.NewCreate("/l/x", nil, zk.Persistent, nil, 0), nil)
	list := func(c *Core) []string {
		_, reply, _ := c.Request(0, ids[0], 1, &wire.GetChildrenRequest{Path: "/l"}, nil)
		return reply.(*wire.ChildrenReply).Children
	}
	first := list(c)
	clone := c.Clone()
	for _, core := range []*Core{c, clone} {
		second := list(core)
		core.Listing().Release()
		core.Listing().Release()
		core.Request(0, ids[0], 1, &zk.DeleteRequest{Path: "/l/x", Version: -1}, nil)
		if left := list(core); len(left) != 0 {
			t.Errorf("children after the delete = %q, want none", left)
		}
		for _, names := range [][]string{first, second} {
			if len(names) != 1 || names[0] != "x" {
				t.Errorf("an earlier listing changed to %q, want [x]", names)
			}
		}
	}
}
