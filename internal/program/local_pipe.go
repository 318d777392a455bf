package program

import (
	"encoding/binary"
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"slices"
	"sync"
	"time"
)

// This file connects the clients of a Go test to their run, without a network.

// A localPort takes the in-memory connections of one client.
type localPort struct {
	port
	timeout time.Duration // the session timeout that the client is told, or 0 for that of the server

	mu       sync.Mutex // is never held while a goroutine blocks, because that would stop virtual time
	ends     []*clientEnd
	isCut    bool // nothing that the client sends arrives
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
	case p.isCut:
		return nil, os.ErrDeadlineExceeded
	}
	near, far := net.Pipe()
	client := &clientEnd{Conn: near, port: p}
	p.ends = append(p.ends, client)
	go (*p.handler.Load())(&serverEnd{Conn: far, client: client, number: len(p.ends)})
	return client, nil
}

// cut starts or ends a partition. As with TCP, what the client has sent meanwhile arrives afterwards.
func (p *localPort) cut(isCut bool) {
	for _, end := range p.update(func() { p.isCut = isCut }) {
		if !isCut {
			go end.Write(nil) // the run cannot take the backlog while it waits here
		}
	}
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

	backlog  []byte // written during a partition
	isClosed bool   // by the client

	// See [run.stopWriters].
	failsWrites, hasFailedWrite bool
}

var errBrokenPipe = &net.OpError{Op: "write", Net: "tcp", Err: errors.New("broken pipe")}

// Write succeeds after the server has closed the connection, as it does with TCP. Only a read reveals the close.
func (e *clientEnd) Write(data []byte) (int, error) {
	sent, err := e.admit(data)
	if len(sent) > 0 {
		_, err = e.Conn.Write(sent)
	}
	if err != nil && !errors.Is(err, io.ErrClosedPipe) {
		return 0, err
	}
	return len(data), nil
}

// admit returns the bytes that a write of data sends now.
func (e *clientEnd) admit(data []byte) ([]byte, error) {
	e.port.mu.Lock()
	defer e.port.mu.Unlock()
	switch {
	case e.isClosed:
		return nil, &net.OpError{Op: "write", Net: "tcp", Err: net.ErrClosed}
	case e.failsWrites:
		e.hasFailedWrite = true
		return nil, errBrokenPipe
	}
	e.backlog = append(e.backlog, data...)
	if e.port.isCut {
		return nil, nil
	}
	sent := e.backlog
	e.backlog = nil
	return sent, nil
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

	greeting sync.Once
}

// Write puts the port's session timeout in the first frame, which answers the request for a session.
func (e *serverEnd) Write(data []byte) (int, error) {
	const timeoutOffset = 8 // after the frame's length and the protocol's version
	e.greeting.Do(func() {
		field := data[timeoutOffset:]
		isGranted := binary.BigEndian.Uint32(field) != 0
		if timeout := e.client.port.timeout; isGranted && timeout > 0 {
			binary.BigEndian.PutUint32(field, uint32(timeout.Milliseconds()))
		}
	})
	return e.Conn.Write(data)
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
		deadline := time.Now().Add(end.port.timeout) // a heartbeat is due after a third of that
		r.wait(func() (hasFailed bool) {
			end.port.update(func() { hasFailed = end.hasFailedWrite })
			return hasFailed || !time.Now().Before(deadline)
		})
	}
}
