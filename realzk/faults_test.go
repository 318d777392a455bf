package realzk_test

import (
	"context"
	"errors"
	"net"
	"os"
	"runtime"
	"runtime/pprof"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

const timeout = time.Second

// slack returns the scheduling delay that the run has measured, which is the tolerance for timing checks.
func (d driver) slack() time.Duration { return d.Timing().Slack }

func (d driver) inject(kind fault.Kind, node string) {
	d.t.Helper()
	if err := d.Inject(fault.Fault{Kind: kind, Node: node}); err != nil {
		d.t.Fatal(err)
	}
}

func (d driver) holds(name string) func() bool {
	return func() bool { return d.proc(name).IsHolder() }
}

func (d driver) hasView(name string, view trace.ConnState) func() bool {
	return func() bool { return d.proc(name).ConnState == view }
}

// find returns the first event that matches.
func (d driver) find(match func(*trace.Event) bool) (trace.Event, bool) {
	c := d.Trace().Cursor()
	for {
		e, ok := c.Next()
		if !ok {
			return trace.Event{}, false
		}
		if match(e) {
			return *e, true
		}
	}
}

func (d driver) mustFind(what string, match func(*trace.Event) bool) trace.Event {
	d.t.Helper()
	e, ok := d.find(match)
	if !ok {
		d.t.Fatalf("no event: %s\n%s", what, d.dump())
	}
	return e
}

func (d driver) node(name string) trace.Node {
	n, _ := d.Trace().NodeNamed(name)
	return n
}

// startHolderAndWaiter starts two contenders, so that c1 holds the lock and c2 waits.
func startHolderAndWaiter(t testing.TB, addrs []string, recipe string) driver {
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(2), Program: contender(recipe), Timeout: timeout})
	for _, name := range clientNames(2) {
		d.start(name)
		d.settle()
	}
	return d
}

// checkExpiry checks that the trace shows the client's session, and no other, expiring later than the timeout after the
// server received its last frame. It returns the expiry and the time since that frame.
func (d driver) checkExpiry(name string) (expired trace.Event, silence time.Duration) {
	d.t.Helper()
	expired = d.mustFind("expired", func(e *trace.Event) bool { return e.Kind == trace.Expired && e.Peer == d.node(name) })
	if !expired.Inferred {
		d.t.Errorf("the expiry is not marked as inferred")
	}
	last := d.Trace().Cursor().At(expired.Cause)
	if last.Kind != trace.Recv || last.Peer != d.node(name) {
		d.t.Errorf("the cause of the expiry is %v of %s, want the last frame received", last.Kind, d.Trace().Name(last.Peer))
	}
	silence = expired.At.Sub(last.At)
	if silence <= timeout {
		d.t.Errorf("the session of %s ended %v after its last frame, want more than %v\n%s", name, silence, timeout, d.dump())
	}
	if n := d.Trace().Head().Counts.Expired; n != 1 {
		d.t.Errorf("%d sessions expired, want 1", n)
	}
	return expired, silence
}

// checkExpiryTime is like checkExpiry, and also checks that the expiry is at most a tick late. The session must own a znode:
// the slack covers the delay of a notification, but not that of a four-letter command.
func (d driver) checkExpiryTime(name string) {
	d.t.Helper()
	if _, silence := d.checkExpiry(name); silence > timeout+tick+d.slack() {
		d.t.Errorf("the session of %s ended %v after its last frame, want at most %v\n%s", name, silence, timeout+tick, d.dump())
	}
}

