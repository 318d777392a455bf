package program

import (
	"bufio"
	"net"
	"slices"
	"strings"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
)

// A client is one user of the lock in one run.
type client struct {
	*judge.Client
	id      string // ID in the protocol
	name    string // name in the trace
	node    trace.Node
	process process

	rounds, retries int  // acquires that remain, and failed ones that may be repeated
	spareRounds     int  // acquires that remain in any case after a failed release
	hasRetried      bool // it has made its one acquire after a failed one; see mayRetry
	awaitedGiveUp   bool // its call has had a step awaitGiveUp
	links           []*link
	requests        []request // received but not yet processed
	reconnecting    bool
	awaitsExpiry    bool // its delivered messages are kept back, to be sent together with the end of its connection
	background      background
	usesGoZooKeeper bool
	startsTogether  bool // the requests of its open are steps of the schedule

	awaitsPartition bool          // it is granted a timeout that a partition can outlast
	usualTimeout    time.Duration // that a server with the default settings would grant it

	usedSessions []int64 // in the order of their first requests
	lastSession  int64   // of its latest request
	unreplaced   int     // sessions that have expired, less those that it has opened since
	expiredAt    ticks

	callStep int // the index of the step that made its latest call
	callTime time.Time
	sent     map[trace.Op]int // the requests of that call so far
	asked    bool             // the call "holds" is in progress
	belief   answer           // to that call
	repeats  int              // steps since the run last made progress
	polls    map[string]int   // how often each request was served since another client last changed a znode
	printed  int              // lines of output in the trace

	activeAt   ticks // when it last sent or received something
	activeTime time.Time
}

type request struct {
	link  *link
	frame []byte
	msg   trace.Msg

	preceding []request // the background requests that the server must process first
}

func (c *client) connected() bool {
	return slices.ContainsFunc(c.links, func(l *link) bool { return !l.Closed() })
}

// hasAllSessions reports whether the client is connected, and has replaced each of its sessions that has expired.
func (c *client) hasAllSessions() bool { return c.connected() && c.unreplaced == 0 }

// recovered reports whether the client's connections work, as far as Lockstep can tell.
func (c *client) recovered() bool {
	return c.hasAllSessions() && !c.reconnecting && !c.IsCut && len(c.requests) == 0
}

// usesOldConnection reports whether the client has used the lock without ever connecting, as happens if the program
// keeps its first connection in a static field.
func (c *client) usesOldConnection() bool { return c.callStep > 0 && len(c.links) == 0 }

// held returns the number of messages of a class that await delivery to the client.
func (c *client) held(class trace.Class) (n int) {
	for _, l := range c.links {
		n += l.Held(class)
	}
	return n
}

// awaitsReply reports whether the client has a request that has not been served, or whose reply has not been delivered.
func (c *client) awaitsReply() bool { return len(c.requests) > 0 || c.held(trace.Reply) > 0 }

// next returns the client's next request, or a message of class Hangup if there is none.
func (c *client) next() trace.Msg {
	if len(c.requests) == 0 {
		return trace.Msg{Class: trace.Hangup}
	}
	return c.requests[0].msg
}

// readConn passes a connection's frames to the run. c is nil if all clients share a port. After the run has ended, it
// keeps the connection open and ignores requests, so that an abandoned client neither spins nor reconnects.
func (r *run) readConn(c *client, nc net.Conn) {
	defer nc.Close()
	in := bufio.NewReader(nc)
	l := &link{nc: nc}
	frame, err := wire.ReadFrame(in, wire.MaxFrame)
	if err != nil {
		return
	}
	hello, err := wire.DecodeConnectRequest(frame)
	if err != nil {
		return
	}
	from := connectionOf(c, nc)
	r.post(from, func() {
		if c == nil && !r.downtime.isOn {
			c = r.identify(hello.Session)
		}
		switch {
		case r.downtime.isOn, c != nil && c.IsCut:
			c = nil
			nc.Close()
		case c != nil:
			l.ManualConn = r.server.Connect(c.node, nc)
			l.timeout = r.grantTimeout(c, time.Duration(hello.Timeout)*time.Millisecond)
			c.links = append(c.links, l)
			c.usesGoZooKeeper = hello.NoReadOnly // the other libraries have sent that flag since ZooKeeper 3.4
			r.receive(c, request{link: l, frame: frame, msg: zktrace.Open(hello)})
		}
	})
	for {
		q := l.readRequest(in)
		running := r.post(from, func() { r.receive(c, q) })
		hungUp := q.frame == nil
		closesAfterRun := !running && q.msg.Class == trace.Close // no server is left to end the connection
		if hungUp || closesAfterRun {
			return
		}
	}
}

