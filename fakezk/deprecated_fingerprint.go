package fakezk

import (
	"maps"
	"slices"

	"lockstep/fakezk/zab"
	"lockstep/sim"
	"lockstep/zk/wire"
)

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