func testPartitionUntilExpiry(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "queue")
	d.inject(fault.Cut, "c1")
	d.runUntil("c1 is disconnected", d.hasView("c1", trace.Disconnected))
	cut := d.mustFind("cut", func(e *trace.Event) bool { return e.Kind == trace.Fault })
	notified := d.mustFind("disconnect notification", func(e *trace.Event) bool {
		return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
			p, ok := change.(*trace.ProcChange)
			return ok && e.Kind == trace.SessionUpdate && p.New.ConnState == trace.Disconnected
		})
	})
	if after := notified.At.Sub(cut.At); after <= timeout/3-d.slack() || after > timeout*2/3+d.slack() {
		t.Errorf("disconnected %v after the cut, want in (T/3, 2T/3]", after)
	}
	d.runUntil("c2 holds", d.holds("c2"))
	d.checkExpiryTime("c1")
	if !d.proc("c1").IsHolder() || d.Trace().Summary().MaxHolders != 2 {
		t.Error("want two holders: c1 cannot know that it lost the lock")
	}
	if err := d.RunFor(t.Context(), 2*timeout); err != nil {
		t.Fatal(err)
	}
	if view := d.proc("c1").ConnState; view != trace.Disconnected {
		t.Errorf("while partitioned, c1's session is %v, want disconnected: a partitioned client cannot learn of its expiry", view)
	}
	d.inject(fault.Heal, "c1")
	d.runUntil("c1 sees the expiry", d.hasView("c1", trace.SessionExpired))
	d.runUntil("c1 fails", func() bool { return d.proc("c1").Phase == trace.Failed })
	if err := d.RunFor(t.Context(), 1500*time.Millisecond); err != nil {
		t.Fatal(err)
	}
	if n := d.Trace().Head().Counts.Opened; n != 2 {
		t.Errorf("%d sessions opened, want 2: the end of a session is final", n)
	}
	if n := d.Trace().Head().Counts.Expired; n != 1 {
		t.Errorf("%d sessions expired, want 1", n)
	}
}

func testPartitionHealedBeforeExpiry(t testing.TB, addrs []string) {
	// The waiter is partitioned and reconnects before its session expires. Its watch, restored by setWatches, then
	// reports the change that it missed. The waiter disconnects after two thirds of its timeout, and the release and the
	// healing must fit in the last third. The timeout is long, so that only a stall that retryIfStalled sees can use that up.
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(2), Program: contender("queue"), Timeout: longestTimeout})
	for _, name := range clientNames(2) {
		d.start(name)
		d.settle()
	}
	session := d.proc("c2").Session
	d.inject(fault.Cut, "c2")
	d.runUntil("c2 is disconnected", d.hasView("c2", trace.Disconnected))
	d.order("c1", "release")
	d.runUntil("c1 is done", func() bool { return d.proc("c1").Phase == trace.Done })
	d.inject(fault.Heal, "c2")
	d.runUntil("c2 holds", d.holds("c2"))
	if p := d.proc("c2"); p.Session != session || p.ConnState != trace.Connected {
		t.Errorf("c2 is %v with session %x, want connected with session %x", p.ConnState, p.Session, session)
	}
	setWatches := d.mustFind("setWatches", func(e *trace.Event) bool { return e.Kind == trace.Recv && e.Msg.Class == trace.Upkeep })
	event := d.mustFind("the event", func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Msg.Class == trace.Notice && e.N > setWatches.N
	})
	if event.Cause != setWatches.N || event.Msg.Op != trace.Delete {
		t.Errorf("the event is %v because of %d, want Deleted because of setWatches, %d", event.Msg.Op, event.Cause, setWatches.N)
	}
	request := d.mustFind("a request", func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Node == d.node("c2") && e.Msg.Class == trace.Request && e.N > setWatches.N
	})
	if request.N < event.N {
		t.Error("a request was sent before setWatches was answered")
	}
	d.settle()
}

