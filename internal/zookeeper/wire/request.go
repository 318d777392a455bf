package wire

import (
	"fmt"

	"lockstep/zk"
)

// AppendRequest appends a request: its header and its record. The opcode is req.Op().
func AppendRequest(dst []byte, xid int32, req zk.Request) []byte {
	dst = appendInt32(dst, xid)
	dst = appendInt32(dst, int32(req.Op()))
	return appendRecord(dst, req)
}

// DecodeRequest decodes a request. An unsupported opcode yields a *[UnknownRequest]. So does input that a server can
// read but package zk cannot represent: a null path in a sync or in an operation of a multi.
//
// If the header is valid but the record is malformed, DecodeRequest returns the xid and a *[RequestError]. If the
// header is truncated, no reply is possible, and the error is an *[Error].
//
// A server's reply can depend on how far it gets in a malformed record, so two kinds are returned with the error. A
// record whose only defect is a null in a required field yields a *[UnknownRequest] with its bytes. A multi yields
// the operations that a server reads before it fails, followed by an UnknownRequest with the code [zk.OpError].
func DecodeRequest(body []byte) (xid int32, req zk.Request, err error) {
	d := decoder{record: "request", body: body}
	xid, op := d.int32("xid"), zk.Op(d.int32("opcode"))
	if d.err != nil {
		return 0, nil, d.err
	}
	d.record = op.String() + " request"
	record := body[d.off:]
	req = d.request(op)
	if d.err == nil {
		return xid, req, nil
	}
	if multi, ok := req.(*MultiRequest); ok {
		multi.Ops = append(multi.Ops, &UnknownRequest{Code: zk.OpError})
	} else {
		req = readableRecord(op, record)
	}
	return xid, req, &RequestError{xid, op, d.err}
}

// readableRecord returns a request record as an UnknownRequest, or nil if it cannot be decoded even with nulls allowed.
func readableRecord(op zk.Op, record []byte) zk.Request {
	d := decoder{body: record, allowNull: true}
	r := d.unknown(op, func() { d.request(op) })
	if d.err != nil {
		return nil
	}
	return r
}

func appendRecord(dst []byte, req zk.Request) []byte {
	switch r := req.(type) {
	case *zk.CreateRequest:
		dst = appendString(dst, r.Path)
		dst = appendBuffer(dst, r.Data)
		dst = appendACL(dst, r.ACL)
		dst = appendInt32(dst, int32(r.Mode))
		if r.Code == zk.OpCreateTTL {
			dst = appendInt64(dst, r.TTL)
		}
		return dst
	case *zk.DeleteRequest:
		return appendInt32(appendString(dst, r.Path), r.Version)
	case *ExistsRequest:
		return appendBool(appendString(dst, r.Path), r.Watch)
	case *GetDataRequest:
		return appendBool(appendString(dst, r.Path), r.Watch)
	case *zk.SetDataRequest:
		dst = appendString(dst, r.Path)
		dst = appendBuffer(dst, r.Data)
		return appendInt32(dst, r.Version)
	case *GetACLRequest:
		return appendString(dst, r.Path)
	case *SetACLRequest:
		dst = appendString(dst, r.Path)
		dst = appendACL(dst, r.ACL)
		return appendInt32(dst, r.Version)
	case *GetChildrenRequest:
		return appendBool(appendString(dst, r.Path), r.Watch)
	case *SyncRequest:
		return appendString(dst, r.Path)
	case *zk.CheckRequest:
		return appendInt32(appendString(dst, r.Path), r.Version)
	case *MultiRequest:
		return appendOps(dst, r.Ops)
	case *MultiReadRequest:
		return appendOps(dst, r.Ops)
	case *CheckWatchesRequest:
		return appendInt32(appendString(dst, r.Path), int32(r.Type))
	case *RemoveWatchesRequest:
		return appendInt32(appendString(dst, r.Path), int32(r.Type))
	case *AddWatchRequest:
		return appendInt32(appendString(dst, r.Path), int32(r.Mode))
	case *AuthRequest:
		dst = appendInt32(dst, r.Type)
		dst = appendString(dst, r.Scheme)
		return appendBuffer(dst, r.Auth)
	case *SetWatchesRequest:
		dst = appendInt64(dst, r.RelativeZxid)
		dst = appendStrings(dst, r.Data)
		dst = appendStrings(dst, r.Exist)
		dst = appendStrings(dst, r.Child)
		if r.Code == zk.OpSetWatches2 {
			dst = appendStrings(dst, r.Persistent)
			dst = appendStrings(dst, r.Recursed)
		}
		return dst
	case *GetEphemeralsRequest:
		return appendString(dst, r.Prefix)
	case *ChildrenNumberRequest:
		return appendString(dst, r.Path)
	case *PingRequest, *CloseRequest, *WhoAmIRequest:
		return dst
	case *UnknownRequest:
		return append(dst, r.Body...)
	default:
		panic(fmt.Sprintf("wire: %T is not a request of package zk", req))
	}
}

