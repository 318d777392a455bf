package view_test

import (
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A client owns the lock for as long as a majority of the masters store its key.
func TestLeaseRequiresMajority(t *testing.T) {
	tr := trace.New(true)
	a, b := tr.AddNode("a", trace.Process), tr.AddNode("b", trace.Process)
	var masters []trace.Node
	for _, name := range []string{"r1", "r2", "r3"} {
		masters = append(masters, tr.AddNode(name, trace.Server))
	}
	tr.Add(&trace.Event{Kind: trace.Work, Node: masters[0], Peer: trace.NoNode, Cause: -1})
	setKey := func(at int, owner trace.Node, until trace.Time) {
		tr.SetServerRole(masters[at], trace.ServerRole{Kind: trace.Master, Of: trace.NoNode})
		tr.SetKey(masters[at], "lock", trace.Key{Kind: trace.StringKey, Text: "x", Owner: owner, Expires: until})
	}
	wantOwner := func(owner trace.Node, until trace.Time) {
		t.Helper()
		c := tr.Cursor()
		c.Seek(tr.Len())
		v, end := view.At(c), trace.Time(0)
		if claim := v.ClaimOf(v.Owner()); claim != nil {
			end = claim.Ends
		}
		if n := v.Owner(); n != owner {
			t.Errorf("owner = %d, want %d", n, owner)
		} else if end != until {
			t.Errorf("expiry = %v, want %v", end, until)
		}
	}
	setKey(0, a, 5e9)
	setKey(1, a, 7e9)
	setKey(2, b, 9e9)
	wantOwner(a, 5e9) // after 5s, only one of a's keys remains
	setKey(2, a, 9e9)
	wantOwner(a, 7e9)
	setKey(1, b, trace.Forever)
	wantOwner(a, 5e9)
	setKey(0, trace.NoNode, 5e9)
	wantOwner(trace.NoNode, 0)
}

// A client can find the new master through the first sentinel that knows it.
func TestFirstSentinelNamesTheSuccessor(t *testing.T) {
	const old, successor, first, second, third = 0, 1, 2, 3, 4
	for name, c := range map[string]struct {
		life trace.Health
		cut  []trace.Node // the sentinels that cannot reach the successor
		want trace.Node
	}{
		"the master has crashed":           {trace.Crashed, nil, successor},
		"one sentinel is partitioned":      {trace.Crashed, []trace.Node{third}, successor},
		"a former master is partitioned":   {trace.Crashed, []trace.Node{second, third}, old},
		"the master can still grant locks": {trace.Alive, nil, old},
	} {
		s := &trace.State{
			Procs: []trace.Proc{old: {Health: c.life}, successor: {Health: trace.Alive}},
			ServerRoles: map[trace.Node]trace.ServerRole{
				first:  {Kind: trace.Sentinel, Of: successor},
				second: {Kind: trace.Sentinel, Of: old},
				third:  {Kind: trace.Sentinel, Of: old},
			},
			Links: map[trace.LinkKey]trace.Link{},
		}
		for _, sentinel := range c.cut {
			s.Links[trace.NewLinkKey(sentinel, successor)] = trace.Link{Partitioned: true}
		}
		if got := view.Masters(s); len(got) != 1 || got[0] != c.want {
			t.Errorf("%s: got the masters %v, want %v", name, got, c.want)
		}
	}
}
