package zkserver

import (
	"net"
	"testing"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// BenchmarkStart measures the time from starting a server to the first session over TCP.
func BenchmarkStart(b *testing.B) {
	b.ReportAllocs()
	for b.Loop() {
		s, nc := startWithSession(b)
		nc.Close()
		s.Close()
	}
}

// BenchmarkCreateDelete measures a create and a delete, without pipelining.
func BenchmarkCreateDelete(b *testing.B) {
	s, nc := startWithSession(b)
	defer s.Close()
	create := wire.AppendFrame(nil, wire.AppendRequest(nil, 1, ephemeral("/a")))
	remove := wire.AppendFrame(nil, wire.AppendRequest(nil, 2, &zk.DeleteRequest{Path: "/a", Version: -1}))
	var buf []byte
	b.ReportAllocs()
	for b.Loop() {
		for _, frame := range [][]byte{create, remove} {
			nc.Write(frame)
			var err error
			if buf, err = wire.ReadFrameInto(buf, nc, wire.MaxFrame); err != nil {
				b.Fatal(err)
			}
		}
	}
}

// startWithSession starts a server and returns it with a connection that has a session.
func startWithSession(b *testing.B) (*Server, net.Conn) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	s := New(zkcore.Options{}, func(string) {})
	s.Serve(l)
	nc, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		b.Fatal(err)
	}
	nc.Write(wire.AppendFrame(nil, wire.AppendConnectRequest(nil, &wire.ConnectRequest{})))
	if _, err := wire.ReadFrame(nc, wire.MaxFrame); err != nil {
		b.Fatal(err)
	}
	return s, nc
}
