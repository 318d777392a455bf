package fakezk_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// ensemble is a world with servers zk1 to zk3, led by zk3. Its clients are assigned to the servers round-robin, and
// each runs its function when it receives the order "go".
type ensemble struct {
	*testing.T
	*sim.World
	output []string
}

func newEnsemble(t *testing.T, clients ...func(*ensemble, *fakezk.Process)) *ensemble {
	t.Helper()
	e := &ensemble{T: t, World: sim.New(trace.New(true), sim.Options{Latency: time.Millisecond})}
	nodes := []trace.Node{0, 1, 2}
	for i := range nodes {
		nodes[i] += trace.Node(len(clients))
	}
	for i, do := range clients {
		servers := slices.Concat(nodes[i%3:], nodes[:i%3])
		e.Add(fmt.Sprint("c", i+1), trace.Process, fakezk.NewProcess(func(p *fakezk.Process) {
			p.Wait(p.Order("go"))
			do(e, p)
		}, servers, 6*time.Second))
	}
	members, err := fakezk.NewEnsemble(nodes, zkcore.Options{Tick: 2000, Epoch: simenv.Epoch.UnixMilli()})
	if err != nil {
		t.Fatal(err)
	}
	for i, m := range members {
		e.Add(fmt.Sprint("zk", i+1), trace.Server, m)
		if err := m.Provide(e.Handle(nodes[i]), zk.Znode{Path: "/l"}); err != nil {
			t.Fatal(err)
		}
		e.Start(nodes[i])
	}
	for i := range clients {
		e.Start(trace.Node(i))
	}
	t.Cleanup(e.Close)
	e.run(100 * time.Millisecond)
	return e
}

func (e *ensemble) run(d time.Duration) {
	if err := e.RunFor(e.Context(), d); err != nil {
		e.Fatal(err)
	}
}

func (e *ensemble) order(client string) {
	e.Helper()
	n, _ := e.Trace().NodeNamed(client)
	if err := e.Order(n, "go"); err != nil {
		e.Fatal(err)
	}
}

func (e *ensemble) inject(f fault.Fault) {
	e.Helper()
	if err := e.Inject(f); err != nil {
		e.Fatal(err)
	}
}

func (e *ensemble) logf(format string, args ...any) {
	e.output = append(e.output, fmt.Sprintf(format, args...))
}

func (e *ensemble) expect(want ...string) {
	e.Helper()
	if !slices.Equal(e.output, want) {
		e.Errorf("\n got %q\nwant %q", e.output, want)
	}
	e.output = nil
}

func createX(e *ensemble, p *fakezk.Process) {
	path, err := p.ZK().Create("/l/x", nil, zk.Persistent)
	e.logf("created %q: %v", path, err)
}

// A write is forwarded to the leader, proposed to both followers, and committed once the leader and one follower have
// logged it. The client gets the reply from its own server.
func TestWritePath(t *testing.T) {
	e := newEnsemble(t, createX)
	from := e.Trace().Len()
	e.order("c1")
	e.run(100 * time.Millisecond)
	var path []string
	for n := from; n < e.Trace().Len(); n++ {
		ev := e.Trace().Cursor().At(n)
		if ev.Kind == trace.Send && !ev.Msg.Class.Heartbeat() {
			path = append(path, fmt.Sprintf("%v %s→%s %s", ev.At, e.Trace().Name(ev.Node), e.Trace().Name(ev.Peer),
				summarize(ev.Msg)))
		}
	}
	want := []string{
		"0.100 c1→zk1 create",
		"0.101 zk1→zk3 forward",
		"0.102 zk3→zk1 propose 0x100000002",
		"0.102 zk3→zk2 propose 0x100000002",
		"0.103 zk1→zk3 ack 0x100000002",
		"0.103 zk2→zk3 ack 0x100000002",
		"0.104 zk3→zk1 commit 0x100000002",
		"0.104 zk3→zk2 commit 0x100000002",
		"0.105 zk1→c1 create",
	}
	if !slices.Equal(path, want) {
		t.Errorf("got\n%q\nwant\n%q", path, want)
	}
	if c := e.Trace().Head().Counts; c.Messages != 2 || c.Peer != 7+7 {
		t.Errorf("%d client messages and %d between servers, want 2 and 14 with the opening of the session",
			c.Messages, c.Peer)
	}
}

func summarize(m trace.Msg) string {
	if m.Class == trace.Peer && m.Zxid != 0 {
		return fmt.Sprintf("%v 0x%x", m.Op, m.Zxid)
	}
	return m.Op.String()
}

