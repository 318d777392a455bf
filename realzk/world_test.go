package realzk_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"lockstep/internal/realio/supervise"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

func emptyProgram(*realzk.Process) {}

// wantErrorContains checks that the message of err contains all the parts.
func wantErrorContains(t testing.TB, err error, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			t.Errorf("error %v, want it to contain %q", err, part)
		}
	}
}

func TestUnusableServers(t *testing.T) {
	listen := func() net.Listener {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { l.Close() })
		return l
	}
	unused, release, err := supervise.ReservePorts(1) // another test could take the port of a closed listener
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	closer := listen() // closes every connection immediately
	go func() {
		for {
			c, err := closer.Accept()
			if err != nil {
				return
			}
			c.Close()
		}
	}()
	addrs := []string{fmt.Sprint("127.0.0.1:", unused[0]), closer.Addr().String()}
	_, err = realzk.New(t.Context(), realzk.Config{Servers: addrs, Processes: clientNames(1), Program: emptyProgram, Locks: map[string]int{"/lock": 1}, Timeout: timeout})
	wantErrorContains(t, err, "connecting", addrs[0]+": ", "connection refused", addrs[1]+": connected, but no session was opened")
	if unusable, ok := errors.AsType[*realzk.UnusableError](err); !ok || len(unusable.Tried) != 2 || unusable.Tried[1].Addr != addrs[1] {
		t.Errorf("error %#v, want an UnusableError with both servers", err)
	}
}

// If ctx is canceled during setup, New returns that error and not the error of the interrupted step.
func TestNewCanceled(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	handshake := func() net.Conn {
		c, err := l.Accept()
		if err != nil {
			return nil
		}
		wire.ReadFrame(c, wire.MaxFrame)
		c.Write(wire.AppendFrame(nil, wire.AppendConnectReply(nil, &wire.ConnectReply{Timeout: 10000, Session: 1})))
		return c
	}
	ctx, interrupt := context.WithCancel(t.Context())
	go func() {
		sess := handshake()
		wire.ReadFrame(sess, wire.MaxFrame) // the read that checks whether the server accepts the session
		sess.Write(wire.AppendFrame(nil, wire.AppendReply(nil, wire.Header{Xid: 1, Err: zk.ErrNoAuth}, nil)))
		if c, err := l.Accept(); err == nil { // the question for the server's version
			c.Close()
		}
		handshake().Close()                 // the connection that negotiates the session timeout
		wire.ReadFrame(sess, wire.MaxFrame) // the request that creates the root znode
		l.Close()
		interrupt()
		sess.Close()
	}()
	_, err = realzk.New(ctx, realzk.Config{
		Servers: []string{l.Addr().String(), "127.0.0.1:1"}, Processes: clientNames(1), Program: emptyProgram, Locks: map[string]int{"/lock": 1}, Timeout: timeout, Tick: tick,
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("error %v, want context.Canceled", err)
	}
}

func TestNewRejectsInvalidConfig(t *testing.T) {
	good := realzk.Config{Servers: []string{"127.0.0.1:1"}, Processes: clientNames(2), Program: emptyProgram, Locks: map[string]int{"/lock": 1}, Timeout: timeout}
	for want, change := range map[string]func(*realzk.Config){
		"at least one server":        func(c *realzk.Config) { c.Servers = nil },
		"at least one process":       func(c *realzk.Config) { c.Processes = nil },
		"duplicate process name":     func(c *realzk.Config) { c.Processes = []string{"c1", "c1"} },
		"Program is required":        func(c *realzk.Config) { c.Program = nil },
		`invalid znode path "lock"`:  func(c *realzk.Config) { c.Locks = map[string]int{"lock": 1} },
		"invalid session timeout 0s": func(c *realzk.Config) { c.Timeout = 0 },
		"invalid tick -1s":           func(c *realzk.Config) { c.Tick = -time.Second },
	} {
		cfg := good
		change(&cfg)
		_, err := realzk.New(t.Context(), cfg)
		wantErrorContains(t, err, want)
	}
}

func testFaultValidation(t testing.TB, addrs []string) {
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(2), Program: contender("queue"), Timeout: timeout})
	for _, c := range []struct {
		fault fault.Fault
		want  string // "" if the fault is supported
	}{
		{fault.Fault{Kind: fault.Crash, Node: "c1"}, ""},
		{fault.Fault{Kind: fault.Cut, Node: "c1"}, ""},
		{fault.Fault{Kind: fault.Cut, Node: "c1", Peer: "zk"}, ""},
		{fault.Fault{Kind: fault.Cut, Node: "zk", Peer: "c1"}, ""},
		{fault.Fault{Kind: fault.Expire, Node: "holder"}, ""}, // a role in a script, resolved later
		{fault.Fault{Kind: fault.Crash, Node: "zk"}, "servers of an existing ensemble"},
		{fault.Fault{Kind: fault.Restart, Node: "zk"}, "servers of an existing ensemble"},
		{fault.Fault{Kind: fault.Pause, Node: "zk"}, "servers of an existing ensemble"},
		{fault.Fault{Kind: fault.JumpClock, Node: "zk", By: time.Second}, "servers of an existing ensemble"},
		{fault.Fault{Kind: fault.Cut, Node: "zk"}, "servers of an existing ensemble"},
		{fault.Fault{Kind: fault.Cut, Node: "c1", Peer: "c2"}, `no link to "c2"; expected a server: zk`},
		{fault.Fault{Kind: fault.Delay, Node: "c1", By: -time.Second}, "must not be negative"},
	} {
		if err := d.Check(c.fault); c.want != "" {
			wantErrorContains(t, err, c.want)
		} else if err != nil {
			t.Errorf("%v: %v", c.fault, err)
		}
	}
	for want, f := range map[string]fault.Fault{
		`unknown client "holder"; expected one of c1, c2`: {Kind: fault.Expire, Node: "holder"},
		"crash c1: it has not been started":               {Kind: fault.Crash, Node: "c1"},
		"heal c1: it is not partitioned":                  {Kind: fault.Heal, Node: "c1"},
	} {
		wantErrorContains(t, d.Inject(f), want)
	}
	wantErrorContains(t, d.Order("c1", "release"), "release c1: it has not been started")
	wantErrorContains(t, d.Start("c3"), `unknown client "c3"`)
	d.start("c1")
	d.runUntil("c1 holds", d.holds("c1"))
	wantErrorContains(t, d.Start("c1"), "c1 has already been started")
	for want, f := range map[string]fault.Fault{
		"restart c1: it has not crashed": {Kind: fault.Restart, Node: "c1"},
		"resume c1: it is not paused":    {Kind: fault.Resume, Node: "c1"},
	} {
		wantErrorContains(t, d.Inject(f), want)
	}
}

