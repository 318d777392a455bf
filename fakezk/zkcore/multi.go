package zkcore

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// prepareMulti prepares the operations of a multi under one zxid. Each sees the effects of the earlier ones. If one
// fails, all are rolled back and the rest are not examined.
func (c *Core) prepareMulti(t *Txn, ids []Identity, r *wire.MultiRequest) {
	for _, op := range r.Ops {
		if !allowedInMulti(op) {
			t.fail(zk.ErrMarshalling)
			return
		}
	}
	standalone := !c.pending.enabled
	c.pending.enabled = true
	mark := len(c.pending.log)

	t.Op, t.Subs = zk.OpMulti, make([]Txn, len(r.Ops))
	failed := false
	for i, op := range r.Ops {
		sub := &t.Subs[i]
		*sub = Txn{Zxid: t.Zxid, Time: t.Time, Session: t.Session}
		if failed {
			sub.fail(zk.ErrRuntimeInconsistency)
			continue
		}
		err := c.prepareOne(sub, ids, c.normalizeMultiOp(op))
		if err == zk.ErrMarshalling {
			t.fail(err)
			failed = true
			break
		}
		if err != zk.OK {
			failed = true
			sub.fail(err)
			for j := range t.Subs[:i] {
				t.Subs[j].fail(zk.OK)
			}
		}
	}
	if failed || standalone {
		c.pending.rollback(mark)
	}
	c.pending.enabled = !standalone
}

// allowedInMulti reports whether op may appear in a multi (MultiOperationRecord).
func allowedInMulti(op zk.Request) bool {
	switch op.(type) {
	case *zk.CreateRequest, *zk.DeleteRequest, *zk.SetDataRequest, *zk.CheckRequest:
		return true
	}
	return false
}

// isRead reports whether op may appear in a multiRead.
func isRead(op zk.Request) bool { return op.Op() == zk.OpGetData || op.Op() == zk.OpGetChildren }

// isMalformed reports whether op is an UnknownRequest, which is how the decoder represents an operation with a null in
// a required field. A multi that contains such an operation fails as a whole.
func isMalformed(op zk.Request) bool {
	_, ok := op.(*wire.UnknownRequest)
	return ok
}

// normalizeMultiOp returns op as a real server decodes it inside a multi (org.apache.zookeeper.Op). There, a container
// or TTL mode decides the opcode of a create request. With other modes, ZooKeeper 3.8.0 uses OpCreate. A create request
// with a TTL mode but no TTL becomes an UnknownRequest, which fails when it is prepared.
func (c *Core) normalizeMultiOp(op zk.Request) zk.Request {
	r, ok := op.(*zk.CreateRequest)
	if !ok {
		return op
	}
	code := zk.OpCreate
	switch {
	case r.Mode == zk.Container:
		code = zk.OpCreateContainer
	case r.Mode.IsTTL() && r.Code != zk.OpCreateTTL:
		return &wire.UnknownRequest{Code: r.Code}
	case r.Mode.IsTTL():
		code = zk.OpCreateTTL
	case r.Code != zk.OpCreateTTL && c.options.Version.MultiKeepsCreateOpcode():
		code = r.Code
	}
	if code == r.Code {
		return op
	}
	normalized := *r
	normalized.Code = code
	return &normalized
}

// applyMulti applies the operations of a multi. If the multi failed, nothing changes and the results hold the errors.
func (c *Core) applyMulti(t *Txn, out Sink, wantReply bool) zk.Reply {
	var results []zk.Result
	if wantReply {
		results = make([]zk.Result, len(t.Subs))
	}
	for i := range t.Subs {
		op := &t.Subs[i]
		body := c.apply(t, op, out, wantReply)
		if !wantReply {
			continue
		}
		results[i] = zk.Result{Op: op.Op, Err: op.Err, Reply: body}
		if op.Op == zk.OpCreateContainer || op.Op == zk.OpCreateTTL {
			results[i].Op = zk.OpCreate2 // every create result that includes a Stat is sent with this opcode
		}
	}
	if !wantReply {
		return nil
	}
	return &wire.MultiReply{Results: results}
}

// multiRead answers each read independently. It ignores watch flags.
func (c *Core) multiRead(pos int32, r *wire.MultiReadRequest) (zk.Reply, zk.Error) {
	if c.firstDefect(r.Ops) != noDefect {
		return nil, zk.ErrMarshalling
	}
	results := make([]zk.Result, len(r.Ops))
	for i, op := range r.Ops {
		var body zk.Reply
		var err zk.Error
		kind := zk.OpGetData
		switch op := op.(type) {
		case *wire.GetDataRequest:
			body, err = c.getData(pos, &wire.GetDataRequest{Path: op.Path})
		case *wire.GetChildrenRequest:
			kind = zk.OpGetChildren
			body, err = c.getChildren(pos, &wire.GetChildrenRequest{Path: op.Path})
		default:
			if slices.ContainsFunc(r.Ops, isRead) && !isRead(op) {
				return nil, zk.ErrMarshalling // a mix of reads and writes cannot be decoded
			}
			// For a write or a null path, a real server fails after it has started the reply.
			return &wire.MultiReply{Results: results[:i:i]}, zk.ErrMarshalling
		}
		results[i] = zk.Result{Op: kind, Reply: body}
		if err != zk.OK {
			results[i] = zk.Result{Op: zk.OpError, Err: err}
		}
	}
	return &wire.MultiReply{Results: results}, zk.OK
}
