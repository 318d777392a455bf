package fakezk

import (
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/zk"
)

// This file implements what only the leader does.

// dispatch executes an operation if the member is the leader, and forwards it to the leader if the member is a
// follower. A member that is not serving drops the operation, because it has closed its client connections.
func (m *Member) dispatch(p sim.Handle, op operation) {
	switch {
	case !m.serving:
	case !m.isLeader:
		m.sendPeer(p, m.peer.Status().Leader, &forwardMsg{op})
	case op.req == nil:
		m.propose(m.core.PrepareOpen(now(p), op.session, op.timeout), op)
	case op.req.Op() == zk.OpSync:
		if zxid, outstanding := m.core.Outstanding(); outstanding {
			m.syncs = append(m.syncs, pendingSync{zxid, op})
		} else {
			m.answerSync(p, op)
		}
	case op.req.Op() != zk.OpCloseSession && op.conn < m.newestConn[op.session]:
		// The session has moved, so the write must not take effect after the client's later requests. Like any other
		// failed write, it takes a zxid.
		//
		// ZooKeeper compares servers instead: SessionTrackerImpl.checkSession accepts only the one that revalidated the
		// session last. A server's messages reach the leader in order, so the two rules differ only if an abandoned
		// attempt to connect is revalidated after a newer one. ZooKeeper then rejects the live connection. That is not
		// modelled, because links to released runs count their events.
		t := m.core.Prepare(now(p), op.session, nil, &wire.UnknownRequest{})
		t.Err = zk.ErrSessionMoved
		m.propose(t, op)
	default:
		m.propose(m.core.Prepare(now(p), op.session, op.ids, op.req), op)
	}
}

// revalidate records that a client is resuming its session on a connection, and reports whether the session is open.
func (m *Member) revalidate(p sim.Handle, session int64, conn int) bool {
	m.recordActivity(p, session)
	open := m.core.SessionActive(session)
	if open {
		m.newestConn[session] = max(m.newestConn[session], conn)
	}
	return open
}

// propose submits a transaction to Zab.
func (m *Member) propose(t *zkcore.Txn, op operation) {
	if zxid, ok := m.peer.Propose(&proposal{t, op}); ok && int64(zxid) != t.Zxid {
		panic("fakezk: the leader's core and its Zab peer disagree on the zxid")
	}
}

// answerSyncs answers the pending sync requests for which all earlier transactions have been applied.
func (m *Member) answerSyncs(p sim.Handle) {
	for len(m.syncs) > 0 && m.syncs[0].zxid <= m.core.Zxid() {
		op := m.syncs[0].op
		m.syncs = m.syncs[1:]
		m.answerSync(p, op)
	}
}

// answerSync completes a sync request on the leader. If a follower received the request, answerSync notifies it that
// all earlier commits have been sent.
func (m *Member) answerSync(p sim.Handle, op operation) {
	if op.origin == m.peer.ID() {
		m.finishSync(p, op.session, op.xid)
	} else {
		m.sendPeer(p, op.origin, &syncedMsg{op.session, op.xid})
	}
}

// expire handles the expiry timer. On the leader, it queues a close operation for each session that has timed out.
func (m *Member) expire(p sim.Handle, t sim.Timer) {
	if t.Arg == m.expiryAt {
		m.expiryAt = 0
	}
	if !m.isLeader {
		return
	}
	for _, session := range m.core.Due(now(p)) {
		m.pendingOps = append(m.pendingOps, operation{origin: m.peer.ID(), client: m.owners[session].client, session: session,
			req: &wire.CloseRequest{}, expired: true})
	}
}

// scheduleExpiry sets the leader's timer for the earliest possible session expiry.
func (m *Member) scheduleExpiry(p sim.Handle) {
	next, ok := m.core.NextDue()
	if !m.isLeader || !ok || m.expiryAt != 0 && m.expiryAt <= next {
		return
	}
	m.expiryAt = next
	p.After(time.Duration(next)*time.Millisecond-p.Now().Sub(0), sim.Timer{Kind: timerExpiry, Arg: next}, true)
}
