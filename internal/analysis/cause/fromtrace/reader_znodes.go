package fromtrace

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/fact"
	"lockstep/trace"
	"lockstep/zk"
)

// This file follows the znodes, and links them to the requests that change them.

// readZnode handles a change on one server. Of several servers, the first to make it counts.
func (r *reader) readZnode(e *trace.Event, c *trace.ZnodeChange) {
	czxid := max(c.Old.Czxid, c.New.Czxid)
	z := latest(r.znodes, func(z *znode) bool { return z.path == c.Key.Path && z.state.Czxid == czxid })
	forgetsTree := e.Kind == trace.Fault && e.Node == c.Key.Server // a crash or restart deletes nothing
	switch {
	case z == nil && c.New.Mode != trace.NoZnode:
		r.create(e, c)
	case z == nil, forgetsTree, z.deleted != never:
	case c.New.Mode == trace.NoZnode:
		z.deleted = e.N
		z.deleter, z.deletion = r.requester(e)
	case c.New.Version > z.state.Version:
		writer, _ := r.requester(e)
		z.writes = append(z.writes, write{e.N, writer})
		z.state = c.New
	}
	if z != nil && c.New.Children > 0 {
		z.isParent = true
	}
}

func (r *reader) create(e *trace.Event, c *trace.ZnodeChange) {
	z := &znode{path: c.Key.Path, state: c.New, created: e.N, deleted: never, deleter: trace.NoNode, isParent: c.New.Children > 0}
	if _, z.request = r.requester(e); z.request != nil {
		z.request.Created = z.path
	}
	r.znodes = append(r.znodes, z)
}

// requester returns the client whose request has caused an event, and that request if a call has sent it.
func (r *reader) requester(e *trace.Event) (trace.Node, *step) {
	n := r.Requester(e)
	if n == trace.NoNode {
		return n, nil
	}
	isReply := e.Kind == trace.Recv && e.Msg.Class == trace.Reply // a real server's effects are known from its reply
	sent := fact.Origin(r.Trace.Cursor(), *e).Cause
	for _, c := range slices.Backward(r.calls) {
		matches := func(s *step) bool { return s.Action == cause.Request && (s.start == sent || isReply && s.end == e.N) }
		if s := latest(c.steps, matches); s != nil && c.client == n {
			return n, s
		}
	}
	return n, nil
}

// describeTarget adds to a request what the run shows about the znode that it names.
func (r *reader) describeTarget(s *step) {
	if s.Action != cause.Request {
		return
	}
	if parent := r.znodeAt(zk.Parent(s.Path+"0"), s.end); parent != nil && parent.deleted <= s.end {
		s.ParentExisted = true
		s.ParentDeleter = r.name(parent.deleter)
	}
	z := r.targetOf(s)
	if z == nil {
		return
	}
	s.Existed = true
	s.IsParent = z.isParent
	s.Creator = r.name(z.creator())
	if s.Op == trace.Set {
		s.Overwrote = r.name(r.overwritten(z, s))
	}
}

// targetOf returns the znode that a request has found or missed, or nil. By the time of the reply, there may be a newer one.
func (r *reader) targetOf(s *step) *znode {
	if z := latest(r.znodes, func(z *znode) bool { return z.deletion == s || z.request == s }); z != nil && z.path == s.Path {
		return z
	}
	if s.Outcome == cause.Missing {
		return latest(r.znodes, func(z *znode) bool { return z.path == s.Path && z.deleted <= s.end })
	}
	return r.znodeAt(s.Path, s.end)
}

// overwritten returns the client that has set a znode between another's last read of it and its set, or [trace.NoNode].
func (r *reader) overwritten(z *znode, set *step) trace.Node {
	read := latest(set.call.steps, func(s *step) bool { return s.start < set.start && s.Path == set.Path && s.Op != trace.Create })
	for _, w := range z.writes {
		switch {
		case read == nil || w.event < read.start:
		case w.client != set.call.client:
			return w.client
		default:
			return trace.NoNode
		}
	}
	return trace.NoNode
}
