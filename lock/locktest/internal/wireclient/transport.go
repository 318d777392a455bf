package wireclient

import (
	"context"
	"math"
	"net"
	"time"

	"lockstep/internal/zookeeper/wire"
)

// redialPause follows an attempt that the server did not answer. It is far shorter than any session timeout.
const redialPause = 250 * time.Millisecond

// A transport implements [lockstep/fakezk.Transport]. It does all I/O on other goroutines, so that a slow peer cannot block the driver.
type transport struct {
	ctx     context.Context
	dial    func() (net.Conn, error)
	current *connection // or nil
}

// A connection is one attempt to connect, and what follows from it.
type connection struct {
	ctx    context.Context // canceled to close the connection
	cancel context.CancelFunc
	conn   net.Conn    // set by the time that the first write may start; nil if the attempt has failed
	frames chan []byte // the bodies of incoming frames, and nil at the end
	// writable is closed when the dial and all queued writes have finished. Each write waits for the one before it.
	writable chan struct{}
}

func (t *transport) Dial() {
	ctx, cancel := context.WithCancel(t.ctx)
	dialed := make(chan struct{})
	t.current = &connection{ctx: ctx, cancel: cancel, frames: make(chan []byte), writable: dialed}
	go t.current.run(t.dial, dialed)
}

func (t *transport) Write(body []byte) {
	c := t.current
	previous := c.writable
	written := make(chan struct{})
	c.writable = written
	go func() {
		defer close(written)
		<-previous
		if c.conn != nil {
			// The reader reports a broken connection, after the frames that arrived before it broke.
			_, _ = c.conn.Write(wire.AppendFrame(nil, body))
		}
	}()
}

func (t *transport) Hangup() {
	t.current.cancel()
	t.current = nil
}

// frames returns the incoming frames of the current connection, or nil if there is none.
func (t *transport) frames() <-chan []byte {
	if t.current == nil {
		return nil
	}
	return t.current.frames
}

// run dials, and then delivers frames until the connection ends.
func (c *connection) run(dial func() (net.Conn, error), dialed chan<- struct{}) {
	defer c.deliver(nil)
	if conn, err := dial(); err == nil {
		c.conn = conn
		context.AfterFunc(c.ctx, func() { conn.Close() })
	}
	close(dialed)
	if c.conn != nil && c.readFrames() > 0 {
		return
	}
	select {
	case <-time.After(redialPause):
	case <-c.ctx.Done():
	}
}

// readFrames delivers frames until a read fails, and returns their number.
func (c *connection) readFrames() (count int) {
	for {
		body, err := wire.ReadFrame(c.conn, math.MaxInt32) // a server does not limit its replies
		if err != nil {
			return count
		}
		c.deliver(body)
		count++
	}
}

func (c *connection) deliver(body []byte) {
	select {
	case c.frames <- body:
	case <-c.ctx.Done():
	}
}
