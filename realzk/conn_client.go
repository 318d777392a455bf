package realzk

import (
	"encoding/binary"
	"io"
	"net"
	"os"
	"slices"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkinfer"
	"lockstep/trace"
	"lockstep/zk"
)

// This file implements the library's end of a connection. It behaves like a socket on the client's machine: while the
// process is paused, reads and writes block and no deadline expires.

// clientEnd is the state of the library's end of a connection.
type clientEnd struct {
	partial  []byte    // written bytes that do not yet form a whole frame
	rest     []byte    // unread part of the current frame
	deadline time.Time // read deadline
	idle     bool      // the library is blocked in Read, having handled all earlier frames
	backlog  bool      // the process has resumed, and has not yet handled everything that became due during its pause
}

// maxClientFrame limits the size of a frame from the library. The library's own buffer is smaller.
const maxClientFrame = 4 << 20

// Write collects the library's output and handles each complete frame.
func (cn *conn) Write(b []byte) (int, error) {
	cn.world.rt.Mu.Lock()
	defer cn.world.rt.Mu.Unlock()
	for cn.clientOpen && cn.node.Life == trace.Paused {
		cn.node.Cond.Wait()
	}
	if !cn.clientOpen {
		return 0, net.ErrClosed
	}
	end := &cn.clientEnd
	end.partial = append(end.partial, b...)
	for len(end.partial) >= 4 {
		size := binary.BigEndian.Uint32(end.partial)
		if size > maxClientFrame {
			return 0, io.ErrShortWrite
		}
		if len(end.partial) < int(4+size) {
			break
		}
		cn.handleClientFrame(end.partial[4 : 4+size])
		end.partial = append(end.partial[:0], end.partial[4+size:]...)
	}
	return len(b), nil
}

// Read returns the data that has arrived, from at most one frame. The library reads a frame only after it has handled
// the previous one, so Read first fires the watches that the previous frame triggered.
func (cn *conn) Read(b []byte) (int, error) {
	cn.world.rt.Mu.Lock()
	defer cn.world.rt.Mu.Unlock()
	end := &cn.clientEnd
	if len(end.rest) == 0 {
		cn.client.pollWatches(cn.noticeEvent)
		if err := cn.awaitFrame(); err != nil {
			return 0, err
		}
	}
	n := copy(b, end.rest)
	end.rest = end.rest[n:]
	return n, nil
}

// missesDeadline reports whether a read times out. A frame that has arrived is judged by the time at which it was due,
// not by the time at which the reader gets to it. A zero deadline never passes.
func missesDeadline(deadline time.Time, arrived bool, due time.Time) bool {
	switch {
	case deadline.IsZero():
		return false
	case arrived:
		return due.After(deadline)
	}
	return !deadline.After(time.Now())
}

// awaitFrame waits for the next frame and stores it in clientEnd.rest. It fails on a hangup, a deadline or a closed
// connection.
//
// After a pause, frames, timers, orders and the deadline can all be due at once. As in the simulator, they take effect in
// their original order, and the program reacts to each before the next. Otherwise a race between goroutines would decide
// whether a request is sent before the client notices that its connection has closed.
func (cn *conn) awaitFrame() error {
	end, process := &cn.clientEnd, cn.client.process
	for cn.clientOpen {
		if end.backlog && cn.client.reacting() {
			cn.node.Cond.Wait()
			continue
		}
		var wakeAt time.Time
		if cn.node.Life != trace.Paused {
			deadline := end.deadline
			if !cn.established {
				deadline = cn.connectDeadline()
			}
			arrived, due := cn.down.Ready(cn.link()), cn.down.Due(cn.link())
			switch {
			case missesDeadline(deadline, arrived, due):
				if process.FireNextOverdue(deadline) {
					continue
				}
				return cn.fail(os.ErrDeadlineExceeded)
			case arrived:
				if process.FireNextOverdue(due) {
					continue
				}
				m := cn.down.Pop()
				cn.deliverDown(m)
				if m.frame == nil {
					return cn.fail(io.EOF)
				}
				end.rest = m.frame
				return nil
			case process.FireNextOverdue(time.Time{}):
				continue
			}
			end.backlog = false
			wakeAt = netfault.Earliest(deadline, due)
		}
		end.idle = true
		cn.world.rt.Notify()
		netfault.Wait(cn.node.Cond, wakeAt)
		end.idle = false
	}
	return net.ErrClosed
}

