package trace

import "testing"

func TestDifference(t *testing.T) {
	build := func(events int, edit func(*Trace, int)) *Trace {
		tr := New(true)
		c, zk := tr.AddNode("c1", Process), tr.AddNode("zk", Server)
		for n := range events {
			tr.Add(&Event{At: Time(n), Kind: Work, Node: zk, Peer: NoNode, Cause: n - 1, Text: "sweep"})
			tr.SetProc(c, Proc{Since: Time(n + 1)})
			tr.SetZnode(zk, "/a", Znode{Mode: PersistentZnode, Version: int32(n)})
			tr.SetWatch(WatchKey{zk, 1, "/a", DataWatch}, n%2 == 0)
			tr.SetSession(1, Session{State: SessionOpen, Deadline: Time(n)})
			tr.SetLink(NewLinkKey(c, zk), Link{Delay: Time(n + 1)})
			if edit != nil {
				edit(tr, n)
			}
		}
		return tr
	}
	want := build(200, nil)
	for what, c := range map[string]struct {
		other *Trace
		at    int
	}{
		"shorter": {build(150, nil), 150},
		"longer":  {build(201, nil), 200},
		"extra change": {build(200, func(tr *Trace, n int) {
			if n == 130 {
				tr.SetWatch(WatchKey{1, 2, "/a", DataWatch}, true)
			}
		}), 130},
		"different nodes": {New(true), 0},
	} {
		for _, pair := range [][2]*Trace{{want, c.other}, {c.other, want}} {
			if at, differ := Difference(pair[0], pair[1]); !differ || at != c.at {
				t.Errorf("%s: %v at event %d, want %d", what, differ, at, c.at)
			}
		}
	}
	if at, differ := Difference(want, build(200, nil)); differ {
		t.Errorf("the same trace differs at event %d", at)
	}
}

func TestBehaviorDifference(t *testing.T) {
	build := func(edit func(*Event)) *Trace {
		tr := New(true)
		e := Event{Kind: Send, Node: tr.AddNode("db", Server), Peer: NoNode, Cause: -1, Msg: Msg{Class: Reply, Op: Command("SELECT"), Text: "1"}}
		tr.Add(new(e))
		edit(&e)
		tr.Add(&e)
		return tr
	}
	for what, c := range map[string]struct {
		edit   func(*Event)
		differ bool
	}{
		"cause":   {func(e *Event) { e.Cause = 0 }, false},
		"purpose": {func(e *Event) { e.Msg.Purpose = Take }, false},
		"time":    {func(e *Event) { e.At++ }, true},
		"result":  {func(e *Event) { e.Msg.Text = "2" }, true},
		"error":   {func(e *Event) { e.Msg.Err = "error" }, true},
	} {
		a, b := build(func(*Event) {}), build(c.edit)
		_, strict := Difference(a, b)
		if _, differ := BehaviorDifference(a, b); differ != c.differ || !strict {
			t.Errorf("another %s: BehaviorDifference reports %v, and Difference %v", what, differ, strict)
		}
	}
}

// Names must be unique, because exports and trace files identify values by name.
func TestEnumNamesAreUnique(t *testing.T) {
	n := AllEnumNames()
	for what, names := range map[string][]string{"role": n.Role, "kind": n.Kind, "class": n.Class, "op": n.Op, "phase": n.Phase,
		"view": n.ConnState, "life": n.Health, "mode": n.ZnodeMode, "watch": n.WatchKind, "session": n.Session} {
		seen := map[string]bool{}
		for _, name := range names {
			if seen[name] {
				t.Errorf("%s: duplicate name %q", what, name)
			}
			seen[name] = true
		}
	}
	if len(n.Kind) != int(numKinds) || len(n.Class) != int(numClasses) || len(n.Op) != int(numOps) {
		t.Errorf("%+v", n)
	}
}
