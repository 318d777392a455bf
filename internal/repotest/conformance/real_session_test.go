package conformance

import (
	"errors"
	"fmt"
	"time"

	"lockstep/internal/zookeeper/wire"
)

// A realSession holds what is needed to keep a session alive while it is disconnected.
type realSession struct {
	id          int64
	password    [16]byte
	timeout     time.Duration
	lastContact time.Time // lower bound on the server's last contact with the session
	conn        *realConn // nil while disconnected
}

// trackSession records the session, if any, that the server granted on c.
func (s *realServer) trackSession(c *realConn, sentAt time.Time, got readResult) {
	if len(got.frames) == 0 {
		return
	}
	reply, err := wire.DecodeConnectReply(got.frames[0])
	if err != nil || reply.Session == 0 {
		return
	}
	session := s.sessions[reply.Session]
	if session == nil {
		session = &realSession{id: reply.Session, password: reply.Password}
		s.sessions[reply.Session] = session
	}
	session.timeout = time.Duration(reply.Timeout) * time.Millisecond
	session.lastContact = sentAt
	c.session = session
	if !got.closed {
		session.conn = c
	}
}

// keepAlive refreshes disconnected sessions and the observer's session. This has no observable effect on the sequence.
func (s *realServer) keepAlive() error {
	const interval = 20 * tick / 4 * time.Millisecond
	for _, session := range s.sessions {
		if session.conn == nil && session.timeout > interval && time.Since(session.lastContact) > interval {
			if err := s.sendOnNewConn(session, nil); err != nil {
				return err
			}
		}
	}
	if s.observer.session.lastContact.Add(interval).Before(time.Now()) {
		_, err := s.zxid()
		return err
	}
	return nil
}

// sendOnNewConn connects as a session, sends frames and disconnects.
func (s *realServer) sendOnNewConn(session *realSession, frames []byte) error {
	connectFrame := wire.AppendFrame(nil, wire.AppendConnectRequest(nil, &wire.ConnectRequest{
		Session: session.id, Password: session.password, Timeout: int32(session.timeout.Milliseconds())}))
	conn, _, err := s.dial(append(append(connectFrame, frames...), barrier...), neverFinal)
	if err != nil {
		return err
	}
	c := s.conns[conn]
	s.conns = s.conns[:conn]
	return s.closeAndDrain(c)
}

func (s *realServer) stalled() bool {
	for _, session := range s.sessions {
		if time.Since(session.lastContact) >= session.timeout {
			return true
		}
	}
	return false
}

func (s *realServer) untrackSession(session int64) { delete(s.sessions, session) }

func (s *realServer) zxid() (int64, error) {
	r, err := s.collect(s.observer, barrier, neverFinal, time.Now())
	if err != nil {
		return 0, err
	}
	if r.closed {
		return 0, errors.New("conformance: the real server has closed the observing connection")
	}
	hdr, err := wire.DecodeHeader(r.frames[len(r.frames)-1])
	return hdr.Zxid, err
}

// expire waits for the transaction that expires the session.
func (s *realServer) expire(session int64, conn int) (readResult, error) {
	defer delete(s.sessions, session)
	before := s.lastZxid // do not query the zxid: the session may have expired already
	for deadline := time.Now().Add(replyTimeout); ; {
		now, err := s.zxid()
		if err != nil {
			return readResult{}, err
		}
		if now > before {
			break
		}
		if time.Now().After(deadline) {
			return readResult{}, fmt.Errorf("conformance: a session did not expire within %v", replyTimeout)
		}
		time.Sleep(2 * time.Millisecond)
	}
	if conn == noConn {
		return readResult{}, nil
	}
	c := s.conns[conn]
	c.SetDeadline(time.Now().Add(replyTimeout))
	var r readResult
	for {
		frame, err := s.readFrame(c)
		if err != nil {
			return r, err
		}
		if frame == nil {
			r.closed = true
			return r, nil
		}
		r.frames = append(r.frames, frame)
	}
}

// close closes all sessions, so that none expires during the next sequence.
func (s *realServer) close() error {
	closeFrame := wire.AppendFrame(nil, wire.AppendRequest(nil, 1, &wire.CloseRequest{}))
	var firstErr error
	for _, session := range s.sessions {
		var err error
		if session.conn != nil {
			conn := session.conn
			_, err = s.collect(conn, append(closeFrame[:len(closeFrame):len(closeFrame)], barrier...), neverFinal, time.Now())
			conn.Close()
		} else {
			err = s.sendOnNewConn(session, closeFrame)
		}
		if firstErr == nil {
			firstErr = err
		}
	}
	for _, c := range s.conns {
		c.Close()
	}
	return firstErr
}
