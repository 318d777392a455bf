package realzk

import (
	"errors"
	"slices"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/realio/live"
	"lockstep/zk"
)

// do sends a request by calling send, and blocks the task until the request completes. If the request sets a watch, w
// fires when the library delivers the watch's event.
func (c *client) do(k *call, w *watch, send func(*gozk.Conn) (<-chan libraryEvent, error)) error {
	t := c.process.Enter()
	defer c.process.Leave()
	c.awaitReady(t)
	for {
		session := c.session
		err := c.doOnce(t, k, w, send)
		if err != zk.ErrConnectionLoss || !c.awaitReplacement(t, session) {
			return err
		}
		k.sent = false
	}
}

// awaitReady blocks a task until it may send a request, or the session has ended.
func (c *client) awaitReady(t *live.Task) {
	for c.closing || !c.ready && !c.ended() {
		c.heldTasks = append(c.heldTasks, t)
		t.Block()
	}
}

func (c *client) doOnce(t *live.Task, k *call, w *watch, send func(*gozk.Conn) (<-chan libraryEvent, error)) error {
	if c.ended() {
		return c.endedError()
	}
	k.cause = c.process.Cause
	c.unsent = append(c.unsent, k)
	c.activeCalls = append(c.activeCalls, k)
	var err error
	t.Call(func() int {
		// The library blocks until the reply arrives, and the tap needs the mutex to record and forward the frames.
		c.world.rt.Mu.Unlock()
		var ch <-chan libraryEvent
		ch, err = send(c.lib)
		c.world.rt.Mu.Lock()
		c.dequeue(k)
		c.activeCalls = slices.DeleteFunc(c.activeCalls, func(other *call) bool { return other == k })
		if ch != nil && !c.process.Dead {
			c.addWatch(w, ch)
		}
		if k.recvEvent >= 0 {
			return k.recvEvent
		}
		return c.cause
	})
	return c.callError(k, err)
}

// dequeue removes a call from c.unsent, because its request has been written or never will be.
func (c *client) dequeue(k *call) {
	c.unsent = slices.DeleteFunc(c.unsent, func(other *call) bool { return other == k })
	c.node.Cond.Broadcast()
}

// doWithoutWatch is like do, for a request that sets no watch.
func (c *client) doWithoutWatch(k *call, send func(*gozk.Conn) error) error {
	return c.do(k, nil, func(lib *gozk.Conn) (<-chan libraryEvent, error) { return nil, send(lib) })
}

// doPathRequest sends a request for one znode without setting a watch, and waits for the result. It returns
// ErrBadArguments if the path is invalid.
func (c *client) doPathRequest(op zk.Op, path string, send func(*gozk.Conn) error) error {
	if !zk.ValidPath(path) {
		return zk.ErrBadArguments
	}
	return c.doWithoutWatch(newCall(op, path), send)
}

// doWithWatch sends a request that sets the watch w on w.Path, and waits for the result. It returns ErrBadArguments if
// the path is invalid.
func (c *client) doWithWatch(op zk.Op, w *watch, send func(*gozk.Conn) (<-chan libraryEvent, error)) error {
	if !zk.ValidPath(w.Path) {
		return zk.ErrBadArguments
	}
	return c.do(newCall(op, w.Path), w, send)
}

func (c *client) endedError() error {
	if c.state == zk.StateExpired {
		return zk.ErrSessionExpired
	}
	return zk.ErrSessionClosing
}

// callError returns the error of a completed call. The reply that the connection decoded takes precedence over the
// library's error, because the library does not know all error codes.
func (c *client) callError(k *call, err error) error {
	switch {
	case k.recvEvent >= 0 && k.err != zk.OK:
		return k.err
	case err == nil:
		return nil
	case k.recvEvent >= 0 && k.op == zk.OpMulti && k.reply != nil:
		return nil // a failed operation is reported in the results
	case k.recvEvent >= 0:
		return zk.ErrMarshalling // the library could not decode the reply
	case errors.Is(err, gozk.ErrInvalidPath), errors.Is(err, gozk.ErrInvalidFlags):
		return zk.ErrBadArguments
	case errors.Is(err, gozk.ErrShortBuffer):
		return zk.ErrMarshalling // the request is too long for the library's buffer
	case k.sent && c.state == zk.StateClosed:
		return zk.ErrConnectionLoss // the request preceded the close, so the server may have applied it
	case c.ended():
		return c.endedError()
	}
	return zk.ErrConnectionLoss
}
