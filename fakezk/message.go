package fakezk

import (
	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// The messages in this file correspond to the frames of ZooKeeper's client protocol. The conn fields hold the client's
// number for the connection, so that the client can ignore a reply to an attempt that it has abandoned.

// A connectMsg opens a connection and requests a new or existing session.
type connectMsg struct {
	conn int
	req  wire.ConnectRequest
}

// A connectReplyMsg answers a connectMsg.
type connectReplyMsg struct {
	conn             int
	requestedSession int64
	reply            wire.ConnectReply
	realSession      int64 // the ID of the session on the server's mirror, or 0
}

type requestMsg struct {
	xid   int32
	req   zk.Request
	reply *replyMsg // storage that the server may use for the reply, or nil if it must allocate
}

type replyMsg struct {
	req  zk.Request // request being answered
	hdr  wire.Header
	body zk.Reply

	listing *zkcore.Listing // pooled storage of the children in body, or nil
}

// An eventMsg carries a watch event.
type eventMsg struct{ event zk.Event }

// Opens implements [sim.Opener].
func (m *connectMsg) Opens() (conn int, ok bool) { return m.conn, true }

func (m *connectMsg) Describe() trace.Msg      { return zktrace.Open(&m.req) }
func (m *connectReplyMsg) Describe() trace.Msg { return zktrace.Opened(m.requestedSession, &m.reply) }
func (m *requestMsg) Describe() trace.Msg      { return zktrace.Request(m.req) }
func (m *replyMsg) Describe() trace.Msg        { return zktrace.Reply(m.req, m.hdr, m.body) }
func (m *eventMsg) Describe() trace.Msg        { return zktrace.Notice(m.event) }

func (m *connectMsg) Tag() trace.Tag      { return tagOf(m) }
func (m *connectReplyMsg) Tag() trace.Tag { return tagOf(m) }
func (m *requestMsg) Tag() trace.Tag      { return zktrace.RequestTag(m.req) }
func (m *replyMsg) Tag() trace.Tag        { return zktrace.ReplyTag(m.req, m.hdr, m.body) }
func (m *eventMsg) Tag() trace.Tag        { return trace.Tag{Class: trace.Notice} }

// tagOf returns the tag of m by building its full description. That is slow, so tagOf is only for infrequent messages.
func tagOf(m sim.Message) trace.Tag {
	msg := m.Describe()
	return msg.Tag()
}
