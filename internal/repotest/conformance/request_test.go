package conformance

import (
	"fmt"
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A request is a ZooKeeper request with an optional corruption of its encoding.
type request struct {
	xid        int32
	req        zk.Request // in a setWatches, the zxid is relative to the server's last zxid
	corruption corruption
}

func (r request) isPing() bool { return r.req.Op() == zk.OpPing }

func (r request) String() string {
	return requestText(r.req) + r.corruption.String()
}

// A corruption alters the body of an encoded request.
type corruption struct {
	kind   corruptionKind
	offset int // offset in the body, modulo the available length
	value  int32
}

type corruptionKind uint8

const (
	corruptNone      corruptionKind = iota
	corruptTruncate                 // truncate at offset
	corruptOverwrite                // overwrite four bytes at offset with value, unless they contain text
	corruptAppend                   // append value
)

func (c corruption) String() string {
	switch c.kind {
	case corruptTruncate:
		return fmt.Sprintf(" cut at %d", c.offset)
	case corruptOverwrite:
		return fmt.Sprintf(" with %d at %d", c.value, c.offset)
	case corruptAppend:
		return fmt.Sprintf(" and then %d", c.value)
	}
	return ""
}

const requestHeaderSize = 8

// encode encodes the request for a server whose latest zxid is lastZxid. A zxid in the request is clamped to just
// before rootZxid, because the servers share no earlier history.
func (r request) encode(lastZxid, rootZxid int64) []byte {
	req := r.req
	from := requestHeaderSize // first byte that may be corrupted
	if w, ok := req.(*wire.SetWatchesRequest); ok {
		absolute := *w
		absolute.RelativeZxid = max(absolute.RelativeZxid+lastZxid, rootZxid-1)
		req = &absolute
		from += 8 // skip the zxid, which differs between the servers
	}
	body := wire.AppendRequest(nil, r.xid, req)
	space := len(body) - from
	switch r.corruption.kind {
	case corruptTruncate:
		if space > 0 {
			body = body[:from+r.corruption.offset%space]
		}
	case corruptOverwrite:
		if space >= 4 {
			at := from + r.corruption.offset%(space-3)
			if !slices.ContainsFunc(body[at:at+4], isText) {
				copy(body[at:], bigEndian(r.corruption.value))
			}
		}
	case corruptAppend:
		body = append(body, bigEndian(r.corruption.value)...)
	}
	return body
}

// isText reports whether b looks like text instead of part of a small positive or negative integer.
func isText(b byte) bool { return b >= ' ' && b < 0xf0 }

func bigEndian(v int32) []byte { return []byte{byte(v >> 24), byte(v >> 16), byte(v >> 8), byte(v)} }

// asDecoded returns the request as a server decodes it after corruption, or unchanged if it cannot be decoded.
func (r request) asDecoded() request {
	if r.corruption.kind != corruptNone {
		if _, req, err := wire.DecodeRequest(r.encode(0, 0)); err == nil {
			r.req = req
		}
	}
	return r
}
