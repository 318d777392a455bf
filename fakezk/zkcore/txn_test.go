package zkcore

import (
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"lockstep/internal/repotest/zkgen"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// treeText returns the tree of c as text.
func treeText(c *Core) string {
	var b strings.Builder
	dumpZnode(&b, c, root)
	return b.String()
}

// A txnGenerator prepares random transactions: writes, session creations and session closes.
type txnGenerator struct {
	leader *Core
	r      *rand.Rand
	ids    []int64
}

func (gen *txnGenerator) next(now int64) *Txn {
	if len(gen.ids) < 3 || gen.r.IntN(40) == 0 {
		t := new(Txn)
		gen.leader.prepareOpen(t, now, 10_000)
		gen.ids = append(gen.ids, t.Session)
		return t
	}
	g := zkgen.Gen{Source: gen.r}
	session := gen.ids[gen.r.IntN(len(gen.ids))]
	ids := []Identity{{"ip", "127.0.0.1"}, {"digest", Digest("u:p")}}
	switch gen.r.IntN(30) {
	case 0:
		return gen.leader.Prepare(now, session, ids, &wire.CloseRequest{}) // the session's later requests fail
	case 1, 2, 3, 4:
		return gen.leader.Prepare(now, session, ids, g.Multi())
	case 5:
		return gen.leader.Prepare(now, session, ids, g.SetACL())
	}
	return gen.leader.Prepare(now, session, ids, g.Write())
}

// Applying the same transactions on another server produces an equal tree.
func TestApplyOnFollower(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		o := randomOptions(t)
		gen := &txnGenerator{leader: New(o), r: rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))}
		o.ServerID = 2
		follower := New(o)
		for now := range int64(120) {
			txn := gen.next(now)
			gen.leader.Apply(txn, nil, now%2 == 0)
			follower.Apply(txn, nil, now%3 == 0)
		}
		if got, want := treeText(follower), treeText(gen.leader); got != want {
			t.Fatalf("the follower has\n%s\nthe leader\n%s", got, want)
		}
		if follower.Zxid() != gen.leader.Zxid() {
			t.Fatalf("zxids %d and %d", follower.Zxid(), gen.leader.Zxid())
		}
	})
}

// A leader prepares the same transactions whether or not the earlier ones have been applied.
func TestPipelinedPrepare(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		o := Options{ServerID: 1, Epoch: epoch, Sorted: true} // in Java's hash order, a close's deletions depend on the set's history
		seed := rapid.Uint64().Draw(t, "seed")
		depth := rapid.IntRange(1, 12).Draw(t, "depth")
		serial := &txnGenerator{leader: New(o), r: rand.New(rand.NewPCG(seed, 0))}
		pipelined := &txnGenerator{leader: New(o), r: rand.New(rand.NewPCG(seed, 0))}
		var waiting []*Txn
		for now := range int64(120) {
			want := serial.next(now)
			serial.leader.Apply(want, nil, false)
			got := pipelined.next(now)
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("transaction %d, with %d pending:\n%+v\nwant\n%+v", now, len(waiting), got, want)
			}
			waiting = append(waiting, got)
			apply := 0
			switch {
			case got.Op == zk.OpCreateSession: // a session is unusable until its creation is applied
				apply = len(waiting)
			case len(waiting) > depth:
				apply = rapid.IntRange(1, len(waiting)).Draw(t, "applied")
			}
			for range apply {
				pipelined.leader.Apply(waiting[0], nil, false)
				waiting = waiting[1:]
			}
			if now == 60 {
				pipelined.leader = pipelined.leader.Clone()
			}
		}
		for _, txn := range waiting {
			pipelined.leader.Apply(txn, nil, false)
		}
		if got, want := dumpState(pipelined.leader), dumpState(serial.leader); got != want {
			t.Fatalf("\n%s\nwant\n%s", got, want)
		}
		if n := len(pipelined.leader.pending.byPath); n != 0 {
			t.Fatalf("%d changes are still pending", n)
		}
	})
}

// Closing a session takes its pending creates and deletes into account.
func TestCloseWithPendingChanges(t *testing.T) {
	c := New(Options{ServerID: 1})
	open := new(Txn)
	c.prepareOpen(open, 0, 10_000)
	c.Apply(open, nil, false)
	prepare := func(r zk.Request) *Txn { return c.Prepare(0, open.Session, nil, r) }
	c.Apply(prepare(create("/gone", zk.Ephemeral)), nil, false)
	txns := []*Txn{
		prepare(&zk.DeleteRequest{Path: "/gone", Version: -1}),
		prepare(create("/new", zk.Ephemeral)),
		prepare(create("/brief", zk.Ephemeral)),
		prepare(&zk.DeleteRequest{Path: "/brief", Version: -1}),
		prepare(create("/stays", zk.Persistent)),
		prepare(&wire.CloseRequest{}),
		prepare(create("/late", zk.Ephemeral)),
	}
	if got := txns[5].Paths; len(got) != 1 || got[0] != "/new" {
		t.Errorf("the close deletes %q, want /new", got)
	}
	if txns[6].Err != zk.ErrSessionExpired {
		t.Errorf("create after the close: got %v, want SessionExpired", txns[6].Err)
	}
	again := prepare(&wire.CloseRequest{})
	if again.Op != zk.OpCloseSession || again.Paths != nil {
		t.Errorf("closed again: %+v", again)
	}
	for _, txn := range append(txns, again) {
		c.Apply(txn, nil, false)
	}
	if again = prepare(&wire.CloseRequest{}); again.Op != zk.OpCloseSession || again.Zxid != 11 {
		t.Errorf("close of a removed session: %+v", again)
	}
	c.Apply(again, nil, false)
	if c.tree.find("/new") != none || c.tree.find("/stays") == none || c.tree.find("/gone") != none {
		t.Error("the wrong znodes are left")
	}
	checkInvariants(t, c)
}
