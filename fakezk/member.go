package fakezk

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"

	"lockstep/fakezk/internal/zab"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Timer kinds that a Member uses in addition to those of a Server.
const (
	timerTick    int32 = iota + timerSweep + 1
	timerRefused       // a server refused a connection; Arg is its ID
)

// A Member is a [sim.Node] that simulates one server of an ensemble.
//
// It answers reads from its own tree and forwards writes to the leader, which prepares them. Once a quorum has logged a
// write, every member applies it, and the member that received it replies. A session's requests are processed in order,
// so a read waits for the session's earlier writes.
type Member struct {
	Server
	nodes        []trace.Node // all servers, indexed by server ID - 1
	peer         *zab.Peer
	tickInterval time.Duration // time between calls to peer.Tick, a tenth of the server's tick

	started         bool
	serving         bool                      // the peer is in the broadcast phase, so clients can be served
	isLeader        bool                      // the member is serving as the leader
	roleChangedAt   trace.Time                // time at which serving or isLeader last changed
	owners          map[int64]sessionOwner    // owners of the ensemble's sessions, by session ID
	queues          map[int64][]*requestMsg   // pending requests by session ID; the first is in progress
	pendingConnects map[int64]*pendingConnect // unanswered connect requests, by session ID
	touches         map[int64]touch           // session activity not yet reported to the leader
	newestConn      map[int64]int             // on the leader, the newest connection on which each session was resumed
	pendingOps      []operation               // operations to dispatch once the peer's pending effects have been performed
	syncs           []pendingSync             // sync requests waiting for a transaction to be applied, in zxid order
}

// A sessionOwner records a session's client and its timeout in milliseconds. On the leader, lastEvent is the number of
// the trace event that last showed the client to be active.
type sessionOwner struct {
	client    trace.Node
	timeout   int32
	lastEvent int
	created   int64 // orders sessions by age, unlike their IDs, which start with the number of the issuing server
}

// A pendingConnect is a connect request that cannot be answered yet.
type pendingConnect struct {
	*connectMsg
	client trace.Node
}

// A pendingSync is a sync request that is answered once the transaction with the given zxid has been applied.
type pendingSync struct {
	zxid int64
	op   operation
}

// NewEnsemble returns the members of an ensemble that has just elected its first leader. Because all logs are empty,
// the leader is the server with the highest ID. Server IDs are assigned in the order of nodes, starting at 1.
//
// The nodes must be the IDs that [sim.World.Add] will return for the members, in the same order. A world numbers its nodes
// from 0, as they are added. A member that starts with another ID stops the world with an error.
func NewEnsemble(nodes []trace.Node, o zkcore.Options) ([]*Member, error) {
	tick := time.Duration(cmp.Or(o.Tick, 2000)) * time.Millisecond
	var members []*Member
	c := zab.Config{}
	for i := range nodes {
		c.Peers = append(c.Peers, zab.ID(i+1))
	}
	for i := range nodes {
		c.ID, o.ServerID = zab.ID(i+1), byte(i+1)
		peer, err := zab.New(c)
		if err != nil {
			return nil, err
		}
		m := &Member{Server: *NewServer(o), nodes: nodes, peer: peer, tickInterval: tick / 10, owners: map[int64]sessionOwner{}}
		m.reset()
		members = append(members, m)
	}
	elect(members)
	return members, nil
}

// elect runs the initial election, passing messages directly between the peers instead of through a world.
func elect(members []*Member) {
	type envelope struct {
		from, to zab.ID
		msg      zab.Message
	}
	var queue []envelope
	collect := func(m *Member) {
		for _, e := range m.peer.Ready() {
			if e.Action == zab.Send {
				queue = append(queue, envelope{m.peer.ID(), e.To, e.Msg})
			}
		}
	}
	for _, m := range members {
		m.peer.Start()
		collect(m)
	}
	for slices.ContainsFunc(members, func(m *Member) bool { return m.peer.Status().Phase != zab.Broadcast }) {
		if len(queue) == 0 { // the election is waiting for better votes
			for _, m := range members {
				m.peer.Tick()
				collect(m)
			}
			continue
		}
		next := queue[0]
		queue = queue[1:]
		members[next.to-1].peer.Step(next.from, next.msg)
		collect(members[next.to-1])
	}
}

// reset discards the member's volatile state.
func (m *Member) reset() {
	m.serving, m.isLeader = false, false
	m.queues, m.pendingConnects, m.touches = map[int64][]*requestMsg{}, map[int64]*pendingConnect{}, map[int64]touch{}
	m.newestConn = map[int64]int{}
	m.pendingOps, m.syncs = nil, nil
	m.expiryAt = 0
}

// beginStep binds the member to the current step. If the trace keeps events, it also registers an observer that records
// the core's changes.
func (m *Member) beginStep(p sim.Handle) {
	m.handle = p
	if p.Trace().Kept() {
		m.core.SetObserver(memberObserver{observer{&m.Server}, m})
	}
}

