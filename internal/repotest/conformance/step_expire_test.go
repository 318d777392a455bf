package conformance

import "time"

func (e expireStep) run(s *sequence) error {
	k := s.find(e.Client, func(c *client) bool { return c.alive })
	if k < 0 {
		return nil
	}
	start := time.Now()
	err := s.dial(k, e, e.Requests, func(i int) []byte {
		return s.clients[k].connectFrame(i, shortTimeout, passwordCorrect, zxidCurrent, s.sides[i].zxid)
	})
	if s.mismatched() && time.Since(start) >= 2*tick*time.Millisecond {
		return errStalled // the session expired during the handshake
	}
	c := &s.clients[k]
	if err != nil || s.mismatched() || c.conn == noConn {
		return err
	}
	if e.Disconnect {
		for i := range s.sides {
			if err := s.sides[i].disconnect(c.conn); err != nil {
				return err
			}
		}
		c.conn = noConn
	}
	var got [2]readResult
	for i := range s.sides {
		if got[i], err = s.sides[i].expire(c.sessions[i].Session, c.conn); err != nil {
			return err
		}
	}
	// The session's last events race with the closing of its connection, so a real server may not deliver all of them.
	if n := len(got[0].frames); n < len(got[1].frames) {
		got[1].frames = got[1].frames[:n]
	}
	c.alive, c.conn = false, noConn
	s.compare(k, note("expired"), got, nil, false)
	return s.flush(k, true)
}
