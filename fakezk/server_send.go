package fakezk

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A sender holds what a server needs to turn the core's results into messages.
type sender struct {
	// Either of these replaces the core's reply. Both are usually nil.
	mirror     MirrorServer // see SetMirror
	childOrder []int        // see OrderChildren

	// A message is never modified, so the last one is sent again if its content is the same. That saves an allocation for
	// each ping, and for each watcher of a herd.
	lastPong     *replyMsg
	lastEventMsg *eventMsg
}

// sendReply sends the reply to a request.
func (s *Server) sendReply(sess *serverSession, m *requestMsg, hdr wire.Header, body zk.Reply) {
	s.handle.Send(sess.client, s.makeReply(m, hdr, s.mirrorReply(sess, m, hdr, body)))
}

// makeReply returns the reply message for a request, reusing storage where possible.
func (s *Server) makeReply(m *requestMsg, hdr wire.Header, body zk.Reply) *replyMsg {
	if m == ping {
		if s.lastPong == nil || s.lastPong.hdr != hdr {
			s.lastPong = &replyMsg{req: m.req, hdr: hdr, body: body}
		}
		return s.lastPong
	}
	if children, ok := body.(*wire.ChildrenReply); ok && s.childOrder != nil && s.mirror == nil { // a real server chooses its own order
		body = s.reorder(*children)
	}
	reply := m.reply
	if reply == nil {
		return &replyMsg{req: m.req, hdr: hdr, body: body}
	}
	reply.req, reply.hdr, reply.body = m.req, hdr, body
	if _, ok := body.(*wire.ChildrenReply); ok {
		reply.listing = s.core.Listing()
	}
	return reply
}

// sendEvent sends a watch event.
func (s *Server) sendEvent(sess *serverSession, e zk.Event) {
	if s.mirror != nil {
		s.mirror.Notify(sess.mirrorConn(), e)
	}
	if s.lastEventMsg == nil || s.lastEventMsg.event != e {
		s.lastEventMsg = &eventMsg{e}
	}
	s.handle.Send(sess.client, s.lastEventMsg)
}

// OrderChildren sets the order in which the server lists children from now on. The names are ranked in sorted order,
// counting from 1. Those with the given ranks come first, in the given order, and the others follow in sorted order.
// The ranks must be distinct.
func (s *Server) OrderChildren(ranks []int) { s.childOrder = ranks }

// reorder returns a copy of a reply with its names in the order that OrderChildren has set.
func (s *Server) reorder(reply wire.ChildrenReply) *wire.ChildrenReply {
	sorted := slices.Sorted(slices.Values(reply.Children))
	reply.Children = make([]string, 0, len(sorted))
	for _, rank := range s.childOrder {
		if 1 <= rank && rank <= len(sorted) {
			reply.Children = append(reply.Children, sorted[rank-1])
		}
	}
	for i, name := range sorted {
		if !slices.Contains(s.childOrder, i+1) {
			reply.Children = append(reply.Children, name)
		}
	}
	return &reply
}
