package conformance

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// unusualRequest returns a request that clients rarely or never send.
func (g generator) unusualRequest() zk.Request {
	switch g.IntN(6) {
	case 0, 1:
		r := &wire.UnknownRequest{
			Body: choose(g, nil, []byte{}, bigEndian(0), bigEndian(-1), []byte("\x00\x00\x00\x02/a\x00\x00\x00\x00"), make([]byte, 24)),
			Code: choose(g, zk.OpReconfig, zk.OpDeleteContainer, zk.OpSASL, 999, zk.OpNotify, zk.OpError, 10, 23, -12, zk.OpCreateSession),
		}
		if r.Code == zk.OpCreateSession && len(r.Body) >= 4 {
			r.Body = bigEndian(1 << 30) // the timeout applies until the next packet, so a short one would race with it
		}
		return r
	case 2:
		return &wire.AuthRequest{Scheme: choose(g, "nobody", "", "world", "auth", "digest", "x509", "sasl"), Auth: g.Data()}
	case 3:
		return nullPathRequest(choose(g, zk.OpCreate, zk.OpDelete, zk.OpExists, zk.OpGetData, zk.OpSetData, zk.OpGetACL, zk.OpSetACL,
			zk.OpGetChildren, zk.OpSync, zk.OpGetChildren2, zk.OpCheck, zk.OpMulti, zk.OpCreate2, zk.OpCheckWatches, zk.OpRemoveWatches,
			zk.OpCreateContainer, zk.OpCreateTTL, zk.OpMultiRead, zk.OpSetWatches, zk.OpGetEphemerals, zk.OpChildrenNumber,
			zk.OpSetWatches2)) // not addWatch, after which the real server cannot close the connection
	case 4:
		return &wire.MultiRequest{Ops: g.unusualOps()}
	}
	return &wire.MultiReadRequest{Ops: g.unusualOps()}
}

// nullPathRequest returns a request with a null path. Its layout suits most opcodes.
func nullPathRequest(op zk.Op) zk.Request {
	body := append(bigEndian(-1), make([]byte, 8)...)
	switch op {
	case zk.OpDelete, zk.OpCheck: // the length must be exact inside a multi
		body = body[:8]
	case zk.OpGetData, zk.OpGetChildren:
		body = body[:5]
	}
	return &wire.UnknownRequest{Code: op, Body: body}
}

// unusualOps returns operations that may be incompatible with each other or not allowed in a multi.
func (g generator) unusualOps() []zk.Request {
	ops := []zk.Request{}
	for range 1 + g.IntN(3) {
		switch g.IntN(5) {
		case 0:
			ops = append(ops, g.Write())
		case 1:
			ops = append(ops, choose[zk.Request](g, &wire.GetDataRequest{Path: g.AnyPath()}, &wire.GetChildrenRequest{Path: g.AnyPath()}))
		case 2, 3:
			ops = append(ops, nullPathRequest(choose(g, zk.OpDelete, zk.OpCheck, zk.OpSetData, zk.OpGetData, zk.OpGetChildren)))
		case 4:
			ops = append(ops, choose[zk.Request](g, &wire.ExistsRequest{Path: rootPath}, &wire.GetChildrenRequest{Path: rootPath, WantStat: true}, g.SetACL(),
				&wire.SyncRequest{Path: rootPath}, g.Multi(), &wire.MultiReadRequest{}))
		}
	}
	return ops
}

// rawStep returns a step that sends bytes that are not a valid request frame.
func (g generator) rawStep() rawStep {
	return rawStep{g.IntN(numClients), choose(g, bigEndian(-1), bigEndian(-2), bigEndian(wire.MaxFrame+1), bigEndian(1<<31-1), bigEndian(0), wire.AppendFrame(nil, []byte{0}),
		wire.AppendFrame(nil, bigEndian(1)), wire.AppendFrame(nil, append(bigEndian(1), 0, 0, 0)))}
}

// rawConnectStep returns a step whose connect request is truncated or names an unknown session.
func (g generator) rawConnectStep() rawConnectStep {
	body := wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 1000, Session: choose[int64](g, 77, -1, 1<<62), NoReadOnly: g.IntN(2) == 1})
	if g.IntN(2) == 1 {
		body = body[:g.IntN(len(body))]
	}
	return rawConnectStep{body}
}