func testSettledWaitsForReconnect(t testing.TB, addrs []string) {
	// The run settles only after the holder has reconnected, even though it has no watch to restore.
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Program: contender("queue"), Timeout: 4 * time.Second})
	d.start("c1")
	d.settle()
	d.inject(fault.Cut, "c1")
	d.runUntil("c1 is disconnected", d.hasView("c1", trace.Disconnected))
	d.settle() // does not wait for a client that can reach no server
	if view := d.proc("c1").ConnState; view != trace.Disconnected {
		t.Errorf("while partitioned, c1 is %v", view)
	}
	d.inject(fault.Heal, "c1")
	d.settle()
	if view := d.proc("c1").ConnState; view != trace.Connected {
		t.Errorf("after settling, c1 is %v, want connected", view)
	}
}

func testDropReply(t testing.TB, addrs []string) {
	checkConnectionLoss(t, addrs, fault.DropReply, true)
}
func testDropRequest(t testing.TB, addrs []string) {
	checkConnectionLoss(t, addrs, fault.DropRequest, false)
}

func checkConnectionLoss(t testing.TB, addrs []string, kind fault.Kind, applied bool) {
	var got error
	var exists bool
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Timeout: 4 * time.Second, Program: func(p *realzk.Process) {
		p.ZK().Exists("/lock")
		p.Phase(trace.Idle, trace.Hold{}, "")
		p.Wait(p.Order("go"))
		_, got = p.ZK().Create("/lock/a", nil, zk.Ephemeral)
		_, exists, _ = p.ZK().Exists("/lock/a")
		p.Phase(trace.Done, trace.Hold{}, "")
	}})
	d.start("c1")
	d.settle()
	d.inject(kind, "c1")
	d.order("c1", "go")
	d.runUntil("done", func() bool { return d.proc("c1").Phase == trace.Done })
	if got != zk.ErrConnectionLoss {
		t.Errorf("the create returned %v, want ConnectionLoss", got)
	}
	if exists != applied {
		t.Errorf("the request has been applied: %v, want %v", exists, applied)
	}
	sent := d.mustFind("the message", func(e *trace.Event) bool {
		return e.Kind == trace.Send && (e.Msg.Class == trace.Reply) == applied && e.Msg.Op == trace.Create
	})
	d.mustFind("its loss", func(e *trace.Event) bool { return e.Kind == trace.Lost && e.Cause == sent.N })
	if n := len(d.Trace().Head().InFlight); n != 0 {
		t.Errorf("%d messages are still in flight\n%s", n, d.dump())
	}
	if z := d.Trace().Head().Znodes[trace.ZnodeKey{Server: d.node("zk"), Path: "/lock/a"}]; applied && z.Owner != d.proc("c1").Session {
		t.Error("the trace does not show the znode")
	}
}

func testCrash(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "queue")
	d.inject(fault.Crash, "c1")
	d.runUntil("c2 holds", d.holds("c2"))
	d.checkExpiryTime("c1")
	notice := d.mustFind("the event", func(e *trace.Event) bool { return e.Kind == trace.Send && e.Msg.Class == trace.Notice })
	if cause := d.Trace().Cursor().At(notice.Cause); cause.Kind != trace.Expired {
		t.Errorf("the event was caused by %v, want the expiry", cause.Kind)
	}
	if n := d.Trace().Summary().MaxHolders; n != 1 {
		t.Errorf("%d concurrent holders, want 1", n)
	}
	if err := d.Order("c1", "release"); err == nil || !strings.Contains(err.Error(), "it has crashed") {
		t.Errorf("an order to a crashed process returned %v", err)
	}
}

// A crashed waiter of the herd recipe owns no ephemeral znode, so only a probe can detect its expiry.
func testWaiterCrash(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "herd")
	d.inject(fault.Crash, "c2")
	d.runUntil("expired", func() bool { return d.Trace().Head().Counts.Expired == 1 })
	d.settle()
	if !d.proc("c1").IsHolder() {
		t.Error("c1 lost the lock when the waiter crashed")
	}
	if p := d.proc("c2"); p.Waiting || p.WaitOn != "" {
		t.Errorf("c2 still waits for %q after its crash", p.WaitOn)
	}
}