// Start starts the member. After a crash, it keeps what a real server has on disk and begins a new election.
func (m *Member) Start(p sim.Handle) {
	if declared := m.nodes[m.peer.ID()-1]; declared != p.Node() {
		p.Halt(fmt.Errorf("fakezk: World.Add gave this member the ID %d, but NewEnsemble was given %d for it", p.Node(), declared))
		return
	}
	m.beginStep(p)
	if m.started {
		for _, session := range slices.Sorted(maps.Keys(m.sessions)) {
			m.core.Disconnect(session)
		}
		m.sessions, m.conns = map[int64]*serverSession{}, nil
		m.reset()
		m.core.Follow()
		m.peer.Start()
	}
	m.started = true
	p.Trace().SetServerRole(p.Node(), trace.ServerRole{Kind: trace.Looking, Of: trace.NoNode})
	p.After(m.tickInterval, sim.Timer{Kind: timerTick}, true)
	p.After(sweepInterval, sim.Timer{Kind: timerSweep}, true)
	m.processReady(p)
}

// processReady performs the peer's effects and the pending operations until none are left.
func (m *Member) processReady(p sim.Handle) {
	for {
		for _, e := range m.peer.Ready() {
			m.performEffect(p, &e)
		}
		m.updateRole(p)
		if len(m.pendingOps) == 0 {
			break
		}
		op := m.pendingOps[0]
		m.pendingOps = m.pendingOps[1:]
		m.dispatch(p, op)
	}
	m.scheduleExpiry(p)
}

func (m *Member) performEffect(p sim.Handle, e *zab.Effect) {
	switch e.Action {
	case zab.Send:
		if e.Msg.Kind == zab.Snap {
			e.Msg.Txn = &snapshot{m.core.Clone(), maps.Clone(m.owners)}
		}
		msg := &zabMsg{msg: e.Msg}
		switch e.Msg.Kind {
		case zab.Ping:
			msg.touches = m.takeTouches()
		case zab.Notification:
			msg.leader = m.nodeOf(e.Msg.Leader)
		}
		m.sendPeer(p, e.To, msg)
	case zab.Deliver:
		m.apply(p, e.Entry.Txn.(*proposal))
	case zab.Restore:
		s := e.Entry.Txn.(*snapshot)
		m.requester = trace.NoNode
		m.core.Adopt(s.core)
		m.owners = maps.Clone(s.owners)
	}
}

// sendPeer sends a message to another server. If that server has crashed, the connection is refused instead, and
// timerRefused reports the refusal 1 ms later.
func (m *Member) sendPeer(p sim.Handle, to zab.ID, msg sim.Message) {
	node := m.nodes[to-1]
	if p.Trace().Head().Procs[node].Health == trace.Crashed {
		p.After(time.Millisecond, sim.Timer{Kind: timerRefused, Arg: int64(to)}, true)
		return
	}
	p.Send(node, msg)
}

// updateRole starts or stops serving and leading to match the peer's status.
func (m *Member) updateRole(p sim.Handle) {
	serving := m.peer.Status().Phase == zab.Broadcast
	leads := serving && m.peer.Status().Role == zab.Leading
	if serving == m.serving && leads == m.isLeader {
		return
	}
	if m.serving {
		m.stopServing(p)
	}
	m.serving, m.isLeader, m.roleChangedAt = serving, leads, p.Now()
	role := trace.ServerRole{Kind: trace.Looking, Of: trace.NoNode}
	switch {
	case leads:
		role.Kind = trace.Leading
	case serving:
		role = trace.ServerRole{Kind: trace.Following, Of: m.nodes[m.peer.Status().Leader-1]}
	}
	p.Trace().SetServerRole(p.Node(), role)
	if leads {
		m.core.Lead(now(p), int64(zab.MakeZxid(m.peer.Status().Epoch, 0)))
	}
}

// stopServing closes all client connections and discards their pending requests. A server must not serve clients until
// it belongs to a quorum with an established leader.
func (m *Member) stopServing(p sim.Handle) {
	for _, c := range m.Server.Connections() {
		sess := m.conns[c.Peer]
		m.core.Disconnect(sess.session)
		m.disconnect(sess)
		p.Hangup(c.Peer, c.Conn)
	}
	for _, session := range slices.Sorted(maps.Keys(m.pendingConnects)) {
		pending := m.pendingConnects[session]
		p.Hangup(pending.client, pending.conn)
	}
	m.sessions, m.conns = map[int64]*serverSession{}, nil
	m.reset()
	m.core.Follow()
}

// Connections returns the connections to clients and to all other servers.
func (m *Member) Connections() []sim.Connection {
	all := m.Server.Connections()
	for i, n := range m.nodes {
		if zab.ID(i+1) != m.peer.ID() {
			all = append(all, sim.Connection{Peer: n})
		}
	}
	return all
}

// nodeOf returns the node of the server with the given ID, or [trace.NoNode] for ID 0.
func (m *Member) nodeOf(id zab.ID) trace.Node {
	if id == 0 {
		return trace.NoNode
	}
	return m.nodes[id-1]
}

