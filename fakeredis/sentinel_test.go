package fakeredis_test

import (
	"testing"
	"time"

	"lockstep/fakeredis"
	"lockstep/lock/simenv"
	"lockstep/redis"
	"lockstep/trace/fault"
)

// again sets a key over and over, and says whenever that ends differently than before.
func again(key string) program {
	return func(s *stage, p *fakeredis.Process) {
		last := ""
		for n := 1; ; n++ {
			_, err := p.Redis()[0].Set(key, p.Unique())
			if now := ""; err != nil {
				now = err.Error()
				if now != last {
					s.say("%v: %s", p.Now().Sub(simenv.Epoch).Truncate(time.Second), now)
				}
				last = now
			} else if last != "" || n == 1 {
				s.say("%v: works", p.Now().Sub(simenv.Epoch).Truncate(time.Second))
				last = ""
			}
			p.Wait(p.Pause(100 * time.Millisecond))
		}
	}
}

// A master that has been silent for long enough is replaced by the replica that has most of its writes, and copies
// that when it comes back.
func TestFailover(t *testing.T) {
	s := newStage(t, group{servers: 3, sentinels: 3, patience: time.Second}, again("x"))
	s.run(2 * time.Second)
	s.inject(fault.Fault{Kind: fault.Cut, Node: "r2", Peer: "r1"}) // it falls behind
	s.run(2 * time.Second)
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	s.run(9 * time.Second)
	s.expect("0s: works", "4s: redis: connection lost", "9s: works")
	for server, want := range map[string]string{"r2": "replica r3", "r3": "master ", "s1": "sentinel r3", "s2": "sentinel r3", "s3": "sentinel r3"} {
		if got := s.duty(server); got != want {
			t.Errorf("%s is %s, want %s", server, got, want)
		}
	}
	s.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	if got := s.duty("r1"); got != "master " {
		t.Errorf("r1 is %s when it comes back: it has slept", got)
	}
	s.run(12 * time.Second)
	if got := s.duty("r1"); got != "replica r3" {
		t.Errorf("r1 is %s in the end", got)
	}
	if a, b := s.key("r1", "x"), s.key("r3", "x"); a != b || a == "" {
		t.Errorf("r1 has %q, r3 has %q", a, b)
	}
}

// A replica that was away during a failover looks for the former master, until the sentinels correct it.
func TestReplicaOfFormerMaster(t *testing.T) {
	s := newStage(t, group{servers: 3, sentinels: 3, patience: time.Second}, set("x", "1"))
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r3"})
	s.run(time.Second)
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	s.run(10 * time.Second)
	s.inject(fault.Fault{Kind: fault.Restart, Node: "r3"})
	s.run(time.Minute)
	if got := s.duty("r3"); got != "replica r1" {
		t.Errorf("r3 is %s when it comes back", got)
	}
	s.run(3 * time.Minute)
	if got := s.duty("r3"); got != "replica r2" || s.key("r3", "x") != "1" {
		t.Errorf("r3 is %s in the end, and has %q", got, s.key("r3", "x"))
	}
}

// A replica that dies when it has just been chosen is not waited for for ever.
func TestChosenReplicaDies(t *testing.T) {
	s := newStage(t, group{servers: 3, sentinels: 1, patience: time.Second}, again("x"))
	s.inject(fault.Fault{Kind: fault.Cut, Node: "r3", Peer: "r1"}) // so r2 is chosen
	s.run(time.Second)
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	s.run(3 * time.Second)
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r2"})
	s.run(5 * time.Minute)
	s.expect("0s: works", "1s: redis: connection lost")
	s.run(5 * time.Minute)
	if got := s.duty("r3"); got != "master " {
		t.Errorf("r3 is %s", got)
	}
}

// A sentinel that has missed the failover sends a client to the former master. There it can subscribe, not write, and
// end the subscription when it has given that server up.
func TestOutdatedSentinel(t *testing.T) {
	s := newStage(t, group{servers: 2, sentinels: 3, patience: time.Second}, func(s *stage, p *fakeredis.Process) {
		p.Wait(p.Order("go"))
		news, err := p.Redis()[0].Subscribe("news")
		s.say("subscribe: %v", err)
		_, err = p.Redis()[0].Set("x", "1")
		s.say("set: %v", err)
		s.say("close: %v", news.Close())
	})
	for _, other := range []string{"r1", "r2", "s2", "s3"} {
		s.inject(fault.Fault{Kind: fault.Cut, Node: "s1", Peer: other})
	}
	s.inject(fault.Fault{Kind: fault.Crash, Node: "r1"})
	s.run(10 * time.Second)
	s.inject(fault.Fault{Kind: fault.Restart, Node: "r1"})
	s.run(10 * time.Second)
	if err := s.w.Order(0, "go"); err != nil {
		t.Fatal(err)
	}
	s.run(time.Second)
	s.expect("subscribe: <nil>", "set: "+redis.ErrReadOnly.Error(), "close: <nil>")
}

// One sentinel of three that cannot hear the master replaces nobody.
func TestOneSentinelIsNotEnough(t *testing.T) {
	s := newStage(t, group{servers: 2, sentinels: 3, patience: time.Second}, again("x"))
	s.inject(fault.Fault{Kind: fault.Cut, Node: "s1", Peer: "r1"})
	s.run(time.Minute)
	s.expect("0s: works")
	if got := s.duty("r1"); got != "master " {
		t.Errorf("r1 is %s", got)
	}
}

// Under a partition there are two masters. What the old one has taken meanwhile is lost.
func TestPartition(t *testing.T) {
	s := newStage(t, group{servers: 2, sentinels: 3, patience: time.Second}, func(s *stage, p *fakeredis.Process) {
		c := p.Redis()[0]
		c.Set("x", "before")
		p.Wait(p.After(8 * time.Second))
		ok, err := c.Set("x", "lost", redis.XX)
		s.say("set: %v %v", ok, err)
		p.Wait(p.After(20 * time.Second))
		value, _, err := c.Get("x")
		s.say("get: %s %v", value, err)
	})
	s.run(time.Second)
	for _, other := range []string{"r2", "s1", "s2", "s3"} {
		s.inject(fault.Fault{Kind: fault.Cut, Node: "r1", Peer: other})
	}
	s.run(12 * time.Second)
	if r1, r2 := s.duty("r1"), s.duty("r2"); r1 != "master " || r2 != "master " {
		t.Errorf("r1 is %s, and r2 is %s", r1, r2)
	}
	for _, other := range []string{"r2", "s1", "s2", "s3"} {
		s.inject(fault.Fault{Kind: fault.Heal, Node: "r1", Peer: other})
	}
	s.run(20 * time.Second)
	s.expect("set: true <nil>", "get: before <nil>")
}

// A completed failover does not delay the next one.
func TestRepeatedFailovers(t *testing.T) {
	s := newStage(t, group{servers: 4, sentinels: 3, patience: time.Second}, set("x", "1"))
	s.run(2 * time.Second)
	for _, masters := range [][2]string{{"r1", "r2"}, {"r2", "r3"}, {"r3", "r4"}} {
		s.inject(fault.Fault{Kind: fault.Crash, Node: masters[0]})
		s.run(8 * time.Second)
		if got := s.duty(masters[1]); got != "master " {
			t.Fatalf("8 s after %s crashed, %s is %s", masters[0], masters[1], got)
		}
	}
}
