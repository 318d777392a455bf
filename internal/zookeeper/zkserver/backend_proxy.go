package zkserver

import (
	"bufio"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"net"
	"slices"
	"time"

	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// ProxyConfig describes the real servers behind a proxy.
type ProxyConfig struct {
	Servers []string  // addresses of the real servers
	Timing  zk.Timing // Timeout is unused, because each session negotiates its own
	Data    bool      // include znode data in the recording
	// Dialer, which may be nil, holds the TLS settings for the servers. Its digest credentials are used only to expire
	// sessions. Clients must send their own.
	Dialer *zkclient.Dialer
	// Dial connects to a server. If it is nil, Dialer is used.
	Dial func(ctx context.Context, addr string) (net.Conn, error)
}

// proxyBackend forwards traffic unchanged between clients and real servers, and decodes it to infer their state.
type proxyBackend struct {
	*Server
	config     ProxyConfig
	ctx        context.Context
	cancel     context.CancelFunc
	nextServer int // round-robin counter for choosing a server

	tree         *zkinfer.Tree
	openSessions map[int64]*proxySession
	upstreams    map[*upstreamConn]struct{}

	// expiring counts the injected expiries in progress for each session. The takeover ends the client's connection, so
	// a session can leave openSessions while the servers would still let its client resume it.
	expiring map[int64]int
}

// A proxySession is a session that the proxy believes to be open.
type proxySession struct {
	wire.ConnectReply
	timing       zk.Timing
	lastContact  time.Time   // when the session's last frame was forwarded
	expiryTimer  *time.Timer // fires when the session should have expired
	forcedExpiry bool        // an injected expiry is in progress
	faultEvent   int         // index of the trace event that records the injected expiry
}

// mayHaveExpired reports whether the session has been idle long enough to expire, or is being expired by a fault.
func (sess *proxySession) mayHaveExpired() bool {
	minIdle := sess.timing.Timeout
	if sess.timing.Ensemble { // the leader learns of activity late, so it may expire the session early
		minIdle -= sess.timing.Tick / 2
	}
	return sess.forcedExpiry || time.Since(sess.lastContact) >= minIdle
}

// NewProxy returns a server that forwards its clients to real servers and reports noteworthy events to log.
func NewProxy(config ProxyConfig, log func(string)) *Server {
	s := newServer(log)
	s.recordsData = config.Data
	if config.Dial == nil {
		config.Dial = func(ctx context.Context, addr string) (net.Conn, error) {
			return config.Dialer.Connect(ctx, addr, dialTimeout)
		}
	}
	p := &proxyBackend{Server: s, config: config, openSessions: map[int64]*proxySession{}, upstreams: map[*upstreamConn]struct{}{}}
	p.expiring = map[int64]int{}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	p.tree = zkinfer.NewTree(p.recordZnode)
	s.backend = p
	return s
}

// dialTimeout limits the time to connect to a real server.
const dialTimeout = 3 * time.Second

// observe does nothing, because the proxy infers changes from frames.
func (p *proxyBackend) observe(*recorder) {}

func (p *proxyBackend) close() {
	p.cancel()
	for _, sess := range p.openSessions {
		sess.expiryTimer.Stop()
	}
	for u := range p.upstreams {
		u.nc.Close()
	}
}

func (p *proxyBackend) sessions() []int64 {
	return slices.Sorted(maps.Keys(p.openSessions))
}

func (p *proxyBackend) ephemerals(yield func(path string, stat zk.Stat) bool) {
	p.tree.Ephemerals(yield)
}

// dialUpstream connects to the first reachable server, starting with a different one on each call. If servers is empty,
// it tries all configured servers.
func (p *proxyBackend) dialUpstream(servers []string) (net.Conn, error) {
	if len(servers) == 0 {
		servers = p.config.Servers
	}
	p.mu.Lock()
	first := p.nextServer
	p.nextServer++
	p.mu.Unlock()
	var errs error
	for i := range servers {
		nc, err := p.config.Dial(p.ctx, servers[(first+i)%len(servers)])
		if err == nil {
			return nc, nil
		}
		errs = errors.Join(errs, err)
	}
	return nil, errs
}

// serveConn connects a client to a real server and forwards its input. Data that is not framed, such as a four-letter
// command, is forwarded too.
func (p *proxyBackend) serveConn(c *conn, in *bufio.Reader) {
	nc, err := p.dialUpstream(c.upstreamAddrs)
	if err != nil {
		if p.ctx.Err() == nil {
			p.log(unreachableMsg(c.nc.RemoteAddr(), err))
		}
		return
	}
	if first, _ := in.Peek(4); !isText(first) && binary.BigEndian.Uint32(first) > maxBacklog {
		p.log(unknownProtocolMsg(c.nc.RemoteAddr(), int32(binary.BigEndian.Uint32(first))))
	}
	u := &upstreamConn{outbox: p.newOutbox(nc), proxy: p, client: c}
	u.watches = zkinfer.NewWatches(u.recordWatch)
	p.do(func() {
		c.upstream = u
		p.upstreams[u] = struct{}{}
		if c.closed || p.closed {
			nc.Close()
		}
		p.wg.Go(u.readLoop)
	})
	readChunks(in, func(b []byte) { u.forward(func() { c.receive(b) }) })
}

// readChunks passes the input to yield in chunks until the input ends. As long as the input consists of frames, each
// chunk is one frame with its length prefix. From the first invalid length on, data is passed on as it arrives.
func readChunks(in *bufio.Reader, yield func([]byte)) {
	var frame, chunk []byte
	for {
		head, err := in.Peek(4)
		if err != nil || binary.BigEndian.Uint32(head) > maxBacklog {
			break
		}
		if frame, err = wire.ReadFrameInto(frame, in, maxBacklog); err != nil {
			return
		}
		chunk = wire.AppendFrame(chunk[:0], frame)
		yield(chunk)
		if cap(chunk) > writeBatchSize {
			frame, chunk = nil, nil
		}
	}
	chunk = make([]byte, writeBatchSize)
	for {
		n, err := in.Read(chunk)
		if n > 0 {
			yield(chunk[:n])
		}
		if err != nil {
			return
		}
	}
}

// frameBody returns the body of the frame in chunk, or nil if chunk is not exactly one frame.
func frameBody(chunk []byte) []byte {
	if len(chunk) < 4 || int(binary.BigEndian.Uint32(chunk)) != len(chunk)-4 {
		return nil
	}
	return chunk[4:]
}

func (p *proxyBackend) handleFrame(c *conn, chunk []byte) {
	u, frame := c.upstream, frameBody(chunk)
	switch {
	case frame == nil:
	case !c.handshakeSeen:
		c.handshakeSeen = true
		req, err := wire.DecodeConnectRequest(frame)
		if err != nil {
			p.log(unknownProtocolMsg(c.nc.RemoteAddr(), 0))
			break
		}
		if p.link(req.Session).Cut || p.expiring[req.Session] > 0 { // do not let the client reclaim a session that is being expired
			p.closeConn(c)
			return
		}
		u.requestedSession, u.connectEvent = req.Session, -1
		if p.recorder != nil {
			c.traced = p.recorder.recordConnect(c.nc.RemoteAddr(), req)
			u.connectEvent = p.recorder.cause
		}
	case c.session != 0:
		xid, req, err := DecodeRequest(frame)
		if err != nil {
			break // forward it and let the server reject it
		}
		dropped := p.takeDrop(c.session, req)
		pending := pendingRequest{zkinfer.Request{By: c.clientID(), Xid: xid, Req: req, At: -1}, dropped == fault.DropReply}
		if p.recorder != nil && c.traced != nil {
			p.recorder.recordReceive(c.traced, zktrace.Request(req), dropped == fault.DropRequest)
			pending.At = p.recorder.cause
		}
		if dropped == fault.DropRequest {
			p.closeConn(c)
			return
		}
		u.pending = append(u.pending, pending)
		if sess := p.openSessions[c.session]; sess != nil {
			p.touch(sess)
		}
	}
	u.buf = append(u.buf, chunk...)
	p.dirty = append(p.dirty, &u.outbox)
}

// clientID returns the identity of the connection's client.
func (c *conn) clientID() zkinfer.Client {
	if c.traced == nil {
		return zkinfer.Client{Node: trace.NoNode, Session: c.session}
	}
	return zkinfer.Client{Node: c.traced.node, Session: c.session}
}

func (p *proxyBackend) setCause(event int) {
	if p.recorder != nil {
		p.recorder.cause = event
	}
}

// pendingRequests iterates over the requests that the servers have not yet answered.
func (p *proxyBackend) pendingRequests(yield func(zkinfer.Request) bool) {
	for u := range p.upstreams {
		for _, req := range u.pending {
			if !yield(req.Request) {
				return
			}
		}
	}
}

// recordZnode records an inferred change to a znode.
func (s *Server) recordZnode(path string, z trace.Znode) {
	if s.recorder == nil {
		return
	}
	path = printable(path)
	key := trace.ZnodeKey{Server: s.recorder.node, Path: path}
	_, known := s.recorder.trace.Head().Znodes[key]
	s.recorder.trace.SetZnode(key.Server, path, z)
	if !known && z.Mode == trace.EphemeralZnode && z.Creator != trace.NoNode {
		s.recorder.inferLock(z.Creator, path)
	}
}

// handleConnectReply updates the session state from a server's reply to a connect request.
func (p *proxyBackend) handleConnectReply(u *upstreamConn, reply *wire.ConnectReply) {
	if reply.Session == 0 {
		if sess := p.openSessions[u.requestedSession]; sess != nil {
			p.inferExpiry(sess)
		}
		return
	}
	c, sess := u.client, p.openSessions[reply.Session]
	if sess == nil {
		sess = &proxySession{timing: p.config.Timing}
		sess.expiryTimer = time.AfterFunc(time.Hour, func() { p.checkExpiry(sess) })
		p.openSessions[reply.Session] = sess
	}
	sess.ConnectReply, sess.timing.Timeout = *reply, time.Duration(reply.Timeout)*time.Millisecond
	c.session, p.sessionConns[reply.Session] = reply.Session, c
	p.touch(sess)
	if p.recorder != nil {
		p.recorder.recordSessionOpen(c.traced, reply, p.deadline(sess))
	}
}

// touch records activity on a session and restarts its expiry timer.
func (p *proxyBackend) touch(sess *proxySession) {
	sess.lastContact = time.Now()
	sess.expiryTimer.Reset(sess.timing.LatestExpiry() + sess.timing.Slack)
	if p.recorder != nil {
		p.recorder.SessionMoved(sess.Session, p.deadline(sess))
	}
}

// deadline returns the latest time at which the session will expire if it stays idle. The result is in milliseconds
// since the proxy started, rounded down to a tick.
func (p *proxyBackend) deadline(sess *proxySession) int64 {
	tick := max(p.config.Timing.Tick.Milliseconds(), 1)
	return (p.now() + sess.timing.LatestExpiry().Milliseconds()) / tick * tick
}

// checkExpiry runs when a session's timer fires. It treats the session as expired only if a server is reachable,
// because sessions do not expire while the servers are down.
func (p *proxyBackend) checkExpiry(sess *proxySession) {
	nc, err := p.dialUpstream(nil)
	if err == nil {
		nc.Close()
	}
	p.do(func() {
		switch {
		case p.openSessions[sess.Session] != sess || time.Since(sess.lastContact) < sess.timing.LatestExpiry():
		case err == nil:
			p.inferExpiry(sess)
		case !p.closed:
			sess.expiryTimer.Reset(sess.timing.LatestExpiry())
		}
	})
}

// inferExpiry records that the servers have expired a session, which no frame reports directly. It returns the index of
// the expiry's trace event, or -1 if the session is not being recorded.
func (p *proxyBackend) inferExpiry(sess *proxySession) int {
	at := -1
	if p.recorder != nil && p.recorder.bySession[sess.Session] != nil {
		at = p.recorder.bySession[sess.Session].lastContact
		if sess.forcedExpiry {
			at = sess.faultEvent
		}
		p.recorder.recordExpiry(sess.Session, trace.Event{Cause: at, Inferred: true})
		at = p.recorder.cause
	}
	p.removeSession(sess, 0, at)
	return at
}

// removeSession removes a session and its ephemeral znodes from the inferred state. zxid identifies the transaction
// that closed the session, or is 0 if that is unknown.
func (p *proxyBackend) removeSession(sess *proxySession, zxid int64, cause int) {
	sess.expiryTimer.Stop()
	delete(p.openSessions, sess.Session)
	for _, path := range p.tree.OwnedBy(sess.Session) {
		p.tree.Delete(path, zxid, cause)
	}
}

// inferFromReply updates the inferred state from a server's reply.
func (p *proxyBackend) inferFromReply(u *upstreamConn, req zkinfer.Request, hdr wire.Header, reply zk.Reply) {
	u.watches.HandleReply(req.Req, hdr)
	p.tree.Apply(req, hdr, reply)
	path := wire.PathOf(req.Req)
	switch got := reply.(type) {
	case *zk.StatReply:
		p.handleFoundZnode(*path, &got.Stat)
	case *wire.DataReply:
		p.handleFoundZnode(*path, &got.Stat)
	case *wire.ChildrenReply:
		p.handleFoundZnode(*path, &got.Stat)
		p.tree.Compare(*path, got.Children, got.Stat.Pzxid, hdr.Zxid, func(path string) { p.handleMissingZnode(path) })
	}
	if _, isExists := req.Req.(*wire.ExistsRequest); isExists && hdr.Err == zk.ErrNoNode && p.tree.ExistedAt(*path, hdr.Zxid) {
		p.handleMissingZnode(*path)
	}
	if sess := p.openSessions[req.By.Session]; req.Req.Op() == zk.OpCloseSession && sess != nil {
		if p.recorder != nil {
			p.recorder.SessionEnded(sess.Session, false)
		}
		p.removeSession(sess, hdr.Zxid, req.At)
	}
}

// handleFoundZnode adds a znode to the inferred tree after a reply has shown that it exists.
func (p *proxyBackend) handleFoundZnode(path string, stat *zk.Stat) {
	creator := trace.NoNode
	if p.recorder != nil && p.recorder.bySession[stat.EphemeralOwner] != nil {
		creator = p.recorder.bySession[stat.EphemeralOwner].node
	}
	p.tree.AddExisting(path, stat, creator)
}

// addExternalOwner adds the owner of an ephemeral znode to the recording, unless that session is already there. The
// owner is read from the Stat in reply. This reveals clients that bypass the proxy.
func (p *proxyBackend) addExternalOwner(reply zk.Reply) {
	owner := int64(0)
	switch got := reply.(type) {
	case *zk.StatReply:
		owner = got.Stat.EphemeralOwner
	case *wire.DataReply:
		owner = got.Stat.EphemeralOwner
	}
	if owner != 0 && p.recorder != nil && p.recorder.bySession[owner] == nil {
		c := p.recorder.addClient(owner)
		p.recorder.trace.SetProc(c.node, trace.Proc{Session: owner})
		p.recorder.narration = externalClientMsg(p.recorder.trace.Name(c.node), owner)
	}
}

// handleMissingZnode records that a znode no longer exists. It attributes the deletion to a pending request if one may
// have caused it, or else to the owning session if that may have expired. Failing both, it records a new event with no
// known cause. It returns the index of the chosen trace event, or -1 if there is no recording.
func (p *proxyBackend) handleMissingZnode(path string) int {
	if at, found := p.tree.FindPendingWrite(zk.EventDeleted, path, p.pendingRequests); found {
		return at
	}
	if sess := p.openSessions[p.tree.Owner(path)]; sess != nil && sess.mayHaveExpired() {
		return p.inferExpiry(sess)
	}
	at := -1
	if p.recorder != nil {
		at = p.recorder.add(trace.Event{Kind: trace.Work, Node: p.recorder.node, Peer: trace.NoNode, Cause: -1, Inferred: true,
			Work: trace.WorkInfo{Kind: trace.ZnodeDeleted, Path: path}})
	}
	p.tree.Delete(path, 0, at)
	return at
}

// disconnect does nothing, because the real servers track their own connections.
func (p *proxyBackend) disconnect(int64) {}

// perform expires one session, or every session if the argument is allSessions. It ignores the operation argument,
// because a proxy's backend is only ever asked to expire sessions.
func (p *proxyBackend) perform(_ fault.Capability, session int64) error {
	for _, id := range p.targetSessions(session) {
		sess := p.openSessions[id]
		if sess == nil {
			return errors.New(p.unknownTargetMsg(label.SessionID(id)))
		}
		p.recorder.recordFault(fault.Expire, id, 0)
		sess.forcedExpiry = true
		p.expiring[id]++
		if p.recorder != nil {
			sess.faultEvent = p.recorder.cause
		}
		p.flushAll()
		p.mu.Unlock()
		err := p.forceClose(sess.ConnectReply)
		p.mu.Lock()
		if err == nil && p.openSessions[id] == sess {
			p.inferExpiry(sess)
		}
		sess.forcedExpiry = false
		p.expiring[id]--
		if p.expiring[id] == 0 {
			delete(p.expiring, id)
		}
		if err != nil {
			return fmt.Errorf("cannot expire session %s: %w", label.SessionID(id), err)
		}
	}
	return nil
}

// forceClose takes over a session on a new connection, using its password, and closes it. To all clients this looks
// like an expiry.
func (p *proxyBackend) forceClose(sess wire.ConnectReply) error {
	nc, err := p.dialUpstream(nil)
	if err != nil {
		return err
	}
	s, err := p.config.Dialer.Open(p.ctx, nc, wire.ConnectRequest{Timeout: sess.Timeout, Session: sess.Session, Password: sess.Password}, nil)
	if errors.Is(err, zkclient.ErrUnknownSession) {
		return nil // the session has already ended
	}
	if err == nil {
		_, err = s.Close()
	}
	return err
}
