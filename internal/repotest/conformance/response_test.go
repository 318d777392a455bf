package conformance

import (
	"bytes"
	"fmt"
	"strings"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A response is a received frame in comparable form: a connect reply, a reply to op, a watch event or undecodable
// bytes.
type response struct {
	kind responseKind
	op   zk.Op
	body []byte // normalized frame body
}

type responseKind uint8

const (
	kindRaw responseKind = iota // undecodable; compared byte for byte
	kindConnectReply
	kindEvent
	kindReply
)

func (resp response) equal(other response) bool {
	return resp.kind == other.kind && bytes.Equal(resp.body, other.body)
}

// decodeReply decodes a reply. Unlike a client, it also decodes any body that follows an error code.
func decodeReply(frame []byte, op zk.Op) (wire.Header, zk.Reply, error) {
	hdr, r, err := wire.DecodeReply(frame, op)
	const headerSize = 16
	if err != nil || hdr.Err == zk.OK || len(frame) == headerSize {
		return hdr, r, err
	}
	ok := wire.AppendReply(nil, wire.Header{Xid: hdr.Xid, Zxid: hdr.Zxid}, nil)
	_, r, err = wire.DecodeReply(append(ok, frame[headerSize:]...), op)
	return hdr, r, err
}

// String returns a short description of the response.
func (resp response) String() string {
	switch resp.kind {
	case kindConnectReply:
		r, _ := wire.DecodeConnectReply(resp.body)
		if r.Session == 0 {
			return "session unknown"
		}
		return fmt.Sprintf("session %d, timeout %d", r.Session, r.Timeout)
	case kindEvent:
		e, _ := wire.DecodeEvent(resp.body)
		if hdr, _ := wire.DecodeHeader(resp.body); hdr.Zxid != -1 {
			return fmt.Sprintf("event %v at %d", e, hdr.Zxid)
		}
		return "event " + e.String()
	case kindReply:
		return resp.replyString()
	}
	return fmt.Sprintf("frame %x", resp.body)
}

func (resp response) replyString() string {
	hdr, r, _ := decodeReply(resp.body, resp.op)
	return strings.TrimSpace(fmt.Sprintf("%d %v %s", hdr.Zxid, hdr.Err, replyText(r)))
}
