// Package zkclient is a minimal synchronous ZooKeeper client that does not reconnect or retry.
package zkclient

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"sync"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

const (
	// ioTimeout limits dialing, the session handshake and each request. The limit is needed because a server that has
	// just started may accept a connection and never respond.
	ioTimeout = 3 * time.Second
	// maxPingInterval keeps a session with a long timeout from being silent. A member of an ensemble, as in ZooKeeper 3.8.0,
	// can overlook a committed write until its next request arrives (ZOOKEEPER-4537), and a ping is such a request.
	maxPingInterval = time.Second
	// MaxReply is the maximum size in bytes of a frame from the server. Servers do not limit their replies, and a list
	// of children may be larger than any request.
	MaxReply = 32 << 20
)

// ErrUnknownSession is returned if the session to be resumed no longer exists.
var ErrUnknownSession = errors.New("the server does not recognize the session")

// A timeoutError reports that the server did not respond within that time.
type timeoutError time.Duration

func (e timeoutError) Error() string { return fmt.Sprintf("no response within %v", time.Duration(e)) }

// A Session is a ZooKeeper session on a single connection.
type Session struct {
	ID      int64
	Granted time.Duration // negotiated session timeout
	Ended   chan struct{} // closed when the connection ends

	nc         net.Conn
	dialedAddr string
	password   [16]byte
	timeout    time.Duration  // of each request
	onEvent    func(zk.Event) // called for each watch event, on the reader goroutine

	requestMu sync.Mutex // allows one outstanding request at a time
	xid       int32
	writeMu   sync.Mutex
	replies   chan []byte
	pingWG    sync.WaitGroup
}

// Open is like [Dialer.Dial] but uses an existing connection, which it closes if the handshake fails.
func (d *Dialer) Open(ctx context.Context, nc net.Conn, req wire.ConnectRequest, onEvent func(zk.Event)) (*Session, error) {
	stop := context.AfterFunc(ctx, func() { nc.SetDeadline(time.Unix(1, 0)) })
	defer stop()
	nc.SetDeadline(time.Now().Add(d.timeout()))
	reply, err := d.requestSession(nc, &req)
	if err != nil {
		nc.Close()
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		return nil, d.explainHandshake(nc, err)
	}
	if !stop() {
		nc.Close()
		return nil, ctx.Err()
	}
	nc.SetDeadline(time.Time{})
	timeout := time.Duration(reply.Timeout) * time.Millisecond
	s := &Session{ID: reply.Session, password: reply.Password, nc: nc, timeout: d.timeout(), Granted: timeout, onEvent: onEvent,
		replies: make(chan []byte, 1), Ended: make(chan struct{})}
	go s.readLoop()
	s.pingWG.Go(func() { s.pingLoop(min(timeout/3, maxPingInterval)) })
	return s, nil
}

func (d *Dialer) requestSession(nc net.Conn, req *wire.ConnectRequest) (*wire.ConnectReply, error) {
	if _, err := nc.Write(wire.AppendFrame(nil, wire.AppendConnectRequest(nil, req))); err != nil {
		return nil, err
	}
	body, err := d.Handshake(nc, nc)
	if err != nil {
		return nil, err
	}
	reply, err := wire.DecodeConnectReply(body)
	if err != nil {
		return nil, err
	}
	if reply.Session == 0 {
		return nil, ErrUnknownSession
	}
	return reply, nil
}

func (s *Session) readLoop() {
	defer close(s.replies) // Do still receives a reply that arrived before the connection ended
	defer close(s.Ended)
	defer s.nc.Close()
	in := bufio.NewReader(s.nc)
	for {
		s.nc.SetReadDeadline(time.Now().Add(s.Granted * 2 / 3)) // detects a paused server, which does not answer pings
		body, err := wire.ReadFrame(in, MaxReply)
		if err != nil {
			return
		}
		hdr, err := wire.DecodeHeader(body)
		switch {
		case err != nil:
			return
		case hdr.Xid == wire.XidEvent:
			if e, err := wire.DecodeEvent(body); err == nil && s.onEvent != nil {
				s.onEvent(e)
			}
		case hdr.Xid != wire.XidPing:
			select {
			case s.replies <- body:
			default:
				return // unsolicited reply
			}
		}
	}
}

func (s *Session) pingLoop(interval time.Duration) {
	tick := time.NewTicker(interval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			if s.write(wire.XidPing, &wire.PingRequest{}) != nil {
				s.nc.Close()
			}
		case <-s.Ended:
			return
		}
	}
}

func (s *Session) write(xid int32, req zk.Request) error {
	s.writeMu.Lock()
	defer s.writeMu.Unlock()
	s.nc.SetWriteDeadline(time.Now().Add(s.timeout))
	_, err := s.nc.Write(wire.AppendFrame(nil, wire.AppendRequest(nil, xid, req)))
	return err
}

// Do sends a request and waits for its reply. An error from the server is returned as a [zk.Error]. After any other
// error, the connection is closed.
func (s *Session) Do(req zk.Request) (wire.Header, zk.Reply, error) {
	s.requestMu.Lock()
	defer s.requestMu.Unlock()
	s.xid++
	xid := s.xid
	if req.Op() == zk.OpAuth {
		xid = wire.XidAuth
	}
	if err := s.write(xid, req); err != nil {
		s.nc.Close()
		return wire.Header{}, nil, err
	}
	select {
	case body, open := <-s.replies:
		if !open {
			return wire.Header{}, nil, errors.New("the server closed the connection")
		}
		hdr, reply, err := wire.DecodeReply(body, req.Op())
		if err == nil && hdr.Xid != xid {
			err = fmt.Errorf("the reply has xid %d, expected %d", hdr.Xid, xid)
		}
		if err != nil {
			s.nc.Close()
			return hdr, nil, err
		}
		if hdr.Err != zk.OK {
			return hdr, nil, hdr.Err
		}
		return hdr, reply, nil
	case <-time.After(s.timeout):
		s.nc.Close()
		return wire.Header{}, nil, timeoutError(s.timeout)
	}
}

// Close asks the server to close the session, and then closes the connection. It returns the zxid of the closing
// transaction.
func (s *Session) Close() (int64, error) {
	hdr, _, err := s.Do(&wire.CloseRequest{})
	s.Disconnect()
	return hdr.Zxid, err
}

// Disconnect closes the connection but leaves the session open.
func (s *Session) Disconnect() {
	s.nc.Close()
	s.pingWG.Wait()
	<-s.Ended
}

// Addr returns the server's address.
func (s *Session) Addr() string { return s.nc.RemoteAddr().String() }

// DialedAddr returns the address that was passed to Dial, or "" for a session from Open. Unlike Addr, it keeps the host
// name, which TLS verifies.
func (s *Session) DialedAddr() string { return s.dialedAddr }

// ResumeRequest returns the request that moves a session to a new connection.
func ResumeRequest(s *Session) wire.ConnectRequest {
	return wire.ConnectRequest{Session: s.ID, Password: s.password}
}
