package conformance

import (
	"bytes"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func (step sendStep) run(s *sequence) error {
	if s.find(0, isConnected) < 0 {
		if err := s.connect(step.Client); err != nil || s.mismatched() {
			return err
		}
	}
	k := s.find(step.Client, isConnected)
	if k < 0 {
		return nil
	}
	return s.send(k, step, step.Requests, func(side *side) []byte {
		return append(encodeFrames(step.Requests, side), barrier...)
	})
}

// connect reconnects a client that has a live session, or else opens a new session.
func (s *sequence) connect(from int) error {
	k := s.find(from, func(c *client) bool { return c.alive })
	if k < 0 {
		return openStep{}.run(s)
	}
	return reconnectStep{k, passwordCorrect, zxidCurrent, nil}.run(s)
}

func (r rawStep) run(s *sequence) error {
	k := s.find(r.Client, isConnected)
	if k < 0 {
		return nil
	}
	return s.send(k, r, nil, func(*side) []byte { return append(bytes.Clone(r.Bytes), barrier...) })
}

// send writes a stream to the connection of client k on both servers and compares what every client receives.
func (s *sequence) send(k int, step testStep, requests []request, stream func(*side) []byte) error {
	c := &s.clients[k]
	s.numSent += max(1, len(requests))
	var got [2]readResult
	for i := range s.sides {
		var err error
		if got[i], err = s.sides[i].send(c.conn, stream(&s.sides[i]), closesAfter(requests)); err != nil {
			return err
		}
	}
	row := s.compare(k, step, got, requests, false)
	if row.closed {
		s.markClosed(c, row.sessionEnded)
	}
	return s.flush(k, row.closed)
}

// encodeFrames encodes requests as frames for one side.
func encodeFrames(requests []request, side *side) []byte {
	var stream []byte
	for _, r := range requests {
		stream = wire.AppendFrame(stream, r.encode(side.zxid, side.rootZxid()))
	}
	return stream
}

var barrierRequest = request{xid: barrierXid, req: &wire.WhoAmIRequest{}}

// closesAfter returns a function that recognizes the replies after which a server closes the connection: those to
// closeSession, an unknown opcode and failed authentication.
func closesAfter(requests []request) finalFrameFunc {
	return func(frame []byte) bool {
		hdr, err := wire.DecodeHeader(frame)
		if err != nil || hdr.Xid == wire.XidEvent {
			return false
		}
		for _, r := range requests {
			if r.xid == hdr.Xid && (hdr.Err == zk.ErrUnimplemented && hdr.Zxid == -1 || hdr.Err == zk.ErrAuthFailed && hdr.Zxid == 0 ||
				hdr.Err == zk.OK && r.req.Op() == zk.OpCloseSession) {
				return true
			}
		}
		return false
	}
}

// markClosed records that the servers have closed a client's connection and, if sessionEnded is set, its session.
func (s *sequence) markClosed(c *client, sessionEnded bool) {
	c.conn = noConn
	if sessionEnded {
		c.alive = false
		for i := range s.sides {
			s.sides[i].untrackSession(c.sessions[i].Session)
		}
	}
}
