package fakeredis

import (
	"slices"
	"strings"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/rdcore"
	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/trace"
)

// Options configures a Server.
type Options struct {
	Disk Disk
	// Lag is how long the server holds its writes before sending them to the replicas. Writes that are still held when
	// the server crashes are never sent.
	Lag time.Duration
	// Drift is the percentage by which the server's clock runs fast. A negative value, down to -99, makes it run slow.
	Drift int
	// Master is the server to replicate initially, or NoNode to start as a master.
	Master trace.Node
}

// A Server is a simulated Redis server. It implements [sim.Node].
type Server struct {
	opts          Options
	core          *rdcore.Core
	conns         []*clientConn // client connections, oldest first
	place         sim.Handle
	started       bool
	expiryPending bool               // the expiry timer is pending
	keyInfo       map[string]keyInfo // by key name
	// currentKey is the first key of the command being executed. keyWritten reports whether the command has modified
	// that key.
	currentKey   string
	keyWritten   bool
	valueChanged bool // the value of currentKey changed, not only its TTL
	replication
	disk snapshot // state that survives a crash
}

// A clientConn is a client's connection to a server.
type clientConn struct {
	client         trace.Node
	conn           int
	writeOffset    int64        // replication offset of the client's last write
	wait           *pendingWait // nil unless the client is blocked in WAIT
	queuedCommands []*command   // commands received while blocked in WAIT
	pop            *blockedPop
}

// Server timer kinds.
const (
	timerExpiry int32 = iota // active expiry, ten times a second on a master that has keys with a TTL
	timerDisk                // save to disk, once a second under EverySecond
	timerSync                // retry the sync with the master
	timerWait                // WAIT timeout; Arg is the id of the pendingWait
	timerLag                 // send a delayed message to the replicas
	timerPop                 // blocking pop timeout; Arg is the id of the blockedPop
)

const expiryInterval = 100 * time.Millisecond

// NewServer returns an empty server.
func NewServer(o Options) *Server {
	s := &Server{opts: o, core: rdcore.New(), keyInfo: map[string]keyInfo{}}
	s.master = o.Master
	return s
}

// Start starts the server. After a crash, it restores the keys from disk.
func (s *Server) Start(p sim.Handle) {
	s.attach(p)
	if s.started {
		for len(s.conns) > 0 {
			s.removeClient(s.conns[0].client)
		}
		s.restore(s.disk)
		s.core.FlushScripts()
		s.expiryPending = false
		s.reset()
	}
	s.started = true
	s.assumeRole(p)
	if s.opts.Disk == EverySecond {
		p.After(time.Second, sim.Timer{Kind: timerDisk}, true)
	}
	s.scheduleExpiry(p)
}

func (s *Server) attach(p sim.Handle) {
	s.place = p
	s.core.SetObserver(traceObserver{s})
}

// now returns the server's wall clock in Unix milliseconds.
func (s *Server) now(p sim.Handle) int64 {
	elapsed := p.Clock()
	return simenv.Epoch.UnixMilli() + (elapsed + elapsed/100*trace.Time(s.opts.Drift)).Milliseconds()
}

// simTimeOf converts a time on the server's wall clock to simulation time, assuming that the clock does not jump.
func (s *Server) simTimeOf(p sim.Handle, unixMilli int64) trace.Time {
	clock := trace.Time(unixMilli-simenv.Epoch.UnixMilli()) * 1e6
	return clock/trace.Time(100+s.opts.Drift)*100 - (p.Clock() - p.Now())
}

// connFor returns the given connection of a client, creating it if necessary. A new connection replaces the client's
// previous one.
func (s *Server) connFor(client trace.Node, conn int) *clientConn {
	for _, cc := range s.conns {
		if cc.client == client && cc.conn == conn {
			return cc
		}
	}
	s.removeClient(client)
	cc := &clientConn{client: client, conn: conn}
	s.conns = append(s.conns, cc)
	return cc
}

// removeClient removes a client's connection, along with its subscriptions, watches and blocking pop.
func (s *Server) removeClient(client trace.Node) {
	s.core.Leave(int64(client))
	s.conns = slices.DeleteFunc(s.conns, func(cc *clientConn) bool { return cc.client == client })
}

// Connections returns the connections to clients and to other servers.
func (s *Server) Connections() []sim.Connection {
	var all []sim.Connection
	for _, cc := range s.conns {
		all = append(all, sim.Connection{Peer: cc.client, Conn: cc.conn})
	}
	return append(all, s.peerConns()...)
}

// Recv implements [sim.Node].
func (s *Server) Recv(p sim.Handle, from trace.Node, m sim.Message) {
	s.attach(p)
	switch m := m.(type) {
	case *sim.Request:
		if c, ok := m.Message.(*command); ok {
			s.handleCommand(p, s.connFor(from, m.Conn), c)
		}
	case *peerMessage:
		s.handlePeerMessage(p, from, m)
	case sim.Hangup:
		s.handlePeerLoss(p, from)
		if slices.ContainsFunc(s.conns, func(cc *clientConn) bool { return cc.client == from && cc.conn == m.Conn }) {
			s.removeClient(from)
		}
	}
	s.scheduleExpiry(p)
}

