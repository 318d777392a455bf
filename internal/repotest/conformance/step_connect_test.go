package conformance

import (
	"lockstep/internal/zookeeper/wire"
)

func (o openStep) run(s *sequence) error {
	k := s.find(0, func(c *client) bool { return !c.alive })
	if k < 0 {
		return nil
	}
	return s.dial(k, o, o.Requests, func(int) []byte { return new(client).connectFrame(0, longTimeout, passwordZeros, zxidNone, 0) })
}

func (r reconnectStep) run(s *sequence) error {
	k := s.find(r.Client, func(c *client) bool { return c.hadSession })
	if k < 0 {
		return nil
	}
	return s.dial(k, r, r.Requests, func(i int) []byte {
		return s.clients[k].connectFrame(i, longTimeout, r.Password, r.LastZxid, s.sides[i].zxid)
	})
}

func (r rawConnectStep) run(s *sequence) error {
	var got [2]readResult
	for i := range s.sides {
		var err error
		if _, got[i], err = s.sides[i].dial(append(wire.AppendFrame(nil, r.Body), barrier...), closesAfter(nil)); err != nil {
			return err
		}
	}
	s.numSent++
	s.compare(noClient, r, got, nil, true)
	return s.flush(noClient, true)
}

func (c disconnectStep) run(s *sequence) error {
	k := s.find(c.Client, isConnected)
	if k < 0 {
		return nil
	}
	s.numSent++
	for i := range s.sides {
		if err := s.sides[i].disconnect(s.clients[k].conn); err != nil {
			return err
		}
	}
	s.clients[k].conn = noConn
	s.history = append(s.history, row{client: k, step: c})
	return s.flush(k, true)
}

const (
	longTimeout  = 20 * tick
	shortTimeout = 1 // the server raises it to two ticks
)

// dial connects client k to both servers and compares the responses. The function connectFrame returns the first frame
// for side i.
func (s *sequence) dial(k int, step testStep, requests []request, connectFrame func(i int) []byte) error {
	c := &s.clients[k]
	s.numSent += 1 + len(requests)
	var got [2]readResult
	var conn int
	for i := range s.sides {
		side := &s.sides[i]
		stream := append(append(connectFrame(i), encodeFrames(requests, side)...), barrier...)
		var err error
		if conn, got[i], err = side.dial(stream, closesAfter(requests)); err != nil {
			return err
		}
	}
	old := c.conn
	row := s.compare(k, step, got, requests, true)
	if row.mismatch {
		return nil
	}
	if row.connectReplies[0].Session != 0 {
		c.sessions, c.hadSession, c.alive, c.conn = row.connectReplies, true, true, conn
		if row.closed {
			s.markClosed(c, row.sessionEnded)
		}
	}
	if old != noConn {
		return s.checkOldConn(k, old)
	}
	return s.flush(k, true)
}

// checkOldConn compares the state of a client's previous connection after it has reconnected.
func (s *sequence) checkOldConn(k, old int) error {
	c := &s.clients[k]
	var got [2]readResult
	for i := range s.sides {
		all, err := s.sides[i].flush([]int{old})
		if err != nil {
			return err
		}
		got[i] = all[0]
	}
	row := s.compare(k, note("previous connection"), got, nil, false)
	if row.closed && c.conn == old {
		c.conn = noConn
	}
	return s.flush(k, true)
}

// connectFrame returns the client's connect request for side i.
func (c *client) connectFrame(i int, timeout int32, p passwordKind, z lastZxidKind, zxid int64) []byte {
	r := &wire.ConnectRequest{Timeout: timeout, Session: c.sessions[i].Session, Password: c.sessions[i].Password}
	switch z {
	case zxidCurrent:
		r.LastZxid = zxid
	case zxidFuture:
		r.LastZxid = zxid + 1000
	}
	switch p {
	case passwordWrong:
		r.Password[3] ^= 0x55
	case passwordZeros:
		r.Password = [16]byte{}
	}
	body := wire.AppendConnectRequest(nil, r)
	const at = 4 + 8 + 4 + 8 // offset of the password
	switch p {
	case passwordShort:
		body = append(append(append(body[:at:at], bigEndian(3)...), "abc"...), 0)
	case passwordNull:
		body = append(append(body[:at:at], bigEndian(-1)...), 0)
	}
	return wire.AppendFrame(nil, body)
}
