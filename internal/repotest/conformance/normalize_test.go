package conformance

import (
	"bytes"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A normalizer makes one server's responses comparable with another's. It replaces session IDs with ordinals, and makes
// zxids relative to the one that created rootPath.
type normalizer struct {
	baseZxid int64
	sessions map[int64]int64
}

// zxidBeforeSequence replaces any zxid that predates the sequence.
const zxidBeforeSequence = -1 << 40

func (nz *normalizer) zxid(z int64) int64 {
	switch {
	case z <= 0:
		return z
	case z < nz.baseZxid:
		return zxidBeforeSequence
	}
	return z - nz.baseZxid + 1
}

// session returns the ordinal of a session, assigned in order of first appearance.
func (nz *normalizer) session(id int64) int64 {
	if id == 0 {
		return 0
	}
	n, ok := nz.sessions[id]
	if !ok {
		n = int64(len(nz.sessions)) + 1
		nz.sessions[id] = n
	}
	return n
}

func (nz *normalizer) stat(s *zk.Stat) {
	s.Czxid, s.Mzxid, s.Pzxid = nz.zxid(s.Czxid), nz.zxid(s.Mzxid), nz.zxid(s.Pzxid)
	s.Ctime, s.Mtime = 0, 0
	s.EphemeralOwner = nz.session(s.EphemeralOwner)
}

// connectReply decodes a connect reply and returns it in normalized and original form.
func (nz *normalizer) connectReply(frame []byte) (response, *wire.ConnectReply) {
	r, err := wire.DecodeConnectReply(frame)
	if err != nil || !bytes.Equal(wire.AppendConnectReply(nil, r), frame) {
		return response{body: frame}, &wire.ConnectReply{}
	}
	normalized := *r
	normalized.Session = nz.session(r.Session)
	if r.Password != [16]byte{} {
		normalized.Password = [16]byte{1}
	}
	return response{kind: kindConnectReply, body: wire.AppendConnectReply(nil, &normalized)}, r
}

// frame normalizes a frame from an established connection. If it is a reply, frame removes the matching request from
// pending.
func (nz *normalizer) frame(frame []byte, pending *[]request) response {
	if len(*pending) > 0 && (*pending)[0].req.Op() == zk.OpCreateSession {
		if a, _ := nz.connectReply(frame); a.kind == kindConnectReply {
			return a
		}
	}
	hdr, err := wire.DecodeHeader(frame)
	if err != nil {
		return response{body: frame}
	}
	if hdr.Xid == wire.XidEvent {
		return nz.event(frame, hdr)
	}
	r, ok := takePending(pending, hdr.Xid)
	if !ok {
		return response{body: frame}
	}
	return nz.reply(frame, r)
}

func (nz *normalizer) event(frame []byte, hdr wire.Header) response {
	e, err := wire.DecodeEvent(frame)
	e.Zxid = hdr.Zxid
	if err != nil || !bytes.Equal(wire.AppendEvent(nil, e), frame) {
		return response{body: frame}
	}
	e.Zxid = nz.zxid(e.Zxid)
	return response{kind: kindEvent, body: wire.AppendEvent(nil, e)}
}

// takePending removes and returns the pending request that a reply with the given xid answers.
func takePending(pending *[]request, xid int32) (request, bool) {
	for i, r := range *pending {
		if r.xid == xid || r.isPing() && xid == wire.XidPing {
			*pending = append((*pending)[:i:i], (*pending)[i+1:]...)
			return r, true
		}
	}
	return request{}, false
}

func (nz *normalizer) reply(frame []byte, req request) response {
	op := req.req.Op()
	hdr, r, err := decodeReply(frame, op)
	if err != nil || !bytes.Equal(wire.AppendReply(nil, hdr, r), frame) {
		return response{body: frame}
	}
	hdr.Zxid = nz.zxid(hdr.Zxid)
	nz.replyBody(r, req.req)
	return response{kindReply, op, wire.AppendReply(nil, hdr, r)}
}

// replyBody normalizes the body of a reply in place.
func (nz *normalizer) replyBody(r zk.Reply, req zk.Request) {
	switch r := r.(type) {
	case *zk.CreateReply:
		if r.HasStat {
			nz.stat(&r.Stat)
		}
	case *zk.StatReply:
		nz.stat(&r.Stat)
	case *wire.DataReply:
		nz.stat(&r.Stat)
	case *wire.ACLReply:
		nz.stat(&r.Stat)
	case *wire.ChildrenReply:
		if r.HasStat {
			nz.stat(&r.Stat)
		}
	case *wire.MultiReply:
		for i, result := range r.Results {
			if req, ok := multiOp(req, i); ok {
				nz.replyBody(result.Reply, req)
			}
		}
		return
	}
	if readsTreeRoot(req) {
		clearSharedState(r)
	}
}

// multiOp returns the ith operation of a multi or multiRead.
func multiOp(r zk.Request, i int) (zk.Request, bool) {
	var ops []zk.Request
	switch r := r.(type) {
	case *wire.MultiRequest:
		ops = r.Ops
	case *wire.MultiReadRequest:
		ops = r.Ops
	}
	if i >= len(ops) {
		return nil, false
	}
	return ops[i], true
}

// readsTreeRoot reports whether r reads "/", which all sequences share.
func readsTreeRoot(r zk.Request) bool {
	path := "none"
	switch r := r.(type) {
	case *wire.ExistsRequest:
		path = r.Path
	case *wire.GetDataRequest:
		path = r.Path
	case *wire.GetACLRequest:
		path = r.Path
	case *wire.GetChildrenRequest:
		path = r.Path
	case *wire.ChildrenNumberRequest:
		path = r.Path
	}
	return path == "" || path == "/"
}

// clearSharedState clears the parts of a reply about "/" that other sequences affect.
func clearSharedState(r zk.Reply) {
	switch r := r.(type) {
	case *zk.StatReply:
		r.Stat = zk.Stat{}
	case *wire.DataReply:
		r.Stat = zk.Stat{}
	case *wire.ACLReply:
		r.Stat = zk.Stat{}
	case *wire.ChildrenReply:
		r.Stat, r.Children = zk.Stat{}, nil
	case *wire.ChildrenNumberReply:
		r.Number = 0
	}
}
