package zkclient

import (
	"io"
	"net"
	"testing"
)

func TestDiagnosePlaintextFailure(t *testing.T) {
	const (
		handshakeRecord = 0x16
		alert           = "\x15\x03\x03\x00\x02\x02\x28" // handshake failure
	)
	for name, c := range map[string]struct {
		plaintextReply string
		want           error
	}{
		"TLS port":                      {"", errTLSExpected},
		"unified port without a quorum": {"This ZooKeeper instance is not currently serving requests\n", io.EOF},
	} {
		t.Run(name, func(t *testing.T) {
			l, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			defer l.Close()
			go func() {
				for nc, err := l.Accept(); err == nil; nc, err = l.Accept() {
					first, reply := make([]byte, 1), c.plaintextReply
					nc.Read(first)
					if first[0] == handshakeRecord {
						reply = alert
					}
					io.WriteString(nc, reply)
					nc.(*net.TCPConn).CloseWrite()
					io.Copy(io.Discard, nc) // unread input would turn the close into a reset
					nc.Close()
				}
			}()
			if got := new(Dialer).Diagnose(t.Context(), l.Addr().String(), io.EOF); got != c.want {
				t.Errorf("Diagnose = %v, want %v", got, c.want)
			}
		})
	}
}