// A paused waiter of the herd recipe owns no znode either. The server's hangup is no evidence, but its list of sessions is.
func testWaiterPause(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "herd")
	d.inject(fault.Pause, "c2")
	isHangup := func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Msg.Class == trace.Hangup && e.Peer == d.node("c2")
	}
	d.runUntil("the server hangs up", func() bool {
		_, ok := d.find(isHangup)
		return ok
	})
	expired, _ := d.checkExpiry("c2") // a probe would find it only after the hangup
	if hangup := d.mustFind("the hangup", isHangup); hangup.Cause != expired.N {
		t.Errorf("the cause of the hangup is event %d, want the expiry, %d\n%s", hangup.Cause, expired.N, d.dump())
	}
}

func testPause(t testing.TB, addrs []string) {
	// Events that become due during a pause are delivered afterwards in order: first the watch event, then the timer.
	var first, second string
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(2), Timeout: 4 * time.Second, Program: func(p *realzk.Process) {
		c := p.ZK()
		_, _, watch, _ := c.ExistsW("/lock/a")
		p.Phase(trace.Acquiring, trace.Hold{}, "")
		change, late := p.Order("change"), p.After(600*time.Millisecond)
		switch p.Wait(watch, change) {
		case change:
			c.Create("/lock/a", nil, zk.Persistent)
		case watch:
			first = "event"
			if p.Wait(late) == late {
				second = "timer"
			}
		}
		p.Phase(trace.Done, trace.Hold{}, "")
	}})
	for _, name := range clientNames(2) {
		d.start(name)
		d.runUntil("waits", func() bool { return d.proc(name).Waiting })
	}
	paused := d.Trace().Len()
	d.inject(fault.Pause, "c1")
	d.order("c2", "change")
	d.runUntil("c2 is done", func() bool { return d.proc("c2").Phase == trace.Done })
	if err := d.RunFor(t.Context(), 2*time.Second); err != nil {
		t.Fatal(err)
	}
	if p := d.proc("c1"); !p.Waiting || p.Health != trace.Paused || p.ConnState != trace.Connected {
		t.Errorf("during the pause c1 is %+v", p)
	}
	if _, ok := d.find(func(e *trace.Event) bool {
		return e.N >= paused && e.Kind == trace.Send && e.Node == d.node("c1") && e.Msg.Class == trace.Ping
	}); ok {
		t.Error("c1 sent a ping during the pause")
	}
	d.inject(fault.Resume, "c1")
	d.runUntil("c1 is done", func() bool { return d.proc("c1").Phase == trace.Done })
	if first != "event" || second != "timer" {
		t.Errorf("got order %q, %q; want event, timer", first, second)
	}
	if d.proc("c1").ConnState != trace.Connected {
		t.Error("c1 lost its connection, though the event was waiting for it")
	}
}

func testPausePastTimeout(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "queue")
	d.inject(fault.Pause, "c1")
	d.runUntil("c2 holds", d.holds("c2"))
	d.checkExpiryTime("c1")
	if !d.proc("c1").IsHolder() {
		t.Error("c1 stopped considering itself the holder while paused")
	}
	d.inject(fault.Resume, "c1")
	d.runUntil("c1 sees the expiry", d.hasView("c1", trace.SessionExpired))
	if n := d.Trace().Head().Counts.Expired; n != 1 {
		t.Errorf("%d sessions expired, want 1", n)
	}
}

func testExpire(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "queue")
	d.inject(fault.Expire, "c1")
	d.runUntil("c2 holds", d.holds("c2"))
	fault := d.mustFind("the fault", func(e *trace.Event) bool { return e.Kind == trace.Fault })
	expired := d.mustFind("expired", func(e *trace.Event) bool { return e.Kind == trace.Expired && e.Peer == d.node("c1") })
	if expired.Cause != fault.N {
		t.Errorf("the cause of the expiry is %d, want the fault, %d", expired.Cause, fault.N)
	}
	d.runUntil("c1 sees the expiry", d.hasView("c1", trace.SessionExpired))
	if n := d.Trace().Head().Counts.Expired; n != 1 {
		t.Errorf("%d sessions expired, want 1", n)
	}
	d.settle()
}

