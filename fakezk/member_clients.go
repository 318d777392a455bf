package fakezk

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/fakezk/internal/zab"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// This file implements a member's handling of its clients.

// handleConnect handles a connect request. A new session requires a transaction, and a resumed session must be
// revalidated by the leader.
func (m *Member) handleConnect(p sim.Handle, from trace.Node, msg *connectMsg) {
	if !m.serving || msg.req.LastZxid > m.core.Zxid() {
		p.Hangup(from, msg.conn) // refuse the connection without a reply
		return
	}
	pending := &pendingConnect{msg, from}
	if msg.req.Session == 0 {
		session := m.core.NewSession()
		m.pendingConnects[session] = pending
		m.pendingOps = append(m.pendingOps, operation{origin: m.peer.ID(), client: from, session: session,
			timeout: m.core.Negotiate(msg.req.Timeout)})
		return
	}
	m.pendingConnects[msg.req.Session] = pending
	if m.isLeader {
		m.finishRevalidation(p, msg.req.Session, m.revalidate(p, msg.req.Session, msg.conn))
	} else {
		m.sendPeer(p, m.peer.Status().Leader, &revalidateMsg{msg.req.Session, from, msg.conn})
	}
}

// finishRevalidation completes a connect request once the leader has reported whether its session is open.
func (m *Member) finishRevalidation(p sim.Handle, session int64, open bool) {
	pending := m.pendingConnects[session]
	if pending == nil {
		return // the client has disconnected
	}
	delete(m.pendingConnects, session)
	switch {
	case !open:
		p.Send(pending.client, m.mirrorConnect(&connectReplyMsg{conn: pending.conn, requestedSession: session}))
		p.Hangup(pending.client, pending.conn)
	case !m.core.SessionActive(session): // this member has not applied the session's creation yet
		p.Hangup(pending.client, pending.conn)
	default:
		reply, result := m.core.Connect(now(p), &pending.req)
		if result.Kick {
			m.closeOldConn(p, session, pending.client)
		}
		m.sendConnectReply(p, pending, reply)
	}
}

// sendConnectReply answers a connect request. It attaches the session to the connection, or closes the connection if
// the session cannot be resumed.
func (m *Member) sendConnectReply(p sim.Handle, pending *pendingConnect, reply wire.ConnectReply) {
	if reply.Session != 0 {
		sess := &serverSession{session: reply.Session, client: pending.client, conn: pending.conn, timeout: reply.Timeout, lastEvent: p.Cause()}
		m.sessions[reply.Session] = sess
		m.connect(sess)
		delete(m.queues, reply.Session) // drop requests from an earlier connection
	}
	p.Send(pending.client, m.mirrorConnect(&connectReplyMsg{conn: pending.conn, requestedSession: pending.req.Session, reply: reply}))
	if reply.Session == 0 {
		p.Hangup(pending.client, pending.conn)
	}
}

// handleHangup handles the closing of a client's connection.
func (m *Member) handleHangup(from trace.Node, conn int) {
	for session, pending := range m.pendingConnects {
		if pending.client == from && pending.conn == conn {
			delete(m.pendingConnects, session)
		}
	}
	if sess := m.connectedSession(from); sess != nil && sess.conn == conn {
		m.core.Disconnect(sess.session)
		m.disconnect(sess)
		delete(m.queues, sess.session)
	}
}

// handleRequest queues a request behind the session's earlier requests.
func (m *Member) handleRequest(p sim.Handle, from trace.Node, r *requestMsg) {
	sess := m.connectedSession(from)
	if sess == nil {
		return // the connection is already closed
	}
	sess.lastEvent = p.Cause()
	m.recordActivity(p, sess.session)
	m.queues[sess.session] = append(m.queues[sess.session], r)
	if len(m.queues[sess.session]) == 1 {
		m.serve(p, sess)
	}
}

// serve answers a session's queued requests until it reaches one that must go through the leader.
func (m *Member) serve(p sim.Handle, sess *serverSession) {
	for sess.connected && len(m.queues[sess.session]) > 0 {
		r := m.queues[sess.session][0]
		if !zkcore.Local(r.req) {
			m.pendingOps = append(m.pendingOps, operation{origin: m.peer.ID(), client: sess.client, session: sess.session,
				conn: sess.conn, xid: r.xid, req: r.req, ids: m.core.Identities(sess.session)})
			return
		}
		m.mirrorRequest(sess, r)
		hdr, body, next := m.core.Request(now(p), sess.session, r.xid, r.req, m)
		m.respond(p, sess, r, hdr, body, next)
	}
}

// respond completes the first request in a session's queue.
func (m *Member) respond(p sim.Handle, sess *serverSession, r *requestMsg, hdr wire.Header, body zk.Reply, next zkcore.Next) {
	m.queues[sess.session] = m.queues[sess.session][1:]
	if next != zkcore.Drop && next != zkcore.Silent {
		p.Send(sess.client, &replyMsg{req: r.req, hdr: hdr, body: m.mirrorReply(sess, r, hdr, body)})
	}
	if next == zkcore.Close || next == zkcore.Drop {
		m.core.Disconnect(sess.session)
		m.disconnect(sess)
		delete(m.queues, sess.session)
		p.Hangup(sess.client, sess.conn)
	}
}

