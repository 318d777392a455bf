package fakezk

import (
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// This file supports state searches built on [sim.Alone], and is kept for compatibility. Such a search memoizes the
// steps of a server and of each client separately, so their messages must not depend on which other clients exist.

// Anonymous returns m with its connection numbers, session IDs and passwords normalized. Unless keepZxids is set, it
// also clears the zxids in replies.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func Anonymous(m sim.Message, keepZxids bool) sim.Message {
	switch m := m.(type) {
	case sim.Hangup:
		return sim.Hangup{}
	case *connectMsg:
		c := *m
		c.conn, c.req.Session, c.req.Password = 0, min(c.req.Session, 1), [16]byte{}
		return &c
	case *connectReplyMsg:
		c := *m
		c.conn, c.requestedSession, c.reply.Session, c.reply.Password = 0, 0, min(c.reply.Session, 1), [16]byte{}
		return &c
	case *replyMsg:
		c := *m
		if !keepZxids {
			c.hdr.Zxid = 0
		}
		switch b := c.body.(type) {
		case *zk.StatReply:
			c.body = &zk.StatReply{Stat: anonymousStat(b.Stat, keepZxids)}
		case *zk.DataReply:
			c.body = &zk.DataReply{Data: b.Data, Stat: anonymousStat(b.Stat, keepZxids)}
		}
		return &c
	}
	return m
}

func anonymousStat(s zk.Stat, keepZxids bool) zk.Stat {
	s.EphemeralOwner = 0
	if !keepZxids {
		s.Czxid, s.Mzxid, s.Pzxid = 0, 0, 0
	}
	return s
}

// Zxid returns the zxid in a reply's header, or 0 if m is not a reply.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func Zxid(m sim.Message) int64 {
	if m, ok := m.(*replyMsg); ok {
		return m.hdr.Zxid
	}
	return 0
}

// ToClient binds a message returned by [Anonymous] to the client's current connection to the server.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func ToClient(m sim.Message, server trace.Node, client *sim.Proc) sim.Message {
	conn := 0
	for _, c := range client.Connections() {
		if c.Peer == server {
			conn = c.Conn
		}
	}
	switch m := m.(type) {
	case sim.Hangup:
		return sim.Hangup{Conn: conn}
	case *connectReplyMsg:
		c := *m
		c.conn = conn
		return &c
	}
	return m
}

// ToServer binds a message returned by [Anonymous] to the client's session; see [Server.Session]. If lastZxid is not
// 0, it replaces the RelativeZxid of a setWatches request.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) ToServer(m sim.Message, client trace.Node, lastZxid int64) sim.Message {
	switch m := m.(type) {
	case *connectMsg:
		if m.req.Session == 0 {
			return m
		}
		c := *m
		if sess := s.newestSession(client); sess != nil {
			c.req.Session, c.req.Password = sess.session, s.core.Greeting(sess.session).Password
		}
		return &c
	case *requestMsg:
		if r, ok := m.req.(*zk.SetWatchesRequest); ok && lastZxid != 0 {
			req := *r
			req.RelativeZxid = lastZxid
			return &requestMsg{xid: m.xid, req: &req}
		}
	}
	return m
}

// Leave transfers the session that [Server.Session] returns to another node, which should be inactive. It models a
// restart, after which the client no longer knows the session.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Leave(client, to trace.Node) {
	if sess := s.newestSession(client); sess != nil {
		sess.client = to
	}
}

// Session returns the highest ID among the client's open sessions, or 0 if it has none. On a standalone server, that
// is the newest session.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Session(client trace.Node) int64 {
	if sess := s.newestSession(client); sess != nil {
		return sess.session
	}
	return 0
}

// Renamed returns m with its znode paths and names passed through the rename function. It handles watch events, the
// replies to create, getChildren and getData, and create, delete, exists, getData, getChildren, setData and setWatches
// requests. The function is also applied to the data of setData requests and getData replies.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func Renamed(m sim.Message, rename func(string) string) sim.Message {
	renameAll := func(names []string) []string {
		var renamed []string
		for _, n := range names {
			renamed = append(renamed, rename(n))
		}
		return renamed
	}
	switch m := m.(type) {
	case *eventMsg:
		c := *m
		c.event.Path = rename(c.event.Path)
		return &c
	case *replyMsg:
		c := *m
		switch b := c.body.(type) {
		case *zk.CreateReply:
			r := *b
			r.Path = rename(r.Path)
			c.body = &r
		case *zk.ChildrenReply:
			r := *b
			r.Children = renameAll(r.Children)
			c.body = &r
		case *zk.DataReply:
			r := *b
			r.Data = []byte(rename(string(r.Data)))
			c.body = &r
		}
		return &c
	case *requestMsg:
		c := &requestMsg{xid: m.xid, req: m.req}
		switch r := m.req.(type) {
		case *zk.CreateRequest:
			d := *r
			d.Path, c.req = rename(r.Path), &d
		case *zk.DeleteRequest:
			c.req = &zk.DeleteRequest{Path: rename(r.Path), Version: r.Version}
		case *zk.ExistsRequest:
			c.req = &zk.ExistsRequest{Path: rename(r.Path), Watch: r.Watch}
		case *zk.GetDataRequest:
			c.req = &zk.GetDataRequest{Path: rename(r.Path), Watch: r.Watch}
		case *zk.GetChildrenRequest:
			d := *r
			d.Path, c.req = rename(r.Path), &d
		case *zk.SetDataRequest:
			c.req = &zk.SetDataRequest{Path: rename(r.Path), Data: []byte(rename(string(r.Data))), Version: r.Version}
		case *zk.SetWatchesRequest:
			d := *r
			d.Data, d.Exist, d.Child, c.req = renameAll(r.Data), renameAll(r.Exist), renameAll(r.Child), &d
		}
		return c
	}
	return m
}
