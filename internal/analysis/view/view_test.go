package view_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/zk"
)

// lockBuilder builds a trace with several processes and one ZooKeeper server.
type lockBuilder struct {
	*trace.Trace
	zk   trace.Node
	zxid int64
}

const baseSessionID = 0x100

func newLockBuilder(permits int, names ...string) *lockBuilder {
	l := &lockBuilder{Trace: trace.New(true), zxid: 1}
	l.Permits["/lock"] = permits
	for _, name := range names {
		l.AddNode(name, trace.Process)
	}
	l.zk = l.AddNode("zk", trace.Server)
	l.Add(&trace.Event{Kind: trace.Work, Node: l.zk, Peer: trace.NoNode, Cause: -1})
	l.SetZnode(l.zk, "/lock", trace.Znode{Mode: trace.PersistentZnode, Creator: trace.NoNode, Czxid: 1, Children: 9})
	return l
}

// addClaim creates an ephemeral znode for process n.
func (l *lockBuilder) addClaim(n trace.Node, name string) *lockBuilder {
	l.zxid++
	id := baseSessionID + int64(n)
	l.SetSession(id, trace.Session{State: trace.SessionOpen, Client: n, Timeout: 6000, Deadline: 8e9})
	l.SetZnode(l.zk, "/lock/"+name, trace.Znode{Mode: trace.EphemeralZnode, Owner: id, Creator: n, Czxid: l.zxid})
	if p := l.Head().Procs[n]; p.Session == 0 {
		p.Session = id
		l.SetProc(n, p)
	}
	return l
}

// deleteZnode deletes a znode and updates its parent's pzxid.
func (l *lockBuilder) deleteZnode(path string) *lockBuilder {
	l.zxid++
	l.SetZnode(l.zk, path, trace.Znode{})
	parent := l.Head().Znodes[trace.ZnodeKey{Server: l.zk, Path: zk.Parent(path)}]
	parent.Pzxid = l.zxid
	l.SetZnode(l.zk, zk.Parent(path), parent)
	return l
}

// restart assigns /lock/lock-0 to a previous session of process n.
func (l *lockBuilder) restart(n trace.Node) *lockBuilder {
	const former = 0x99
	l.SetSession(former, trace.Session{State: trace.SessionOpen, Client: n, Timeout: 6000, Deadline: 5e9})
	l.SetZnode(l.zk, "/lock/lock-0", trace.Znode{Mode: trace.EphemeralZnode, Owner: former, Creator: n, Czxid: 1})
	return l
}

// setPhase records the state that process n reports.
func (l *lockBuilder) setPhase(n trace.Node, phase trace.ProcPhase, share int32, waitsOn string) *lockBuilder {
	hold := trace.Hold{Lock: "/lock", Share: share}
	p := trace.Proc{ConnState: trace.Connected, Session: baseSessionID + int64(n)}.Enter(trace.Acquiring, hold, 0)
	p.Waiting, p.WaitOn = waitsOn != "", waitsOn
	if phase == trace.Holding {
		p = p.Enter(phase, hold, 0)
	}
	l.SetProc(n, p)
	return l
}

func (l *lockBuilder) addWatch(n trace.Node, path string, kind trace.WatchKind) *lockBuilder {
	l.SetWatch(trace.WatchKey{Server: l.zk, Session: baseSessionID + int64(n), Path: path, Kind: kind}, true)
	return l
}

// describe summarizes the view: the holders, the queue, and what each process waits for.
func (l *lockBuilder) describe() string {
	c := l.Cursor()
	c.Seek(l.Len())
	v := view.At(c)
	var first, queued, waits []string
	for _, claim := range v.Claims() {
		if claim.First {
			first = append(first, l.Name(claim.Owner))
		} else {
			queued = append(queued, l.Name(claim.Owner))
		}
	}
	for n, info := range l.Nodes {
		if info.Role != trace.Process {
			continue
		}
		var names []string
		for _, claim := range v.BlockingClaims(trace.Node(n)) {
			names = append(names, l.Name(claim.Owner))
		}
		if len(names) > 0 {
			waits = append(waits, fmt.Sprintf("%s for %s", info.Name, strings.Join(names, "+")))
		}
		if w := v.Wait(trace.Node(n)); w.Way == view.AwaitsCreation {
			waits = append(waits, info.Name+" expects "+w.On)
		}
		if cycle := v.Deadlock(trace.Node(n)); cycle != nil {
			waits = append(waits, fmt.Sprintf("ring of %d", len(cycle)))
		}
		if v.Stale(trace.Node(n)) {
			waits = append(waits, info.Name+" is stale")
		}
	}
	if c.Trace().ExceedsPermits(c.State().Procs) {
		waits = append(waits, "too many hold")
	}
	return fmt.Sprintf("first %v, line %v, %s", first, queued, strings.Join(waits, ", "))
}

