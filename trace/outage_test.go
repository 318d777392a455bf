package trace

import (
	"slices"
	"testing"
	"time"
)

// crashServer adds an event in which a server crashes.
func (t *Trace) crashServer(at Time, server Node) {
	t.Add(&Event{At: at, Kind: Fault, Node: server, Peer: NoNode, Cause: -1})
	t.SetProc(server, Proc{Health: Crashed})
}

func (t *Trace) deliver(at Time, from, to Node, class Class) {
	t.Message(Recv, at, to, from, Tag{Class: class})
}

// An outage ends with the first reply once writes are possible again. Replies from a leaderless follower or a sentinel
// do not end it, and neither do watch events.
func TestOutageStartAndEnd(t *testing.T) {
	const a, s1, s2, s3 = Node(0), Node(1), Node(2), Node(3)
	for _, c := range []struct {
		name  string
		roles [3]ServerRoleKind
		do    func(t *Trace)
		want  []Outage
	}{
		{"follower crashes", [3]ServerRoleKind{Leading, Following, Following}, func(t *Trace) { t.crashServer(1, s2) }, nil},
		{"leader crashes", [3]ServerRoleKind{Leading, Following, Following}, func(t *Trace) {
			t.crashServer(1, s1)
			t.deliver(2, s2, a, Reply)
			t.SetServerRole(s3, ServerRole{Leading, NoNode})
			t.deliver(3, s2, a, Notice)
			t.deliver(4, s2, a, Opened)
			t.deliver(5, s2, a, Reply)
		}, []Outage{{s1, 1, 4}}},
		{"majority crashes", [3]ServerRoleKind{Leading, Following, Following}, func(t *Trace) {
			t.crashServer(1, s2)
			t.crashServer(2, s3)
			t.deliver(3, s1, a, Reply)
		}, []Outage{{s3, 2, Forever}}},
		{"master crashes", [3]ServerRoleKind{Master, Replica, Sentinel}, func(t *Trace) {
			t.crashServer(1, s1)
			t.deliver(2, s3, a, Reply)
			t.SetServerRole(s2, ServerRole{Master, NoNode})
			t.deliver(3, s3, a, Reply)
			t.deliver(4, s2, a, Reply)
		}, []Outage{{s1, 1, 4}}},
		{"one of several masters crashes", [3]ServerRoleKind{Master, Master, Master}, func(t *Trace) { t.crashServer(1, s1) }, nil},
	} {
		tr := New(false)
		tr.AddNode("a", Process)
		for i, role := range c.roles {
			tr.SetServerRole(tr.AddNode([]string{"s1", "s2", "s3"}[i], Server), ServerRole{role, NoNode})
		}
		c.do(tr)
		if got := tr.Summary().Outages; !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", c.name, got, c.want)
		}
	}
}

// Unheld measures the time from a holder's crash to the next acquisition, and excludes periods without contenders.
func TestLongestUnheldPeriod(t *testing.T) {
	tr := New(false)
	a, b := tr.AddNode("a", Process), tr.AddNode("b", Process)
	for _, step := range []struct {
		at    time.Duration
		node  Node
		phase ProcPhase
		life  Health
	}{
		{1, a, Acquiring, Alive}, {3, a, Holding, Alive}, {4, b, Acquiring, Alive}, {10, a, Idle, Crashed},
		{17, b, Holding, Alive}, {20, b, Done, Alive}, {100, a, Idle, Alive},
	} {
		tr.Add(&Event{At: Time(step.at), Kind: Phase, Node: step.node, Peer: NoNode, Cause: -1})
		p := tr.Head().Procs[step.node].Enter(step.phase, Hold{Lock: "/lock"}, Time(step.at))
		p.Health = step.life
		tr.SetProc(step.node, p)
	}
	if got := tr.Summary().Unheld; got != 7 {
		t.Errorf("Unheld = %d, want 7", got)
	}
}
