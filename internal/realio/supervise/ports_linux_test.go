package supervise

import (
	"fmt"
	"net"
	"testing"
)

// A server can listen on a reserved port repeatedly, and connections are refused while no server is listening.
func TestListenOnReservedPort(t *testing.T) {
	picked, release, err := ReservePorts(1)
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	addr := fmt.Sprintf("127.0.0.1:%d", picked[0])
	for range 2 {
		l, err := net.Listen("tcp4", addr) // Go sets SO_REUSEADDR
		if err != nil {
			t.Fatal(err)
		}
		c, err := net.Dial("tcp4", addr)
		if err != nil {
			t.Fatal(err)
		}
		c.Close()
		l.Close()
	}
	if c, err := net.Dial("tcp4", addr); err == nil {
		c.Close()
		t.Error("connected to a port with no listener")
	}
}
