package zkcore

import (
	"time"

	"lockstep/internal/zookeeper/wire"
)

// ConnectStatus is the result of a connect request.
type ConnectStatus uint8

const (
	Opened  ConnectStatus = iota // a new session was created
	Renewed                      // an existing session moved to this connection
	Unknown                      // unknown or closing session, or wrong password: send the zero reply, then close
	Refused                      // the client has seen a later zxid than this server: close without a reply
)

var connectStatusNames = [...]string{"opened", "renewed", "unknown", "refused"}

// String returns the name of the status in lower case.
func (s ConnectStatus) String() string { return connectStatusNames[s] }

// A ConnectResult describes how a connect request was handled.
type ConnectResult struct {
	Status ConnectStatus
	// Kick reports that the requested session has an older connection, which the caller must close. That connection's
	// watches and identities have already been removed. The caller must not call [Core.Disconnect] for it, because that
	// would affect the new connection.
	Kick bool
}

// Connect opens a session or moves an existing one to a new connection (ZooKeeperServer.processConnectRequest).
func (c *Core) Connect(now int64, r *wire.ConnectRequest) (wire.ConnectReply, ConnectResult) {
	reply := wire.ConnectReply{NoReadOnly: r.NoReadOnly}
	if r.LastZxid > c.lastApplied {
		return reply, ConnectResult{Status: Refused}
	}
	timeout := c.Negotiate(r.Timeout)
	if r.Session == 0 {
		c.prepareOpen(&c.txn, now, timeout)
		c.open(&c.txn, now)
		reply.Timeout, reply.Session, reply.Password = timeout, c.txn.Session, c.password(c.txn.Session)
		return reply, ConnectResult{Status: Opened}
	}

	result := ConnectResult{Status: Unknown}
	pos := c.sessions.find(r.Session)
	if pos == none {
		return reply, result
	}
	// As on a real server, the old connection is dropped before the password is checked, so even a request with the
	// wrong password disconnects it.
	result.Kick = c.sessions.all[pos].connected
	c.disconnect(pos)
	s := &c.sessions.all[pos]
	if s.closing || r.Password != c.password(r.Session) {
		return reply, result
	}
	s.connected = true
	s.ids = localIdentity
	s.timeout = timeout
	c.touch(now, pos)
	reply.Timeout, reply.Session, reply.Password = timeout, r.Session, r.Password
	result.Status = Renewed
	return reply, result
}

// Negotiate clamps a requested session timeout, in milliseconds, to [Options.TimeoutRange].
func (c *Core) Negotiate(timeout int32) int32 {
	const ms = time.Millisecond
	return int32(c.options.TimeoutRange.Negotiate(time.Duration(timeout)*ms, time.Duration(c.options.Tick)*ms) / ms)
}

// open applies a createSession transaction, marks the session as connected and schedules its expiry.
func (c *Core) open(t *Txn, now int64) {
	c.Apply(t, nil, false)
	pos := c.sessions.find(t.Session)
	s := &c.sessions.all[pos]
	s.connected = true
	s.ids = localIdentity
	c.sessions.schedule(pos, c.sessions.deadline(now, s.timeout))
	if c.observer != nil {
		c.observer.SessionOpened(s.id, s.timeout, s.deadline)
	}
}

// Disconnect records that a session has lost its connection, and removes its watches and identities. The session
// remains open until it expires.
func (c *Core) Disconnect(session int64) {
	if pos := c.sessions.find(session); pos != none {
		c.disconnect(pos)
	}
}

func (c *Core) disconnect(pos int32) {
	c.deleteSessionWatches(pos)
	s := &c.sessions.all[pos]
	s.connected = false
	s.ids = nil
}
