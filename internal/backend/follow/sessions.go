package follow

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync"

	"lockstep/fakezk"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// A session is the real counterpart of a simulated session.
//
// Its real connection stays open while the simulated one is down, as if the server had not noticed the loss. The connection's
// heartbeats then keep the session alive until the simulator expires it, and its watch events are discarded.
type session struct {
	conn   *zkclient.Session
	events *eventQueue // of conn
	ended  bool

	isConnected bool         // a simulated server has a connection for it
	number      int          // of the latest simulated connection
	applied     func() int64 // the last zxid that the server of that connection has applied; nil before the first

	replies map[int32]realReply // by xid, until the simulated server replies
}

// An eventQueue holds the watch events that a connection has received and that the simulated server has yet to send.
type eventQueue struct {
	mu     sync.Mutex
	events []zk.Event
}

func (q *eventQueue) push(e zk.Event) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.events = append(q.events, e)
}

func (q *eventQueue) pop() (e zk.Event, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.events) == 0 {
		return zk.Event{}, false
	}
	e, q.events = q.events[0], q.events[1:]
	return e, true
}

// dial opens or resumes a real session, with the longest timeout that the server grants.
func (r *Run) dial(req wire.ConnectRequest, onEvent func(zk.Event)) (*zkclient.Session, error) {
	req.Timeout = math.MaxInt32
	conn, err := r.dialer.Dial(r.connections, r.addr, req, onEvent)
	if r.isConnectionLimit(err) {
		return nil, zkclient.ConnectionLimitError(r.addr, "this run needs one for each session and two more")
	}
	if err == nil {
		context.AfterFunc(r.connections, conn.Disconnect)
	}
	return conn, err
}

// isConnectionLimit reports whether a dial appears to have failed because of the server's connection limit. A server that
// fails also drops new connections, but it does not answer on the established ones.
func (r *Run) isConnectionLimit(dialErr error) bool {
	if !r.cfg.Existing || r.admin == nil || !zkclient.Dropped(dialErr) {
		return false
	}
	_, _, err := r.admin.Do(&wire.ExistsRequest{Path: string(r.root)})
	return err == nil
}

// resume moves a session to a new real connection, which has no watches.
func (r *Run) resume(s *session) error {
	events := &eventQueue{}
	conn, err := r.dial(zkclient.ResumeRequest(s.conn), events.push)
	if err != nil {
		return err
	}
	s.conn.Disconnect()
	s.conn, s.events = conn, events
	return nil
}

// current returns the session of a connection. It returns nil if the run is over, or if the client has moved to a newer
// connection, and so ignores what a server sends on this one.
func (r *Run) current(c fakezk.MirrorConn) *session {
	if s := r.sessions[c.Session]; !r.isOver() && s.isConnected && s.number == c.Number {
		return s
	}
	return nil
}

// lags reports whether the simulated server of a session has yet to apply a transaction that the real server has applied.
func (r *Run) lags(s *session) bool { return s.applied != nil && s.applied() < r.zxids.lastTransaction }

// clientOf returns the name of the client that owns a simulated session.
func (r *Run) clientOf(session int64) string {
	t := r.world.Trace()
	return t.Name(t.Head().Sessions[session].Client)
}

// Open implements [fakezk.MirrorServer].
func (r *Run) Open(id, zxid int64) {
	if r.isOver() {
		return
	}
	r.zxids.begin(zxid)
	s := &session{events: &eventQueue{}, replies: map[int32]realReply{}}
	conn, err := r.dial(wire.ConnectRequest{}, s.events.push)
	if !r.fail(err) {
		s.conn = conn
		r.sessions[id] = s
	}
}

// Expire implements [fakezk.MirrorServer]. A server expires a session with the same transaction that closes one.
func (r *Run) Expire(id, zxid int64) {
	s := r.sessions[id]
	if r.isOver() || s.ended {
		return
	}
	r.zxids.begin(zxid)
	closed, err := s.conn.Close()
	s.ended = true
	if !r.fail(err) {
		r.zxids.add(zxid, closed)
	}
}

