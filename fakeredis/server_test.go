package fakeredis_test

import (
	"testing"
	"time"

	"lockstep/fakeredis"
	"lockstep/redis"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// set sets a key, and says how that went.
func set(key, value string, options ...redis.SetOption) program {
	return func(s *stage, p *fakeredis.Process) {
		ok, err := p.Redis()[0].Set(key, value, options...)
		s.say("%s: %v %v", p.Name(), ok, err)
	}
}

// A master answers before its replicas have heard of a write, and they hear of it a little later.
func TestReplication(t *testing.T) {
	s := newStage(t, group{servers: 3, Options: fakeredis.Options{Lag: time.Second}}, set("x", "1"))
	s.run(10 * time.Millisecond)
	s.expect("a: true <nil>")
	if s.key("r1", "x") != "1" || s.key("r2", "x") != "" {
		t.Error("the replica has it already")
	}
	s.run(time.Second)
	if s.key("r2", "x") != "1" || s.key("r3", "x") != "1" {
		t.Error("the replicas do not have it")
	}
}

// A replica that copies everything, while its master still holds a write back for the others, has that write once.
func TestCopyBeforeLag(t *testing.T) {
	s := newStage(t, group{servers: 3, Options: fakeredis.Options{Lag: time.Second}}, func(s *stage, p *fakeredis.Process) {
		p.Wait(p.Order("count"))
		p.Redis()[0].Incr("x")
	})
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r3"})
	s.run(time.Second)
	if err := s.w.Order(0, "count"); err != nil {
		t.Fatal(err)
	}
	s.run(500 * time.Millisecond)
	s.inject(fault.Fault{Kind: fault.Restart, Node: "r3"})
	s.run(time.Second)
	if r2, r3 := s.key("r2", "x"), s.key("r3", "x"); r2 != "1" || r3 != "1" {
		t.Errorf("r2 has %s, r3 has %s", r2, r3)
	}
}

// A replica whose master is gone looks for it once a second, however often it has lost it.
func TestReplicaLooksForMaster(t *testing.T) {
	s := newStage(t, group{servers: 2})
	s.run(500 * time.Millisecond) // the first attempt was less than a second ago
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	s.run(600 * time.Millisecond)
	before := s.w.Trace().Len()
	s.run(5 * time.Second)
	if events := s.w.Trace().Len() - before; events != 5*2 { // each is sent, and lost
		t.Errorf("%d events in five seconds, want 10", events)
	}
}

// WAIT answers when so many replicas have what the connection wrote, or when its time is over.
func TestWait(t *testing.T) {
	s := newStage(t, group{servers: 3}, func(s *stage, p *fakeredis.Process) {
		c := p.Redis()[0]
		for _, need := range []int{1, 2, 3} {
			c.Set("x", "1")
			began := p.Now()
			n, err := c.Wait(need, 500*time.Millisecond)
			s.say("wait for %d: %d %v after %v", need, n, err, p.Now().Sub(began))
		}
	})
	s.run(time.Second)
	s.expect("wait for 1: 1 <nil> after 4ms", "wait for 2: 2 <nil> after 4ms", "wait for 3: 2 <nil> after 502ms")
}

// A server that starts again has what it had written to disk.
func TestDisk(t *testing.T) {
	for disk, want := range map[fakeredis.Disk]string{fakeredis.Never: "", fakeredis.EverySecond: "old", fakeredis.Always: "new"} {
		s := newStage(t, group{servers: 1, Options: fakeredis.Options{Disk: disk}}, func(s *stage, p *fakeredis.Process) {
			p.Redis()[0].Set("x", "old")
			p.Wait(p.After(1500 * time.Millisecond))
			p.Redis()[0].Set("x", "new")
		})
		s.run(1600 * time.Millisecond)
		s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
		s.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
		if got := s.key("r1", "x"); got != want {
			t.Errorf("disk %v: %q, want %q", disk, got, want)
		}
	}
}

// Keys live by the wall clock of their server, and the trace says until when in the time of the world.
func TestClock(t *testing.T) {
	s := newStage(t, group{servers: 2}, set("x", "1", redis.PX(10*time.Second)))
	s.run(time.Second)
	s.inject(fault.Fault{Kind: fault.JumpClock, Node: "r2", By: time.Hour})
	s.run(time.Second)
	if s.key("r1", "x") != "1" || s.key("r2", "x") != "1" {
		t.Error("a replica has deleted a key by itself")
	}
	s.inject(fault.Fault{Kind: fault.JumpClock, Node: "r1", By: 7 * time.Second})
	s.run(900 * time.Millisecond)
	if s.key("r1", "x") != "1" {
		t.Error("it went too early")
	}
	s.run(300 * time.Millisecond)
	if s.key("r1", "x") != "" || s.key("r2", "x") != "" {
		t.Error("it is still there")
	}
}

// A key expires because it was set, also when a clock has jumped meanwhile. From the jump on the trace says until when
// it lives by that clock, which may have been over before.
func TestExpiryAfterJump(t *testing.T) {
	for jump, want := range map[time.Duration]time.Duration{time.Second: 9 * time.Second, time.Hour: 10*time.Second - time.Hour} {
		s := newStage(t, group{servers: 1}, func(_ *stage, p *fakeredis.Process) {
			p.Redis()[0].Set("x", p.Unique(), redis.PX(10*time.Second))
		})
		s.run(time.Second)
		s.inject(fault.Fault{Kind: fault.JumpClock, Node: "r1", By: jump})
		c := s.w.Trace().Cursor()
		c.Seek(s.w.Trace().Len())
		r1, _ := s.w.Trace().NodeNamed("r1")
		shown := c.State().Keys[trace.KeyKey{Server: r1, Name: "x"}].Expires
		s.run(10 * time.Second)
		expired := c.At(s.w.Trace().Len() - 1)
		set := c.At(expired.Cause)
		if expired.Kind != trace.Expired || set.Kind != trace.Recv || set.Msg.Op != trace.Command("SET") {
			t.Fatalf("after a jump by %v: %v because of %v %s", jump, expired.Kind, set.Kind, set.Text)
		}
		if live := shown.Sub(set.At).Round(100 * time.Millisecond); live != want {
			t.Errorf("right after a jump by %v it lives for %v, want %v", jump, live, want)
		}
	}
}

// A clock that runs too fast shortens all lives.
func TestDrift(t *testing.T) {
	for drift, want := range map[int]time.Duration{0: 10 * time.Second, 25: 8 * time.Second, -50: 20 * time.Second} {
		s := newStage(t, group{servers: 1, Options: fakeredis.Options{Drift: drift}}, set("x", "1", redis.PX(10*time.Second)))
		s.run(want - 100*time.Millisecond)
		if s.key("r1", "x") != "1" {
			t.Errorf("drift %d %%: it went before %v", drift, want)
		}
		s.run(300 * time.Millisecond)
		if s.key("r1", "x") != "" {
			t.Errorf("drift %d %%: it is there after %v", drift, want)
		}
	}
}

// Who is subscribed is told, until the connection breaks; with the next command it is subscribed again.
func TestSubscription(t *testing.T) {
	s := newStage(t, group{servers: 1}, func(s *stage, p *fakeredis.Process) {
		c := p.Redis()[0]
		news, _ := c.Subscribe("news")
		for range 3 {
			p.Wait(news)
			s.say("hears %q", news.Message())
			c.Exists("x")
		}
		s.say("close: %v", news.Close())
	}, func(s *stage, p *fakeredis.Process) {
		for _, text := range []string{"one", "lost", "two", "late"} {
			p.Wait(p.Order("publish"))
			n, err := p.Redis()[0].Publish("news", text)
			s.say("%s: %d %v", text, n, err)
		}
	})
	publish := func() {
		b, _ := s.w.Trace().NodeNamed("b")
		s.run(20 * time.Millisecond)
		if err := s.w.Order(b, "publish"); err != nil {
			t.Fatal(err)
		}
		s.run(20 * time.Millisecond)
	}
	publish()
	s.expect(`hears "one"`, "one: 1 <nil>")
	s.inject(fault.Fault{Kind: fault.Pause, Node: "a"}) // it cannot subscribe again yet
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	s.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	publish()
	s.expect("lost: 0 <nil>")
	s.inject(fault.Fault{Kind: fault.Resume, Node: "a"})
	s.run(20 * time.Millisecond)
	s.expect(`hears ""`)
	publish()
	s.expect(`hears "two"`, "two: 1 <nil>", "close: <nil>")
	publish()
	s.expect("late: 0 <nil>")
}

// Nobody listens where no server runs, which a client hears at once; a silent network makes it wait.
func TestNoAnswer(t *testing.T) {
	ask := func(s *stage, p *fakeredis.Process) {
		for {
			p.Wait(p.Order("ask"))
			began := p.Now()
			_, err := p.Redis()[0].Incr("x")
			s.say("%v after %v", err, p.Now().Sub(began))
		}
	}
	s := newStage(t, group{servers: 1, patience: time.Second, Options: fakeredis.Options{Disk: fakeredis.Always}}, ask)
	order := func() {
		if err := s.w.Order(0, "ask"); err != nil {
			t.Fatal(err)
		}
		s.run(1500 * time.Millisecond)
	}
	order()
	s.expect("<nil> after 2ms")
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	s.run(10 * time.Millisecond)
	order()
	s.expect("redis: connection lost after 2ms")
	s.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	order()
	s.inject(fault.Fault{Kind: fault.Cut, Node: "a"})
	order()
	s.inject(fault.Fault{Kind: fault.Heal, Node: "a"})
	order()
	s.expect("<nil> after 2ms", "redis: request timed out after 1s", "<nil> after 2ms")
	// What was sent into the cut arrives after it.
	if got := s.key("r1", "x"); got != "4" {
		t.Errorf("x is %s, want 4", got)
	}
	s.inject(fault.Fault{Kind: fault.DropReply, Node: "a"})
	order()
	s.expect("redis: connection lost after 2ms")
	if got := s.key("r1", "x"); got != "5" {
		t.Errorf("x is %s, want 5", got)
	}
}

// An expiry is caused by the command that set the TTL, not by a later write or a restart.
func TestCauseOfExpiry(t *testing.T) {
	for _, disk := range []fakeredis.Disk{fakeredis.Always, fakeredis.EverySecond} {
		s := newStage(t, group{servers: 1, Options: fakeredis.Options{Disk: disk}}, func(s *stage, p *fakeredis.Process) {
			p.Redis()[0].Set("x", "1", redis.PX(5*time.Second))
			p.Wait(p.After(500 * time.Millisecond))
			p.Redis()[0].Incr("x")
			if disk == fakeredis.EverySecond { // the crash loses this renewal
				p.Wait(p.After(time.Second))
				p.Redis()[0].Set("x", "3", redis.PX(time.Minute))
			}
		})
		s.run(1600 * time.Millisecond)
		s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
		s.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
		s.run(5 * time.Second)
		var age time.Duration
		c := s.w.Trace().Cursor()
		for n := range s.w.Trace().Len() {
			if e := c.At(n); e.Kind == trace.Work && e.Work.What == trace.KeyExpires {
				age = e.At.Sub(c.At(e.Cause).At)
			}
		}
		if age.Truncate(200*time.Millisecond) != 5*time.Second {
			t.Errorf("disk %v: the key expired %v after its cause, want 5 s", disk, age)
		}
	}
}
