package tracelaws_test

import (
	"testing"

	"lockstep/internal/repotest/tracelaws"
	"lockstep/trace"
)

var (
	ping     = trace.Msg{Class: trace.Ping}
	mutex    = trace.Hold{Lock: "/lock"}
	shared   = trace.Hold{Lock: "/lock", Share: 1}
	follower = trace.ServerRole{Kind: trace.Following, Of: zk1}
)

type story struct {
	name    string
	servers int
	write   func(*builder)
}

// contradictions lists traces whose last event breaks a law.
var contradictions = map[tracelaws.Law][]story{
	tracelaws.TimeNeverDecreases: {
		{"earlier event", 1, func(b *builder) { b.Add(&trace.Event{Kind: trace.Say, At: b.End() - 1}) }},
	},
	tracelaws.MessageArrivesOnce: {
		{"never sent", 1, func(b *builder) { b.add(trace.Event{Kind: trace.Recv, Node: zk1, Peer: c1, Msg: ping}) }},
		{"lost after its arrival", 1, func(b *builder) {
			b.deliver(c1, zk1, ping)
			b.add(trace.Event{Kind: trace.Lost, Node: zk1, Peer: c1, Msg: ping, Cause: b.Len() - 2})
		}},
		{"at another node", 2, func(b *builder) {
			b.add(trace.Event{Kind: trace.Recv, Node: zk2, Peer: c1, Msg: ping, Cause: b.send(c1, zk1, ping)})
		}},
	},
	tracelaws.SessionEndIsFinal: {
		{"resumed on a real ensemble", 2, func(b *builder) {
			b.expire(zk1, zk2)
			b.resume(c1, zk2)
		}},
		{"resumed by a follower", 2, func(b *builder) {
			b.setRoles(follower)
			b.expire(zk1)
			b.resume(c1, zk2)
		}},
		{"write", 1, func(b *builder) {
			b.expire(zk1)
			b.request(c1, zk1, trace.Set, "/lock")(3)
		}},
		{"open again", 1, func(b *builder) {
			b.expire(zk1)
			b.deliver(c1, zk1, ping)
			b.setSession(c1, trace.SessionOpen)
		}},
	},
	tracelaws.ExpiryNeedsNewSession: {
		{"no expiry", 1, func(b *builder) { b.setView(trace.Connected, true) }},
		{"same session", 1, func(b *builder) {
			b.setView(trace.SessionExpired, true)
			b.setView(trace.Connected, false)
		}},
		{"request between the sessions", 1, func(b *builder) {
			b.setView(trace.SessionExpired, true)
			b.send(c1, zk1, trace.Msg{Class: trace.Request, Op: trace.Delete, Path: znode})
		}},
		{"attempt to resume", 1, func(b *builder) {
			b.setView(trace.SessionExpired, true)
			b.send(c1, zk1, trace.Msg{Class: trace.Open})
		}},
	},
	tracelaws.DeletionIsFinal: {
		{"listed", 1, func(b *builder) {
			b.expire(zk1)
			b.request(c2, zk1, trace.GetChildren, "/lock")(2, "a")
		}},
		{"listed by a real server that has caught up", 2, func(b *builder) {
			b.expire(zk1, zk2)
			b.request(c2, zk2, trace.Set, "/lock")(3)
			b.request(c2, zk2, trace.GetChildren, "/lock")(3, "a")
		}},
		{"deleted by a request", 2, func(b *builder) {
			b.expire(zk1, zk2)
			b.request(c2, zk2, trace.Delete, znode)(3)
		}},
		{"deleted without a request", 1, func(b *builder) {
			b.expire(zk1)
			b.add(trace.Event{Kind: trace.Work, Node: zk1, Work: trace.WorkInfo{Kind: trace.ZnodeDeleted, Path: znode}})
		}},
	},
	tracelaws.EphemeralHasOwner: {
		{"outlives its session", 1, func(b *builder) { b.expire() }},
		{"created after the end", 1, func(b *builder) {
			b.expire(zk1)
			b.deliver(c2, zk1, ping)
			b.setZnode(c1, zk1)
		}},
		{"kept by a follower that has caught up", 2, func(b *builder) {
			b.setRoles(follower)
			b.expire(zk1)
			b.request(c2, zk2, trace.Sync, "/")(b.zxid)
		}},
		{"unknown session", 1, func(b *builder) {
			b.SetZnode(zk1, "/b", trace.Znode{Mode: trace.EphemeralZnode, Owner: 7, Creator: c1})
		}},
	},
	tracelaws.NoticeMatchesWatch: {
		{"another client's watch", 1, func(b *builder) {
			b.setWatch(c1, znode, trace.PersistentWatch, true)
			b.notifyOfDeletion(c2)
		}},
		{"one-time watch fires twice", 1, func(b *builder) {
			b.setWatch(c2, znode, trace.DataWatch, true)
			b.notifyOfDeletion(c2)
			b.setWatch(c2, znode, trace.DataWatch, false)
			b.notifyOfDeletion(c2)
		}},
		{"restored but never set", 1, func(b *builder) {
			b.deliver(c2, zk1, trace.Msg{Class: trace.Upkeep, Op: trace.SetWatches})
			b.notifyOfDeletion(c2)
		}},
		{"no subscription", 1, func(b *builder) { b.send(zk1, c2, trace.Msg{Class: trace.Notice, Path: "channel"}) }},
	},
	tracelaws.NotifiedZnodeIsGone: {
		{"the notification overtakes the reply", 2, func(b *builder) {
			b.setWatch(c2, znode, trace.PersistentWatch, true)
			b.request(c1, zk2, trace.Delete, znode)
			b.sendNodeDeleted(c2)
		}},
		{"the second znode with a path", 1, func(b *builder) {
			b.setWatch(c2, znode, trace.PersistentWatch, true)
			b.notifyOfDeletion(c2)
			b.setZnode(c1, zk1)
			b.sendNodeDeleted(c2)
		}},
	},
	tracelaws.ReleaseMatchesGrant: {
		{"another share", 1, func(b *builder) {
			b.acquire(shared, "")
			b.enter(trace.Releasing, mutex, "")
		}},
		{"without its resources", 1, func(b *builder) {
			b.acquire(shared, "left")
			b.enter(trace.Releasing, shared, "")
		}},
		{"twice", 1, func(b *builder) {
			b.acquire(mutex, "")
			b.enter(trace.Releasing, mutex, "")
			b.enter(trace.Releasing, mutex, "")
		}},
	},
}