// resume lets the client handle what became due during its pause. If the library's end of a connection is open, its
// reader does that; see awaitFrame.
func (c *client) resume() {
	if c.conn == nil || !c.conn.clientOpen {
		c.process.FireOverdue(time.Time{})
		return
	}
	c.conn.clientEnd.backlog = true
	c.conn.clientEnd.idle = false
}

// reacting reports whether a task can run, or is about to because its reply has arrived.
func (c *client) reacting() bool {
	return c.process.Reacting() || slices.ContainsFunc(c.activeCalls, (*call).answered)
}

// fail waits until the library has written all the requests that it accepted or has closed the connection, and then
// returns the read error err. Without the wait, a request left in the library's queue would be sent on the next
// connection, ahead of setWatches.
func (cn *conn) fail(err error) error {
	cn.client.ready = false
	for cn.clientOpen && len(cn.client.unsent) > 0 {
		cn.node.Cond.Wait()
	}
	return err
}

// deliverDown records the arrival of a message at the process.
func (cn *conn) deliverDown(m message) {
	n := cn.world.rt.Message(trace.Recv, cn.node.ID, cn.serverNode(), m.sendEvent, m.msg)
	cn.lastClientRecv = n
	switch {
	case m.event != nil:
		cn.noticeEvent = n
		cn.client.markAwake(m.event)
	case m.request != nil:
		cn.client.deliverReply(m, n)
	case m.frame != nil && m.msg.Class == trace.Opened:
		cn.established = true
	}
	cn.node.Cond.Broadcast()
}

// deliverReply processes a reply just before the library reads it; n is the number of the trace event for its arrival.
// A reply to a task's request is stored in that call. A reply to the library's own setWatches or auth request reduces
// the number of watches or credentials still to be restored.
func (c *client) deliverReply(m message, n int) {
	if k := m.request.call; k != nil {
		k.recvEvent, k.reply, k.err = n, m.reply, m.err
		if m.err == zk.OK {
			c.noteWatchRequest(m.request.Req)
		}
		return
	}
	switch req := m.request.Req.(type) {
	case *wire.SetWatchesRequest:
		c.pendingWatches.subtract(req)
	case *wire.AuthRequest:
		c.pendingAuths--
	}
	c.maybeReady(n)
}

// markAwake records in the trace that the client has stopped waiting. It does so only if e is about to fire a watch on
// which the main task is blocked.
func (c *client) markAwake(e *zk.Event) {
	for _, w := range c.watches {
		if w.Path == e.Path && zkinfer.Fires(w.kind, e.Type) && c.process.Awaits(&w.Source) {
			c.node.MarkAwake()
		}
	}
}

// Close closes the library's end of the connection.
func (cn *conn) Close() error {
	cn.world.rt.Mu.Lock()
	defer cn.world.rt.Mu.Unlock()
	cn.closeClientEnd()
	return nil
}

func (cn *conn) SetReadDeadline(t time.Time) error {
	cn.world.rt.Mu.Lock()
	defer cn.world.rt.Mu.Unlock()
	cn.clientEnd.deadline = t
	return nil
}

// SetWriteDeadline does nothing, because writes block only during a pause.
func (cn *conn) SetWriteDeadline(time.Time) error { return nil }

func (cn *conn) SetDeadline(t time.Time) error { return cn.SetReadDeadline(t) }

func (cn *conn) LocalAddr() net.Addr  { return tapAddr{} }
func (cn *conn) RemoteAddr() net.Addr { return tapAddr{} }

type tapAddr struct{}

func (tapAddr) Network() string { return "tap" }
func (tapAddr) String() string  { return "tap" }
