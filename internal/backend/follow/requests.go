package follow

import (
	"errors"
	"slices"
	"strings"

	"lockstep/fakezk"
	"lockstep/fakezk/zkcore"
	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/zk"
)

// A realReply is the real server's reply to a request.
type realReply struct {
	op   zk.Op
	path string // of the request
	hdr  wire.Header
	body zk.Reply // nil if the request failed
}

// do sends a request whose paths are relative to the run's root. An error of the connection ends the run, and so does a
// feature that the server lacks.
func (r *Run) do(s *session, req zk.Request) realReply {
	reply := realReply{op: req.Op()}
	if path := wire.PathOf(req); path != nil {
		reply.path = *path
	}
	if r.fail(zkclient.Release{Addr: r.addr, Version: r.server}.Check(req)) {
		return reply
	}
	restore := r.root.ResolveRequest(req)
	defer restore()
	var err error
	reply.hdr, reply.body, err = s.conn.Do(req)
	if !errors.As(err, new(zk.Error)) {
		r.fail(err)
	}
	r.fail(zkclient.CheckReply(r.addr, req, reply.hdr))
	r.root.StripReply(reply.body)
	return reply
}

// isTransaction reports whether a request takes a zxid, as even a write that fails does.
func isTransaction(req zk.Request) bool { return !zkcore.Local(req) && req.Op() != zk.OpSync }

// Execute implements [fakezk.MirrorServer].
func (r *Run) Execute(c fakezk.MirrorConn, xid int32, req zk.Request, zxid int64) {
	s := r.sessions[c.Session]
	hasEffect := isTransaction(req) || r.current(c) != nil // a write that has reached the leader outlives its connection
	if r.isOver() || s.ended || !hasEffect {
		return
	}
	switch typed := req.(type) {
	case *wire.SetWatchesRequest:
		translated := *typed
		translated.RelativeZxid = r.zxids.real(typed.RelativeZxid)
		req = &translated
	case *wire.AuthRequest:
		if typed.Scheme == "digest" {
			r.digests = append(r.digests, slices.Clone(typed.Auth))
		}
	}
	reply := r.do(s, req)
	s.replies[xid] = reply
	if isTransaction(req) {
		r.zxids.begin(zxid)
		r.zxids.add(zxid, reply.hdr.Zxid)
	}
	switch {
	case r.isOver():
	case req.Op() == zk.OpCloseSession:
		s.ended = true
		s.conn.Disconnect()
	case reply.hdr.Err == zk.ErrAuthFailed: // the server closes the connection, and the session needs one
		r.fail(r.resume(s))
	}
}

// Reply implements [fakezk.MirrorServer].
func (r *Run) Reply(c fakezk.MirrorConn, hdr wire.Header, body zk.Reply) zk.Reply {
	s := r.current(c)
	if s == nil {
		return body
	}
	reply, wasExecuted := s.replies[hdr.Xid]
	delete(s.replies, hdr.Xid)
	d := realverdict.Difference{Kind: realverdict.Lag, Client: r.clientOf(c.Session)}
	if !wasExecuted { // a follower serves a session whose end the leader has committed
		r.differ(d)
		return body
	}
	comparison := comparison{run: r, isRoot: reply.path == "/"}
	comparison.compareReply(hdr.Err, reply.hdr.Err, body, reply.body)
	if comparison.differs {
		mayBeStale := r.lags(s) && reply.isRead()
		if !mayBeStale {
			d.Kind, d.Subject = realverdict.Reply, strings.TrimSpace(reply.op.String()+" "+reply.path)
			d.Real, d.Simulated = comparison.real, comparison.simulated
		}
		r.differ(d)
		return body
	}
	if reply.isRead() && !r.lags(s) {
		r.zxids.add(hdr.Zxid, reply.hdr.Zxid)
	}
	r.rejectExtraEvent(c.Session)
	return reply.body
}

func (r *realReply) isRead() bool {
	return slices.Contains([]zk.Op{zk.OpExists, zk.OpGetData, zk.OpGetChildren, zk.OpGetChildren2, zk.OpGetACL}, r.op)
}
