package program

import (
	"net"
	"syscall"
)

// sendWithClose makes the next write wait for the connection to be closed, so that one segment carries both. A write
// alone can wake the client, which may then run before Lockstep gets to close the connection.
func sendWithClose(nc net.Conn) {
	tcp, ok := nc.(*net.TCPConn)
	if !ok {
		return
	}
	if raw, err := tcp.SyscallConn(); err == nil {
		// If this fails, the close only comes a moment later.
		raw.Control(func(fd uintptr) { syscall.SetsockoptInt(int(fd), syscall.IPPROTO_TCP, syscall.TCP_CORK, 1) })
	}
}
