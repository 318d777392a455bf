package program

import (
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// This file connects the clients of a Go test to their run, without a network.

// A localPort takes the in-memory connections of one client.
type localPort struct {
	port
	refuses atomic.Bool // the client is offline

	mu       sync.Mutex // is never held while a goroutine blocks, because that would stop virtual time
	ends     []*clientEnd
	isClosed bool
}

// dial returns a new connection. Once the port is closed, it ends the calling goroutine. That is the only way to stop
// go-zookeeper without failing the requests of a crashed client, which might retry them forever without a pause.
func (p *localPort) dial() (net.Conn, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.isClosed:
		runtime.Goexit()
	case p.refuses.Load():
		return nil, os.ErrDeadlineExceeded
	}
	near, far := net.Pipe()
	client := &clientEnd{Conn: near, port: p}
	p.ends = append(p.ends, client)
	go (*p.handler.Load())(&serverEnd{Conn: far, client: client, number: len(p.ends)})
	return client, nil
}

// shut ends the connections for good.
func (p *localPort) shut() {
	for _, end := range p.update(func() { p.isClosed = true }) {
		end.Conn.Close()
	}
}

// update calls change under the mutex, and returns the connections.
func (p *localPort) update(change func()) []*clientEnd {
	p.mu.Lock()
	defer p.mu.Unlock()
	change()
	return slices.Clone(p.ends)
}

// A clientEnd is the client's end of a connection. The port's mutex guards its state.
type clientEnd struct {
	net.Conn
	port *localPort

	isClosed bool // by the client

	// See [run.stopWriters].
	failsWrites, hasFailedWrite bool
}

var errBrokenPipe = &net.OpError{Op: "write", Net: "tcp", Err: errors.New("broken pipe")}

// Write succeeds after the server has closed the connection, as it does with TCP. Only a read reveals the close.
func (e *clientEnd) Write(data []byte) (int, error) {
	err := e.writeError()
	if err == nil {
		_, err = e.Conn.Write(data)
	}
	if err != nil && !errors.Is(err, io.ErrClosedPipe) {
		return 0, err
	}
	return len(data), nil
}

// writeError returns the error with which a write fails at once, or nil.
func (e *clientEnd) writeError() error {
	e.port.mu.Lock()
	defer e.port.mu.Unlock()
	switch {
	case e.isClosed:
		return &net.OpError{Op: "write", Net: "tcp", Err: net.ErrClosed}
	case e.failsWrites:
		e.hasFailedWrite = true
		return errBrokenPipe
	}
	return nil
}

// Close leaves the connection readable after a failed write, so that the client still gets the server's last message.
func (e *clientEnd) Close() error {
	e.port.mu.Lock()
	defer e.port.mu.Unlock()
	e.isClosed = true
	if e.hasFailedWrite {
		return nil
	}
	return e.Conn.Close()
}

// A serverEnd is the run's end of a connection.
type serverEnd struct {
	net.Conn
	client *clientEnd
	number int // among the client's connections
}

// stopWriters prepares the expiry of a local client's session between two requests; see step.session.
//
// In go-zookeeper, the next request races with the end of the connection. If a heartbeat has failed before, the goroutine that
// sends has ended, so the request always waits for the new session. The goroutine that receives still delivers the last message.
func (r *run) stopWriters(c *client, session int) {
	if r.host.local == nil || !c.usesGoZooKeeper {
		return
	}
	links := c.sessions()
	if session > 0 && session <= len(links) {
		links = links[session-1 : session]
	}
	for _, l := range links {
		end := l.nc.(*serverEnd).client
		end.port.update(func() { end.failsWrites = true })
		deadline := time.Now().Add(l.timeout) // a heartbeat is due after a third of that
		r.wait(func() (hasFailed bool) {
			end.port.update(func() { hasFailed = end.hasFailedWrite })
			return hasFailed || !time.Now().Before(deadline)
		})
	}
}
