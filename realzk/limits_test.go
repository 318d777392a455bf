package realzk_test

import (
	"io"
	"net"
	"sync/atomic"
	"testing"

	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A server drops a connection that resumes a session just as the session expires. That is not a connection limit.
func testDroppedResume(t testing.TB, addrs []string) {
	proxy, dropped := dropFirstResume(t, addrs[0])
	d := newWorld(t, realzk.Config{Servers: []string{proxy}, Processes: clientNames(1), Program: contender("queue")})
	d.inject(fault.DropRequest, "c1")
	d.start("c1")
	d.runUntil("c1 is disconnected", d.hasView("c1", trace.Disconnected))
	d.runUntil("c1 has reconnected", d.hasView("c1", trace.Connected))
	if !dropped.Load() {
		t.Error("the proxy has dropped no connection")
	}
}

// dropFirstResume starts a proxy that closes the first connection that asks to resume a session.
func dropFirstResume(t testing.TB, addr string) (proxy string, dropped *atomic.Bool) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	dropped = new(atomic.Bool)
	forward := func(client net.Conn) {
		defer client.Close()
		hello, err := wire.ReadFrame(client, wire.MaxFrame)
		if err != nil {
			return
		}
		request, err := wire.DecodeConnectRequest(hello)
		if err != nil || request.Session != 0 && !dropped.Swap(true) {
			return
		}
		server, err := net.Dial("tcp", addr)
		if err != nil {
			return
		}
		server.Write(wire.AppendFrame(nil, hello))
		go func() {
			io.Copy(server, client)
			server.Close()
		}()
		io.Copy(client, server)
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			go forward(client)
		}
	}()
	return l.Addr().String(), dropped
}
