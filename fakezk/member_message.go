package fakezk

import (
	"lockstep/fakezk/internal/zab"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/zk"
)

// This file defines the messages between the servers of an ensemble.

// A zabMsg carries a Zab message. When a follower answers a heartbeat, which happens twice per tick, touches lists its
// recently active sessions.
type zabMsg struct {
	msg     zab.Message
	leader  trace.Node // in a notification, the node being voted for
	touches []touch
}

// A touch reports that a session is active, so that the leader resets the session's timeout. A follower sends one for
// each session whose client has contacted it, and for each new session, whichever server the client is connected to.
type touch struct {
	session int64
	isNew   bool // the session was just created, and its client has sent nothing to this server
}

// An operation is work that must go through the leader: a client's write or sync, the creation or end of a session, or
// the deletion of a container or TTL znode.
type operation struct {
	origin  zab.ID // server that submitted the operation and sends any reply
	client  trace.Node
	session int64
	timeout int32      // timeout of a new session, in milliseconds
	conn    int        // number of the client's connection that carried the request
	xid     int32      // xid of the client's request
	req     zk.Request // nil when creating a session or sweeping a znode
	ids     []zkcore.Identity
	expired bool // the session has expired, so no reply is sent
	forced  bool // the expiry is an injected fault
}

// A forwardMsg carries an operation from a follower to the leader.
type forwardMsg struct{ op operation }

// A proposal is a transaction being replicated, with the operation that produced it.
type proposal struct {
	txn *zkcore.Txn
	op  operation
}

// A snapshot is the full state that the leader sends to a lagging or diverged follower.
type snapshot struct {
	core   *zkcore.Core
	owners map[int64]sessionOwner
}

// A syncedMsg notifies a follower that all commits before a sync have been sent to it.
type syncedMsg struct {
	session int64
	xid     int32
}

// A revalidateMsg asks the leader whether a session that a client wants to resume is still open.
type revalidateMsg struct {
	session int64
	client  trace.Node
	conn    int
}

// A revalidatedMsg is the leader's reply to a revalidateMsg.
type revalidatedMsg struct {
	session int64
	client  trace.Node
	open    bool
}

// zabOps maps Zab message kinds to trace operations.
var zabOps = [...]trace.Op{zab.Notification: trace.Vote, zab.FollowerInfo: trace.JoinLeader, zab.LeaderInfo: trace.NewEpoch,
	zab.AckEpoch: trace.AckEpoch, zab.Diff: trace.SendDiff, zab.Trunc: trace.SendTrunc, zab.Snap: trace.SendSnap,
	zab.NewLeader: trace.NewLeader, zab.UpToDate: trace.UpToDate, zab.Proposal: trace.Propose, zab.Ack: trace.Ack,
	zab.Commit: trace.Commit, zab.Ping: trace.NoOp, zab.Close: trace.PeerClose}

func (m *zabMsg) Describe() trace.Msg {
	d := trace.Msg{Class: m.class(), Op: zabOps[m.msg.Kind], About: m.leader, Number: m.msg.Epoch, Zxid: int64(m.msg.Zxid)}
	if d.Op == trace.Vote && m.msg.Role != zab.Looking {
		d.Op = trace.AnnounceLeader
	}
	if p, ok := m.msg.Txn.(*proposal); ok {
		d.Path = p.txn.Path
	}
	return d
}

func (m *zabMsg) class() trace.Class {
	if m.msg.Kind == zab.Ping {
		return trace.PeerPing
	}
	return trace.Peer
}

func (m *forwardMsg) Describe() trace.Msg {
	d := trace.Msg{Class: trace.Peer, Op: trace.Forward}
	if m.op.req != nil {
		req := zktrace.Request(m.op.req)
		d.Path, d.Text = req.Path, req.Op.String()
	}
	return d
}

func (m *syncedMsg) Describe() trace.Msg { return trace.Msg{Class: trace.Peer, Op: trace.Synced} }

func (m *revalidateMsg) Describe() trace.Msg {
	return trace.Msg{Class: trace.Peer, Op: trace.AskSession, About: m.client}
}

func (m *revalidatedMsg) Describe() trace.Msg {
	d := trace.Msg{Class: trace.Peer, Op: trace.SessionIsOver, About: m.client}
	if m.open {
		d.Op = trace.SessionIsOpen
	}
	return d
}

func (m *zabMsg) Tag() trace.Tag         { return trace.Tag{Class: m.class()} }
func (m *forwardMsg) Tag() trace.Tag     { return trace.Tag{Class: trace.Peer} }
func (m *syncedMsg) Tag() trace.Tag      { return trace.Tag{Class: trace.Peer} }
func (m *revalidateMsg) Tag() trace.Tag  { return trace.Tag{Class: trace.Peer} }
func (m *revalidatedMsg) Tag() trace.Tag { return trace.Tag{Class: trace.Peer} }