// serverID returns the ID of the server at node n, or 0 if n is a client.
func (m *Member) serverID(n trace.Node) zab.ID { return zab.ID(slices.Index(m.nodes, n) + 1) }

// Recv handles a message from a client or another server.
func (m *Member) Recv(p sim.Handle, from trace.Node, msg sim.Message) {
	m.beginStep(p)
	server := m.serverID(from)
	switch msg := msg.(type) {
	case *zabMsg:
		m.peer.Step(server, msg.msg)
		for _, t := range msg.touches {
			m.applyTouch(p, t)
		}
	case *forwardMsg:
		m.pendingOps = append(m.pendingOps, msg.op)
	case *syncedMsg:
		m.finishSync(p, msg.session, msg.xid)
	case *revalidateMsg:
		if m.isLeader {
			m.sendPeer(p, server, &revalidatedMsg{msg.session, msg.client, m.revalidate(p, msg.session, msg.conn)})
		}
	case *revalidatedMsg:
		m.finishRevalidation(p, msg.session, msg.open)
	case *connectMsg:
		m.handleConnect(p, from, msg)
	case *requestMsg:
		m.handleRequest(p, from, msg)
	case sim.Hangup:
		if server > 0 {
			m.peer.Lost(server)
		} else {
			m.handleHangup(from, msg.Conn)
		}
	}
	m.processReady(p)
}

// Fire handles a timer.
func (m *Member) Fire(p sim.Handle, t sim.Timer) {
	m.beginStep(p)
	switch t.Kind {
	case timerTick:
		m.peer.Tick()
		p.After(m.tickInterval, t, true)
	case timerRefused:
		m.peer.Lost(zab.ID(t.Arg))
	case timerExpiry:
		m.expire(p, t)
	case timerSweep:
		if m.isLeader {
			for _, txn := range m.core.Sweep(now(p)) {
				recordSweep(p, txn.Path)
				m.propose(txn, operation{origin: m.peer.ID()})
			}
		}
		p.After(sweepInterval, t, true)
	}
	m.processReady(p)
}

// Can returns an error unless the fault is Expire, the member is the leader, and the target has an open session.
func (m *Member) Can(p sim.Handle, f fault.Fault) error {
	switch client, ok := p.Trace().NodeNamed(f.Node); {
	case f.Kind != fault.Expire:
		return fmt.Errorf("%v: this fault does not apply to a server", f)
	case !m.isLeader:
		return fmt.Errorf("%v: a session cannot expire while there is no leader", f)
	case !ok || m.sessionOf(p, client) == 0:
		return fmt.Errorf("%v: it has no session", f)
	}
	return nil
}

// Inject expires the session of the target's running process or, if that has none, the target's newest session.
func (m *Member) Inject(p sim.Handle, f fault.Fault) error {
	client, _ := p.Trace().NodeNamed(f.Node)
	m.beginStep(p)
	m.pendingOps = append(m.pendingOps, operation{origin: m.peer.ID(), client: client, session: m.sessionOf(p, client),
		req: &wire.CloseRequest{}, expired: true, forced: true})
	m.processReady(p)
	return nil
}

// sessionOf returns the open session that the client's process uses. If there is none, it returns the newest session
// that the client has left behind, or 0.
func (m *Member) sessionOf(p sim.Handle, client trace.Node) int64 {
	if id := p.Trace().Head().Procs[client].Session; m.core.SessionActive(id) {
		return id
	}
	newest := int64(0)
	for id, o := range m.owners {
		if o.client == client && o.created > m.owners[newest].created && m.core.SessionActive(id) {
			newest = id
		}
	}
	return newest
}

// memberObserver records the changes of a member's core in the trace. Only the leader records session changes, because
// it alone decides when sessions expire.
type memberObserver struct {
	observer
	member *Member
}

func (o memberObserver) SessionMoved(session int64, deadline int64) {
	o.recordSession(session, trace.SessionOpen, deadline)
}

func (o memberObserver) SessionEnded(session int64, expired bool) {
	state := trace.SessionEnded
	if expired {
		state = trace.SessionTimeout
	}
	o.recordSession(session, state, 0)
}

func (o memberObserver) recordSession(id int64, state trace.SessionState, deadline int64) {
	owner, known := o.member.owners[id]
	if !known || o.member.peer.Status().Role != zab.Leading {
		return
	}
	if recorded := o.trace().Head().Sessions[id].State; recorded == trace.SessionEnded || recorded == trace.SessionTimeout {
		return // a deposed leader still renews a session that its successor has ended
	}
	o.trace().SetSession(id, trace.Session{State: state, Client: owner.client,
		Timeout: owner.timeout, Deadline: trace.Time(deadline) * 1e6})
}

// Leads reports whether the member is the established leader.
func (m *Member) Leads() bool { return m.isLeader }

// Since returns the time at which the member last began leading, following or looking for a leader.
func (m *Member) Since() trace.Time { return m.roleChangedAt }