// handleCommand executes a client's command, or queues it if the client is blocked in WAIT.
func (s *Server) handleCommand(p sim.Handle, cc *clientConn, c *command) {
	if cc.wait != nil {
		cc.queuedCommands = append(cc.queuedCommands, c)
		return
	}
	switch strings.ToUpper(c.args[0]) {
	case "WAIT":
		s.wait(p, cc, c)
	case "SUBSCRIBE", "UNSUBSCRIBE":
		s.sendReply(p, cc, c, s.changeSubscription(cc, c))
	default:
		s.currentKey, s.keyWritten, s.valueChanged = c.key(), false, false
		out := s.core.Serve(s.now(p), int64(cc.client), c.args...)
		if len(out.Effects) > 0 {
			s.replicate(p, out.Effects)
			cc.writeOffset = s.offset
		}
		s.sendPushes(p, out.Pushes)
		if out.Blocked {
			s.block(p, cc, c)
		} else {
			s.sendReply(p, cc, c, out.Reply)
		}
		s.sendWakeups(p, out.Wakeups)
	}
}

// changeSubscription implements "SUBSCRIBE channel" and "UNSUBSCRIBE channel".
func (s *Server) changeSubscription(cc *clientConn, c *command) redis.Reply {
	switch name := strings.ToLower(c.args[0]); {
	case len(c.args) != 2:
		return redis.Fail(redis.Error("ERR the simulator's '" + name + "' command takes exactly one channel"))
	case name == "subscribe":
		s.core.Subscribe(int64(cc.client), c.args[1])
		return redis.Number(1)
	}
	s.core.Unsubscribe(int64(cc.client), c.args[1])
	return redis.Number(0)
}

func (s *Server) sendReply(p sim.Handle, cc *clientConn, c *command, r redis.Reply) {
	onlyRenewed := c.purpose == trace.Take && !s.valueChanged && r.Kind == redis.Integer && r.Int == 0
	p.Send(cc.client, &sim.Response{Conn: cc.conn, Message: &commandReply{cmd: c, reply: r, keyWritten: s.keyWritten && !onlyRenewed, ttl: s.core.RemainingTTL(s.now(p), c.key())}})
}

// sendPushes delivers published messages to this server's subscribers.
func (s *Server) sendPushes(p sim.Handle, pushes []rdcore.Push) {
	for _, push := range pushes {
		for _, cc := range s.conns {
			if int64(cc.client) == push.To {
				p.Send(cc.client, &sim.Push{Conn: cc.conn, Topic: push.Channel, Message: &pubsubMessage{push.Channel, push.Text}})
			}
		}
	}
}

// Fire implements [sim.Node].
func (s *Server) Fire(p sim.Handle, t sim.Timer) {
	s.attach(p)
	switch t.Kind {
	case timerExpiry:
		s.expiryPending = false
		if out := s.core.Expire(s.now(p)); len(out.Effects) > 0 {
			s.replicate(p, out.Effects)
		}
	case timerDisk:
		s.save()
		p.After(time.Second, t, true)
	case timerSync:
		s.retryPending = false
		s.requestSync(p)
	case timerWait:
		s.handleWaitTimeout(p, t.Arg)
	case timerPop:
		s.handlePopTimeout(p, t)
	case timerLag:
		s.flushOldest(p)
	}
	s.scheduleExpiry(p)
}

// ClockMoved is called by the simulator. It recomputes the keys' expiry times in the trace after a clock jump. Each
// key stays linked to the event that set its TTL.
func (s *Server) ClockMoved(p sim.Handle) {
	if !p.Trace().Kept() {
		return
	}
	s.attach(p)
	s.core.Show()
}

// scheduleExpiry starts the active expiry timer if the server is a master, some key has a TTL, and the timer is not
// already pending.
func (s *Server) scheduleExpiry(p sim.Handle) {
	if !s.expiryPending && s.master == trace.NoNode && s.core.Volatile() {
		s.expiryPending = true
		p.After(expiryInterval, sim.Timer{Kind: timerExpiry}, true)
	}
}

// Core returns the server's keys and subscribers. The caller must not change them.
func (s *Server) Core() *rdcore.Core { return s.core }

// Now returns the server's wall clock in Unix milliseconds.
func (s *Server) Now(p sim.Handle) int64 { return s.now(p) }

// Leads reports whether the server is a master.
func (s *Server) Leads() bool { return s.master == trace.NoNode }

// EntryCount returns the number of keys, hash fields and members. The simulator uses it to detect runaway loops.
func (s *Server) EntryCount() int {
	if s.core == nil {
		return 0
	}
	return s.core.EntryCount()
}
