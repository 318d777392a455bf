package view_test

import (
	"testing"

	"lockstep/trace"
	"lockstep/trace/view"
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
		tr.SetDuty(masters[at], trace.Duty{Kind: trace.Master, Of: trace.NoNode})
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
func TestGrantOvertakesSentinels(t *testing.T) {
	const a, b, old, successor = 0, 1, 2, 3
	s := &trace.State{
		Procs: []trace.Proc{old: {Life: trace.Crashed}, successor: {}},
		Duties: map[trace.Node]trace.Duty{
			4: {Kind: trace.Sentinel, Of: successor},
			5: {Kind: trace.Sentinel, Of: old},
			6: {Kind: trace.Sentinel, Of: old},
		},
		Keys: map[trace.KeyKey]trace.Key{{Server: old, Name: "lock"}: {Owner: a, Expires: 20}},
	}
	for key, want := range map[trace.Key]trace.Node{
		{Owner: a, Expires: 21}: old, // a copy
		{Owner: b, Expires: 10}: old, // an outdated copy
		{Owner: b, Expires: 30}: successor,
	} {
		s.Keys[trace.KeyKey{Server: successor, Name: "lock"}] = key
		if got := view.Masters(s); len(got) != 1 || got[0] != want {
			t.Errorf("with %+v on the successor, got the masters %v, want %v", key, got, want)
		}
	}
}
