package zkserver

import (
	"bufio"
	"encoding/binary"
	"errors"
	"net"
	"sync"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
)

const (
	maxConns         = 10_000
	maxBacklog       = 16 << 20         // limit in bytes on data queued for a connection, excluding the latest reply
	writeBatchSize   = 64 << 10         // number of buffered reply bytes that triggers a write
	handshakeTimeout = 10 * time.Second // time allowed for the connect request, as in ZooKeeper
	lingerTimeout    = 5 * time.Second  // time allowed for the peer to finish on a closing connection
)

// A conn is a client connection. Its mutable fields are guarded by the server's mutex.
type conn struct {
	outbox                      // output to the client
	upstreamAddrs []string      // upstream servers for this connection; empty means all
	upstream      *upstreamConn // connection to the real server; nil unless proxying
	acceptedAt    time.Time

	handshakeSeen bool
	session       int64 // 0 until a session is established
	closing       bool  // the server has ended the connection and ignores further input
	overflowed    bool  // closed for exceeding maxBacklog
	readDone      bool  // the read loop has finished

	persistentWatches wire.PersistentWatches // tracked only by an in-memory server that can lose them

	traced *tracedClient // nil unless recording
	manual *ManualConn   // set if the caller delivers the output

	in, out delayQueue // messages held back by a fault
	timer   *time.Timer

	numReceived, numSent int64 // packet counts
}

// An outbox buffers the output of a network connection. Its mutable fields are guarded by the server's mutex.
type outbox struct {
	server       *Server
	nc           net.Conn
	buf          []byte // data waiting to be written
	spare        []byte
	closePending bool       // close the write side after flushing buf
	writing      bool       // a goroutine is flushing buf or is about to
	writeDone    *sync.Cond // signalled after each write and on close
	closed       bool       // the network connection is closed
}

func (s *Server) newOutbox(nc net.Conn) outbox {
	return outbox{server: s, nc: nc, writeDone: sync.NewCond(&s.mu)}
}

// accept starts serving a client connection. A proxy forwards it to one of upstreams, or to any of its servers if
// upstreams is empty.
func (s *Server) accept(nc net.Conn, upstreams []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || len(s.conns) >= maxConns {
		if !s.closed {
			s.log(tooManyConnsMsg(nc.RemoteAddr()))
		}
		nc.Close()
		return
	}
	c := &conn{outbox: s.newOutbox(nc), upstreamAddrs: upstreams, acceptedAt: time.Now()}
	s.conns[c] = struct{}{}
	s.wg.Go(c.serve)
}

// serve handles a client connection until its input ends.
func (c *conn) serve() {
	s := c.server
	c.nc.SetReadDeadline(time.Now().Add(handshakeTimeout))
	r := bufio.NewReaderSize(c.nc, 16<<10)
	if first, err := r.Peek(4); err == nil && string(first) == controlPrefix {
		c.serveControl(r)
	} else if err == nil {
		s.backend.serveConn(c, r)
	}
	s.do(func() {
		c.readDone = true
		if c.closing {
			c.destroy()
		} else {
			c.receive(nil)
		}
	})
}

// readFrames reads and handles request frames for the in-memory backend until the input ends.
func (c *conn) readFrames(r *bufio.Reader) {
	s := c.server
	var frame []byte
	mustFlush := false // whether this goroutine must flush the output
	for {
		var err error
		if frame, err = wire.ReadFrameInto(frame, r, wire.MaxFrame); err != nil {
			if size, ok := errors.AsType[*wire.FrameSizeError](err); ok {
				s.log(badFrameMsg(c.nc.RemoteAddr(), size))
			}
			return
		}
		s.do(func() {
			mustFlush = mustFlush || !c.writing
			c.writing = true
			c.receive(frame)
			s.flushAll()
			if mustFlush && (!frameBuffered(r) || len(c.buf) > writeBatchSize) {
				c.flush()
				mustFlush = false
			}
			for c.writing && !mustFlush && len(c.buf) > writeBatchSize && !c.closed {
				c.writeDone.Wait() // backpressure: stop reading until the client reads its replies
			}
		})
		if cap(frame) > writeBatchSize {
			frame = nil
		}
	}
}

// frameBuffered reports whether r holds a complete frame, which can be read without blocking.
func frameBuffered(r *bufio.Reader) bool {
	if r.Buffered() < 4 {
		return false
	}
	size, _ := r.Peek(4)
	return uint32(r.Buffered()-4) >= binary.BigEndian.Uint32(size)
}

// receive handles a frame from the client, or queues it if a fault affects the link. A nil frame marks the end of the
// input.
func (c *conn) receive(frame []byte) {
	if c.closing || c.session != 0 && c.hold(&c.in, frame, nil) {
		return
	}
	c.dispatch(frame)
}

