package realzk

import (
	"math"

	gozk "github.com/go-zookeeper/zk"

	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/zk"
)

// Do sends a request that the library lacks, such as whoAmI or addWatch. A watch that it sets is restored after a
// reconnect, but its events appear only in the trace.
//
// The request is written to the library's connection, so it is recorded and subject to faults like any other. The
// library ignores the reply, because it does not know the xid.
func (c *client) Do(req zk.Request) (zk.Reply, error) {
	if path := wire.PathOf(req); path != nil && !zk.ValidPath(*path) {
		return nil, zk.ErrBadArguments
	}
	if err := c.admit(req); err != nil {
		return nil, err
	}
	k := newCall(req.Op(), zktrace.Request(req).Path)
	err := c.doWithoutWatch(k, func(*gozk.Conn) error {
		c.world.rt.Mu.Lock()
		cn := c.conn
		body := c.encodeRaw(req)
		c.world.rt.Mu.Unlock()
		if cn == nil {
			return zk.ErrConnectionLoss
		}
		if _, err := cn.Write(wire.AppendFrame(nil, body)); err != nil {
			return err
		}
		return cn.awaitReply(k)
	})
	return k.reply, err
}

// encodeRaw encodes a request that bypasses the library. Its xid counts down, because the library's count up from 1.
func (c *client) encodeRaw(req zk.Request) []byte {
	c.rawRequests++
	return c.world.chroot.Encode(math.MaxInt32-c.rawRequests, req)
}

// awaitReply blocks until the reply to k has arrived or the library's end has closed.
func (cn *conn) awaitReply(k *call) error {
	cn.world.rt.Mu.Lock()
	defer cn.world.rt.Mu.Unlock()
	for k.recvEvent < 0 {
		if !cn.clientOpen {
			return zk.ErrConnectionLoss
		}
		cn.node.Cond.Wait()
	}
	return nil
}