// A lagging server returns stale data unless the client calls sync first.
func TestStaleRead(t *testing.T) {
	lookup := func(sync bool) func(*ensemble, *fakezk.Process) {
		return func(e *ensemble, p *fakezk.Process) {
			if sync {
				if err := p.ZK().Sync("/l"); err != nil {
					e.logf("sync: %v", err)
				}
			}
			_, exists, err := p.ZK().Exists("/l/x")
			e.logf("%v %v", exists, err)
		}
	}
	for sync, want := range map[bool]string{false: "false <nil>", true: "true <nil>"} {
		e := newEnsemble(t, createX, lookup(sync))
		e.inject(fault.Fault{Kind: fault.Delay, Node: "zk2", Peer: "zk3", By: 50 * time.Millisecond})
		e.order("c1")
		e.run(20 * time.Millisecond)
		e.expect(`created "/l/x": <nil>`)
		e.order("c2")
		e.run(time.Second)
		e.expect(want)
	}
}

// A write that a slow follower forwards is rejected once its session has moved to another server. Otherwise it could
// take effect after the client has seen that it did not.
func TestWriteFromFormerServerIsRejected(t *testing.T) {
	e := newEnsemble(t, func(e *ensemble, p *fakezk.Process) {
		createX(e, p)
		for range 2 {
			syncErr := p.ZK().Sync("/l")
			_, exists, err := p.ZK().Exists("/l/x")
			e.logf("%v %v %v", syncErr, exists, err)
			p.Wait(p.Order("go"))
		}
	})
	e.inject(fault.Fault{Kind: fault.Delay, Node: "zk1", Peer: "zk3", By: 2 * time.Second})
	e.order("c1") // connected to zk1
	e.run(10 * time.Millisecond)
	e.inject(fault.Fault{Kind: fault.Disconnect, Node: "c1"})
	e.run(1500 * time.Millisecond)
	e.expect(`created "": ConnectionLoss`, "<nil> false <nil>")
	e.run(5 * time.Second)
	e.order("c1")
	e.run(time.Second)
	e.expect("<nil> false <nil>")
}

// An abandoned attempt to reconnect does not take the session from a later one. On a real ensemble it does, as the
// manual states under "Moved sessions".
func TestAbandonedAttemptDoesNotMoveSession(t *testing.T) {
	e := newEnsemble(t, createX)
	e.inject(fault.Fault{Kind: fault.Delay, Node: "zk2", Peer: "zk3", By: 2 * time.Second})
	e.inject(fault.Fault{Kind: fault.Disconnect, Node: "c1"}) // it tries zk2 for a second, and then connects to zk3
	e.run(3 * time.Second)

	var order []string
	for n := range e.Trace().Len() {
		switch ev := e.Trace().Cursor().At(n); {
		case ev.Kind == trace.SessionUpdate && e.Trace().Name(ev.Peer) == "zk3":
			order = append(order, "connected to zk3")
		case ev.Kind == trace.Send && ev.Msg.Op == trace.SessionIsOpen:
			order = append(order, "revalidated for "+e.Trace().Name(ev.Peer))
		}
	}
	if want := []string{"connected to zk3", "revalidated for zk2"}; !slices.Equal(order, want) {
		t.Fatalf("got %q, want %q", order, want)
	}
	e.order("c1")
	e.run(time.Second)
	e.expect(`created "/l/x": <nil>`)
}

// An isolated leader cannot commit a write. Its proposal is discarded after the others elect a new leader, and the
// client sees only a connection loss.
func TestUnacknowledgedProposal(t *testing.T) {
	e := newEnsemble(t, idle, idle, createX)
	e.inject(fault.Fault{Kind: fault.Cut, Node: "zk3"})
	e.order("c3") // connected to zk3, the leader
	e.run(3 * time.Second)
	e.expect() // no reply, not even to pings, which are queued after the write
	e.run(20 * time.Second)
	e.expect(`created "": ConnectionLoss`)
	e.inject(fault.Fault{Kind: fault.Heal, Node: "zk3"})
	e.run(10 * time.Second)
	for server := trace.Node(3); server < 6; server++ {
		if n := e.Trace().Head().Children(server, "/l"); len(n) != 0 {
			t.Errorf("%s has %q, which was never committed", e.Trace().Name(server), n)
		}
	}
}

func idle(*ensemble, *fakezk.Process) {}

func sendExists(_ *ensemble, p *fakezk.Process) { p.ZK().Exists("/l") }

// A new leader answers a sync even if there has been no write since its election.
func TestSyncAfterElection(t *testing.T) {
	e := newEnsemble(t, func(e *ensemble, p *fakezk.Process) {
		start := p.Now()
		err := p.ZK().Sync("/l")
		e.logf("sync: %v after %v", err, p.Now().Sub(start))
	})
	e.inject(fault.Fault{Kind: fault.Crash, Node: "zk3"})
	e.run(5 * time.Second)
	e.order("c1")
	e.run(time.Second)
	e.expect("sync: <nil> after 4ms")
}

