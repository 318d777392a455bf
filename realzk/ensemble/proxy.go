package ensemble

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"lockstep/internal/realio/netfault"
)

// A proxy is a SOCKS proxy for one server's connections to its peers, which allows those connections to be partitioned
// and delayed without privileges. Java routes every plain Socket through the configured SOCKS proxy, and ZooKeeper uses
// plain Sockets between servers (QuorumCnxManager for elections, Learner for everything else). The destination port
// identifies the peer.
type proxy struct {
	listener net.Listener
	route    func(netip.AddrPort) *netfault.Relay // returns nil if the address is not a peer's
	used     atomic.Bool                          // a connection to a peer has been requested

	ctx    context.Context // canceled when the proxy is closed
	cancel context.CancelFunc
	wg     sync.WaitGroup
}

func newProxy(route func(netip.AddrPort) *netfault.Relay) (*proxy, error) {
	l, err := net.Listen("tcp4", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	p := &proxy{listener: l, route: route}
	p.ctx, p.cancel = context.WithCancel(context.Background())
	p.wg.Go(p.accept)
	return p, nil
}

func (p *proxy) port() int { return p.listener.Addr().(*net.TCPAddr).Port }

// close closes all connections and waits for the proxy's goroutines to exit.
func (p *proxy) close() {
	p.cancel()
	p.listener.Close()
	p.wg.Wait()
}

func (p *proxy) accept() {
	for {
		c, err := p.listener.Accept()
		if err == nil {
			p.wg.Go(func() { p.serve(c) })
			continue
		}
		select {
		case <-p.ctx.Done():
			return
		case <-time.After(10 * time.Millisecond): // for example, out of file descriptors
		}
	}
}

// serve handles a SOCKS CONNECT request and then relays data in both directions.
func (p *proxy) serve(from net.Conn) {
	ctx, cancel := context.WithCancel(p.ctx)
	defer cancel()
	defer closeWith(ctx, from)()
	target, err := readSocksConnect(from)
	if err != nil {
		return
	}
	l := p.route(target)
	if l == nil {
		writeSocksReply(from, socksDenied)
		return
	}
	p.used.Store(true)
	if !awaitLink(ctx, from, l) {
		return
	}
	var dialer net.Dialer
	to, err := dialer.DialContext(ctx, "tcp", target.String())
	if err != nil {
		writeSocksReply(from, socksRefused)
		return
	}
	defer closeWith(ctx, to)()
	if writeSocksReply(from, socksGranted) != nil {
		return
	}
	var wg sync.WaitGroup
	for _, pair := range [][2]net.Conn{{from, to}, {to, from}} {
		wg.Go(func() {
			if l.Copy(ctx, pair[1].(*net.TCPConn), pair[0]) != nil {
				cancel()
			}
		})
	}
	wg.Wait()
}

// closeWith arranges for c to be closed when ctx ends. The returned function closes c immediately.
func closeWith(ctx context.Context, c net.Conn) func() {
	stop := context.AfterFunc(ctx, func() { c.Close() })
	return func() { stop(); c.Close() }
}

// awaitLink waits until a connection request has crossed the link. It returns false if the client gives up first, so
// that an abandoned attempt does not reach the peer after the link heals.
func awaitLink(ctx context.Context, from net.Conn, l *netfault.Relay) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	readDone := make(chan struct{})
	go func() {
		defer close(readDone)
		var buf [1]byte // the client must not send anything before the SOCKS reply
		if _, err := from.Read(buf[:]); !errors.Is(err, os.ErrDeadlineExceeded) {
			cancel()
		}
	}()
	l.AwaitDelivery(ctx)
	from.SetReadDeadline(time.Unix(1, 0))
	<-readDone
	from.SetReadDeadline(time.Time{})
	return ctx.Err() == nil
}
