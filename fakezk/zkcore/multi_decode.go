package zkcore

import (
	"slices"

	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// A listDefect is the reason why a real server cannot decode a list of operations (MultiOperationRecord.deserialize).
type listDefect uint8

const (
	noDefect      listDefect = iota
	invalidRecord            // an IOException, which a multi turns into an error transaction
	nullACL                  // a NullPointerException, which ends the request before it has a zxid
)

// firstDefect returns the defect at which a real server stops decoding ops.
func (c *Core) firstDefect(ops []zk.Request) listDefect {
	for _, op := range ops {
		if defect := c.defectOf(op); defect != noDefect {
			return defect
		}
	}
	return noDefect
}

func (c *Core) defectOf(op zk.Request) listDefect {
	if r, ok := op.(*wire.UnknownRequest); ok && r.Code == zk.OpError {
		return invalidRecord // the decoder's mark for the point at which it failed
	}
	r, ok := op.(*zk.CreateRequest)
	if !ok || r.Code == zk.OpCreateTTL {
		return noDefect
	}
	version := c.options.Version
	switch {
	case !r.Mode.Valid() && version.MultiValidatesCreateMode():
		return invalidRecord
	case r.ACL == nil && version.MultiRequiresACL():
		return nullACL
	case r.Mode.IsTTL() && version.MultiValidatesCreateMode():
		return invalidRecord
	}
	return noDefect
}

// multi processes a multi request of the session at position pos.
func (c *Core) multi(now int64, pos int32, r *wire.MultiRequest, out Sink) (zk.Reply, zk.Error) {
	switch c.firstDefect(r.Ops) {
	case invalidRecord:
		return c.write(now, pos, &wire.UnknownRequest{Code: zk.OpMulti}, out)
	case nullACL:
		return nil, zk.ErrMarshalling
	}
	if slices.ContainsFunc(r.Ops, isMalformed) && !c.options.Version.FailedMultiIsTransaction() {
		// The server allocates a zxid, and then fails before it builds the transaction.
		c.lastPrepared++
		return &wire.MultiReply{}, zk.ErrMarshalling
	}
	return c.write(now, pos, r, out)
}
