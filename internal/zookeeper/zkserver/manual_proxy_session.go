package zkserver

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/zk"
)

// serverPatience limits each wait of a manualProxy for the real servers.
const serverPatience = 20 * time.Second

var patientDialer = new(zkclient.Dialer).WithPatience(serverPatience)

// A realSession is a session of a manualProxy on the real servers. Its connection sends pings by itself.
type realSession struct {
	proxy    *manualProxy
	id       int64
	conn     *zkclient.Session
	lastZxid int64 // the latest transaction that conn's server is known to have applied
	watches  *zkinfer.Watches

	mu     sync.Mutex // guards events, which conn's goroutine appends to
	events []zk.Event
}

// redialDelay is the pause between two rounds of attempts to connect.
const redialDelay = 100 * time.Millisecond

// dial opens or resumes a session. It asks for a timeout that is usually more than the servers allow, and so gets their
// longest. It waits out an election, which a busy machine can cause without any fault.
func (p *manualProxy) dial(ctx context.Context, d *zkclient.Dialer, req wire.ConnectRequest, onEvent func(zk.Event)) (*zkclient.Session, error) {
	ctx, cancel := context.WithTimeout(ctx, serverPatience)
	defer cancel()
	req.Timeout = int32(manualTimeout.Milliseconds())
	for {
		conn, err := p.dialEach(ctx, d, req, onEvent)
		if !mayBeElecting(err) {
			return conn, err
		}
		select {
		case <-ctx.Done():
			return nil, err
		case <-time.After(redialDelay):
		}
	}
}

// mayBeElecting reports whether a server has hung up on a connect request, as it does while it has no leader.
func mayBeElecting(err error) bool {
	return zkclient.Dropped(err) && !errors.Is(err, zkclient.ErrUnknownSession)
}

// dialEach sends a connect request to each server until one answers, starting with a different one on each call.
func (p *manualProxy) dialEach(ctx context.Context, d *zkclient.Dialer, req wire.ConnectRequest, onEvent func(zk.Event)) (*zkclient.Session, error) {
	var errs error
	for range p.servers {
		addr := p.servers[p.nextServer%len(p.servers)]
		p.nextServer++
		conn, err := d.Dial(ctx, addr, req, onEvent)
		if err == nil {
			return conn, nil
		}
		errs = errors.Join(errs, withCause(msg.English().T("manual.connect", "server", addr), err))
		if ctx.Err() != nil || errors.Is(err, zkclient.ErrUnknownSession) {
			break
		}
	}
	return nil, errs
}

func (p *manualProxy) newSession() (*realSession, error) {
	sess := &realSession{proxy: p}
	sess.watches = zkinfer.NewWatches(func(key zkinfer.WatchKey, armed bool) { p.recordInferredWatch(sess.id, key, armed) })
	if err := sess.connect(wire.ConnectRequest{}); err != nil {
		return nil, err
	}
	return sess, nil
}

func (sess *realSession) connect(req wire.ConnectRequest) error {
	p := sess.proxy
	if p.err != nil {
		return p.err
	}
	conn, err := p.dial(p.ctx, patientDialer, req, sess.addEvent)
	if err != nil {
		p.fail(err)
		return err
	}
	sess.id = conn.ID
	sess.conn = conn
	sess.lastZxid = 0
	p.fail(sess.catchUp()) // a session that is open must be kept, so that cleanUp closes it
	return nil
}

// reconnect moves the session to a new connection, which has no watches and no credentials.
func (sess *realSession) reconnect() error {
	sess.conn.Disconnect()
	sess.takeEvents()
	sess.watches.Clear()
	return sess.connect(zkclient.ResumeRequest(sess.conn))
}

func (sess *realSession) isConnected() bool {
	select {
	case <-sess.conn.Ended:
		return false
	default:
		return true
	}
}

// Do sends a request whose paths are those on the servers, and waits for the reply. It returns an error of the server as a
// [zk.Error]. Any other error becomes the proxy's failure.
func (sess *realSession) Do(req zk.Request) (wire.Header, zk.Reply, error) {
	p := sess.proxy
	p.fail(p.ctx.Err())
	if p.err != nil {
		return wire.Header{}, nil, p.err
	}
	defer context.AfterFunc(p.ctx, sess.conn.Disconnect)()
	hdr, reply, err := sess.conn.Do(req)
	if err != nil && !isVerdict(err) {
		text := msg.English().T("manual.request", "request", req.Op(), "server", sess.conn.DialedAddr())
		p.fail(withCause(text, cmp.Or(p.ctx.Err(), err)))
		return wire.Header{}, nil, p.err
	}
	sess.lastZxid = max(sess.lastZxid, hdr.Zxid)
	if isWrite(req) {
		p.lastWrite = max(p.lastWrite, hdr.Zxid)
	}
	return hdr, reply, err
}

// isVerdict reports whether err is a server's answer to a request, as opposed to a sign that the session has been lost.
func isVerdict(err error) bool {
	code, isCode := errors.AsType[zk.Error](err)
	return isCode && code != zk.ErrSessionExpired && code != zk.ErrSessionMoved && code != zk.ErrConnectionLoss
}

func isWrite(req zk.Request) bool {
	switch req.(type) {
	case *zk.CreateRequest, *zk.DeleteRequest, *zk.SetDataRequest, *wire.SetACLRequest, *wire.MultiRequest, *wire.CloseRequest:
		return true
	}
	return false
}

// catchUp waits until the session's server has applied the latest write. The server sends the notifications of that write
// before any later reply. One sync is not always enough, because a leader answers it without waiting for its own commits.
func (sess *realSession) catchUp() error {
	p := sess.proxy
	for start := time.Now(); sess.lastZxid < p.lastWrite; {
		if time.Since(start) > serverPatience {
			return errors.New(msg.English().T("manual.behind", "server", sess.conn.DialedAddr(), "time", serverPatience))
		}
		if _, _, err := sess.Do(&wire.SyncRequest{Path: string(p.root)}); err != nil {
			return err
		}
	}
	return nil
}

func (sess *realSession) addEvent(e zk.Event) {
	sess.mu.Lock()
	defer sess.mu.Unlock()
	sess.events = append(sess.events, e)
}

func (sess *realSession) takeEvents() []zk.Event {
	sess.mu.Lock()
	defer sess.mu.Unlock()
	events := sess.events
	sess.events = nil
	return events
}

// forceClose closes the session even after the proxy has failed, on a new connection if necessary.
func (sess *realSession) forceClose(ctx context.Context) error {
	if closeWithin(ctx, sess.conn) == nil {
		return nil
	}
	conn, err := sess.proxy.dial(ctx, patientDialer, zkclient.ResumeRequest(sess.conn), nil)
	switch {
	case errors.Is(err, zkclient.ErrUnknownSession): // it has already ended
		return nil
	case err != nil:
		return err
	}
	return closeWithin(ctx, conn)
}

func closeWithin(ctx context.Context, conn *zkclient.Session) error {
	defer context.AfterFunc(ctx, conn.Disconnect)()
	_, err := conn.Close()
	return err
}