// currentRequest returns a session and its request in progress. Both are nil unless the session is connected and that
// request has the given xid.
func (m *Member) currentRequest(session int64, xid int32) (*serverSession, *requestMsg) {
	sess, queue := m.sessions[session], m.queues[session]
	if sess == nil || !sess.connected || len(queue) == 0 || queue[0].xid != xid {
		return nil, nil
	}
	return sess, queue[0]
}

// finishSync answers a sync request, unless its connection has closed. Every transaction ordered before the sync must
// have been applied.
func (m *Member) finishSync(p sim.Handle, session int64, xid int32) {
	sess, r := m.currentRequest(session, xid)
	if r == nil {
		return
	}
	body := &wire.SyncReply{}
	if s, ok := r.req.(*wire.SyncRequest); ok {
		body.Path = s.Path
	}
	m.mirrorRequest(sess, r)
	m.respond(p, sess, r, wire.Header{Xid: xid, Zxid: m.core.Zxid()}, body, zkcore.Keep)
	m.serve(p, sess)
}

// apply applies a committed transaction, and replies to the client if this member received the request.
func (m *Member) apply(p sim.Handle, pr *proposal) {
	op, t := &pr.op, pr.txn
	if m.isLeader { // a follower attaches the changes to the trace event for receiving the commit
		p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.Commits, Number: t.Zxid}})
	}
	m.requester = op.client
	m.mirrorCommit(op, t)
	switch {
	case t.Op == zk.OpCreateSession:
		m.owners[op.session] = sessionOwner{op.client, op.timeout, p.Cause(), t.Zxid}
		m.core.Apply(t, m, false)
		m.applyTouch(p, touch{op.session, true})
		if pending := m.pendingConnects[op.session]; pending != nil && op.origin == m.peer.ID() {
			delete(m.pendingConnects, op.session)
			m.sendConnectReply(p, pending, m.core.Admit(op.session))
		}
	case t.Op == zk.OpCloseSession:
		m.applyClose(p, op, t)
	default:
		local := op.origin == m.peer.ID()
		body := m.core.Apply(t, m, local)
		if sess, r := m.currentRequest(op.session, op.xid); local && r != nil {
			m.respond(p, sess, r, wire.Header{Xid: op.xid, Zxid: t.Zxid, Err: t.Err}, body, zkcore.Keep)
			m.serve(p, sess)
		}
	}
	m.answerSyncs(p)
}

// applyClose applies the transaction that closes or expires a session.
func (m *Member) applyClose(p sim.Handle, op *operation, t *zkcore.Txn) {
	if !m.core.SessionExists(op.session) {
		m.core.Apply(t, m, false)
		return
	}
	owner := m.owners[op.session]
	if op.expired && m.peer.Status().Role == zab.Leading && p.Trace().EndSession(op.session) {
		if !op.forced {
			p.SetCause(owner.lastEvent)
		}
		p.Event(trace.Event{Kind: trace.Expired, Peer: owner.client})
	}
	if p.Trace().Kept() {
		memberObserver{observer{&m.Server}, m}.SessionEnded(op.session, op.expired)
	}
	m.core.Apply(t, m, false)
	delete(m.owners, op.session)
	delete(m.newestConn, op.session)
	sess := m.sessions[op.session]
	if sess == nil {
		return
	}
	if _, r := m.currentRequest(op.session, op.xid); r != nil && !op.expired && op.origin == m.peer.ID() {
		hdr := wire.Header{Xid: op.xid, Zxid: t.Zxid}
		p.Send(sess.client, &replyMsg{req: r.req, hdr: hdr, body: m.mirrorReply(sess, r, hdr, nil)})
	}
	delete(m.queues, op.session)
	m.removeSession(p, op.session)
}

// takeTouches returns and clears the session activity that a follower must report to the leader. It returns nil unless
// the member is serving as a follower.
func (m *Member) takeTouches() []touch {
	if m.isLeader || !m.serving || len(m.touches) == 0 {
		return nil
	}
	defer clear(m.touches)
	return slices.SortedFunc(maps.Values(m.touches), func(a, b touch) int { return cmp.Compare(a.session, b.session) })
}

// recordActivity records that a message has arrived from a session's client.
func (m *Member) recordActivity(p sim.Handle, session int64) {
	m.applyTouch(p, touch{session: session})
}

// applyTouch resets a session's timeout if the member is the leader. Otherwise it saves t for the member's next report
// to the leader.
func (m *Member) applyTouch(p sim.Handle, t touch) {
	if !m.isLeader {
		if old, known := m.touches[t.session]; !known || old.isNew {
			m.touches[t.session] = t
		}
		return
	}
	if owner, known := m.owners[t.session]; known {
		if !t.isNew {
			owner.lastEvent = p.Cause()
			m.owners[t.session] = owner
		}
		m.core.Touch(now(p), t.session)
	}
}
