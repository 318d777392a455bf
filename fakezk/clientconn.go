package fakezk

import (
	"time"

	"lockstep/sim"
	"lockstep/zk"
)

// How a client library finds a server, notices that it has lost one, and looks for the next.

// The times of go-zookeeper.
const (
	connectTimeout = time.Second // for a connection to be made
	retryPause     = time.Second // once every server has been tried
)

// Reconnect is how long a client may take to find a server that can be reached again.
const Reconnect = connectTimeout + retryPause

// Kinds of timers.
const (
	timerPing    int32 = iota // Arg: the connection
	timerSilence              // Arg: the connection
	timerConnect              // Arg: the connection that is being made
	timerRetry
)

func (c *client) dial(p *sim.Proc) {
	c.conn++
	c.dialing = true
	p.Send(c.server, &openMsg{c.conn, zk.ConnectRequest{
		LastZxid: c.lastZxid, Timeout: int32(c.timeout.Milliseconds()), Session: c.session, Password: c.password,
	}})
	p.After(connectTimeout, sim.Timer{Kind: timerConnect, Arg: int64(c.conn)}, true)
}

// redial tries the next server at once, and pauses when all have been tried.
func (c *client) redial(p *sim.Proc) {
	c.dialing = false
	c.at = (c.at + 1) % len(c.servers)
	c.server = c.servers[c.at]
	if c.conn%len(c.servers) == 0 {
		p.After(retryPause, sim.Timer{Kind: timerRetry, Arg: int64(c.conn)}, true)
	} else {
		c.dial(p)
	}
}

func (c *client) opened(p *sim.Proc, m *openedMsg) {
	c.dialing = false
	if m.reply.Session == 0 {
		c.end(p, zk.StateExpired, zk.ErrSessionExpired)
		return
	}
	c.reconnected = c.session != 0
	c.session, c.password = m.reply.Session, m.reply.Password
	c.timeout = time.Duration(m.reply.Timeout) * time.Millisecond
	c.heard = p.Now()
	c.become(p, zk.StateConnected)
	p.Unfire(c.disconnected)
	p.After(c.timeout/3, sim.Timer{Kind: timerPing, Arg: int64(c.conn)}, true)
	p.After(c.timeout*2/3, sim.Timer{Kind: timerSilence, Arg: int64(c.conn)}, true)
	for _, auth := range c.auth {
		c.transmit(p, own(zk.XidAuth, auth))
	}
	if again := c.setWatches(); again != nil {
		c.primed = false
		c.transmit(p, own(zk.XidSetWatches, again))
		return
	}
	c.prime(p)
}

// prime lets requests flow: the server knows of every watch again.
func (c *client) prime(p *sim.Proc) {
	c.primed = true
	queued := c.queued
	c.queued = nil
	for _, q := range queued {
		fresh := *q.msg // clones of the world may share it
		q.msg = &fresh
		c.transmit(p, q)
	}
}

func (c *client) Fire(p *sim.Proc, t sim.Timer) {
	if c.over() {
		return
	}
	current := t.Arg == int64(c.conn)
	switch t.Kind {
	case timerPing:
		if current && c.state == zk.StateConnected {
			p.Send(c.server, ping)
			p.After(c.timeout/3, t, true)
		}
	case timerSilence:
		if !current || c.state != zk.StateConnected {
			return
		}
		if left := c.timeout*2/3 - p.Now().Sub(c.heard); left > 0 {
			p.After(left, t, true)
			return
		}
		c.hangup(p)
		c.disconnect(p)
	case timerConnect:
		if current && c.dialing {
			c.hangup(p)
			c.redial(p)
		}
	case timerRetry:
		if current && !c.dialing && c.state != zk.StateConnected {
			c.dial(p)
		}
	}
}

// hangup closes the connection.
func (c *client) hangup(p *sim.Proc) { p.Hangup(c.server, c.conn) }

// disconnect gives up the connection. What was asked and not answered may or may not have
// been done.
func (c *client) disconnect(p *sim.Proc) {
	c.become(p, zk.StateDisconnected)
	c.primed = false
	c.fail(p, &c.sent, zk.ErrConnectionLoss)
	if c.disconnected != 0 {
		p.FireSource(c.disconnected, nil)
	}
	c.redial(p)
}