// identify returns the client that has connected to the shared port, or nil if it belongs to an earlier run.
func (r *run) identify(session int64) *client {
	if session != 0 {
		if i := r.clientAt(r.state().Client(session)); i >= 0 {
			return r.clients[i]
		}
		return nil
	}
	if r.alone {
		return r.clients[0]
	}
	expected, newest := r.layout.linksInOpen, r.clients[len(r.clients)-1]
	if newest.In(trace.NotStarted) {
		expected = max(expected, 1)
	}
	// Clients that start together also connect one after another.
	isOpening := func(c *client) bool {
		isStarting := c == newest && c.In(trace.NotStarted)
		return isStarting || len(c.links) < expected
	}
	connectsInCall := func(c *client) bool { return !c.connected() && c.Busy() && !c.reconnecting }
	replacesSession := func(c *client) bool { return !c.hasAllSessions() && c.Fault == judge.Expiry }
	// The likeliest reason for a new session comes first.
	for _, matches := range []func(*client) bool{isOpening, connectsInCall, replacesSession, (*client).Busy} {
		if found := r.filter(matches); len(found) == 1 {
			return found[0]
		} else if len(found) > 1 {
			r.abandon(msg.T("abandoned.ambiguous"))
			break
		}
	}
	return nil
}

// receive queues a request until the scheduler selects it.
func (r *run) receive(c *client, q request) {
	if q.link.endsInGap && q.msg.Class == trace.Request && !r.tasks.has(q.msg) {
		r.missedGap = true
	}
	if c == nil || c.Crashed || q.link.Closed() {
		return
	}
	if r.divertBackground(c, q) {
		return
	}
	if c.awaitsPartition && q.msg.Class == trace.Hangup {
		r.abandon(msg.T("abandoned.short-timeout"))
	}
	if c.reconnecting && r.endsOutage(q.msg) {
		r.noteProgress() // its time to clean up counts from now
	}
	q.preceding = c.background.take()
	r.noteReconnection(c, q.msg)
	r.observeWait(c)
	if r.mayBeAsleep(c) {
		r.observeSilence(r.silence(c))
	}
	if q.msg.Class == trace.Open {
		c.reconnecting = false
	}
	if q.msg.New && c.unreplaced > 0 {
		c.unreplaced--
	}
	c.requests = append(c.requests, q)
	r.touch(c)
	r.serveRoutine(c)
}

// mayBeAsleep reports whether c has work to do, and only a sleep of the lock explains its silence.
func (r *run) mayBeAsleep(c *client) bool {
	switch {
	case c.Phase == trace.NotStarted, c.reconnecting: // its library is connecting
		return false
	case c.Timed: // it waits for the timeout that Lockstep has chosen
		return false
	case len(c.requests) > 0: // it waits for the scheduler
		return false
	}
	cleansUp := !c.Active() && r.seen.HasClaim(c.Client) // a library may do that in the background
	return c.Busy() || cleansUp
}

// serveRoutine processes the requests whose order is not worth exploring: a library's own traffic, and those of a client that
// opens alone.
func (r *run) serveRoutine(c *client) {
	for len(c.requests) > 0 && !c.IsCut {
		switch m := c.next(); {
		case isRoutine(m), r.endsOutage(m):
		case c.opensAlone():
			r.sendsInOpen = true
		default:
			return
		}
		r.process(c, 0)
		r.flush(c)
	}
}

// opensAlone reports whether the client is in a call open during which the schedule takes no step.
func (c *client) opensAlone() bool { return c.Phase == trace.NotStarted && !c.startsTogether }

// isRoutine reports whether a message is a library's own traffic.
func isRoutine(m trace.Msg) bool {
	return m.New || m.Class == trace.Upkeep || m.Class == trace.Hangup || strings.HasPrefix(m.Path, "/zookeeper/")
}

// flush delivers a client's held messages, and records that.
func (r *run) flush(c *client) {
	r.observeWait(c)
	r.observeDelay(c)
	if c.held(trace.Notice) > 0 {
		r.observe(c, judge.Event{Kind: judge.Notified, Silence: time.Since(c.activeTime)})
		c.background.notePrompt()
		clear(c.polls)
		defer r.stopWaiting(c)
	}
	if !r.tasks.has(c.background.lastServed) {
		c.background.promptedAt = time.Now()
	}
	r.send(c)
	r.touch(c)
}

// send delivers a client's held messages in one write, and closes the connections that the server has ended.
func (r *run) send(c *client) {
	for _, l := range c.links {
		if c.IsCut {
			break
		}
		l.unsent = append(l.unsent, l.Deliver()...)
		if len(l.unsent) > 0 && !c.awaitsExpiry {
			l.greet()
			if l.endsInGap && l.Closed() {
				sendWithClose(l.nc)
			}
			l.nc.SetWriteDeadline(time.Now().Add(r.Patience))
			l.nc.Write(l.unsent) // the reader reports any failure
			l.nc.SetWriteDeadline(time.Time{})
			l.unsent = nil
			r.host.awaitReaction()
		}
		if l.Closed() && !c.awaitsExpiry && !l.isShut {
			l.close()
			r.host.awaitReaction()
		}
	}
	c.dropClosedRequests()
}

// dropClosedRequests forgets the requests of the connections that have ended. The background requests before them keep their
// places, because a task may have a connection of its own.
func (c *client) dropClosedRequests() {
	var kept, preceding []request
	for _, q := range c.requests {
		preceding = append(preceding, q.preceding...)
		if !q.link.Closed() {
			q.preceding = preceding
			preceding = nil
			kept = append(kept, q)
		}
	}
	c.requests = kept
	c.background.requests = append(preceding, c.background.requests...)
}

// discard loses a client's held messages.
func (c *client) discard() {
	for _, l := range c.links {
		l.Discard()
	}
}
