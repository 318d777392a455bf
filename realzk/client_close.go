package realzk

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

func (c *client) Close() error {
	t := c.process.Enter()
	defer c.process.Leave()
	for c.closing {
		c.heldTasks = append(c.heldTasks, t)
		t.Block()
	}
	if c.ended() {
		return c.endedError()
	}
	var err error
	t.Call(func() int {
		err = c.closeSession(c.process.Cause)
		return c.cause
	})
	return err
}

// closeSession closes the session. If the client is connected, it sends the request without waiting for outstanding
// replies, as go-zookeeper, kazoo and the Java client do, and waits for the server's reply. If the client is not connected
// or the connection breaks, the session ends only locally, and the servers may keep it until it expires.
func (c *client) closeSession(cause int) error {
	c.closing = true // block further requests
	defer func() {
		c.closing = false
		c.wakeHeld(c.cause)
	}()
	for c.ready && len(c.unsent) > 0 && !c.process.Dead { // the close must follow the requests that the library has accepted
		c.node.Cond.Wait()
	}
	if c.process.Dead || c.ended() {
		return nil
	}
	k := newCall(zk.OpCloseSession, "")
	k.cause = cause
	connected := c.ready
	if connected {
		c.requestClose(k)
	}
	if c.process.Dead {
		return nil
	}
	if c.conn != nil {
		c.conn.closeClientEnd()
	}
	c.endSession(zk.StateClosed)
	if !k.answered() {
		c.world.watchForExpiry(c.world.sessions[c.session])
	}
	if connected && !k.answered() {
		return zk.ErrConnectionLoss
	}
	return nil
}

// requestClose sends the request to close the session, and waits until it and all earlier calls have their outcome.
//
// The library's own Close would abandon the earlier calls, although the server answers them. The request is therefore
// written directly to the connection, and the tap discards the one that the library writes later.
func (c *client) requestClose(k *call) {
	cn := c.conn
	if !cn.clientOpen {
		return
	}
	c.unsent = append(c.unsent, k)
	cn.handleClientFrame(c.encodeRaw(&wire.CloseRequest{}))
	cn.closeSent = true
	c.closeLibrary()
	awaitsReply := func() bool { return !k.answered() && cn.clientOpen }
	for !c.process.Dead && (awaitsReply() || len(c.activeCalls) > 0) {
		c.node.Cond.Wait()
	}
}
