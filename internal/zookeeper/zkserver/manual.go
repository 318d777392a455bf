package zkserver

import (
	"math"
	"net"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// manualTimeout is the session timeout that a Manual grants. It is so long that a session expires only on request.
const manualTimeout = time.Hour

// A Manual is a recording server whose caller decides when each message is processed and delivered, and when a session
// expires. It writes its trace only during the caller's calls. It is not safe for concurrent use.
type Manual struct {
	s       *Server
	backend manualBackend
}

// A manualBackend is a backend that also makes the changes that only the caller of a Manual can ask for. Callers must hold
// the server's mutex.
type manualBackend interface {
	backend
	mkdir(path string)        // creates a persistent znode, unless it exists
	remove(path string)       // deletes a znode, unless its parent's ACL forbids that
	endSession(session int64) // expires an open session, but leaves its client's connection open
	sweep() (paths []string)
	skipSequence(path string, next int32)
	failure() error
	cleanUp() error // removes the state that outlives the process
}

// NewManual returns an in-memory server of the given version, whose trace begins with the given narration. It does no I/O,
// and accepts TTL znodes only if ttl is set.
func NewManual(version zk.Version, ttl bool, narration string) *Manual {
	timeouts := zk.TimeoutRange{Min: manualTimeout, Max: manualTimeout}
	s := New(zkcore.Options{Version: version, TimeoutRange: timeouts, NoTTL: !ttl, Refuse: true}, func(string) {})
	s.nextSweep = math.MaxInt64
	return newManual(s, memoryBackend{s}, narration)
}

func newManual(s *Server, b manualBackend, narration string) *Manual {
	s.Record(RecordLimits{Events: math.MaxInt, Clients: math.MaxInt, Locks: math.MaxInt}, narration)
	return &Manual{s, b}
}

// Close releases the server's resources. On real servers, it ends all sessions and removes the temporary znode, even if the
// context has ended. It always returns nil for an in-memory server.
func (m *Manual) Close() (err error) {
	m.s.Close()
	m.s.do(func() { err = m.backend.cleanUp() })
	return err
}

// Err reports what has kept real servers from following the caller, such as a lost connection or a late reply. From then on,
// every request ends its connection, and the trace says nothing about the clients. Err is always nil for an in-memory server.
func (m *Manual) Err() (err error) {
	m.s.do(func() { err = m.backend.failure() })
	return err
}

// Trace returns the trace that the server is writing.
func (m *Manual) Trace() *trace.Trace { return m.s.recorder.trace }

// RejectedTTL reports whether a client has tried to create a TTL znode, although they are off.
func (m *Manual) RejectedTTL() bool { return m.s.rejectedTTL }

// AddClient adds a client to the trace. Unlike a client of an ordinary recording, it can have several sessions.
func (m *Manual) AddClient() trace.Node { return m.s.recorder.addClient(0).node }

// Record adds an event that has no peer and no cause to the trace.
func (m *Manual) Record(e trace.Event) {
	e.Peer, e.Cause, e.Text = trace.NoNode, -1, printable(e.Text)
	m.s.recorder.add(e)
}

// SetPhase records that a client enters a phase of using a mutex. The lock's path is "" if it is unknown.
func (m *Manual) SetPhase(client trace.Node, phase trace.ProcPhase, lock, reason string) {
	t, hold := m.Trace(), trace.Hold{Lock: printable(lock)}
	m.Record(trace.Event{Kind: trace.Phase, Node: client, Text: reason})
	if lock != "" && t.Permits[hold.Lock] == 0 {
		m.s.recorder.addContender(client, hold, 1)
	}
	t.SetProc(client, t.Head().Procs[client].Enter(phase, hold, t.End()))
}

// Mkdir creates a persistent znode and any missing parents.
func (m *Manual) Mkdir(path string) {
	if path == "/" {
		return
	}
	m.Mkdir(zk.Parent(path))
	m.s.do(func() { m.backend.mkdir(path) })
}

// Delete deletes a znode, as an operator without credentials would. It reports whether the ACL of the parent has allowed that.
func (m *Manual) Delete(path string) (deleted bool) {
	m.s.do(func() {
		m.s.recorder.recordWork(trace.WorkInfo{Kind: trace.ZnodeDeleted, Path: path})
		m.backend.remove(path)
	})
	_, exists := m.Trace().Head().Znodes[trace.ZnodeKey{Server: m.Trace().Server(), Path: printable(path)}]
	return !exists
}

// RecordOutage records that the servers stop or resume serving. The caller ends and refuses the connections.
func (m *Manual) RecordOutage(isDown bool) {
	kind := fault.Restart
	if isDown {
		kind = fault.Crash
	}
	m.s.do(func() { m.s.recorder.recordFault(kind, allSessions, 0) })
}

// RecordPartition records that a partition of a client begins or ends. The caller holds the client's messages back.
func (m *Manual) RecordPartition(client trace.Node, isCut bool) {
	kind := fault.Heal
	if isCut {
		kind = fault.Cut
	}
	m.Record(trace.Event{Kind: trace.Fault, Node: client, Fault: kind})
	m.Trace().SetLink(trace.NewLinkKey(client, m.Trace().Server()), trace.Link{Partitioned: isCut})
}

// Inject applies [fault.Crash], [fault.Expire] or [fault.Disconnect] to a client. The sessions of a crashed client
// expire at once.
func (m *Manual) Inject(client trace.Node, kind fault.Kind) {
	s, t := m.s, m.Trace()
	crash := t.Len() // index of the event
	if kind == fault.Crash {
		m.Record(trace.Event{Kind: trace.Fault, Node: client, Fault: kind})
		p := t.Head().Procs[client]
		p.Health = trace.Crashed
		t.SetProc(client, p)
	}
	s.do(func() {
		for _, session := range m.backend.sessions() {
			switch {
			case t.Head().Client(session) != client:
			case kind == fault.Crash:
				s.recorder.cause, s.recorder.forcedExpiry = crash, true
				m.backend.endSession(session)
			default:
				s.inject(kind, session, 0) // cannot fail, because the session is open
			}
		}
	})
}

// Abandoned returns the sessions of a client that own ephemeral znodes but have no connection.
func (m *Manual) Abandoned(client trace.Node) (sessions []int64) {
	s := m.s
	s.do(func() {
		isOwner := map[int64]bool{}
		for _, stat := range m.backend.ephemerals {
			isOwner[stat.EphemeralOwner] = true
		}
		for _, id := range m.backend.sessions() {
			connected := s.sessionConns[id] != nil && !s.sessionConns[id].closing
			if m.Trace().Head().Client(id) == client && !connected && isOwner[id] {
				sessions = append(sessions, id)
			}
		}
	})
	return sessions
}

// Expire expires open sessions.
func (m *Manual) Expire(sessions []int64) {
	m.s.do(func() {
		for _, id := range sessions {
			m.s.inject(fault.Expire, id, 0) // cannot fail, because the session is open
		}
	})
}

// Sweep deletes each empty container that once had a child, as a real server does periodically, and returns their paths.
// A container that becomes empty as a result is left for the next sweep.
func (m *Manual) Sweep() (paths []string) {
	m.s.do(func() { paths = m.backend.sweep() })
	return paths
}

// SkipSequence makes next the sequence number of the next child of a znode, if it exists and has not reached that number.
func (m *Manual) SkipSequence(path string, next int32) {
	m.s.do(func() { m.backend.skipSequence(path, next) })
}

// nextSequence returns the sequence number of a znode's next child. Cversion counts both creations and deletions.
func nextSequence(stat *zk.Stat) int32 { return (stat.Cversion + stat.NumChildren) / 2 }

// A ManualConn is a connection to a [Manual] server.
type ManualConn struct {
	c      *conn
	client *tracedClient
	held   []heldMessage
}

// Connect adds a connection for a client. The caller reads, writes and closes nc.
func (m *Manual) Connect(client trace.Node, nc net.Conn) *ManualConn {
	mc := &ManualConn{client: m.s.recorder.byNode[client]}
	mc.c = &conn{outbox: m.s.newOutbox(nc), manual: mc}
	return mc
}

// Closed reports whether the server has ended the connection. Its last messages may still be held.
func (mc *ManualConn) Closed() bool { return mc.c.closing }

// Break has the server end the connection. Its session stays open.
func (mc *ManualConn) Break() {
	s := mc.c.server
	s.do(func() { s.closeConn(mc.c) })
}

// Session returns the connection's session, or 0 if it has none yet.
func (mc *ManualConn) Session() int64 { return mc.c.session }

// Receive processes a frame from the client, or the end of the connection if frame is nil. drop is 0,
// [fault.DropRequest] or [fault.DropReply].
func (mc *ManualConn) Receive(frame []byte, drop fault.Kind) {
	s := mc.c.server
	s.do(func() {
		if drop != 0 {
			s.inject(drop, mc.c.session, 0) // a link fault cannot fail
		}
		s.recorder.bySession[0] = mc.client // a request for a new session has the ID 0
		mc.c.readDone = frame == nil
		mc.c.dispatch(frame)
		delete(s.recorder.bySession, 0)
	})
}

// ReceiveRepeat is like Receive for a request that the client sends regularly. Views of the trace fold such requests.
func (mc *ManualConn) ReceiveRepeat(frame []byte) {
	r := mc.c.server.recorder
	r.marksRepeat = true
	mc.Receive(frame, 0)
	r.marksRepeat = false
}

// Held returns the number of undelivered messages of a class.
func (mc *ManualConn) Held(class trace.Class) (n int) {
	for _, m := range mc.held {
		if m.arrival != nil && m.arrival.Msg.Class == class {
			n++
		}
	}
	return n
}

// Deliver records that the held messages arrive, and returns their bytes.
func (mc *ManualConn) Deliver() []byte { return mc.take((*recorder).queueDelivery) }

// Discard records that the held messages are lost.
func (mc *ManualConn) Discard() { mc.take((*recorder).queueLoss) }

func (mc *ManualConn) take(record func(*recorder, *trace.Event)) (data []byte) {
	s := mc.c.server
	s.do(func() {
		for _, m := range mc.held {
			record(s.recorder, m.arrival)
			data = append(data, m.data...)
		}
		mc.held = nil
	})
	return data
}