// request reads the request record for op. The result is meaningless if d.err is set. A null path is an error for the
// operations that servers answer with MarshallingError. It yields an UnknownRequest for a sync request, and decodes as
// "" for the rest.
func (d *decoder) request(op zk.Op) zk.Request {
	switch op {
	case zk.OpCreate, zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL:
		r := &zk.CreateRequest{
			Code: op,
			Path: d.nonNullString("path"),
			Data: d.bytes("data"),
			ACL:  d.acl("ACL"),
			Mode: zk.Mode(d.int32("flags")),
		}
		if op == zk.OpCreateTTL {
			r.TTL = d.int64("TTL")
		}
		return r
	case zk.OpDelete:
		return &zk.DeleteRequest{Path: d.nonNullString("path"), Version: d.int32("version")}
	case zk.OpExists:
		return &ExistsRequest{Path: d.nonNullString("path"), Watch: d.bool("watch")}
	case zk.OpGetData:
		return &GetDataRequest{Path: d.nonNullString("path"), Watch: d.bool("watch")}
	case zk.OpSetData:
		return &zk.SetDataRequest{Path: d.string("path"), Data: d.bytes("data"), Version: d.int32("version")}
	case zk.OpGetACL:
		return &GetACLRequest{Path: d.nonNullString("path")}
	case zk.OpSetACL:
		return &SetACLRequest{Path: d.string("path"), ACL: d.acl("ACL"), Version: d.int32("version")}
	case zk.OpGetChildren, zk.OpGetChildren2:
		return &GetChildrenRequest{Path: d.nonNullString("path"), Watch: d.bool("watch"), WantStat: op == zk.OpGetChildren2}
	case zk.OpSync:
		if d.nullAhead() {
			return d.unknown(op, func() { d.string("path") })
		}
		return &SyncRequest{Path: d.string("path")}
	case zk.OpPing:
		return &PingRequest{}
	case zk.OpCheck:
		return &zk.CheckRequest{Path: d.string("path"), Version: d.int32("version")}
	case zk.OpMulti:
		return &MultiRequest{Ops: d.ops()}
	case zk.OpMultiRead:
		return &MultiReadRequest{Ops: d.ops()}
	case zk.OpCheckWatches:
		return &CheckWatchesRequest{Path: d.nonNullString("path"), Type: zk.WatcherType(d.int32("type"))}
	case zk.OpRemoveWatches:
		return &RemoveWatchesRequest{Path: d.string("path"), Type: zk.WatcherType(d.int32("type"))}
	case zk.OpAddWatch:
		return &AddWatchRequest{Path: d.string("path"), Mode: zk.AddWatchMode(d.int32("mode"))}
	case zk.OpAuth:
		return &AuthRequest{Type: d.int32("type"), Scheme: d.string("scheme"), Auth: d.bytes("auth")}
	case zk.OpSetWatches, zk.OpSetWatches2:
		r := &SetWatchesRequest{
			Code:         op,
			RelativeZxid: d.int64("relative zxid"),
			Data:         d.strings("data watches"),
			Exist:        d.strings("exist watches"),
			Child:        d.strings("child watches"),
		}
		if op == zk.OpSetWatches2 {
			r.Persistent = d.strings("persistent watches")
			r.Recursed = d.strings("persistent recursive watches")
		}
		return r
	case zk.OpGetEphemerals:
		return &GetEphemeralsRequest{Prefix: d.string("prefix")}
	case zk.OpChildrenNumber:
		return &ChildrenNumberRequest{Path: d.nonNullString("path")}
	case zk.OpWhoAmI:
		return &WhoAmIRequest{}
	case zk.OpCloseSession:
		return &CloseRequest{}
	case zk.OpReconfig:
		return d.unknown(op, func() {
			d.string("joining servers")
			d.string("leaving servers")
			d.string("new members")
			d.int64("configuration id")
		})
	case zk.OpSASL:
		return d.unknown(op, func() { d.nonNullString("token") })
	default:
		return d.unknown(op, func() { d.take("body", d.remaining()) })
	}
}

// unknown calls the function read to consume a record, and returns the record's raw bytes as an UnknownRequest.
func (d *decoder) unknown(op zk.Op, read func()) zk.Request {
	offset := d.off
	read()
	return &UnknownRequest{Code: op, Body: append([]byte(nil), d.body[offset:d.off]...)}
}
