package zkclient

import (
	"io"
	"net"
	"testing"

	"lockstep/zk"
)

func TestServerVersion(t *testing.T) {
	for answer, want := range map[string]string{
		"Zookeeper version: 3.8.0-${mvngit.commit.id}, built on 2024-12-29 17:54 UTC\n": "ZooKeeper 3.8.0",
		"Zookeeper version: " + zk.Version(0).Banner() + "\n":                           "Lockstep's imitation of ZooKeeper 3.8.0",
		"srvr is not executed because it is not in the whitelist.\n":                    "",
	} {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		go func() {
			if conn, err := l.Accept(); err == nil {
				io.ReadFull(conn, make([]byte, len("srvr")))
				io.WriteString(conn, answer)
				conn.Close()
			}
		}()
		if got := new(Dialer).ServerVersion(t.Context(), l.Addr().String()); got != want {
			t.Errorf("%q gives %q, want %q", answer, got, want)
		}
		l.Close()
	}
}
