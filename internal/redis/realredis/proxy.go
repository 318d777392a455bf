package realredis

import (
	"bufio"
	"context"
	"errors"
	"net"
	"strings"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/cluster"
	"lockstep/internal/redis/redisconn"
	"lockstep/trace"
)

// peerConn is a connection from a replica or a sentinel through a server's proxy.
type peerConn struct {
	caller, callee peerEnd
	crashCount     int         // the callee's crash count when the connection was made
	replication    bool        // the caller is a replica
	backlog        *pipe       // holds the replication stream for the configured lag
	pendingQueries []trace.Msg // "is-master-down-by-addr" requests awaiting a reply
	epoch          int64       // epoch of the newest master that the caller has announced
}

// peerEnd is one end of a peerConn.
type peerEnd struct {
	server      *server // the server at this end; the caller's end holds the callee until identify succeeds
	socket      net.Conn
	inbound     *pipe
	lastMsg     trace.Msg // the last recorded message from this end to a sentinel
	lastMsgTime time.Time
}

// repeatInterval is the minimum interval between recordings of the same message to a sentinel. Without it, messages
// that sentinels repeat ten times a second would flood the trace.
const repeatInterval = time.Second

// frame is a unit of peer traffic: a value, a whole transaction, a snapshot or a keepalive.
type frame struct {
	raw      []byte
	values   []redis.Reply
	snapshot bool
}

func (s *server) acceptPeers() {
	for {
		switch socket, err := s.proxy.Accept(); {
		case err == nil:
			s.world.rt.Goroutines.Go(func() { s.servePeer(socket) })
		case errors.Is(err, net.ErrClosed):
			return
		default: // for example, out of file descriptors
			time.Sleep(10 * time.Millisecond)
		}
	}
}

func (s *server) servePeer(caller net.Conn) {
	w := s.world
	callee, err := (&net.Dialer{}).DialContext(w.rt.Ctx, "tcp", s.addr)
	if err != nil {
		caller.Close()
		return
	}
	local := func() *pipe { return &pipe{net: w.net, from: s.Node, to: s.Node} }
	w.rt.Mu.Lock()
	c := &peerConn{crashCount: s.crashCount, backlog: local(),
		caller: peerEnd{server: s, socket: caller, inbound: local()}, callee: peerEnd{server: s, socket: callee, inbound: local()}}
	w.rt.Mu.Unlock()
	c.backlog.delay = w.setup.Redis.Lag
	w.rt.Goroutines.Go(func() { c.relay(w, &c.callee, &c.caller) })
	c.relay(w, &c.caller, &c.callee)
}

// relay reads frames from one end of the connection and forwards them to the other, followed by EOF.
func (c *peerConn) relay(w *world, from, to *peerEnd) {
	defer from.socket.Close()
	defer context.AfterFunc(w.rt.Ctx, func() { from.socket.Close() })()
	in := frameReader{Reader: bufio.NewReader(from.socket)}
	for f, err := in.next(); err == nil; f, err = in.next() {
		w.rt.Mu.Lock()
		queued := c.enqueue(from, to, f)
		w.rt.Mu.Unlock()
		if !queued {
			to.write(f)
		}
	}
	w.rt.Mu.Lock()
	defer w.rt.Mu.Unlock()
	c.backlog.discard()
	from.inbound.closed = true
	disconnect := func() { to.socket.Close() }
	to.inbound.send(-1, packet{deliver: func(int) { disconnect() }, onLost: disconnect})
}

// enqueue queues a frame on the simulated network and reports whether it did so. If it returns false, relay must write
// the frame directly. That happens for frames that are neither recorded nor delayed, such as heartbeats. They bypass
// the network because they are most of the traffic, and on a busy machine they would delay the recorded messages.
func (c *peerConn) enqueue(from, to *peerEnd, f frame) bool {
	if from == &c.caller && c.caller.server == c.callee.server && len(f.values) > 0 {
		c.identify(redisconn.Strings(f.values[0]))
	}
	s := from.server
	pkt := packet{deliver: func(int) { to.write(f) }}
	if s.world.started && !to.inbound.closed {
		pkt.msg = c.describe(from, f)
	}
	if pkt.msg != nil && to.server.sentinel {
		if *pkt.msg == from.lastMsg && time.Since(from.lastMsgTime) < repeatInterval {
			pkt.msg = nil
		} else {
			from.lastMsg, from.lastMsgTime = *pkt.msg, time.Now()
		}
	}
	if pkt.msg != nil {
		if s.Life == trace.Alive && (from == &c.caller || !s.sentinel) {
			s.observe(-1) // first record the decision or expiry that caused the message
		}
		pkt.deliver = func(event int) {
			to.write(f)
			to.server.recordPeerMsg(pkt.msg, event)
		}
	}
	cause := s.cause
	stream := from == &c.callee && c.replication && len(f.values) > 0 && f.values[0].Kind == redis.Array
	if !stream || !s.world.started || c.backlog.delay == 0 {
		if pkt.msg == nil && to.inbound.isImmediate() {
			return false
		}
		to.inbound.send(cause, pkt)
		return true
	}
	c.backlog.send(-1, packet{deliver: func(int) {
		if s.crashCount == c.crashCount { // a write that is still in the backlog is lost if the master crashes
			to.inbound.send(cause, pkt)
		}
	}})
	return true
}

// identify recognizes the caller by its handshake, and assigns the connection to the link between the two servers.
func (c *peerConn) identify(args []string) {
	w, command := c.callee.server.world, strings.Join(args, " ")
	for _, s := range w.servers {
		replica := strings.HasPrefix(command, "REPLCONF listening-port ") && w.serverAt(field(args, 2)) == s
		if !replica && !strings.HasPrefix(command, "CLIENT SETNAME sentinel-"+cluster.SentinelID(s.Index)[:8]) {
			continue
		}
		c.caller.server, c.replication = s, replica
		c.caller.inbound.to, c.callee.inbound.from = s.Node, s.Node
		if s.Link(c.callee.server.Node).Cut { // no connection can be established across a partition
			c.callee.inbound.closed = true
			c.caller.socket.Close()
			c.callee.socket.Close()
		}
	}
}

func (e *peerEnd) write(f frame) {
	e.socket.SetWriteDeadline(time.Now().Add(responseTimeout))
	if _, err := e.socket.Write(f.raw); err != nil {
		e.socket.Close()
	}
}

type frameReader struct {
	*bufio.Reader
	expectSnapshot bool
}

func (r *frameReader) next() (f frame, err error) {
	switch first, err := r.Peek(1); {
	case err != nil:
		return f, err
	case first[0] == '\n': // a keepalive during a full synchronization
		f.raw, err = r.ReadBytes('\n')
		return f, err
	case r.expectSnapshot:
		r.expectSnapshot, f.snapshot = false, true
		f.raw, err = redisconn.ReadSnapshot(r.Reader)
		return f, err
	}
	for {
		value, raw, err := redisconn.Read(r.Reader)
		f.raw, f.values = append(f.raw, raw...), append(f.values, value)
		r.expectSnapshot = value.Kind == redis.Status && strings.HasPrefix(value.Text, "FULLRESYNC")
		if err != nil || !strings.EqualFold(element(f.values[0], 0), "MULTI") || strings.EqualFold(element(value, 0), "EXEC") {
			return f, err
		}
	}
}
