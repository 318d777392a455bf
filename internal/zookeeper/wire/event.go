package wire

import (
	"cmp"

	"lockstep/zk"
)

// AppendEvent appends a watch event, whose header has xid -1. If e has no zxid, the header's is -1, as before 3.9.
func AppendEvent(dst []byte, e zk.Event) []byte {
	dst = AppendReply(dst, Header{Xid: XidEvent, Zxid: cmp.Or(e.Zxid, -1)}, nil)
	dst = appendInt32(dst, int32(e.Type))
	dst = appendInt32(dst, int32(e.State))
	return appendString(dst, e.Path)
}

// DecodeEvent decodes a watch event, which is a frame with xid -1. Since 3.9, the header's zxid identifies the
// transaction that fired the watch; use [DecodeHeader] to read it.
func DecodeEvent(body []byte) (zk.Event, error) {
	d := decoder{record: "watch event", body: body}
	if hdr := d.header(); d.err == nil && hdr.Xid != XidEvent {
		d.fail("xid", 0, "%d, expected %d", hdr.Xid, XidEvent)
	}
	e := zk.Event{
		Type:  zk.EventType(d.int32("type")),
		State: zk.State(d.int32("state")),
		Path:  d.string("path"),
	}
	return finish(&d, e)
}
