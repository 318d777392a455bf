package zkclient

import (
	"net"
	"testing"
	"testing/synctest"

	"lockstep/internal/zookeeper/wire"
)

// slowWriter returns from Write only after the session has seen the connection close.
type slowWriter struct {
	net.Conn
	session *Session
}

func (c *slowWriter) Write(p []byte) (int, error) {
	n, err := c.Conn.Write(p)
	if c.session != nil {
		<-c.session.Ended
	}
	return n, err
}

func TestReplyBeforeDisconnectIsDelivered(t *testing.T) {
	for range 20 { // select chooses at random among ready channels
		client, server := net.Pipe()
		go func() {
			defer server.Close()
			for _, reply := range [][]byte{
				wire.AppendConnectReply(nil, &wire.ConnectReply{Session: 1, Timeout: 600_000}),
				wire.AppendReply(nil, wire.Header{Xid: 1, Zxid: 7}, nil),
			} {
				wire.ReadFrame(server, wire.MaxFrame)
				server.Write(wire.AppendFrame(nil, reply))
			}
		}()
		conn := &slowWriter{Conn: client}
		s, err := new(Dialer).Open(t.Context(), conn, wire.ConnectRequest{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		conn.session = s
		if zxid, err := s.Close(); zxid != 7 || err != nil {
			t.Fatalf("Close() = %d, %v; want 7, nil", zxid, err)
		}
	}
}

// A server that has overlooked a commit (ZOOKEEPER-4537) replies only after another request.
func TestPingWakesStalledServer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client, server := net.Pipe()
		go func() {
			defer server.Close()
			wire.ReadFrame(server, wire.MaxFrame)
			server.Write(wire.AppendFrame(nil, wire.AppendConnectReply(nil, &wire.ConnectReply{Session: 1, Timeout: 600_000})))
			wire.ReadFrame(server, wire.MaxFrame) // the request
			wire.ReadFrame(server, wire.MaxFrame) // a ping
			server.Write(wire.AppendFrame(nil, wire.AppendReply(nil, wire.Header{Xid: 1, Zxid: 7}, nil)))
		}()
		s, err := new(Dialer).Open(t.Context(), client, wire.ConnectRequest{}, nil)
		if err != nil {
			t.Fatal(err)
		}
		if zxid, err := s.Close(); zxid != 7 || err != nil {
			t.Errorf("Close() = %d, %v; want 7, nil", zxid, err)
		}
	})
}