func testRestart(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "queue")
	old := d.proc("c1").Session
	d.inject(fault.Pause, "c1") // a paused process can still crash
	d.inject(fault.Crash, "c1")
	d.inject(fault.Restart, "c1")
	d.runUntil("c1 waits", func() bool { return d.proc("c1").Waiting })
	if d.proc("c1").Session == old {
		t.Error("c1 kept its session across a restart")
	}
	d.runUntil("c2 holds", d.holds("c2"))
	d.order("c2", "release")
	d.runUntil("c1 holds", d.holds("c1"))
}

func testCloseFault(t testing.TB, addrs []string) {
	d := startHolderAndWaiter(t, addrs, "queue")
	d.inject(fault.Close, "c1")
	d.runUntil("c1 sees the close", d.hasView("c1", trace.SessionClosed))
	d.runUntil("c2 holds", d.holds("c2"))
	if c := d.Trace().Head().Counts; c.Closed != 1 || c.Expired != 0 {
		t.Errorf("%d sessions closed and %d expired, want 1 and 0", c.Closed, c.Expired)
	}
}

func testClockJump(t testing.TB, addrs []string) {
	const offset = time.Hour
	var moved time.Duration
	var passed bool
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Timeout: timeout, Program: func(p *realzk.Process) {
		before, mark := p.Now(), p.Mark()
		p.Wait(p.Order("look"))
		moved, passed = p.Now().Sub(before), p.Passed(mark, offset)
		p.Phase(trace.Done, trace.Hold{}, "")
	}})
	d.start("c1")
	d.settle()
	if err := d.Inject(fault.Fault{Kind: fault.JumpClock, Node: "c1", By: -offset}); err != nil {
		t.Fatal(err)
	}
	d.order("c1", "look")
	d.runUntil("done", func() bool { return d.proc("c1").Phase == trace.Done })
	if moved > -offset+time.Minute || passed {
		t.Errorf("the clock moved by %v, want about %v; an hour has passed: %v", moved, -offset, passed)
	}
}

func testDelay(t testing.TB, addrs []string) {
	const offset = 100 * time.Millisecond
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Timeout: 4 * time.Second, Program: func(p *realzk.Process) {
		p.ZK().Exists("/lock")
		p.Wait(p.Order("go"))
		p.ZK().Exists("/lock")
		p.Phase(trace.Done, trace.Hold{}, "")
	}})
	d.start("c1")
	d.settle()
	if err := d.Inject(fault.Fault{Kind: fault.Delay, Node: "c1", By: offset}); err != nil {
		t.Fatal(err)
	}
	before := d.Trace().Len()
	d.order("c1", "go")
	d.runUntil("done", func() bool { return d.proc("c1").Phase == trace.Done })
	sent := d.mustFind("the request", func(e *trace.Event) bool {
		return e.N >= before && e.Kind == trace.Send && e.Msg.Class == trace.Request
	})
	for _, class := range []trace.Class{trace.Request, trace.Reply} {
		arrived := d.mustFind(class.String(), func(e *trace.Event) bool { return e.N > sent.N && e.Kind == trace.Recv && e.Msg.Class == class })
		if took := arrived.At.Sub(d.Trace().Cursor().At(arrived.Cause).At); took < offset {
			t.Errorf("the %v took %v, want at least %v", class, took, offset)
		}
	}
}

