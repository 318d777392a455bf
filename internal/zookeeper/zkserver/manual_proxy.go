package zkserver

import (
	"bufio"
	"context"
	"errors"
	"slices"

	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkchroot"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/zk"
)

// NewManualProxy returns a Manual whose requests real servers execute. All paths are relative to a new temporary znode below
// parent, which Close removes. It keeps one connection to the servers for each open session, or one if there is no session.
//
// A container is created as a persistent znode, which clients cannot tell apart, so that only [Manual.Sweep] deletes it.
func NewManualProxy(ctx context.Context, servers []string, parent, narration string) (*Manual, error) {
	if len(servers) == 0 {
		return nil, errors.New(msg.English().T("manual.no_servers"))
	}
	s := newServer(func(string) {})
	p := &manualProxy{Server: s, ctx: ctx, servers: slices.Clone(servers), root: zkchroot.NewRoot(parent)}
	p.tree = zkinfer.NewTree(s.recordZnode)
	s.backend = p
	admin, err := p.admin()
	if err == nil {
		p.rootMayExist, err = p.root.Create(admin, nil)
	}
	if err != nil {
		return nil, errors.Join(err, p.cleanUp())
	}
	return newManual(s, p, narration), nil
}

// A manualProxy executes one request at a time on real servers, and waits until its effects have reached every session.
// Unlike proxyBackend, it therefore knows the order and the cause of all changes, and records them as memoryBackend does.
type manualProxy struct {
	*Server
	ctx        context.Context
	servers    []string
	nextServer int // round-robin counter for choosing a server

	root         zkchroot.Root
	rootMayExist bool
	digests      [][]byte // the clients' credentials, which removing the root may require

	tree      *zkinfer.Tree
	lastWrite int64          // zxid of the latest write
	open      []*realSession // the clients' sessions, oldest first
	spare     *realSession   // serves as the admin session while no client has one; may be nil
	unclosed  []*realSession // sessions that have ended for their clients, but perhaps not on the servers
	err       error          // the first failure; no request is sent after it
}

func (p *manualProxy) serveConn(*conn, *bufio.Reader) { panic("a Manual accepts no connections") }

// close does nothing, because cleanUp needs the sessions.
func (p *manualProxy) close() {}

func (p *manualProxy) observe(r *recorder) {
	if r != nil {
		r.recordWork(trace.WorkInfo{Kind: trace.Starts})
		p.tree.AddExisting("/", new(zk.Stat), trace.NoNode)
	}
}

func (p *manualProxy) ephemerals(yield func(path string, stat zk.Stat) bool) {
	p.tree.Ephemerals(yield)
}

func (p *manualProxy) sessions() (ids []int64) {
	for _, sess := range p.open {
		ids = append(ids, sess.id)
	}
	return ids
}

// session returns a client's open session, or nil.
func (p *manualProxy) session(id int64) *realSession {
	i := slices.IndexFunc(p.open, func(sess *realSession) bool { return sess.id == id })
	if i < 0 {
		return nil
	}
	return p.open[i]
}

// disconnect keeps the connection to the real server, because the session would otherwise time out. Its notifications are
// dropped until the client resumes the session, which replaces the connection.
func (p *manualProxy) disconnect(id int64) {
	if sess := p.session(id); sess != nil {
		sess.watches.Clear()
	}
}

// perform expires a session, which is the only operation that a proxy's backend is asked for.
func (p *manualProxy) perform(_ fault.Capability, id int64) error {
	if p.session(id) == nil {
		return errors.New(p.unknownTargetMsg(label.SessionID(id)))
	}
	p.recorder.recordFault(fault.Expire, id, 0)
	p.endSession(id)
	p.notify()
	if c := p.sessionConns[id]; c != nil {
		p.closeConn(c)
	}
	return nil
}

// endSession closes a session on the servers, which to all other clients looks like an expiry.
func (p *manualProxy) endSession(id int64) {
	p.Expiring(id)
	p.closeSession(p.session(id))
}

// closeSession ends a client's session and deletes its ephemeral znodes. It does so in the trace even if the servers fail.
func (p *manualProxy) closeSession(sess *realSession) (wire.Header, error) {
	hdr, _, err := sess.Do(&wire.CloseRequest{})
	sess.conn.Disconnect()
	if err != nil {
		p.fail(err)
		p.unclosed = append(p.unclosed, sess)
	}
	for _, path := range p.tree.OwnedBy(sess.id) {
		p.tree.Delete(path, hdr.Zxid, -1)
	}
	p.queueEvents(sess, false)
	sess.watches.Clear()
	p.open = slices.DeleteFunc(p.open, func(other *realSession) bool { return other == sess })
	p.collectEvents()
	return hdr, err
}

// collectEvents queues the notifications that the writes so far have caused.
func (p *manualProxy) collectEvents() {
	for _, sess := range p.open {
		p.fail(sess.catchUp())
		p.queueEvents(sess, false)
	}
}

// queueEvents queues the notifications that a session has received. restoring is set if they answer a setWatches request.
func (p *manualProxy) queueEvents(sess *realSession, restoring bool) {
	for _, e := range sess.takeEvents() {
		e.Path = p.root.Strip(e.Path)
		sess.watches.HandleEvent(e, restoring)
		p.Event(sess.id, e)
	}
}

// fail keeps err as the proxy's failure, unless it is nil or there is an earlier one.
func (p *manualProxy) fail(err error) {
	if p.err == nil {
		p.err = err
	}
}

func (p *manualProxy) failure() error {
	for _, sess := range p.open {
		if !sess.isConnected() {
			p.fail(errors.New(msg.English().T("manual.lost", "server", sess.conn.DialedAddr())))
		}
	}
	return p.err
}

func (p *manualProxy) cleanUp() error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(p.ctx), serverPatience)
	defer cancel()
	sessions := slices.Concat(p.open, p.unclosed)
	if p.spare != nil {
		sessions = append(sessions, p.spare)
	}
	p.open, p.unclosed, p.spare = nil, nil, nil
	var errs error
	for _, sess := range sessions {
		errs = errors.Join(errs, sess.forceClose(ctx))
	}
	if p.rootMayExist {
		errs = errors.Join(errs, p.removeRoot(ctx))
	}
	if errs != nil {
		return withCause(msg.English().T("manual.cleanup", "znode", string(p.root)), errs)
	}
	return nil
}

func (p *manualProxy) removeRoot(ctx context.Context) error {
	conn, err := p.dial(ctx, patientDialer.WithDigests(p.digests), wire.ConnectRequest{}, nil)
	if err != nil {
		return err
	}
	defer context.AfterFunc(ctx, conn.Disconnect)()
	defer conn.Close() // if that fails, the session times out, and it owns no znodes
	if err := p.root.Remove(ctx, conn); err != nil {
		return err
	}
	p.rootMayExist = false
	return nil
}
