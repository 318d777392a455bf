package zkserver

import (
	"errors"
	"io"
	"net"
	"sync/atomic"
)

// Dial returns an in-memory connection to the server.
func (s *Server) Dial() net.Conn {
	client, server := net.Pipe()
	s.accept(server, nil)
	return &pipeConn{Conn: client}
}

// A pipeConn is the client end of an in-memory connection. As with TCP, and unlike net.Pipe, a write succeeds after the
// peer has closed, and only a read reveals the close.
type pipeConn struct {
	net.Conn
	closed atomic.Bool
}

func (c *pipeConn) Write(p []byte) (int, error) {
	written, err := c.Conn.Write(p)
	if errors.Is(err, io.ErrClosedPipe) && !c.closed.Load() {
		return len(p), nil
	}
	return written, err
}

func (c *pipeConn) Close() error {
	c.closed.Store(true)
	return c.Conn.Close()
}