func TestContradictionsAreRejected(t *testing.T) {
	for law, stories := range contradictions {
		for _, s := range stories {
			b := newBuilder(s.servers)
			s.write(b)
			got := tracelaws.Check(b.Trace)
			if len(got) != 1 || got[0].Law != law || got[0].Event != b.Len()-1 {
				t.Errorf("%s: got %v, want only a violation of %q in event %d", s.name, got, law, b.Len()-1)
			}
		}
	}
}

// exemptions lists traces that resemble contradictions, but that servers do produce.
var exemptions = []story{
	{"a write that arrived before the expiry", 1, func(b *builder) {
		reply := b.request(c1, zk1, trace.Set, "/lock")
		b.expire(zk1)
		reply(1)
	}},
	{"a deposed leader resumes an expired session", 2, func(b *builder) {
		b.setRoles(trace.ServerRole{Kind: trace.Leading, Of: trace.NoNode})
		b.expire(zk1)
		b.resume(c1, zk2)
	}},
	{"a simulated follower lags", 2, func(b *builder) {
		b.setRoles(follower)
		b.expire(zk1)
		b.request(c1, zk2, trace.GetChildren, "/lock")(1, "a")
	}},
	{"a real follower lags", 2, func(b *builder) {
		b.expire(zk1, zk2)
		b.request(c2, zk1, trace.Set, "/lock")(3)
		b.request(c2, zk2, trace.GetChildren, "/lock")(1, "a")
	}},
	{"a truncation undoes a deletion", 2, func(b *builder) {
		b.setRoles(follower)
		b.deleteZnode(zk2)
		b.deliver(zk1, zk2, trace.Msg{Class: trace.Peer, Op: trace.SendTrunc})
		b.setZnode(c1, zk2)
		b.request(c2, zk2, trace.GetChildren, "/lock")(1, "a")
	}},
	{"the reply to a create is lost", 1, func(b *builder) {
		b.expire(zk1)
		b.request(c2, zk1, trace.Create, znode)
		b.request(c2, zk1, trace.GetChildren, "/lock")(3, "a")
	}},
	{"a watch fires while it is restored", 1, func(b *builder) {
		b.setWatch(c2, znode, trace.DataWatch, true)
		b.setWatch(c2, znode, trace.DataWatch, false)
		b.deliver(c2, zk1, trace.Msg{Class: trace.Upkeep, Op: trace.SetWatches})
		b.notifyOfDeletion(c2)
	}},
	{"a znode is created again before a late notification", 2, func(b *builder) {
		b.setWatch(c2, znode, trace.PersistentWatch, true)
		b.deleteZnode(zk1, zk2)
		b.setZnode(c1, zk1, zk2)
		b.sendNodeDeleted(c2)
	}},
	{"a recursive watch fires twice", 1, func(b *builder) {
		b.setWatch(c2, "/", trace.RecursiveWatch, true)
		b.notifyOfDeletion(c2)
		b.notifyOfDeletion(c2)
	}},
}

func TestExemptionsAreAccepted(t *testing.T) {
	for _, s := range exemptions {
		b := newBuilder(s.servers)
		s.write(b)
		if err := tracelaws.Err(b.Trace); err != nil {
			t.Errorf("%s: %v", s.name, err)
		}
	}
}
