package check

import (
	"cmp"
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// A recipe's get, set and delete return None or False for a missing znode, where kazoo raises an exception. A pass
// therefore says nothing about the same code on kazoo if a run gets such a result, so the verdict lists those calls.

// A missingZnodeCall is a call that has found its znode missing in some run.
type missingZnodeCall struct {
	at       trace.SourcePos
	function string // as kazoo names it
}

// missingZnodeCalls is a set in the order of the source.
type missingZnodeCalls []missingZnodeCall

// with returns the set with the given calls added. It does not modify s, which a copy of a result may share.
func (s missingZnodeCalls) with(calls ...missingZnodeCall) missingZnodeCalls {
	for _, call := range calls {
		if i, found := slices.BinarySearchFunc(s, call, missingZnodeCall.compare); !found {
			s = slices.Insert(slices.Clone(s), i, call)
		}
	}
	return s
}

func (c missingZnodeCall) compare(other missingZnodeCall) int {
	return cmp.Or(cmp.Compare(c.at.File, other.at.File), cmp.Compare(c.at.Line, other.at.Line), cmp.Compare(c.function, other.function))
}

// noteMissingZnode records a call if its reply, which may be nil, would be an exception in kazoo but is none in a recipe.
func (m *model) noteMissingZnode(call client.Call, reply *store.Message) {
	if reply == nil || reply.Err != zk.ErrNoNode {
		return
	}
	var function string
	switch call.ZK.(type) {
	case *wire.GetDataRequest:
		function = "get"
	case *zk.SetDataRequest:
		function = "set"
	case *zk.DeleteRequest:
		function = "delete"
	default:
		return
	}
	m.observed.missingZnodes = m.observed.missingZnodes.with(missingZnodeCall{call.At, function})
}

// assumption describes the calls, which are in recipe r.
func (s missingZnodeCalls) assumption(r *recipe.Recipe) string {
	var calls []string
	for _, call := range s {
		calls = append(calls, envMsg.T("call", "function", call.function, "at", position(r, call.at)))
	}
	return envMsg.T("assume.missing-znode", "calls", i18n.List(calls))
}
