package zkcore

import (
	"bytes"
	"encoding/binary"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// handleUnknown processes an UnknownRequest, which usually stands for a request that could not be decoded. If the
// opcode is known, the request generally fails with ErrMarshalling, and may consume a zxid if it is a write. If the
// opcode is unknown, the connection is closed.
func (c *Core) handleUnknown(now int64, pos int32, xid int32, r *wire.UnknownRequest, out Sink) (wire.Header, zk.Reply, Next) {
	switch r.Code {
	case zk.OpCheck:
		if c.options.Version.ForbidsStandaloneCheck() {
			return rejectOpcode(xid)
		}
		fallthrough
	case zk.OpCreate, zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL, zk.OpDelete, zk.OpDeleteContainer,
		zk.OpSetData, zk.OpSetACL, zk.OpMulti, zk.OpCreateSession, zk.OpReconfig:
		if !c.getsZxid(r) {
			break
		}
		_, err := c.write(now, pos, r, out)
		if err == zk.OK && r.Code == zk.OpCreateSession {
			return wire.Header{Xid: xid, Zxid: c.lastApplied}, nil, Greet
		}
		return wire.Header{Xid: xid, Zxid: c.lastApplied, Err: err}, nil, Keep
	case zk.OpSASL:
		if r.Body == nil || bytes.HasPrefix(r.Body, nullString) {
			return wire.Header{Xid: xid}, nil, Drop
		}
		if c.options.Refuse {
			return wire.Header{Xid: xid, Err: zk.ErrAuthFailed}, nil, Close
		}
		return wire.Header{Xid: xid}, &wire.UnknownReply{Body: nullString}, Keep
	case zk.OpAuth:
		return wire.Header{Xid: xid}, nil, Drop
	case zk.OpSync:
		if r.Body == nil {
			break
		}
		return wire.Header{Xid: xid, Zxid: c.lastApplied}, &wire.UnknownReply{Body: nullString}, Keep // echo the null path
	case zk.OpCheckWatches:
		return wire.Header{Xid: xid, Zxid: c.lastApplied, Err: c.checkNullPath(r.Body)}, nil, Keep
	case zk.OpSetWatches, zk.OpSetWatches2:
		c.setWatches(pos, watchesBeforeNull(r), out) // a real server fails only when it reaches the null
	case zk.OpExists, zk.OpGetData, zk.OpGetACL, zk.OpGetChildren, zk.OpGetChildren2, zk.OpRemoveWatches,
		zk.OpMultiRead, zk.OpGetEphemerals, zk.OpChildrenNumber, zk.OpAddWatch:
		// A malformed read or watch request fails below without consuming a zxid.
	default:
		return rejectOpcode(xid)
	}
	return wire.Header{Xid: xid, Zxid: c.lastApplied, Err: zk.ErrMarshalling}, nil, Keep
}

// rejectOpcode answers a request whose opcode the server does not accept.
func rejectOpcode(xid int32) (wire.Header, zk.Reply, Next) {
	return wire.Header{Xid: xid, Zxid: -1, Err: zk.ErrUnimplemented}, nil, Close
}

// getsZxid reports whether a real server allocates a zxid for the write r. It does not if decoding comes first and
// fails.
func (c *Core) getsZxid(r *wire.UnknownRequest) bool {
	switch r.Code {
	case zk.OpMulti, zk.OpCreateSession:
		return true
	case zk.OpReconfig:
		return r.Body != nil
	case zk.OpDeleteContainer:
		_, _, decodable := cutString(r.Body)
		return decodable || !c.options.Version.DecodesBeforeZxid()
	}
	return r.Body != nil || !c.options.Version.DecodesBeforeZxid()
}

// watchesBeforeNull decodes a setWatches record up to its first null list or path. Without a body, it has no watches.
func watchesBeforeNull(r *wire.UnknownRequest) *wire.SetWatchesRequest {
	watches := &wire.SetWatchesRequest{Code: r.Code}
	if len(r.Body) < 8 {
		return watches
	}
	watches.RelativeZxid = int64(binary.BigEndian.Uint64(r.Body))
	rest := r.Body[8:]
	for _, list := range []*[]string{&watches.Data, &watches.Exist, &watches.Child, &watches.Persistent, &watches.Recursed} {
		if len(rest) < 4 || bytes.HasPrefix(rest, nullString) {
			return watches
		}
		count := int32(binary.BigEndian.Uint32(rest))
		rest = rest[4:]
		for range count {
			path, after, ok := cutString(rest)
			if !ok {
				return watches
			}
			*list = append(*list, path)
			rest = after
		}
	}
	return watches
}

// cutString decodes the string at the start of data. It reports false if the string is null or truncated.
func cutString(data []byte) (s string, rest []byte, ok bool) {
	if len(data) < 4 {
		return "", nil, false
	}
	size, rest := binary.BigEndian.Uint32(data), data[4:]
	if size > uint32(len(rest)) {
		return "", nil, false
	}
	return string(rest[:size]), rest[size:], true
}

// nullString is the wire encoding of a null string: a length of -1.
var nullString = []byte{0xff, 0xff, 0xff, 0xff}