// The answers to a connect request, in a [realverdict.Difference].
const (
	sessionResumed = "ok"
	sessionExpired = "session expired"
)

// Connect implements [fakezk.MirrorServer].
func (r *Run) Connect(c fakezk.MirrorConn, applied func() int64) (realID int64) {
	s := r.sessions[c.Session]
	if r.isOver() {
		return 0
	}
	if c.Number < s.number { // the client has abandoned this attempt, and a later one has succeeded
		return s.conn.ID
	}
	isFirstConnection := s.applied == nil
	s.isConnected, s.number, s.applied = true, c.Number, applied
	if isFirstConnection {
		return s.conn.ID
	}
	switch err := r.resume(s); {
	case errors.Is(err, zkclient.ErrUnknownSession) && s.ended:
		r.differ(realverdict.Difference{Kind: realverdict.Lag, Client: r.clientOf(c.Session)})
	case errors.Is(err, zkclient.ErrUnknownSession):
		r.differ(realverdict.Difference{Kind: realverdict.Reply, Client: r.clientOf(c.Session), Subject: "connect", Real: sessionExpired, Simulated: sessionResumed})
	default:
		r.fail(err)
	}
	return s.conn.ID
}

// Reject implements [fakezk.MirrorServer].
func (r *Run) Reject(id int64) {
	s := r.sessions[id]
	if r.isOver() || s == nil {
		return
	}
	if !s.ended { // the leader has decided on the expiry, but not yet committed it
		r.differ(realverdict.Difference{Kind: realverdict.Lag, Client: r.clientOf(id)})
		return
	}
	switch err := r.resume(s); {
	case err == nil:
		s.ended = false
		r.differ(realverdict.Difference{Kind: realverdict.Reply, Client: r.clientOf(id), Subject: "connect", Real: sessionResumed, Simulated: sessionExpired})
	case !errors.Is(err, zkclient.ErrUnknownSession):
		r.fail(err)
	}
}

// Disconnect implements [fakezk.MirrorServer].
func (r *Run) Disconnect(c fakezk.MirrorConn) {
	if s := r.current(c); s != nil {
		r.awaitEvents(s)
		r.rejectExtraEvent(c.Session)
		s.isConnected = false
	}
}

// Notify implements [fakezk.MirrorServer].
func (r *Run) Notify(c fakezk.MirrorConn, simulated zk.Event) {
	s := r.current(c)
	if s == nil {
		return
	}
	e, arrived := s.events.pop()
	if !arrived {
		r.awaitEvents(s)
		e, arrived = s.events.pop()
	}
	d := realverdict.Difference{Kind: realverdict.WatchEvent, Client: r.clientOf(c.Session), Simulated: describeEvent(simulated.Type, simulated.Path)}
	if arrived {
		d.Real = describeEvent(e.Type, r.root.Strip(e.Path))
	}
	if d.Real != d.Simulated {
		r.differ(d)
	}
}

// awaitEvents waits until a session has received the watch events of all transactions so far. A server sends them ahead of its next
// reply, so no timeout has to decide that an event is missing.
func (r *Run) awaitEvents(s *session) {
	if !s.ended && !r.isOver() {
		r.do(s, &wire.ExistsRequest{Path: "/"})
	}
}

// rejectExtraEvent ends the run if a session has received a watch event that its simulated server should have sent by now.
func (r *Run) rejectExtraEvent(id int64) {
	s := r.sessions[id]
	if r.lags(s) {
		return
	}
	if e, arrived := s.events.pop(); arrived {
		r.differ(realverdict.Difference{Kind: realverdict.WatchEvent, Client: r.clientOf(id), Real: describeEvent(e.Type, r.root.Strip(e.Path))})
	}
}

// describeEvent uses the names of ZooKeeper's event types, such as NodeDeleted.
func describeEvent(kind zk.EventType, path string) string {
	return fmt.Sprintf("Node%v %s", kind, path)
}
