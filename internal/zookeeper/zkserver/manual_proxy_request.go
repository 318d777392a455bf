package zkserver

import (
	"bytes"
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// This file serves the clients' frames from the real servers.

func (p *manualProxy) handleFrame(c *conn, frame []byte) {
	if !c.handshakeSeen {
		c.handshakeSeen = true
		if req, err := wire.DecodeConnectRequest(frame); err == nil {
			p.handshake(c, req)
		} else {
			p.closeConn(c)
		}
		return
	}
	if xid, req, err := DecodeRequest(frame); err == nil {
		p.handleRequest(c, xid, req)
	} else {
		p.closeConn(c)
	}
}

func (p *manualProxy) handshake(c *conn, req *wire.ConnectRequest) {
	c.traced = p.recorder.recordConnect(c.nc.RemoteAddr(), req)
	sess := p.attach(req)
	if p.err != nil {
		p.closeConn(c)
		return
	}
	reply := wire.ConnectReply{NoReadOnly: req.NoReadOnly}
	if sess != nil {
		reply.Session = sess.id
		reply.Password = zkclient.ResumeRequest(sess.conn).Password
		reply.Timeout = int32(manualTimeout.Milliseconds())
		p.recorder.recordSessionOpen(c.traced, &reply, p.now()+manualTimeout.Milliseconds())
	}
	if old := p.sessionConns[reply.Session]; old != nil {
		delete(p.sessionConns, reply.Session)
		p.closeConn(old)
	}
	c.session = reply.Session
	c.sendFrame(func() trace.Msg { return zktrace.Opened(req.Session, &reply) }, func(b []byte) []byte { return wire.AppendConnectReply(b, &reply) })
	if sess == nil {
		p.closeConn(c)
		return
	}
	p.sessionConns[c.session] = c
}

// attach opens or resumes the session that a client asks for. It returns nil if the session has ended or the servers have
// failed. A session of another Manual counts as ended, because resuming it would take it from its owner.
func (p *manualProxy) attach(req *wire.ConnectRequest) *realSession {
	if req.Session == 0 {
		p.closeSpare()
		sess, err := p.newSession()
		if err == nil {
			p.open = append(p.open, sess)
		}
		return sess
	}
	sess := p.session(req.Session)
	if sess == nil || zkclient.ResumeRequest(sess.conn).Password != req.Password {
		return nil
	}
	if err := sess.reconnect(); err != nil {
		return nil
	}
	return sess
}

func (p *manualProxy) handleRequest(c *conn, xid int32, req zk.Request) {
	dropped := p.takeDrop(c.session, req)
	p.recorder.recordReceive(c.traced, zktrace.Request(req), dropped == fault.DropRequest)
	sess := p.session(c.session)
	if dropped == fault.DropRequest || sess == nil {
		p.closeConn(c)
		return
	}
	hdr, reply := p.execute(sess, c.clientID(), req)
	hdr.Xid = xid
	p.notify()
	describeReply := func() trace.Msg { return zktrace.Reply(req, hdr, reply) }
	switch {
	case p.err != nil:
		p.closeConn(c)
	case dropped == fault.DropReply:
		c.dropReply(describeReply)
	default:
		c.sendFrame(describeReply, func(b []byte) []byte { return wire.AppendReply(b, hdr, reply) })
	}
	if req.Op() == zk.OpCloseSession || hdr.Err == zk.ErrAuthFailed {
		p.closeConn(c)
	}
}

// execute performs a client's request, records its effects and queues its notifications. The result is meaningless if the
// proxy has failed.
func (p *manualProxy) execute(sess *realSession, by zkinfer.Client, req zk.Request) (wire.Header, zk.Reply) {
	if result, isLocal := localResult(req); isLocal {
		return wire.Header{Zxid: sess.lastZxid, Err: result}, nil
	}
	if req.Op() == zk.OpCloseSession {
		p.recorder.SessionEnded(sess.id, false)
		hdr, _ := p.closeSession(sess)
		return hdr, nil
	}
	hdr, reply, _ := p.forward(sess, req) // the header has the server's error
	if p.err != nil {
		return hdr, nil
	}
	p.tree.Apply(zkinfer.Request{By: by, Req: req, At: -1}, hdr, reply)
	if zkinfer.IsSetWatches(req) {
		p.queueEvents(sess, true)
	}
	p.collectEvents()
	sess.watches.HandleReply(req, hdr)
	if createsTTLZnode(req) && isUnimplemented(hdr, reply) {
		p.rejectedTTL = true
	}
	if auth, isAuth := req.(*wire.AuthRequest); isAuth {
		p.handleAuthResult(sess, auth, hdr.Err)
	}
	return hdr, reply
}

// localResult returns the result of a request that must not reach the servers, and reports whether req is one.
func localResult(req zk.Request) (result zk.Error, isLocal bool) {
	switch req := req.(type) {
	case *wire.PingRequest: // the connection to the server has its own pings
		return zk.OK, true
	case *zk.DeleteRequest: // on the servers, the root is an ordinary znode
		return zk.ErrBadArguments, req.Path == "/"
	case *wire.UnknownRequest: // it cannot be confined to the root
		if req.Code == zk.OpSASL {
			return zk.ErrAuthFailed, true
		}
		return zk.ErrUnimplemented, true
	case *wire.MultiRequest:
		return zk.ErrMarshalling, slices.ContainsFunc(req.Ops, isUnknown)
	case *wire.MultiReadRequest:
		return zk.ErrMarshalling, slices.ContainsFunc(req.Ops, isUnknown)
	}
	return zk.OK, false
}

func isUnknown(req zk.Request) bool {
	_, unknown := req.(*wire.UnknownRequest)
	return unknown
}

func isUnimplemented(hdr wire.Header, reply zk.Reply) bool {
	if multi, isMulti := reply.(*wire.MultiReply); isMulti {
		_, err := wire.MultiOutcome(multi)
		return err == zk.ErrUnimplemented
	}
	return hdr.Err == zk.ErrUnimplemented
}

func (p *manualProxy) handleAuthResult(sess *realSession, auth *wire.AuthRequest, result zk.Error) {
	isKnown := slices.ContainsFunc(p.digests, func(digest []byte) bool { return bytes.Equal(digest, auth.Auth) })
	switch {
	case result == zk.ErrAuthFailed: // the server closes the connection, but the session stays open
		p.fail(sess.reconnect())
	case auth.Scheme == "digest" && !isKnown:
		p.digests = append(p.digests, slices.Clone(auth.Auth))
	}
}

// forward is like [realSession.Do], but the paths of the request and the reply are relative to the root.
func (p *manualProxy) forward(sess *realSession, req zk.Request) (wire.Header, zk.Reply, error) {
	defer p.root.ResolveRequest(req)()
	hdr, reply, err := sess.Do(withoutContainers(req))
	p.root.StripReply(reply)
	return hdr, reply, err
}

// withoutContainers returns a request that creates persistent znodes where req creates containers. A server deletes empty
// containers on a timer, which the caller of a Manual cannot control.
func withoutContainers(req zk.Request) zk.Request {
	switch req := req.(type) {
	case *zk.CreateRequest:
		if req.Code == zk.OpCreateContainer && req.Mode == zk.Container {
			return &zk.CreateRequest{Code: zk.OpCreate2, Path: req.Path, Data: req.Data, ACL: req.ACL, Mode: zk.Persistent}
		}
	case *wire.MultiRequest:
		multi := new(wire.MultiRequest)
		for _, op := range req.Ops {
			multi.Ops = append(multi.Ops, withoutContainers(op))
		}
		return multi
	}
	return req
}
