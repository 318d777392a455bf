package zkserver

import (
	"testing"
	"testing/synctest"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// The server keeps serving other clients whatever one client sends, before or after its handshake.
func FuzzConnection(f *testing.F) {
	frame := func(xid int32, r zk.Request) []byte { return wire.AppendFrame(nil, wire.AppendRequest(nil, xid, r)) }
	for _, sent := range [][]byte{
		nil, []byte("ruok"), []byte("ctl delay all by 1ms\n"), []byte("ctl cut all\n"), []byte("ctl crash server\n"), []byte("ctl expire 0x1\n"),
		frame(1, ephemeral("/a")), frame(2, &wire.CloseRequest{}), frame(3, &wire.MultiRequest{Ops: []zk.Request{ephemeral("/a")}}),
		frame(4, &wire.UnknownRequest{Code: zk.OpSASL, Body: []byte{0, 0, 0, 0}}), wire.AppendFrame(nil, wire.AppendConnectRequest(nil, &wire.ConnectRequest{})),
	} {
		f.Add(sent, true)
		f.Add(sent, false)
	}
	f.Fuzz(func(t *testing.T, sent []byte, handshake bool) {
		withEachBackend(t, func(t *testing.T, s *Server) {
			nc := s.Dial()
			if handshake {
				connect(t, nc, wire.ConnectReply{})
			}
			go func() {
				nc.Write(sent)
				synctest.Wait()
				nc.Close()
			}()
			for buf := make([]byte, 1<<10); ; {
				if _, err := nc.Read(buf); err != nil {
					break
				}
			}
			for _, cmd := range []string{"restart server", "heal all", "delay all by 0s"} {
				ctl(t, s, cmd)
			}
			if c := connect(t, s.Dial(), wire.ConnectReply{}); c == nil || c.roundTrip(ping) != "ok" {
				t.Error("the server no longer serves new clients")
			}
		})
	})
}
