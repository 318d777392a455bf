package fromtrace

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/zk"
)

// This file links the znodes to the requests that change them.

// link adds to a znode of the index the requests that have created and deleted it.
func (r *reader) link(indexed *traceindex.Znode) *znode {
	z := &znode{Znode: indexed, end: never, deleter: trace.NoNode}
	if _, z.request = r.requester(z.Created); z.request != nil {
		z.request.Created = z.Path
	}
	if z.Deleted != traceindex.Never {
		z.end = z.Deleted
		z.deleter, z.deletion = r.requester(z.Deleted)
	}
	return z
}

// requester returns the client whose request has caused an event, and that request if a call has sent it.
func (r *reader) requester(event int) (trace.Node, *step) {
	e := r.Event(event)
	n := r.Requester(&e)
	s := r.answered[event] // a real server's effects are known from its reply
	if s == nil {
		s = r.sent[fact.Origin(r.cursor, e).Cause]
	}
	if s == nil || s.call.client != n {
		return n, nil
	}
	return n, s
}

// describeTarget adds to a request what the run shows about the znode that it names.
func (r *reader) describeTarget(s *step) {
	if s.Action != cause.Request {
		return
	}
	if parent := r.znodeAt(zk.Parent(s.Path+"0"), s.end); parent != nil && parent.end <= s.end {
		s.ParentExisted = true
		s.ParentDeleter = r.Trace.Name(parent.deleter)
	}
	z := r.targetOf(s)
	if z == nil {
		return
	}
	s.Existed = true
	s.IsParent = z.IsParent
	s.Creator = r.Trace.Name(z.creator())
	if s.Op == trace.Set {
		s.Overwrote = r.Trace.Name(r.overwritten(z, s))
	}
}

// targetOf returns the znode that a request has found or missed, or nil. By the time of the reply, there may be a newer one.
func (r *reader) targetOf(s *step) *znode {
	if z := latest(r.znodes, func(z *znode) bool { return z.deletion == s || z.request == s }); z != nil && z.Path == s.Path {
		return z
	}
	if s.Outcome == cause.Missing {
		return latest(r.znodes, func(z *znode) bool { return z.Path == s.Path && z.end <= s.end })
	}
	return r.znodeAt(s.Path, s.end)
}

// overwritten returns the client that has set a znode between another's last read of it and its set, or [trace.NoNode].
func (r *reader) overwritten(z *znode, set *step) trace.Node {
	read := latest(set.call.steps, func(s *step) bool { return s.start < set.start && s.Path == set.Path && s.Op != trace.Create })
	i := slices.IndexFunc(z.Writes, func(write int) bool { return read != nil && write >= read.start })
	if i < 0 {
		return trace.NoNode
	}
	if writer, _ := r.requester(z.Writes[i]); writer != set.call.client {
		return writer
	}
	return trace.NoNode
}
