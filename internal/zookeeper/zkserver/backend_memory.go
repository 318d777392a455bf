package zkserver

import (
	"bufio"
	"cmp"
	"errors"
	"net"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/realio/netfault"
	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// A backend serves client requests, either from an in-memory core or by proxying to real servers. Callers must hold the
// server's mutex for every method except serveConn.
type backend interface {
	serveConn(c *conn, r *bufio.Reader)                    // reads from a client until its input ends
	handleFrame(c *conn, frame []byte)                     // processes one frame from a client
	disconnect(session int64)                              // records that a session has lost its connection
	sessions() []int64                                     // returns the ids of all open sessions
	ephemerals(yield func(path string, stat zk.Stat) bool) // iterates over all ephemeral znodes
	perform(op fault.Capability, session int64) error      // performs a supported operation on a session or on the server
	observe(r *recorder)                                   // reports state changes to r, or stops if r is nil
	close()                                                // stops background activity
}

// memoryBackend serves requests from the server's in-memory core.
type memoryBackend struct{ *Server }

func (mb memoryBackend) serveConn(c *conn, r *bufio.Reader) {
	cmd, _ := r.Peek(4)
	if !isText(cmd) {
		c.readFrames(r)
		return
	}
	var text string
	mb.do(func() { text = mb.fourLetterReply(string(cmd)) })
	c.replyAndClose(r, text)
}

func (mb memoryBackend) handleFrame(c *conn, frame []byte) {
	if !c.handshakeSeen {
		c.handshakeSeen = true
		if r, err := wire.DecodeConnectRequest(frame); err == nil {
			mb.handshake(c, r)
		} else {
			mb.closeConn(c)
		}
		return
	}
	xid, r, err := DecodeRequest(frame)
	if err != nil {
		mb.closeConn(c)
		return
	}
	mb.handleRequest(c, xid, r)
}

// DecodeRequest decodes a request frame for a core. A malformed body is no error, because the core answers it.
func DecodeRequest(frame []byte) (int32, zk.Request, error) {
	xid, r, err := wire.DecodeRequest(frame)
	malformed, ok := errors.AsType[*wire.RequestError](err)
	if !ok {
		return xid, r, err
	}
	if r == nil {
		r = &wire.UnknownRequest{Code: malformed.Op}
	}
	return xid, r, nil
}

func (mb memoryBackend) disconnect(session int64) { mb.core.Disconnect(session) }
func (mb memoryBackend) sessions() []int64        { return mb.core.Sessions() }
func (mb memoryBackend) close()                   { mb.timer.Stop() }

func (mb memoryBackend) ephemerals(yield func(path string, stat zk.Stat) bool) {
	for z := range mb.core.Znodes() {
		if z.Mode == zk.Ephemeral && !yield(z.Path, z.Stat) {
			return
		}
	}
}

func (mb memoryBackend) observe(r *recorder) {
	if r == nil {
		mb.core.SetObserver(nil)
		return
	}
	r.recordWork(trace.WorkInfo{Kind: trace.Starts})
	for z := range mb.core.Znodes() {
		if z.Path == "/" { // omit the system znodes under /zookeeper
			r.ZnodeChanged(z)
		}
	}
	mb.core.SetObserver(r)
}

func (mb memoryBackend) perform(op fault.Capability, session int64) error {
	switch {
	case op == fault.ExpireSession:
		return mb.expire(session)
	case op == fault.Kill && mb.down:
		return errors.New(msg.English().T("fault.down"))
	case op == fault.Boot && !mb.down:
		return errors.New(msg.English().T("fault.up"))
	}
	mb.recorder.recordFault(op.Kind(), session, 0)
	if mb.down = op == fault.Kill; mb.down {
		mb.timer.Stop()
		for _, c := range mb.sessionConns {
			mb.closeConn(c)
		}
	} else {
		mb.touchSessions()
		mb.resetTimer()
	}
	return nil
}

// expire expires one session, or every session if the argument is allSessions.
func (mb memoryBackend) expire(session int64) error {
	for _, id := range mb.targetSessions(session) {
		mb.recorder.recordFault(fault.Expire, id, 0)
		if !mb.core.End(mb.now(), id, mb) {
			return errors.New(mb.unknownTargetMsg(label.SessionID(id)))
		}
		mb.notify()
		if c := mb.sessionConns[id]; c != nil {
			mb.closeConn(c)
		}
	}
	return nil
}

// handshake opens or resumes the session that a connect request asks for, or closes the connection if the request is
// refused.
func (mb memoryBackend) handshake(c *conn, r *wire.ConnectRequest) {
	if mb.link(r.Session).Cut || mb.down {
		mb.closeConn(c) // refuse while partitioned or down; the client will retry
		return
	}
	if mb.recorder != nil && r.LastZxid <= mb.core.Zxid() { // otherwise the core refuses the connection
		c.traced = mb.recorder.recordConnect(c.nc.RemoteAddr(), r)
	}
	reply, result := mb.core.Connect(mb.now(), r)
	if reply.Session != 0 {
		mb.recorder.recordSessionOpen(c.traced, &reply, mb.core.Deadline(reply.Session))
	}
	if old := mb.sessionConns[r.Session]; result.Kick && old != nil {
		delete(mb.sessionConns, r.Session)
		mb.closeConn(old)
	}
	if result.Status == zkcore.Refused {
		mb.logLaterZxid(c, r)
		mb.closeConn(c)
		return
	}
	c.session = reply.Session
	c.sendFrame(func() trace.Msg { return zktrace.Opened(r.Session, &reply) }, func(b []byte) []byte { return wire.AppendConnectReply(b, &reply) })
	if reply.Session == 0 {
		mb.closeConn(c)
		return
	}
	mb.sessionConns[c.session] = c
	if host, _, err := net.SplitHostPort(c.nc.RemoteAddr().String()); err == nil {
		mb.core.SetAddress(c.session, host)
	}
	c.nc.SetReadDeadline(time.Time{})
	mb.resetTimer()
}

// maxRefusals limits the number of refused clients that a server remembers.
const maxRefusals = 1024

// A refusal identifies a client that has seen a later zxid than the server.
type refusal struct{ session, zxid int64 }

// logLaterZxid logs that a client was refused because it has seen a later zxid than the server. Such clients retry
// forever, so repeated refusals are not logged.
func (mb memoryBackend) logLaterZxid(c *conn, r *wire.ConnectRequest) {
	key := refusal{r.Session, r.LastZxid}
	if mb.refusals[key] {
		return
	}
	if mb.refusals == nil || len(mb.refusals) >= maxRefusals {
		mb.refusals = map[refusal]bool{}
	}
	mb.refusals[key] = true
	mb.log(laterZxidMsg(c.nc.RemoteAddr(), r.LastZxid, mb.core.Zxid()))
}

// handleRequest passes a request to the core and sends the reply, applying any pending fault.
func (mb memoryBackend) handleRequest(c *conn, xid int32, r zk.Request) {
	dropped := mb.takeDrop(c.session, r)
	if mb.tap != nil {
		dropped = cmp.Or(mb.tap(c.session, zktrace.Request(r)), dropped)
	}
	if mb.recorder != nil {
		mb.recorder.recordReceive(c.traced, zktrace.Request(r), dropped == fault.DropRequest)
	}
	switch dropped {
	case fault.Expire:
		mb.expire(c.session)
		return
	case fault.DropRequest:
		mb.closeConn(c)
		return
	}
	if r.Op() == zk.OpSASL {
		mb.log(noSASLMsg(c.nc.RemoteAddr()))
	}
	header, reply, next := mb.core.Request(mb.now(), c.session, xid, r, mb)
	mb.notify()
	mb.logLostWatches(c, r, header.Err)
	mb.noteRejectedTTL(r)
	describeReply := func() trace.Msg { return zktrace.Reply(r, header, reply) }
	if dropped == fault.DropReply {
		c.dropReply(describeReply)
		return
	}
	switch next {
	case zkcore.Keep, zkcore.Close:
		// The reply shares memory with the core, so it is encoded immediately.
		c.sendFrame(describeReply, func(b []byte) []byte { return wire.AppendReply(b, header, reply) })
		if _, ok := reply.(*wire.ChildrenReply); ok {
			mb.core.Listing().Release()
		}
	case zkcore.Greet:
		greeting := mb.core.Greeting(c.session)
		c.sendFrame(func() trace.Msg { return zktrace.Opened(c.session, &greeting) }, func(b []byte) []byte { return wire.AppendConnectReply(b, &greeting) })
	}
	if next == zkcore.Close || next == zkcore.Drop {
		mb.closeConn(c)
	}
}

// takeDrop consumes and returns the pending drop fault that applies to r, or 0 if there is none. Drops apply only to
// application requests, not to a client library's own traffic such as pings.
func (s *Server) takeDrop(session int64, r zk.Request) (drop fault.Kind) {
	if len(s.links) == 0 || zktrace.RequestTag(r).Class != trace.Request {
		return 0
	}
	for _, id := range []int64{session, allSessions} {
		s.updateLink(id, func(l *netfault.Link) {
			for _, kind := range []fault.Kind{fault.DropRequest, fault.DropReply} {
				if drop == 0 && l.TakeDrop(kind) {
					drop = kind
				}
			}
		})
	}
	return drop
}
