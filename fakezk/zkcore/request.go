package zkcore

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A Sink receives watch events, in the order in which they must be sent to clients. Its methods must not call the Core.
type Sink interface {
	// Event delivers a watch event to a session.
	Event(session int64, e zk.Event)
	// Expiring reports that a session is about to expire. It is called before the watch events that the expiry causes.
	Expiring(session int64)
}

// Next is the action that the caller must take on a connection after a request.
type Next uint8

const (
	Keep   Next = iota // send the reply
	Close              // send the reply, then close the connection
	Drop               // close without a reply: no open session, or a malformed auth or SASL packet
	Silent             // send nothing, like a real server that fails to encode its reply
	Greet              // send [Core.Greeting] instead of the reply
)

// Request processes one request of a session and returns the reply's header and body, and the action to take on the
// connection. Watch events are passed to out before Request returns, so they precede the reply.
//
// Connect requests are handled by [Core.Connect]. A request whose body could not be decoded must be passed as the part
// that [lockstep/internal/zookeeper/wire.DecodeRequest] returns, or else as a [wire.UnknownRequest] with its opcode and no body. Requests
// for a session that is closed, closing or unknown are dropped.
//
// The reply shares memory with the Core and must not be modified.
func (c *Core) Request(now, session int64, xid int32, r zk.Request, out Sink) (wire.Header, zk.Reply, Next) {
	pos := c.sessions.find(session)
	if pos == none || c.sessions.all[pos].closing {
		return wire.Header{Xid: xid, Zxid: c.lastApplied, Err: zk.ErrSessionExpired}, nil, Drop
	}
	if r, ok := r.(*wire.AuthRequest); ok {
		if err := c.authenticate(&c.sessions.all[pos], r); err != zk.OK {
			return wire.Header{Xid: xid, Err: err}, nil, Close
		}
		return wire.Header{Xid: xid}, nil, Keep
	}
	c.touch(now, pos) // every other request keeps the session alive

	var reply zk.Reply
	var err zk.Error
	next := Keep
	switch r := r.(type) {
	case *wire.ExistsRequest:
		reply, err = c.exists(pos, r)
	case *wire.GetDataRequest:
		reply, err = c.getData(pos, r)
	case *wire.GetChildrenRequest:
		reply, err = c.getChildren(pos, r)
	case *zk.CreateRequest, *zk.DeleteRequest, *zk.SetDataRequest, *wire.SetACLRequest:
		reply, err = c.write(now, pos, r, out)
	case *wire.MultiRequest:
		reply, err = c.multi(now, pos, r, out)
	case *zk.CheckRequest: // normally valid only inside a multi
		if c.options.Version.ForbidsStandaloneCheck() {
			return rejectOpcode(xid)
		}
		if reply, err = c.write(now, pos, r, out); err == zk.OK {
			next = Silent
		}
	case *wire.CloseRequest:
		reply, err = c.write(now, pos, r, out)
		next = Close
		if c.observer != nil {
			c.observer.SessionEnded(session, false)
		}
	case *wire.PingRequest:
		xid = wire.XidPing
	case *wire.SyncRequest:
		reply = &wire.SyncReply{Path: r.Path}
	case *wire.GetACLRequest:
		reply, err = c.getACL(pos, r)
	case *wire.MultiReadRequest:
		reply, err = c.multiRead(pos, r)
	case *wire.ChildrenNumberRequest:
		reply, err = c.getAllChildrenNumber(pos, r)
	case *wire.GetEphemeralsRequest:
		reply = c.getEphemerals(pos, r)
	case *wire.WhoAmIRequest:
		reply = whoAmI(c.sessions.all[pos].ids)
	case *wire.AddWatchRequest:
		if err = c.addWatch(pos, r); err == zk.OK {
			reply = &wire.AddWatchReply{}
		}
	case *wire.RemoveWatchesRequest:
		err = c.removeWatches(pos, r)
	case *wire.CheckWatchesRequest:
		err = c.checkWatches(pos, r)
	case *wire.SetWatchesRequest:
		c.setWatches(pos, r, out)
	case *wire.UnknownRequest:
		return c.handleUnknown(now, pos, xid, r, out)
	default:
		return c.handleUnknown(now, pos, xid, &wire.UnknownRequest{Code: r.Op()}, out)
	}
	return wire.Header{Xid: xid, Zxid: c.lastApplied, Err: err}, reply, next
}

// write prepares a write for the session at position pos and applies it immediately. A standalone server has no quorum
// to wait for between the two phases.
func (c *Core) write(now int64, pos int32, r zk.Request, out Sink) (zk.Reply, zk.Error) {
	sess := &c.sessions.all[pos]
	t := &c.txn
	c.prepare(t, now, sess.id, sess.ids, r)
	return c.Apply(t, out, true), t.Err
}

// Greeting returns the connect reply for an existing session, or the zero reply if there is no such session.
func (c *Core) Greeting(session int64) wire.ConnectReply {
	pos := c.sessions.find(session)
	if pos == none {
		return wire.ConnectReply{}
	}
	return wire.ConnectReply{Timeout: c.sessions.all[pos].timeout, Session: session, Password: c.password(session)}
}
