package ensemble

import (
	"errors"
	"io"
	"net"
	"net/netip"
	"os"
	"testing"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/internal/repotest/tier"
	"lockstep/trace/fault"
)

// proxyFixture is a proxy with one link, which leads to a test listener.
type proxyFixture struct {
	*testing.T
	proxy  *proxy
	link   *netfault.Relay
	target net.Listener
}

func newProxyFixture(t *testing.T) *proxyFixture {
	f := &proxyFixture{T: t, link: netfault.NewRelay()}
	var err error
	if f.target, err = net.Listen("tcp4", "127.0.0.1:0"); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.target.Close() })
	port := f.target.Addr().(*net.TCPAddr).Port
	f.proxy, err = newProxy(func(target netip.AddrPort) *netfault.Relay {
		if int(target.Port()) == port {
			return f.link
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.proxy.close)
	return f
}

// requestConnect sends a CONNECT request to the proxy without waiting for the reply.
func (f *proxyFixture) requestConnect(port int) *net.TCPConn {
	f.Helper()
	c, err := net.Dial("tcp4", f.proxy.listener.Addr().String())
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(func() { c.Close() })
	f.send(c, "\x05\x01\x00")
	f.receive(c, "\x05\x00")
	f.send(c, "\x05\x01\x00\x01\x7f\x00\x00\x01"+string([]byte{byte(port >> 8), byte(port)}))
	return c.(*net.TCPConn)
}

const grantedReply = "\x05\x00\x00\x01\x00\x00\x00\x00\x00\x00"

// connect establishes a connection through the proxy and returns both ends.
func (f *proxyFixture) connect() (from, to *net.TCPConn) {
	f.Helper()
	from = f.requestConnect(f.target.Addr().(*net.TCPAddr).Port)
	f.receive(from, grantedReply)
	return from, f.accept()
}

// accept accepts a connection on the target listener.
func (f *proxyFixture) accept() *net.TCPConn {
	f.Helper()
	f.target.(*net.TCPListener).SetDeadline(time.Now().Add(tier.WaitTimeout))
	c, err := f.target.Accept()
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(func() { c.Close() })
	return c.(*net.TCPConn)
}

func (f *proxyFixture) send(c net.Conn, text string) {
	f.Helper()
	if _, err := io.WriteString(c, text); err != nil {
		f.Fatal(err)
	}
}

func (f *proxyFixture) receive(c net.Conn, want string) {
	f.Helper()
	c.SetReadDeadline(time.Now().Add(tier.WaitTimeout))
	got := make([]byte, len(want))
	if n, err := io.ReadFull(c, got); err != nil || string(got) != want {
		f.Fatalf("received %q (%v), want %q", got[:n], err, want)
	}
}

// wantNoData checks that nothing arrives on c for a short time.
func (f *proxyFixture) wantNoData(c net.Conn) {
	f.Helper()
	c.SetReadDeadline(time.Now().Add(50 * time.Millisecond))
	var b [1]byte
	if n, err := c.Read(b[:]); !errors.Is(err, os.ErrDeadlineExceeded) {
		f.Errorf("read %d bytes with error %v, want a timeout", n, err)
	}
	c.SetReadDeadline(time.Time{})
}

func (f *proxyFixture) wantClosed(c net.Conn) {
	f.Helper()
	c.SetReadDeadline(time.Now().Add(tier.WaitTimeout))
	var b [1]byte
	if n, err := c.Read(b[:]); n > 0 || err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
		f.Errorf("read %d bytes with error %v, want a closed connection", n, err)
	}
}

func TestProxyRelaysDataAndEOF(t *testing.T) {
	f := newProxyFixture(t)
	from, to := f.connect()
	f.send(from, "hello")
	f.receive(to, "hello")
	f.send(to, "good day")
	f.receive(from, "good day")
	from.CloseWrite()
	f.wantClosed(to)
	f.send(to, "one more word") // the other direction is still open
	f.receive(from, "one more word")
	to.Close()
	f.wantClosed(from)
}

func TestProxyHoldsDataDuringPartition(t *testing.T) {
	f := newProxyFixture(t)
	from, to := f.connect()
	closedEnd, openEnd := f.connect()
	f.link.Apply(fault.Block, 0)
	f.link.Apply(fault.Block, 0) // a second cut has no effect
	f.send(from, "hello")
	f.send(to, "good day")
	closedEnd.Close()
	f.wantNoData(to)
	f.wantNoData(from)
	f.wantNoData(openEnd) // the close does not cross the partition

	pending := f.requestConnect(f.target.Addr().(*net.TCPAddr).Port)
	f.wantNoData(pending)
	abandoned := f.requestConnect(f.target.Addr().(*net.TCPAddr).Port)
	abandoned.CloseWrite()
	f.wantClosed(abandoned)

	f.link.Apply(fault.Unblock, 0)
	f.receive(to, "hello")
	f.receive(from, "good day")
	f.wantClosed(openEnd)
	f.receive(pending, grantedReply)
	accepted := f.accept()
	f.send(pending, "at last")
	f.receive(accepted, "at last")
	f.target.(*net.TCPListener).SetDeadline(time.Now().Add(50 * time.Millisecond))
	if c, err := f.target.Accept(); err == nil {
		c.Close()
		t.Error("an abandoned connect request reached the target")
	}
}

func TestProxyDelayKeepsOrder(t *testing.T) {
	f := newProxyFixture(t)
	from, to := f.connect()
	const delay = 60 * time.Millisecond
	f.link.Apply(fault.SetLatency, delay)
	start := time.Now()
	f.send(from, "first ")
	f.send(to, "answer")
	f.receive(from, "answer") // gives the proxy time to queue "first " with the delay
	f.link.Apply(fault.SetLatency, 0)
	f.send(from, "second")
	f.receive(to, "first second")
	if took := time.Since(start); took < delay {
		t.Errorf("delivery took %v, want at least %v", took, delay)
	}
}

func TestProxyRejectsUnknownOrUnreachablePeer(t *testing.T) {
	f := newProxyFixture(t)
	f.receive(f.requestConnect(1), "\x05\x02") // not a peer's port
	port := f.target.Addr().(*net.TCPAddr).Port
	f.target.Close()
	f.receive(f.requestConnect(port), "\x05\x05") // the peer is not listening
}

func TestProxyCloseWithHeldData(t *testing.T) {
	f := newProxyFixture(t)
	from, to := f.connect()
	f.link.Apply(fault.Block, 0)
	f.send(from, "never read")
	held := f.requestConnect(f.target.Addr().(*net.TCPAddr).Port)
	idle, err := net.Dial("tcp4", f.proxy.listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer idle.Close()
	f.proxy.close() // must return although data and requests are held
	f.wantClosed(from)
	f.wantClosed(to)
	f.wantClosed(held)
}