// dispatch passes a frame to the backend, or closes the connection if frame is nil.
func (c *conn) dispatch(frame []byte) {
	switch {
	case c.closing:
	case frame == nil:
		c.server.closeConn(c)
	default:
		c.numReceived++
		c.server.numReceived++
		c.server.backend.handleFrame(c, frame)
	}
}

// sendFrame queues a frame whose body is produced by appendBody. It calls describe to obtain the message for the tap
// and the recorder.
func (c *conn) sendFrame(describe func() trace.Msg, appendBody func([]byte) []byte) {
	c.sendRaw(describe, func(b []byte) []byte {
		at := len(b)
		b = appendBody(append(b, 0, 0, 0, 0))
		binary.BigEndian.PutUint32(b[at:], uint32(len(b)-at-4))
		return b
	})
}

// sendRaw queues the bytes produced by appendData. It calls describe to obtain the message for the tap and the
// recorder. A proxy passes a nil describe for data that it cannot decode.
func (c *conn) sendRaw(describe func() trace.Msg, appendData func([]byte) []byte) {
	at := len(c.buf)
	if at > maxBacklog {
		c.abortOnOverflow()
		return
	}
	c.numSent++
	c.server.numSent++
	if c.server.tap != nil {
		c.server.tap(c.session, describe())
	}
	var arrival *trace.Event
	if r := c.server.recorder; r != nil && c.traced != nil && describe != nil {
		arrival = r.recordSend(c.traced, describe())
	}
	if c.closing {
		c.server.recorder.queueLoss(arrival)
		return
	}
	c.buf = appendData(c.buf)
	if c.hold(&c.out, c.buf[at:], arrival) {
		c.buf = c.buf[:at]
		return
	}
	c.server.recorder.queueDelivery(arrival)
	c.server.dirty = append(c.server.dirty, &c.outbox)
}

// dropReply records a reply as lost and closes the connection instead of sending it.
func (c *conn) dropReply(describe func() trace.Msg) {
	if r := c.server.recorder; r != nil && c.traced != nil {
		r.queueLoss(r.recordSend(c.traced, describe()))
	}
	c.server.closeConn(c)
}

// flush writes the buffered data, releasing the server's mutex during each write. Only one goroutine may flush at a
// time, so o.writing must have been set by the caller or on its behalf.
func (o *outbox) flush() {
	for len(o.buf) > 0 && !o.closed {
		b := o.buf
		o.buf, o.spare = o.spare[:0], nil
		o.server.mu.Unlock()
		_, err := o.nc.Write(b)
		o.server.mu.Lock()
		o.writeDone.Broadcast()
		if cap(b) <= 2*writeBatchSize {
			o.spare = b
		}
		if err != nil {
			o.nc.Close() // the read loop will see the close and clean up
			o.buf = nil
			break
		}
	}
	o.writing = false
	if o.closePending {
		o.closeWrite()
	}
}

// closeConn closes a connection after its queued output has been sent. The session remains open.
func (s *Server) closeConn(c *conn) {
	if c.closing {
		return
	}
	c.closing = true
	if s.sessionConns[c.session] == c {
		s.recorder.recordDisconnect(c.traced, c.readDone)
		delete(s.sessionConns, c.session)
		s.backend.disconnect(c.session)
	}
	if c.upstream != nil {
		c.upstream.clientClosed()
	}
	switch {
	case c.readDone:
		c.destroy()
	case !c.hold(&c.out, nil, nil):
		c.closeAfterFlush()
	}
}

// closeAfterFlush schedules the write side to be closed once the buffered data is written.
func (o *outbox) closeAfterFlush() {
	o.closePending = true
	o.nc.SetDeadline(time.Now().Add(lingerTimeout))
	o.server.dirty = append(o.server.dirty, o)
}

// closeWrite half-closes the connection if possible, and otherwise closes it. A half-close lets the remaining input be
// drained. Closing a TCP socket with unread input resets it, and the peer may lose data that it has not yet read.
func (o *outbox) closeWrite() {
	if half, ok := o.nc.(interface{ CloseWrite() error }); ok && half.CloseWrite() == nil {
		return
	}
	o.nc.Close()
}

// abortOnOverflow closes a connection whose backlog is too large. It can run in a callback from the core, which must
// not be re-entered, so it only closes the socket. The read loop then cleans up as if the client had disconnected.
func (c *conn) abortOnOverflow() {
	if !c.overflowed {
		c.overflowed = true
		c.server.log(backlogMsg(c.nc.RemoteAddr()))
		c.nc.Close()
	}
}

// destroy closes the network connection immediately and removes it from the server.
func (c *conn) destroy() {
	c.closed = true
	c.writeDone.Broadcast()
	c.nc.Close()
	if c.timer != nil {
		c.timer.Stop()
	}
	for _, m := range c.out.messages {
		c.server.recorder.queueLoss(m.Value.arrival)
	}
	delete(c.server.conns, c)
}
