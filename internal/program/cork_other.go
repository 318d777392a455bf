//go:build !linux

package program

import "net"

// sendWithClose does nothing on this system, where the close comes a moment after the write.
func sendWithClose(net.Conn) {}
