package wire

import "lockstep/zk"

// AppendReply appends a reply header and, unless reply is nil, the record. Servers normally send no record with an
// error. The exception is a multi or multiRead that they cannot process, which gets ErrMarshalling and a
// [MultiReply].
func AppendReply(dst []byte, hdr Header, reply zk.Reply) []byte {
	dst = appendInt32(dst, hdr.Xid)
	dst = appendInt64(dst, hdr.Zxid)
	dst = appendInt32(dst, int32(hdr.Err))
	return appendReplyRecord(dst, reply)
}

// DecodeHeader decodes the header of a reply or an event, so that the caller can find the request by its xid.
func DecodeHeader(body []byte) (Header, error) {
	d := decoder{record: "reply", body: body}
	hdr := d.header()
	return finish(&d, hdr)
}

// DecodeReply decodes the reply to a request with opcode op. The reply is nil if the operation has no reply record, or
// if the header has an error, since clients then ignore the rest. An unsupported opcode, or a sync of a null path,
// yields a *[UnknownReply]. If the record is malformed, the header is returned with the error.
func DecodeReply(body []byte, op zk.Op) (Header, zk.Reply, error) {
	d := decoder{record: op.String() + " reply", body: body}
	hdr := d.header()
	if d.err != nil {
		return Header{}, nil, d.err
	}
	if hdr.Xid == XidEvent {
		d.fail("xid", 0, "%d, a watch event, expected a reply", hdr.Xid)
		return hdr, nil, d.err
	}
	if hdr.Err != zk.OK {
		return hdr, nil, nil
	}
	reply := d.reply(op)
	if d.err != nil {
		return hdr, nil, d.err
	}
	return hdr, reply, nil
}

func (d *decoder) header() Header {
	return Header{Xid: d.int32("xid"), Zxid: d.int64("zxid"), Err: zk.Error(d.int32("error"))}
}

func appendReplyRecord(dst []byte, reply zk.Reply) []byte {
	switch r := reply.(type) {
	case *zk.CreateReply:
		dst = appendString(dst, r.Path)
		if r.HasStat {
			dst = appendStat(dst, &r.Stat)
		}
	case *zk.StatReply:
		dst = appendStat(dst, &r.Stat)
	case *DataReply:
		dst = appendStat(appendBuffer(dst, r.Data), &r.Stat)
	case *ChildrenReply:
		dst = appendStrings(dst, r.Children)
		if r.HasStat {
			dst = appendStat(dst, &r.Stat)
		}
	case *ACLReply:
		dst = appendStat(appendACL(dst, r.ACL), &r.Stat)
	case *SyncReply:
		dst = appendString(dst, r.Path)
	case *MultiReply:
		for i := range r.Results {
			dst = appendResult(dst, &r.Results[i])
		}
		dst = appendMultiEnd(dst)
	case *EphemeralsReply:
		dst = appendStrings(dst, r.Paths)
	case *ChildrenNumberReply:
		dst = appendInt32(dst, r.Number)
	case *WhoAmIReply:
		dst = appendIdentities(dst, r.IDs)
	case *AddWatchReply:
		dst = appendInt32(dst, int32(r.Err))
	case *UnknownReply:
		dst = append(dst, r.Body...)
	}
	return dst
}

// reply reads the reply record for op. The result is meaningless if d.err is set.
func (d *decoder) reply(op zk.Op) zk.Reply {
	switch op {
	case zk.OpCreate:
		return &zk.CreateReply{Path: d.nonNullString("path")}
	case zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL:
		return &zk.CreateReply{Path: d.nonNullString("path"), Stat: d.stat(), HasStat: true}
	case zk.OpExists, zk.OpSetData, zk.OpSetACL:
		return &zk.StatReply{Stat: d.stat()}
	case zk.OpGetData:
		return &DataReply{Data: d.bytes("data"), Stat: d.stat()}
	case zk.OpGetChildren:
		return &ChildrenReply{Children: d.strings("children")}
	case zk.OpGetChildren2:
		return &ChildrenReply{Children: d.strings("children"), Stat: d.stat(), HasStat: true}
	case zk.OpGetACL:
		return &ACLReply{ACL: d.acl("ACL"), Stat: d.stat()}
	case zk.OpSync:
		if d.nullAhead() {
			return &UnknownReply{Body: append([]byte(nil), d.take("path", 4)...)}
		}
		return &SyncReply{Path: d.string("path")}
	case zk.OpMulti, zk.OpMultiRead:
		return &MultiReply{Results: d.results()}
	case zk.OpGetEphemerals:
		return &EphemeralsReply{Paths: d.strings("ephemerals")}
	case zk.OpChildrenNumber:
		return &ChildrenNumberReply{Number: d.int32("number")}
	case zk.OpWhoAmI:
		return &WhoAmIReply{IDs: d.identities("identities")}
	case zk.OpAddWatch:
		return &AddWatchReply{Err: zk.Error(d.int32("error"))}
	case zk.OpDelete, zk.OpCheck, zk.OpPing, zk.OpCheckWatches, zk.OpRemoveWatches,
		zk.OpAuth, zk.OpSetWatches, zk.OpSetWatches2, zk.OpCloseSession:
		return nil
	default:
		rest := d.take("body", d.remaining())
		return &UnknownReply{Body: append([]byte(nil), rest...)}
	}
}