// A panic stops the other clients, and the driver returns it. The deferred calls of a crashed process have no effect.
func testPanic(t testing.TB, addrs []string) {
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(3), Timeout: timeout, Program: func(p *realzk.Process) {
		defer p.Phase(trace.Done, trace.Hold{}, "unwound")
		p.Phase(trace.Idle, trace.Hold{}, "")
		p.Wait(p.Order("go"))
		panic("out of luck")
	}})
	for _, name := range clientNames(3) {
		d.start(name)
		d.settle()
	}
	d.inject(fault.Crash, "c2")
	if err := d.RunFor(t.Context(), 0); err != nil {
		t.Fatalf("with blocked and crashed programs: %v", err)
	}
	d.order("c1", "go")
	wantErrorContains(t, d.RunFor(tier.WaitContext(t), time.Hour), "c1, at ", "panic: out of luck", "world_test.go:")
	d.mustFind("the reason", func(e *trace.Event) bool { return e.Kind == trace.Phase && e.Text == "panic: out of luck" })
	d.order("c3", "go")
	wantErrorContains(t, d.RunFor(t.Context(), 100*time.Millisecond), "c1, at ")
	_, err := d.RunUntil(t.Context(), func() bool { return true })
	wantErrorContains(t, err, "panic: out of luck")
	if p := d.proc("c2"); p.Phase != trace.Idle || p.Health != trace.Crashed {
		t.Errorf("c2 is %+v", p)
	}
	if p := d.proc("c3"); p.Phase != trace.Idle {
		t.Errorf("c3 has run after the panic, and is %+v", p)
	}
}

