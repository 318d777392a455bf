package wire

import (
	"fmt"

	"lockstep/zk"
)

// A multi is a list of records, each preceded by a multi header (type, done, error). A header with done set ends the
// list.

func appendMultiHeader(dst []byte, op zk.Op, done bool, err zk.Error) []byte {
	dst = appendInt32(dst, int32(op))
	dst = appendBool(dst, done)
	return appendInt32(dst, int32(err))
}

func appendMultiEnd(dst []byte) []byte { return appendMultiHeader(dst, -1, true, -1) }

// multiHeader reads the header that precedes each record of a multi. The done result is true at the end of the list or
// after a decoding error. The header's error code is discarded, because requests do not use it and replies repeat it in
// the record.
func (d *decoder) multiHeader() (op zk.Op, done bool) {
	op = zk.Op(d.int32("multi header type"))
	done = d.bool("multi header done")
	d.int32("multi header error")
	return op, done || d.err != nil
}

func appendOps(dst []byte, ops []zk.Request) []byte {
	for _, op := range ops {
		dst = appendMultiHeader(dst, op.Op(), false, -1)
		dst = appendRecord(dst, op)
	}
	return appendMultiEnd(dst)
}

// isWrite reports whether op is a write that may appear in an operation list. A list must hold only writes or only
// reads, but need not match the request's opcode: a server accepts reads in a multi, or writes in a multiRead, and
// fails only when it executes them.

func isWrite(op zk.Op) bool {
	switch op {
	case zk.OpCreate, zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL,
		zk.OpDelete, zk.OpSetData, zk.OpCheck:
		return true
	}
	return false
}

func isRead(op zk.Op) bool { return op == zk.OpGetData || op == zk.OpGetChildren }

// ops reads an operation list. If decoding fails, it returns the operations that were read completely.
func (d *decoder) ops() []zk.Request {
	ops := []zk.Request{}
	var writes bool // whether the first operation is a write
	for {
		offset := d.off
		op, done := d.multiHeader()
		if done {
			return ops
		}
		if len(ops) == 0 {
			writes = isWrite(op)
		}
		known := isWrite(op) || isRead(op)
		if known { // a server reads the record before it checks that the kinds agree
			if r := d.operation(op); d.err == nil {
				ops = append(ops, r)
			}
		}
		if !known || isWrite(op) != writes {
			d.fail("operation", offset, "%v is not allowed in a multi request", op)
			return ops
		}
	}
}

// operation reads one record of an operation list. Unlike in a standalone request, a null string is not a decoding
// error, because the server reads the whole list before it examines the strings. Such a record is returned as an
// UnknownRequest.
func (d *decoder) operation(op zk.Op) zk.Request {
	offset := d.off
	d.allowNull, d.sawNull = true, d.nullAhead() // the path is the first field
	r := d.request(op)
	d.allowNull = false
	if d.sawNull && d.err == nil {
		return &UnknownRequest{Code: op, Body: append([]byte(nil), d.body[offset:d.off]...)}
	}
	return r
}

// appendResult encodes a result as servers do. A failed operation has the type OpError. A create result has the type
// OpCreate2 if it carries a Stat, and OpCreate otherwise. Inside a multi, servers include a Stat only for container and
// TTL znodes, even if the request was a create2.
func appendResult(dst []byte, r *zk.Result) []byte {
	if r.Op == zk.OpError || r.Err != zk.OK {
		dst = appendMultiHeader(dst, zk.OpError, false, r.Err)
		return appendInt32(dst, int32(r.Err))
	}
	op := r.Op
	if create, ok := r.Reply.(*zk.CreateReply); ok {
		op = zk.OpCreate
		if create.HasStat {
			op = zk.OpCreate2
		}
	}
	dst = appendMultiHeader(dst, op, false, zk.OK)
	return appendReplyRecord(dst, r.Reply)
}

// results reads the outcome of a multi or a multiRead.
func (d *decoder) results() []zk.Result {
	results := []zk.Result{}
	for {
		offset := d.off
		op, done := d.multiHeader()
		if done {
			return results
		}
		r := zk.Result{Op: op}
		switch op {
		case zk.OpError:
			r.Err = zk.Error(d.int32("error"))
		case zk.OpCreate, zk.OpCreate2, zk.OpDelete, zk.OpSetData, zk.OpCheck, zk.OpGetChildren, zk.OpGetData:
			r.Reply = d.reply(op)
		default:
			d.fail("result", offset, "%v is not a valid multi result", op)
		}
		results = append(results, r)
	}
}

// GoString formats the request in Go syntax. It includes the operations instead of their addresses, so that equal
// requests format alike.
func (r *MultiRequest) GoString() string {
	var ops []byte
	for _, op := range r.Ops {
		ops = fmt.Appendf(ops, "%#v,", op)
	}
	return fmt.Sprintf("&wire.MultiRequest{Ops:[]zk.Request{%s}}", ops)
}

// GoString formats the reply in Go syntax. It includes the results instead of their addresses, so that equal replies
// format alike.
func (r *MultiReply) GoString() string {
	var results []byte
	for _, result := range r.Results {
		results = fmt.Appendf(results, "{Op:%d, Err:%d, Reply:%#v},", result.Op, result.Err, result.Reply)
	}
	return fmt.Sprintf("&wire.MultiReply{Results:[]zk.Result{%s}}", results)
}

// MultiOutcome returns a multi's results and, if it failed, the error of the operation responsible.
func MultiOutcome(r *MultiReply) ([]zk.Result, error) {
	for _, result := range r.Results {
		if result.Err != zk.OK && result.Err != zk.ErrRuntimeInconsistency {
			return r.Results, result.Err
		}
	}
	return r.Results, nil
}