// Acknowledged writes and open sessions survive a leader crash.
func TestLeaderCrash(t *testing.T) {
	e := newEnsemble(t, createX, idle, idle)
	e.order("c1")
	e.run(100 * time.Millisecond)
	e.expect(`created "/l/x": <nil>`)
	e.inject(fault.Fault{Kind: fault.Crash, Node: "zk3"})
	e.run(5 * time.Second)
	for server := trace.Node(3); server < 5; server++ {
		if n := e.Trace().Head().Children(server, "/l"); !slices.Equal(n, []string{"/l/x"}) {
			t.Errorf("%s has %q", e.Trace().Name(server), n)
		}
	}
	if c := e.Trace().Head().Counts; c.Opened != 3 || c.Expired != 0 {
		t.Errorf("%d sessions opened, %d expired", c.Opened, c.Expired)
	}
	e.inject(fault.Fault{Kind: fault.Restart, Node: "zk3"})
	e.run(5 * time.Second)
	if n := e.Trace().Head().Children(5, "/l"); !slices.Equal(n, []string{"/l/x"}) {
		t.Errorf("after its restart zk3 has %q", n)
	}
}

// A crashed server refuses connections immediately, so a client does not wait for a timeout. It tries every server,
// pauses for a second, and then finds the new leader.
func TestConnectionRefused(t *testing.T) {
	e := newEnsemble(t, idle, idle, idle)
	e.inject(fault.Fault{Kind: fault.Crash, Node: "zk3"})
	e.run(1100 * time.Millisecond)
	for client := range trace.Node(3) {
		if view := e.Trace().Head().Procs[client].ConnState; view != trace.Connected {
			t.Errorf("%s is %v 1.1 s after the leader's crash", e.Trace().Name(client), view)
		}
	}
}

// The leader tracks session timeouts, and followers report activity twice per tick; see [zk.Timing]. A session always
// expires more than its timeout after the last packet. The extra delay is at most one tick for a client of the leader,
// and half a tick more for a client of a follower.
func TestEnsembleSessionExpiry(t *testing.T) {
	const ms = time.Millisecond
	latest := map[string]time.Duration{}
	for at := time.Duration(0); at < 4*time.Second; at += 50 * ms {
		e := newEnsemble(t, sendExists, idle, sendExists)
		e.run(at)
		for _, client := range []string{"c1", "c3"} { // clients of a follower and of the leader
			e.order(client)
			e.run(5 * ms)
			e.inject(fault.Fault{Kind: fault.Crash, Node: client})
		}
		e.run(12 * time.Second)
		for n, client := range map[trace.Node]string{0: "c1", 2: "c3"} {
			p := e.Trace().Summary().Proc(n)
			after := p.Expired.Sub(p.LastHeard)
			if after <= 6*time.Second {
				t.Errorf("crashed at %v, the session of %s ended %v after its last message", at, client, after)
			}
			latest[client] = max(latest[client], after)
		}
	}
	times := zk.Timing{Tick: 2 * time.Second, Timeout: 6 * time.Second}
	for _, client := range []string{"c3", "c1"} {
		bound := times.LatestExpiry()
		if got := latest[client]; got <= bound-100*ms || got > bound+10*ms { // a message takes 1 ms
			t.Errorf("the session of %s expired up to %v after its last message, want just under %v", client, got, bound)
		}
		times.Ensemble = true
	}
}

// Every follower reports each new session to the leader. A client of the leader that sends nothing after connecting
// therefore also gets the extra half tick.
func TestNewSessionExpiry(t *testing.T) {
	const ms = time.Millisecond
	latest := time.Duration(0)
	for at := time.Duration(0); at < 2*time.Second; at += 50 * ms {
		e := newEnsemble(t, idle, idle, idle)
		e.run(at)
		c3 := trace.Node(2) // connected to the leader
		for _, kind := range []fault.Kind{fault.Close, fault.Crash, fault.Restart, fault.Crash} {
			e.inject(fault.Fault{Kind: kind, Node: "c3"})
			e.run(5 * ms)
		}
		e.run(12 * time.Second)
		p := e.Trace().Summary().Proc(c3)
		latest = max(latest, p.Expired.Sub(p.LastHeard))
	}
	bound := zk.Timing{Tick: 2 * time.Second, Timeout: 6 * time.Second, Ensemble: true}.LatestExpiry()
	if latest <= bound-100*ms || latest > bound+10*ms {
		t.Errorf("the session expired up to %v after its only message, want just under %v", latest, bound)
	}
}
