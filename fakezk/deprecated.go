package fakezk

import (
	"maps"
	"slices"

	"lockstep/fakezk/zab"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
	"lockstep/zk/wire"
)

// Deprecated: Use [MaxReconnectDelay].
const Reconnect = MaxReconnectDelay

// These methods support sim.World.Clone, which is kept for compatibility.

func (c *client) Clone() sim.Library {
	d := *c
	d.sent = slices.Clone(c.sent)
	d.queued = slices.Clone(c.queued)
	d.inDoubt = slices.Clone(c.inDoubt)
	d.auth = slices.Clip(c.auth)
	d.dataWatches, d.existWatches, d.childWatches = c.dataWatches.clone(), c.existWatches.clone(), c.childWatches.clone()
	d.persistentWatches = slices.Clone(c.persistentWatches)
	d.stateWatches, d.awaitingSession = slices.Clone(c.stateWatches), slices.Clip(c.awaitingSession)
	return &d
}

// Clone returns an independent copy of the member. The copy records changes in the trace from its next step on.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (m *Member) Clone() sim.Node {
	c := *m
	c.Server = *m.Server.Clone().(*Server)
	c.peer = m.peer.Clone()
	c.owners, c.touches = maps.Clone(m.owners), maps.Clone(m.touches)
	c.pendingConnects = maps.Clone(m.pendingConnects)
	c.newestConn = maps.Clone(m.newestConn)
	c.queues = make(map[int64][]*requestMsg, len(m.queues))
	for session, queue := range m.queues {
		c.queues[session] = slices.Clone(queue)
	}
	c.pendingOps, c.syncs = slices.Clone(m.pendingOps), slices.Clone(m.syncs)
	return &c
}

// Clone returns an independent copy of the server. The copy records changes in the trace from its next step on.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Clone() sim.Node {
	c := *s
	c.core = s.core.Clone()
	c.sessions = make(map[int64]*serverSession, len(s.sessions))
	c.conns = make([]*serverSession, len(s.conns))
	for id, sess := range s.sessions {
		copied := *sess
		c.sessions[id] = &copied
		if copied.connected {
			c.conns[copied.client] = &copied
		}
	}
	return &c
}

func (t watchTable) clone() watchTable { return slices.Clone(t) }

// These methods support sim.World.Fingerprint, which is kept for compatibility. A client message is fingerprinted by
// its wire encoding, without the zxids in connect requests and reply headers, on which no recipe depends.

func (a *stateAnswer) Fingerprint(h *sim.Hash) {
	h.Int(int64(a.state))
	h.Int(a.session)
	h.Bool(a.reconnected)
}

func (a *eventAnswer) Fingerprint(h *sim.Hash) {
	h.Int(int64(a.Type))
	h.Int(int64(a.State))
	h.String(a.Path)
}

func (c *client) Fingerprint(h *sim.Hash) {
	h.Int(int64(c.state))
	h.Int(c.session)
	h.Int(int64(c.serverIndex))
	h.Int(int64(c.conn))
	h.Bool(c.dialing)
	h.Bool(c.ready)
	h.Bool(c.reconnected)
	h.Time(c.lastRecv)
	h.Int(c.lastZxid)
	pending := [][]call{c.sent, c.queued}
	if c.survivesExpiry() {
		pending = append(pending, c.inDoubt)
	}
	for _, calls := range pending {
		h.Uint(uint64(len(calls)))
		for _, q := range calls {
			h.Int(int64(q.task))
			q.msg.Fingerprint(h)
		}
	}
	for _, t := range []watchTable{c.dataWatches, c.existWatches, c.childWatches} {
		for _, path := range t.paths() {
			h.String(path)
		}
		h.Uint(0)
	}
}

// coreHash adapts a [sim.Hash] to [zkcore.Hash].
type coreHash struct{ *sim.Hash }

func (h coreHash) Bytes(b []byte) { h.Write(b) }

