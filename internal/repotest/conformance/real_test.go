package conformance

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"net"
	"syscall"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A target is a running server that executes sequences one at a time. It must have no other clients, use a tick of 100
// ms and never sweep.
type target struct {
	addr      string
	version   zk.Version
	sequences int
}

// newTarget returns a target for the server at addr, which must not have been used by another target.
func newTarget(addr string, version zk.Version) *target {
	return &target{addr: addr, version: version}
}

const (
	// replyTimeout limits every wait for the server.
	replyTimeout = 10 * time.Second
	// maxReplySize limits the size of a frame from the server.
	maxReplySize = 4 << 20
)

// realServer implements server for one sequence on a target.
type realServer struct {
	addr     string
	rootName []byte // name of rootPath on this server
	baseZxid int64
	conns    []*realConn
	sessions map[int64]*realSession // live sessions by id
	observer *realConn              // connection used to poll the zxid
	lastZxid int64                  // highest zxid seen
}

type realConn struct {
	net.Conn
	in      *bufio.Reader
	session *realSession // nil until a session is established
	closed  bool
}

// newServer creates a new root znode and returns the server for one sequence.
func (tg *target) newServer() (*realServer, error) {
	tg.sequences++
	s := &realServer{addr: tg.addr, rootName: nthRootName(tg.sequences), sessions: map[int64]*realSession{}}
	connectFrame := wire.AppendFrame(nil, wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: longTimeout}))
	id, _, err := s.dial(append(connectFrame, barrier...), neverFinal)
	if err != nil {
		return nil, err
	}
	s.observer = s.conns[id]
	s.conns = nil
	got, err := s.exchange(s.observer, wire.AppendRequest(nil, 1, zk.NewCreate(rootPath, nil, zk.Persistent, nil, 0)))
	if err != nil {
		return nil, err
	}
	if len(got.frames) == 0 {
		return nil, errors.New("conformance: no reply to the first create")
	}
	hdr, err := wire.DecodeHeader(got.frames[0])
	if err != nil || hdr.Err != zk.OK {
		return nil, fmt.Errorf("conformance: creating %s: %v %v", s.rootName, hdr.Err, err)
	}
	s.baseZxid = hdr.Zxid
	return s, nil
}

func (s *realServer) rootZxid() int64 { return s.baseZxid }

func (s *realServer) dial(stream []byte, isFinal finalFrameFunc) (int, readResult, error) {
	nc, err := net.DialTimeout("tcp", s.addr, replyTimeout)
	if err != nil {
		return noConn, readResult{}, fmt.Errorf("conformance: cannot connect to the real server: %w", err)
	}
	c := &realConn{Conn: nc, in: bufio.NewReader(nc)}
	s.conns = append(s.conns, c)
	sentAt := time.Now()
	got, err := s.collect(c, stream, isFinal, sentAt)
	if err != nil {
		return noConn, readResult{}, err
	}
	s.trackSession(c, sentAt, got)
	return len(s.conns) - 1, got, nil
}

func (s *realServer) write(c *realConn, stream []byte) error {
	if c.closed {
		return nil
	}
	c.SetDeadline(time.Now().Add(replyTimeout))
	if _, err := c.Write(rename(stream, []byte(rootPath), s.rootName)); err != nil && !isConnClosed(err) {
		return fmt.Errorf("conformance: writing to the real server: %w", err)
	}
	return nil
}

// collect sends a stream and reads frames until the barrier's reply or the end of the connection.
func (s *realServer) collect(c *realConn, stream []byte, isFinal finalFrameFunc, sentAt time.Time) (readResult, error) {
	if err := s.write(c, stream); err != nil {
		return readResult{}, err
	}
	var got readResult
	for {
		frame, err := s.readFrame(c)
		if err != nil {
			return got, err
		}
		if frame == nil {
			got.closed = true
			return got, nil
		}
		got.frames = append(got.frames, frame)
		if isFinal(frame) {
			got.closed = true
			return got, s.closeAndDrain(c)
		}
		if hdr, ok := barrierReply(frame); ok {
			s.lastZxid = max(s.lastZxid, hdr.Zxid)
			if c.session != nil {
				c.session.lastContact = sentAt
			}
			return got, nil
		}
	}
}

// readFrame returns the next frame, or nil at the end of the connection.
func (s *realServer) readFrame(c *realConn) ([]byte, error) {
	if c.closed {
		return nil, nil
	}
	frame, err := wire.ReadFrame(c.in, maxReplySize)
	if err == nil {
		return rename(frame, s.rootName, []byte(rootPath)), nil
	}
	if !isConnClosed(err) {
		return nil, fmt.Errorf("conformance: reading from the real server: %w", err)
	}
	s.markClosed(c)
	return nil, nil
}

func isConnClosed(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.ECONNRESET) || errors.Is(err, syscall.EPIPE)
}

// markClosed closes c and detaches it from its session.
func (s *realServer) markClosed(c *realConn) {
	c.closed = true
	c.Close()
	if c.session != nil && c.session.conn == c {
		c.session.conn = nil
	}
}

func (s *realServer) exchange(c *realConn, body []byte) (readResult, error) {
	return s.collect(c, append(wire.AppendFrame(nil, body), barrier...), neverFinal, time.Now())
}

func neverFinal([]byte) bool { return false }

func (s *realServer) send(conn int, stream []byte, isFinal finalFrameFunc) (readResult, error) {
	if err := s.keepAlive(); err != nil {
		return readResult{}, err
	}
	return s.collect(s.conns[conn], stream, isFinal, time.Now())
}

func (s *realServer) flush(conns []int) ([]readResult, error) {
	sentAt := time.Now()
	for _, conn := range conns { // send all barriers first, to wait for only one round trip
		if err := s.write(s.conns[conn], barrier); err != nil {
			return nil, err
		}
	}
	all := make([]readResult, len(conns))
	for i, conn := range conns {
		got, err := s.collect(s.conns[conn], nil, neverFinal, sentAt)
		if err != nil {
			return nil, err
		}
		all[i] = got
	}
	return all, nil
}

// disconnect half-closes the connection. The server then removes the connection's watches before it closes its own
// side.
func (s *realServer) disconnect(conn int) error { return s.closeAndDrain(s.conns[conn]) }

func (s *realServer) closeAndDrain(c *realConn) error {
	c.SetDeadline(time.Now().Add(replyTimeout))
	if half, ok := c.Conn.(*net.TCPConn); ok && !c.closed {
		half.CloseWrite() // an error means that the connection is already closed
	}
	for {
		if frame, err := s.readFrame(c); frame == nil || err != nil {
			return err
		}
	}
}