// A deferred call that waits forever does not hide a panic.
func testBlockedPanic(t testing.TB, addrs []string) {
	w, err := realzk.New(t.Context(), realzk.Config{Servers: addrs, Processes: clientNames(1), Timeout: timeout, Tick: tick,
		Program: func(p *realzk.Process) {
			_, _, watch, _ := p.ZK().ExistsW("/never")
			defer p.Wait(watch)
			panic("out of luck")
		}})
	if err != nil {
		t.Fatal(err)
	}
	err = w.Start("c1")
	for ctx := tier.WaitContext(t); err == nil; {
		err = w.RunFor(ctx, 10*time.Millisecond)
	}
	wantErrorContains(t, err, "c1, at ", "still blocked after a panic", "world_test.go:")
	wantErrorContains(t, w.Close(), "still blocked after a panic")
}

// Close returns a panic that the test would otherwise never see.
func testPanicBeforeClose(t testing.TB, addrs []string) {
	w, err := realzk.New(t.Context(), realzk.Config{Servers: addrs, Processes: clientNames(1), Timeout: timeout, Tick: tick,
		Program: func(*realzk.Process) { panic("out of luck") }})
	if err != nil {
		t.Fatal(err)
	}
	if err := w.Start("c1"); err != nil {
		t.Fatal(err)
	}
	for ctx := tier.WaitContext(t); w.Trace().Head().Procs[0].Phase != trace.Failed && ctx.Err() == nil; {
		w.Settled() // updates the trace
		time.Sleep(time.Millisecond)
	}
	wantErrorContains(t, w.Close(), "panic: out of luck")
}

// A run ends when only heartbeats remain, but not while a process is sleeping.
func testRunEndsWhenIdle(t testing.TB, addrs []string) {
	const sleep = 2 * time.Second
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Timeout: timeout, Program: func(p *realzk.Process) {
		p.ZK().Exists("/lock")
		p.Wait(p.After(sleep))
		p.ZK().Exists("/lock")
		p.Wait(p.ZK().Lost())
	}})
	d.start("c1")
	if ok, err := d.RunUntil(tier.WaitContext(t), nil); ok || err != nil {
		t.Errorf("RunUntil returned %v, %v, want false", ok, err)
	}
	counts := d.Trace().Head().Counts
	if counts.Requests[trace.Exists] != 2 || counts.Pings == 0 {
		t.Errorf("%d requests and %d pings, want 2 and some", counts.Requests[trace.Exists], counts.Pings)
	}
	active := d.Trace().Summary().Active
	if quiet := d.Trace().End().Sub(active); quiet > timeout+2*tick+2*d.slack() { // the run waits for the slack, and may itself be late
		t.Errorf("the run went on for %v without lock traffic, want T + 2 ticks", quiet)
	}
}

// If no server responds, the run fails with an error instead of ending as if the lock were stuck.
func testServerExit(t *testing.T, e *ensemble.Ensemble) {
	for _, c := range []struct {
		machines realzk.Machines
		want     string
	}{
		{nil, "no usable ZooKeeper server: continuing the run"},
		{e, "no leader: ZooKeeper server 1"}, // the run would wait for a local server that had not exited
	} {
		d := newWorld(t, realzk.Config{Servers: e.Addrs(), Machines: c.machines, Processes: clientNames(1), Program: contender("persistent"), Timeout: timeout})
		d.start("c1")
		d.settle()
		server, err := os.FindProcess(e.Status(t.Context())[0].PID)
		if err != nil {
			t.Fatal(err)
		}
		server.Kill()
		_, err = d.RunUntil(tier.WaitContext(t), nil)
		wantErrorContains(t, err, c.want)
		if err := errors.Join(e.Restart(t.Context(), 0), e.AwaitReady(tier.WaitContext(t))); err != nil {
			t.Fatal(err)
		}
	}
}

// The world detects the servers' tick and the session timeout that they grant.
func testTimingDetection(t testing.TB, addrs []string) {
	for requested, granted := range map[time.Duration]time.Duration{time.Millisecond: 2 * tick, timeout: timeout, time.Hour: longestTimeout} {
		w, err := realzk.New(t.Context(), realzk.Config{Servers: addrs, Processes: clientNames(1), Program: emptyProgram, Locks: map[string]int{"/": 1}, Timeout: requested})
		if err != nil {
			t.Fatal(err)
		}
		got, want := w.Timing(), zk.Timing{Tick: tick, Timeout: granted}
		want.Slack = got.Slack
		if got != want || got.Slack < realzk.UsualSlack {
			t.Errorf("asked for %v: got %+v, want %+v", requested, got, want)
		}
		if err := w.Close(); err != nil {
			t.Error(err)
		}
	}
}