func (h coreHash) Zxid(zxid int64) { h.Int(zxid) }

func (h coreHash) Time(ms int64) { h.Int(ms) }

func (h coreHash) Session(id int64) { h.Int(id) }

// Fingerprint adds the member's core, peer, connections and pending requests to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (m *Member) Fingerprint(h *sim.Hash) {
	m.Server.Fingerprint(h)
	m.peer.Fingerprint(peerHash{h})
	for _, session := range slices.Sorted(maps.Keys(m.queues)) {
		for _, r := range m.queues[session] {
			h.Int(session)
			r.Fingerprint(h)
		}
	}
	for _, session := range slices.Sorted(maps.Keys(m.pendingConnects)) {
		h.Int(session)
	}
	for _, session := range slices.Sorted(maps.Keys(m.newestConn)) {
		h.Int(session)
		h.Int(int64(m.newestConn[session]))
	}
	for _, s := range m.syncs {
		s.op.fingerprint(h)
	}
}

func (m *zabMsg) Fingerprint(h *sim.Hash) {
	m.msg.Fingerprint(peerHash{h})
	for _, t := range m.touches {
		h.Int(t.session)
	}
}

func (m *forwardMsg) Fingerprint(h *sim.Hash) {
	h.String("forward")
	m.op.fingerprint(h)
}

func (m *syncedMsg) Fingerprint(h *sim.Hash) {
	h.String("synced")
	h.Int(m.session)
}

func (m *revalidateMsg) Fingerprint(h *sim.Hash) {
	h.String("revalidate")
	h.Int(m.session)
}

func (m *revalidatedMsg) Fingerprint(h *sim.Hash) {
	h.String("revalidated")
	h.Int(m.session)
	h.Bool(m.open)
}

// fingerprint adds the operation to h. It omits the xid, which only numbers the client's requests.
func (op *operation) fingerprint(h *sim.Hash) {
	h.Int(int64(op.origin))
	h.Int(op.session)
	h.Int(int64(op.timeout))
	h.Bool(op.expired)
	if op.req != nil {
		(&requestMsg{req: op.req}).Fingerprint(h)
	}
}

// peerHash adapts a [sim.Hash] to [zab.Hash]. It omits zxids, which order transactions globally. They matter to a
// recipe that reads them, for example as fencing tokens.
type peerHash struct{ *sim.Hash }

func (h peerHash) Zxid(zab.Zxid) {}

func (h peerHash) Txn(txn any) {
	switch txn := txn.(type) {
	case *proposal:
		txn.op.fingerprint(h.Hash)
	case *snapshot:
		txn.core.Fingerprint(coreHash(h))
	}
}

func (m *connectMsg) Fingerprint(h *sim.Hash) {
	req := m.req
	req.LastZxid = 0
	h.Write(wire.AppendConnectRequest(nil, &req))
}

func (m *connectReplyMsg) Fingerprint(h *sim.Hash) { h.Write(wire.AppendConnectReply(nil, &m.reply)) }

func (m *requestMsg) Fingerprint(h *sim.Hash) {
	h.Write(wire.AppendRequest(nil, 0, m.req))
}

func (m *replyMsg) Fingerprint(h *sim.Hash) {
	hdr := m.hdr
	hdr.Xid, hdr.Zxid = 0, 0
	h.Write(wire.AppendReply(nil, hdr, m.body))
}

func (m *eventMsg) Fingerprint(h *sim.Hash) { h.Write(wire.AppendEvent(nil, m.event)) }

// Fingerprint adds the server's core and connections to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Fingerprint(h *sim.Hash) {
	s.core.Fingerprint(coreHash{h})
	for _, c := range s.Connections() {
		h.Int(int64(c.Peer))
		h.Int(s.conns[c.Peer].session)
	}
}

// The declarations below support state searches built on [sim.Alone], and is kept for compatibility. Such a search memoizes the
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
