package program

import (
	"bufio"
	"encoding/binary"
	"net"
	"sync/atomic"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
)

// A link is a connection of a client.
type link struct {
	*zkserver.ManualConn
	nc net.Conn

	timeout   time.Duration // the session timeout that the client is told, or 0 for that of the server
	isGreeted bool          // it has been told that

	// The goroutine that reads the connection uses these fields.
	isCut, owesPong atomic.Bool

	unsent    []byte // see client.awaitsExpiry
	isShut    bool   // nc is closed in both directions
	endsInGap bool   // an expiry between two requests is ending it
}

// readRequest returns the link's next request, or a hangup without a frame. It answers pings itself, so that a library
// keeps its connection while the scheduler holds its requests.
func (l *link) readRequest(in *bufio.Reader) request {
	for {
		frame, err := wire.ReadFrame(in, wire.MaxFrame)
		if err != nil {
			return request{link: l, msg: trace.Msg{Class: trace.Hangup}}
		}
		_, decoded, err := wire.DecodeRequest(frame)
		if err != nil {
			return request{link: l, frame: frame, msg: trace.Msg{Class: trace.Request, Op: trace.Other}}
		}
		if m := zktrace.Request(decoded); m.Class != trace.Ping {
			return request{link: l, frame: frame, msg: m}
		}
		l.owesPong.Store(true)
		if !l.isCut.Load() {
			l.pong()
		}
	}
}

// pong answers the latest ping, unless that has been done.
func (l *link) pong() {
	if l.owesPong.Swap(false) {
		l.nc.Write(wire.AppendFrame(nil, wire.AppendReply(nil, wire.Header{Xid: wire.XidPing}, nil))) // the next read reports any failure
	}
}

// resumePongs ends the silence of a partition.
func (l *link) resumePongs() {
	l.isCut.Store(false)
	if !l.Closed() {
		go l.pong() // the client may not be reading
	}
}

// greet puts the link's session timeout in the first frame, which answers the request for a session.
func (l *link) greet() {
	const timeoutOffset = 8 // after the frame's length and the protocol's version
	if l.isGreeted {
		return
	}
	l.isGreeted = true
	field := l.unsent[timeoutOffset:]
	if isGranted := binary.BigEndian.Uint32(field) != 0; isGranted && l.timeout > 0 {
		binary.BigEndian.PutUint32(field, uint32(l.timeout.Milliseconds()))
	}
}

// close ends the connection. After an expiry between two requests, it keeps reading until the client hangs up, to see
// whether the next request still comes this way.
func (l *link) close() {
	l.isShut = !l.endsInGap
	if tcp, ok := l.nc.(*net.TCPConn); ok && l.endsInGap {
		tcp.CloseWrite()
	} else {
		l.nc.Close()
	}
}