func TestEnsembleWatchesAndFailover(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	addrs := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: tick}).Addrs()
	retryIfStalled(t, addrs, testWatchesAndFailover)
	retryIfStalled(t, addrs, testExpiryProbe)
}

// With three servers, a write on one fires watches on the others, and a client that is partitioned from its server
// fails over to the next.
func testWatchesAndFailover(t testing.TB, addrs []string) {
	const n = 6
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(n), Program: contender("children"), Timeout: 4 * time.Second})
	for _, name := range clientNames(n) {
		d.start(name)
		d.settle()
	}
	server := func(name string) string {
		var last trace.Event
		d.find(func(e *trace.Event) bool {
			if e.Kind == trace.SessionUpdate && e.Node == d.node(name) {
				last = *e
			}
			return false
		})
		return d.Trace().Name(last.Peer)
	}
	for i, name := range clientNames(n) {
		if got, want := server(name), fmt.Sprint("zk", i%3+1); got != want {
			t.Errorf("%s is connected to %s, want %s", name, got, want)
		}
	}
	for range n {
		holders := d.Trace().Head().Holders()
		if len(holders) != 1 {
			t.Fatalf("%d holders, want 1\n%s", len(holders), d.dump())
		}
		d.order(d.Trace().Name(holders[0]), "release")
		d.settle()
	}
	if got, want := d.Trace().Head().Counts.Total(), n*n+n+1; got != want {
		t.Errorf("%d requests, want %d\n%s", got, want, d.dump())
	}

	failover := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Program: contender("queue"), Timeout: 4 * time.Second})
	failover.start("c1")
	failover.runUntil("c1 holds", failover.holds("c1"))
	session := failover.proc("c1").Session
	if err := failover.Inject(fault.Fault{Kind: fault.Cut, Node: "c1", Peer: "zk1"}); err != nil {
		t.Fatal(err)
	}
	failover.runUntil("c1 is disconnected", failover.hasView("c1", trace.Disconnected))
	failover.runUntil("c1 is connected", failover.hasView("c1", trace.Connected))
	if p := failover.proc("c1"); p.Session != session || !p.IsHolder() {
		t.Errorf("c1 is %+v, want its session %x", p, session)
	}
	d = failover
	if got := server("c1"); got != "zk2" {
		t.Errorf("c1 is connected to %s, want zk2", got)
	}
}

// The expiry of a session without znodes is detected by a probe, which must not be so early that it keeps the session
// alive. The run waits for the result. One address is enough to detect an ensemble.
func testExpiryProbe(t testing.TB, addrs []string) {
	const n = 12
	d := newWorld(t, realzk.Config{Servers: addrs[:1], Processes: clientNames(n), Timeout: timeout, Program: func(p *realzk.Process) {
		p.ZK().Exists("/lock")
		p.Wait(p.ZK().Lost())
	}})
	for _, name := range clientNames(n) {
		d.start(name)
	}
	d.settle()
	for _, name := range clientNames(n) {
		if err := d.RunFor(t.Context(), tick/5); err != nil {
			t.Fatal(err)
		}
		d.inject(fault.Crash, name)
	}
	if _, err := d.RunUntil(tier.WaitContext(t), nil); err != nil {
		t.Fatal(err)
	}
	if got := d.Trace().Head().Counts.Expired; got != n {
		t.Errorf("%d sessions expired, want %d\n%s", got, n, d.dump())
	}
	latest := (zk.Timing{Tick: tick, Timeout: timeout, Ensemble: true}).LatestExpiry()
	for _, name := range clientNames(n) {
		s := d.Trace().Summary().Proc(d.node(name))
		secondProbe := 2 * (latest + realzk.ExpiryProbeDelay) // an early probe would be repeated at this time
		if after := s.Expired.Sub(s.LastHeard); after < latest || after >= secondProbe+2*d.slack() {
			t.Errorf("the expiry of %s's session was detected %v after its last packet, want %v to %v", name, after, latest, secondProbe)
		}
	}
}