// rootChildren returns the children of the root znode on a server.
func rootChildren(t *testing.T, addr string) []string {
	t.Helper()
	nc, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	defer nc.Close()
	roundTrip := func(body []byte) []byte {
		if _, err := nc.Write(wire.AppendFrame(nil, body)); err != nil {
			t.Fatal(err)
		}
		reply, err := wire.ReadFrame(nc, wire.MaxFrame)
		if err != nil {
			t.Fatal(err)
		}
		return reply
	}
	roundTrip(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 1000}))
	_, reply, err := wire.DecodeReply(roundTrip(wire.AppendRequest(nil, 1, &wire.GetChildrenRequest{Path: "/"})), zk.OpGetChildren)
	if err != nil {
		t.Fatal(err)
	}
	roundTrip(wire.AppendRequest(nil, 2, &wire.CloseRequest{}))
	return reply.(*wire.ChildrenReply).Children
}

// checkNoLeftovers checks that the server has no top-level znode other than /zookeeper.
func checkNoLeftovers(t *testing.T, addr string) {
	t.Helper()
	if left := rootChildren(t, addr); len(left) != 1 {
		t.Errorf("the server has %v, want only zookeeper", left)
	}
}

func countSockets(t *testing.T) int {
	entries, err := os.ReadDir("/proc/self/fd")
	if err != nil {
		t.Skip("no /proc to count sockets in")
	}
	n := 0
	for _, e := range entries {
		if target, err := os.Readlink("/proc/self/fd/" + e.Name()); err == nil && strings.HasPrefix(target, "socket:") {
			n++
		}
	}
	return n
}

// testCloseReleasesResources closes a world that has a holder, a waiter, a partitioned client, a paused client, a
// crashed client and a client in the middle of a call.
func testCloseReleasesResources(t *testing.T, addrs []string) {
	goroutines, open := runtime.NumGoroutine(), countSockets(t)
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(6), Program: contender("queue"), Timeout: timeout})
	for _, name := range clientNames(5) {
		d.start(name)
		d.settle()
	}
	d.inject(fault.Cut, "c3")
	d.inject(fault.Pause, "c4")
	d.inject(fault.Crash, "c5")
	d.runUntil("c3 is disconnected", d.hasView("c3", trace.Disconnected))
	d.start("c6")
	if err := d.Close(); err != nil {
		t.Error(err)
	}
	checkNoLeftovers(t, addrs[0])
	defer func() {
		if t.Failed() {
			pprof.Lookup("goroutine").WriteTo(t.Output(), 1)
		}
	}()
	// The library's goroutines exit shortly after it is closed.
	tier.Eventually(t, "the world's goroutines and sockets to be released", func() bool {
		return runtime.NumGoroutine() <= goroutines && countSockets(t) <= open
	})
}

func testContextCanceled(t *testing.T, addrs []string) {
	ctx, cancel := context.WithCancel(t.Context())
	d := newWorld(t, realzk.Config{Servers: addrs, Processes: clientNames(1), Program: contender("queue"), Timeout: timeout})
	d.start("c1")
	d.runUntil("c1 holds", d.holds("c1"))
	time.AfterFunc(10*time.Millisecond, cancel)
	if _, err := d.RunUntil(ctx, func() bool { return false }); !errors.Is(err, context.Canceled) {
		t.Errorf("an interrupted RunUntil returned %v", err)
	}
	if err := d.RunFor(ctx, time.Hour); !errors.Is(err, context.Canceled) {
		t.Errorf("an interrupted RunFor returned %v", err)
	}
	if err := d.Close(); err != nil {
		t.Error(err)
	}
	// Cancel New at various points.
	for after := time.Duration(0); after < 20*time.Millisecond; after += time.Millisecond {
		ctx, cancel := context.WithTimeout(t.Context(), after)
		w, err := realzk.New(ctx, realzk.Config{Servers: addrs, Processes: clientNames(1), Program: contender("queue"), Locks: map[string]int{"/a/b/c": 1}, Timeout: timeout})
		cancel()
		if err == nil {
			if err := w.Close(); err != nil {
				t.Error(err)
			}
		}
	}
	checkNoLeftovers(t, addrs[0])
}
