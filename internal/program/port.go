package program

import (
	"errors"
	"fmt"
	"net"
	"sync/atomic"
	"time"

	"lockstep/internal/realio/supervise"
)

// A port accepts connections on a loopback address and passes them to its current handler.
type port struct {
	listeners []net.Listener
	handler   atomic.Pointer[func(net.Conn)]
}

func listen(address string) (*port, error) {
	p := new(port)
	return p, p.add(address)
}

// listenFixed binds the address that a lock has hard-coded. The lock may call it "localhost", which can mean either IP
// version, so the port must be free in both. Otherwise the lock could reach a server that Lockstep did not start.
func listenFixed(address string) (*port, error) {
	name, number, err := net.SplitHostPort(address)
	if name == "localhost" {
		name = "127.0.0.1"
	}
	ip := net.ParseIP(name)
	if err != nil || !ip.IsLoopback() {
		return nil, fmt.Errorf("--listen %s: expected a loopback address and a port, as in 127.0.0.1:2181", address)
	}
	p, err := listen(net.JoinHostPort(name, number))
	if err == nil {
		other := "::1"
		if ip.To4() == nil {
			other = "127.0.0.1"
		}
		_, number, _ = net.SplitHostPort(p.address())
		err = p.add(net.JoinHostPort(other, number))
		if !supervise.IsPortInUse(err) {
			return p, nil // the machine may lack the other IP version
		}
		p.close()
	}
	if supervise.IsPortInUse(err) {
		const advice = "stop the server there, because Lockstep checks a lock only against its own"
		return nil, fmt.Errorf("--listen %s: the port is in use; %s", address, advice)
	}
	return nil, fmt.Errorf("--listen %s: %w", address, err)
}

func (p *port) add(address string) error {
	l, err := net.Listen("tcp", address)
	if err != nil {
		return err
	}
	p.listeners = append(p.listeners, l)
	go func() {
		for {
			nc, err := l.Accept()
			switch handle := p.handler.Load(); {
			case errors.Is(err, net.ErrClosed):
				return
			case err != nil:
				time.Sleep(tick) // a temporary error, such as too many open files
			case handle == nil:
				nc.Close()
			default:
				go (*handle)(nc)
			}
		}
	}()
	return nil
}

// address returns the port's address, or "" if it takes only in-memory connections.
func (p *port) address() string {
	if len(p.listeners) == 0 {
		return ""
	}
	return p.listeners[0].Addr().String()
}

func (p *port) close() {
	for _, l := range p.listeners {
		l.Close()
	}
}