// The view must describe any lock from its znodes, watches and process states alone, without knowing the recipe.
func TestQueuesAndDeadlocks(t *testing.T) {
	const a, b, c, d = 0, 1, 2, 3
	names := []string{"a", "b", "c", "d"}
	for name, want := range map[string]struct {
		lock    *lockBuilder
		summary string
	}{
		"all clients watch one znode": {
			newLockBuilder(1, names...).addClaim(a, "owner").setPhase(a, trace.Holding, 0, "").setPhase(b, trace.Acquiring, 0, "/lock/owner").setPhase(c, trace.Acquiring, 0, "/lock/owner"),
			"first [a], line [], b for a, c for a"},
		"a queue": {
			newLockBuilder(1, names...).addClaim(a, "lock-7").addClaim(b, "lock-8").addClaim(c, "lock-9").setPhase(a, trace.Holding, 0, "").
				setPhase(b, trace.Acquiring, 0, "/lock/lock-7").setPhase(c, trace.Acquiring, 0, "/lock/lock-8"),
			"first [a], line [b c], b for a, c for b"},
		"semaphore with two permits": {
			newLockBuilder(2, names...).addClaim(a, "s-0").addClaim(b, "s-1").addClaim(c, "s-2").setPhase(a, trace.Holding, 1, "").
				setPhase(b, trace.Holding, 1, "").setPhase(c, trace.Acquiring, 1, "/lock"),
			"first [a b], line [c], c for a+b"},
		"three holders of two permits": {
			newLockBuilder(2, names...).addClaim(a, "s-0").addClaim(b, "s-1").addClaim(c, "s-2").setPhase(a, trace.Holding, 1, "").
				setPhase(b, trace.Holding, 1, "").setPhase(c, trace.Holding, 1, ""),
			"first [a b], line [c], c is stale, too many hold"},
		"readers share, and a writer waits for both": {
			newLockBuilder(1000, names...).addClaim(a, "r-0").addClaim(b, "r-1").addClaim(c, "w-2").addClaim(d, "r-3").setPhase(a, trace.Holding, 1, "").
				setPhase(b, trace.Holding, 1, "").setPhase(c, trace.Acquiring, 0, "/lock/r-1").setPhase(d, trace.Acquiring, 1, "/lock/w-2"),
			"first [a b], line [c d], c for b, d for c"},
		"reader and writer hold the lock at once": {
			newLockBuilder(1000, names...).addClaim(a, "w-0").addClaim(b, "r-1").setPhase(a, trace.Holding, 0, "").setPhase(b, trace.Holding, 1, ""),
			"first [a], line [b], b is stale, too many hold"},
		"recorded clients": {
			newLockBuilder(1, names...).addClaim(a, "_c_1-lock-0").addClaim(b, "_c_2-lock-1").addClaim(c, "_c_3-lock-2").
				addWatch(b, "/lock/_c_1-lock-0", trace.DataWatch).addWatch(c, "/lock/_c_2-lock-1", trace.DataWatch),
			"first [a], line [b c], b for a, c for b"},
		"recorded client retries and waits for its own znode": {
			newLockBuilder(1, names...).addClaim(a, "lock-0").addClaim(a, "lock-1").addClaim(b, "lock-2").
				addWatch(a, "/lock/lock-0", trace.DataWatch).addWatch(b, "/lock/lock-1", trace.DataWatch),
			"first [a], line [a b], a for a, ring of 1, b for a"},
		"two clients with two threads each wait for a third": {
			newLockBuilder(1, names...).addClaim(c, "lock-0").addClaim(a, "lock-1").addClaim(b, "lock-2").addClaim(a, "lock-3").addClaim(b, "lock-4").
				addWatch(a, "/lock/lock-0", trace.DataWatch).addWatch(b, "/lock/lock-1", trace.DataWatch).
				addWatch(a, "/lock/lock-2", trace.DataWatch).addWatch(b, "/lock/lock-3", trace.DataWatch),
			"first [c], line [a b a b], a for c, b for a"},
		"first client watches a missing znode": {
			newLockBuilder(1, names...).addClaim(a, "lock-1").addWatch(a, "/lock/lock-0", trace.ExistWatch),
			"first [a], line [], a expects /lock/lock-0"},
		"two clients wait for each other": {
			newLockBuilder(1, names...).addClaim(a, "x").addClaim(b, "y").setPhase(a, trace.Acquiring, 0, "/lock/y").setPhase(b, trace.Acquiring, 0, "/lock/x"),
			"first [a], line [b], a for b, ring of 2, b for a, ring of 2"},
		"client waits for its own first attempt": {
			newLockBuilder(1, names...).addClaim(a, "lock-0").addClaim(a, "lock-1").setPhase(a, trace.Acquiring, 0, "/lock/lock-0"),
			"first [a], line [a], a for a, ring of 1"},
		"client waits for a znode of its previous session": {
			newLockBuilder(1, names...).addClaim(a, "lock-0").addClaim(a, "lock-1").restart(a).setPhase(a, trace.Acquiring, 0, "/lock/lock-0"),
			"first [a], line [a], a for a"},
		"watches on a missing and a deleted znode": {
			newLockBuilder(1, names...).addClaim(c, "x").addWatch(a, "/lock/y", trace.ExistWatch).setPhase(a, trace.Acquiring, 0, "/lock/y").
				addWatch(b, "/lock/z", trace.DataWatch).setPhase(b, trace.Acquiring, 0, "/lock/z"),
			"first [c], line [], a expects /lock/y"},
		"a parent znode is not a claim": {
			newLockBuilder(1, names...).addClaim(a, "q").addClaim(a, "q/lock-0").deleteZnode("/lock/q/lock-0").setPhase(b, trace.Acquiring, 0, ""),
			"first [], line [], "},
	} {
		if got := want.lock.describe(); got != want.summary {
			t.Errorf("%s:\n got %s\nwant %s", name, got, want.summary)
		}
	}
}
