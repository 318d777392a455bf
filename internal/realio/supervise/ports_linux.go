package supervise

import (
	"os"
	"syscall"
)

// ReservePorts picks n free loopback ports and reserves them until release is called, so that a killed server can
// restart on its port. Each is held by a bound socket that does not listen. Linux does not normally assign such a port
// automatically, but lets a server listen on it if the server sets SO_REUSEADDR, as Java and Redis do.
func ReservePorts(n int) (ports []int, release func(), err error) {
	var sockets []int
	release = func() {
		for _, s := range sockets {
			syscall.Close(s)
		}
	}
	for range n {
		socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM|syscall.SOCK_CLOEXEC, 0)
		if err != nil {
			release()
			return nil, nil, os.NewSyscallError("socket", err)
		}
		sockets = append(sockets, socket)
		port, err := bindFreePort(socket)
		if err != nil {
			release()
			return nil, nil, err
		}
		ports = append(ports, port)
	}
	return ports, release, nil
}

func bindFreePort(socket int) (port int, err error) {
	if err := syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1); err != nil {
		return 0, os.NewSyscallError("setsockopt", err)
	}
	if err := syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}}); err != nil {
		return 0, os.NewSyscallError("bind", err)
	}
	addr, err := syscall.Getsockname(socket)
	if err != nil {
		return 0, os.NewSyscallError("getsockname", err)
	}
	return addr.(*syscall.SockaddrInet4).Port, nil
}
