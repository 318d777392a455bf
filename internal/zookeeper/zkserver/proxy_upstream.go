package zkserver

import (
	"bufio"
	"slices"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/zk"
)

// An upstreamConn is the proxy's connection to a real server on behalf of one client.
type upstreamConn struct {
	outbox // output to the real server
	proxy  *proxyBackend
	client *conn

	requestedSession int64            // session that the client asked to resume, or 0 for a new one
	connectEvent     int              // index of the trace event for the connect request's arrival, or -1
	handshakeDone    bool             // the server has answered the connect request
	pending          []pendingRequest // unanswered requests, oldest first
	watches          *zkinfer.Watches
}

// A pendingRequest is a forwarded request that the server has not yet answered.
type pendingRequest struct {
	zkinfer.Request
	dropReply bool // withhold the reply from the client
}

// forward calls enqueue under the server's mutex and flushes o, unless another goroutine is already doing so. To apply
// backpressure, it blocks while too much data remains buffered.
func (o *outbox) forward(enqueue func()) {
	o.server.do(func() {
		mustFlush := !o.writing
		o.writing = true
		enqueue()
		o.server.flushAll()
		if mustFlush {
			o.flush()
		}
		for o.writing && len(o.buf) > writeBatchSize && !o.closed {
			o.writeDone.Wait()
		}
	})
}

// readLoop forwards the server's output to the client until the upstream connection ends.
func (u *upstreamConn) readLoop() {
	c := u.client
	readChunks(bufio.NewReaderSize(u.nc, 16<<10), func(chunk []byte) { c.forward(func() { u.handleServerChunk(chunk) }) })
	u.server.do(func() {
		u.closed = true
		u.nc.Close()
		u.writeDone.Broadcast()
		u.watches.Clear()
		delete(u.proxy.upstreams, u)
		if sess := u.proxy.openSessions[c.session]; sess != nil && u.server.sessionConns[c.session] == c && sess.mayHaveExpired() {
			u.proxy.inferExpiry(sess)
		}
		u.server.closeConn(c)
	})
}

// clientClosed handles the end of the client's connection. If requests are pending, it keeps reading for a while to
// learn their outcome.
func (u *upstreamConn) clientClosed() {
	if len(u.pending) == 0 {
		u.closeAfterFlush()
	} else {
		u.nc.SetReadDeadline(time.Now().Add(lingerTimeout))
	}
}

// handleServerChunk forwards a chunk from the server to the client and updates the inferred state.
func (u *upstreamConn) handleServerChunk(chunk []byte) {
	c, p, frame := u.client, u.proxy, frameBody(chunk)
	send := func(describe func() trace.Msg) {
		c.sendRaw(describe, func(b []byte) []byte { return append(b, chunk...) })
	}
	if !u.handshakeDone {
		c.nc.SetReadDeadline(time.Time{})
	}
	if frame == nil || !c.handshakeSeen {
		send(nil)
		return
	}
	if !u.handshakeDone {
		u.handshakeDone = true
		reply, err := wire.DecodeConnectReply(frame)
		if err != nil {
			send(nil)
			return
		}
		p.setCause(u.connectEvent)
		p.handleConnectReply(u, reply)
		send(func() trace.Msg { return zktrace.Opened(u.requestedSession, reply) })
		return
	}
	hdr, err := wire.DecodeHeader(frame)
	if err == nil && hdr.Xid == wire.XidEvent {
		if e, err := wire.DecodeEvent(frame); err == nil {
			p.setCause(u.watchCause(e))
			send(func() trace.Msg { return zktrace.Notice(e) })
			if e.Type == zk.EventDeleted {
				p.tree.ApplyDeleted(e.Path, u.watches.ZxidFor(e), p.pendingRequests)
			}
			_, restoring := u.pendingSetWatches()
			u.watches.HandleEvent(e, restoring)
			return
		}
	}
	i := slices.IndexFunc(u.pending, func(req pendingRequest) bool { return req.Xid == hdr.Xid })
	if err != nil || i < 0 {
		send(nil)
		return
	}
	req := u.pending[i]
	u.pending = slices.Delete(u.pending, i, i+1)
	_, reply, _ := wire.DecodeReply(frame, req.Req.Op()) // if the body cannot be decoded, the header is enough
	p.addExternalOwner(reply)
	p.setCause(req.At)
	describeReply := func() trace.Msg { return zktrace.Reply(req.Req, hdr, reply) }
	if req.dropReply {
		c.dropReply(describeReply)
	} else {
		send(describeReply)
	}
	p.inferFromReply(u, req.Request, hdr, reply)
	if c.closing && len(u.pending) == 0 {
		u.closeAfterFlush()
	}
}

// pendingSetWatches looks for an unanswered request that restores watches. It returns the index of the trace event for
// that request's arrival, and reports whether there is such a request.
func (u *upstreamConn) pendingSetWatches() (at int, found bool) {
	for _, req := range u.pending {
		if zkinfer.IsSetWatches(req.Req) {
			return req.At, true
		}
	}
	return -1, false
}

// watchCause returns the index of the trace event that caused the watch event e, or -1 if the cause is unknown.
func (u *upstreamConn) watchCause(e zk.Event) int {
	if at, found := u.pendingSetWatches(); found {
		return at
	}
	at, found := u.proxy.tree.FindCause(e, u.watches.ZxidFor(e), u.proxy.pendingRequests)
	switch {
	case found:
	case e.Type == zk.EventDeleted:
		at = u.proxy.handleMissingZnode(e.Path)
	case e.Type == zk.EventChildrenChanged: // a child may have been deleted by a session expiry
		for path, stat := range u.proxy.tree.Ephemerals {
			if sess := u.proxy.openSessions[stat.EphemeralOwner]; sess != nil && sess.mayHaveExpired() && zk.Parent(path) == e.Path {
				return u.proxy.inferExpiry(sess)
			}
		}
	}
	return at
}

func (u *upstreamConn) recordWatch(key zkinfer.WatchKey, armed bool) {
	u.server.recordInferredWatch(u.client.session, key, armed)
}

func (s *Server) recordInferredWatch(session int64, key zkinfer.WatchKey, armed bool) {
	if r := s.recorder; r != nil {
		r.trace.SetWatch(trace.WatchKey{Server: r.node, Session: session, Path: printable(key.Path), Kind: key.Kind}, armed)
	}
}
