//go:build !linux

package supervise

import "net"

// ReservePorts picks n free loopback ports. Another process may take one before the server listens on it.
func ReservePorts(n int) ([]int, func(), error) {
	var ports []int
	for range n {
		l, err := net.Listen("tcp4", "127.0.0.1:0")
		if err != nil {
			return nil, nil, err
		}
		defer l.Close() // keep it open so that the next port differs
		ports = append(ports, l.Addr().(*net.TCPAddr).Port)
	}
	return ports, func() {}, nil
}
