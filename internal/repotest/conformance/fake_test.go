package conformance

import (
	"encoding/binary"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/zk"
)

// fakeServer implements server by adding in-memory connections to a core.
type fakeServer struct {
	core         *zkcore.Core
	conns        []*fakeConn
	sessionConns map[int64]*fakeConn // current connection of each session
	baseZxid     int64
}

type fakeConn struct {
	handshakeDone bool
	session       int64
	closed        bool
	out           [][]byte // frames not yet returned by drain
}

func newFake(version zk.Version) *fakeServer {
	f := &fakeServer{core: zkcore.New(zkcore.Options{Version: version, ServerID: 1, Tick: tick}), sessionConns: map[int64]*fakeConn{}}
	setUp, _ := f.core.Connect(0, &wire.ConnectRequest{})
	h, _, _ := f.core.Request(0, setUp.Session, 1, zk.NewCreate(rootPath, nil, zk.Persistent, nil, 0), f)
	f.baseZxid = h.Zxid
	return f
}

func (f *fakeServer) rootZxid() int64 { return f.baseZxid }

func (f *fakeServer) dial(stream []byte, last finalFrameFunc) (int, readResult, error) {
	c := &fakeConn{}
	f.conns = append(f.conns, c)
	id := len(f.conns) - 1
	r, err := f.send(id, stream, last)
	return id, r, err
}

func (f *fakeServer) send(conn int, stream []byte, _ finalFrameFunc) (readResult, error) {
	c := f.conns[conn]
	for len(stream) >= 4 && !c.closed {
		size := int32(binary.BigEndian.Uint32(stream))
		stream = stream[4:]
		if size < 0 || size > wire.MaxFrame {
			f.closeConn(c)
			break
		}
		if int(size) > len(stream) {
			break // incomplete frame
		}
		f.receive(c, stream[:size])
		stream = stream[size:]
	}
	return c.drain(), nil
}

// drain returns what the connection has received since the last call.
func (c *fakeConn) drain() readResult {
	r := readResult{c.out, c.closed}
	c.out = nil
	return r
}

func (f *fakeServer) flush(conns []int) ([]readResult, error) {
	all := make([]readResult, len(conns))
	for i, conn := range conns {
		all[i], _ = f.send(conn, barrier, nil)
	}
	return all, nil
}

func (f *fakeServer) disconnect(conn int) error {
	f.closeConn(f.conns[conn])
	return nil
}

func (f *fakeServer) expire(session int64, conn int) (readResult, error) {
	f.core.End(0, session, f)
	if conn == noConn {
		return readResult{}, nil
	}
	c := f.conns[conn]
	f.closeConn(c)
	return c.drain(), nil
}

func (f *fakeServer) stalled() bool { return false }

func (f *fakeServer) untrackSession(int64) {}

func (f *fakeServer) close() error { return nil }

// closeConn closes a connection and disconnects its session.
func (f *fakeServer) closeConn(c *fakeConn) {
	c.closed = true
	if f.sessionConns[c.session] == c {
		f.core.Disconnect(c.session)
		delete(f.sessionConns, c.session)
	}
}

func (f *fakeServer) receive(c *fakeConn, body []byte) {
	if !c.handshakeDone {
		f.handshake(c, body)
		return
	}
	xid, r, err := zkserver.DecodeRequest(body)
	if err != nil {
		f.closeConn(c)
		return
	}
	hdr, reply, next := f.core.Request(0, c.session, xid, r, f)
	switch next {
	case zkcore.Keep:
		c.out = append(c.out, wire.AppendReply(nil, hdr, reply))
	case zkcore.Close:
		c.out = append(c.out, wire.AppendReply(nil, hdr, reply))
		f.closeConn(c)
	case zkcore.Drop:
		f.closeConn(c)
	case zkcore.Greet:
		greeting := f.core.Greeting(c.session)
		c.out = append(c.out, wire.AppendConnectReply(nil, &greeting))
	}
}

func (f *fakeServer) handshake(c *fakeConn, body []byte) {
	r, err := wire.DecodeConnectRequest(body)
	if err != nil {
		f.closeConn(c)
		return
	}
	c.handshakeDone = true
	reply, result := f.core.Connect(0, r)
	if old := f.sessionConns[r.Session]; result.Kick && old != nil {
		old.closed = true
		delete(f.sessionConns, r.Session)
	}
	if result.Status == zkcore.Refused {
		f.closeConn(c)
		return
	}
	c.out = append(c.out, wire.AppendConnectReply(nil, &reply))
	if reply.Session == 0 {
		f.closeConn(c)
		return
	}
	c.session = reply.Session
	f.sessionConns[c.session] = c
}

// Event implements zkcore.Sink.
func (f *fakeServer) Event(session int64, e zk.Event) {
	if c := f.sessionConns[session]; c != nil {
		c.out = append(c.out, wire.AppendEvent(nil, e))
	}
}

// Expiring implements zkcore.Sink.
func (f *fakeServer) Expiring(int64) {}
