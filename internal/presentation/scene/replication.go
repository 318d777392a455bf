package scene

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/zk"
)

// A replication follows one znode across the servers of an ensemble, in a run that is about their copies of it.
type replication struct {
	path    string
	hasData bool        // the run is about the znode's data, not about its existence
	writes  []*proposal // the proposals to set the znode, in order
}

// A proposal is a write on its way through the ensemble. Events are given by their numbers.
type proposal struct {
	zxid     int64
	leader   trace.Node
	sent     int
	acked    map[trace.Node]int // when each follower sends its acknowledgement
	counted  []int              // when acknowledgements reach the leader
	obsolete int                // when a later leader takes over, or maxIndexedEvents
}

// followCopies sets x.replication, if the run has an ensemble. It follows the same znode as earlier, which may be nil.
func (x *runIndex) followCopies(earlier *runIndex) {
	servers := view.ServersAt(x.trace.Cursor()).Nodes
	if x.hasKeys || len(servers) < 2 {
		return
	}
	var path string
	if earlier != nil && earlier.replication != nil {
		path = earlier.replication.path
	} else {
		path = x.findReplicated(servers)
	}
	if path != "" {
		x.replication = x.follow(path)
	}
}

// findReplicated returns the path of the znode whose copies a run is about, or "". That is the first znode that
//
//   - has data from the start or is set by a client, if no client requests a lock, or
//   - is outdated on a server that a client asks for it, because a link to a newer copy is partitioned or delayed.
//
// Followers on a healthy network lag for a moment after every write, which would only distract from a lock.
func (x *runIndex) findReplicated(servers []trace.Node) string {
	if !x.hasLock && len(x.values.paths) > 0 {
		return x.values.paths[0]
	}
	c := x.trace.Cursor()
	if view.ServersAt(c).Inferred() {
		return "" // the trace does not show a real server's lag
	}
	for e, ok := c.Next(); ok && e.N < maxIndexedEvents; e, ok = c.Next() {
		for _, path := range requestedZnodes(c.State(), e) {
			if isOutdated(c.State(), e.Node, path, servers) {
				return path
			}
		}
	}
	return ""
}

// requestedZnodes returns the path that a server reads in e. If e is a request to sync, which precedes a read that may never
// be sent, it returns the paths of the znodes that the client has created on that server.
func requestedZnodes(state *trace.State, e *trace.Event) (paths []string) {
	isRead := e.Msg.Op == trace.Get || e.Msg.Op == trace.Exists
	switch {
	case e.Kind == trace.Send && e.Msg.Class == trace.Reply && isRead:
		return []string{e.Msg.Path}
	case e.Kind == trace.Recv && e.Msg.Class == trace.Request && e.Msg.Op == trace.Sync:
		for at, z := range state.Znodes {
			if at.Server == e.Node && z.Creator == e.Peer {
				paths = append(paths, at.Path)
			}
		}
		slices.Sort(paths)
	}
	return paths
}

// setsZnode reports whether a message between servers results from a request to set the znode that it names.
func setsZnode(c *trace.Cursor, e *trace.Event) bool {
	request := fact.Origin(c, *e).Msg
	return request.Class == trace.Request && request.Op == trace.Set && request.Path == e.Msg.Path
}

// isOutdated reports whether a faulty link has kept a server's copy of a znode out of date.
func isOutdated(state *trace.State, server trace.Node, path string, servers []trace.Node) bool {
	copyOn := func(n trace.Node, path string) trace.Znode {
		return state.Znodes[trace.ZnodeKey{Server: n, Path: path}]
	}
	// A creation or deletion is recorded in the parent.
	lastChange := func(n trace.Node) int64 { return max(copyOn(n, path).Mzxid, copyOn(n, zk.Parent(path)).Pzxid) }
	return slices.ContainsFunc(servers, func(other trace.Node) bool {
		differs := copyOn(other, path).Mzxid != copyOn(server, path).Mzxid
		return hasFaultyLink(state, server, other) && differs && lastChange(other) > lastChange(server)
	})
}

func hasFaultyLink(state *trace.State, a, b trace.Node) bool {
	link := state.Links[trace.NewLinkKey(a, b)]
	return link.Partitioned || link.Delay > 0
}

// follow collects the progress of each write to the znode at path.
func (x *runIndex) follow(path string) *replication {
	r := &replication{path: path, hasData: x.values.has(path)}
	c := x.trace.Cursor()
	for e, ok := c.Next(); ok && e.N < maxIndexedEvents; e, ok = c.Next() {
		if e.Msg.Class == trace.Peer {
			r.notePeerMessage(c, e)
		}
	}
	return r
}

func (r *replication) notePeerMessage(c *trace.Cursor, e *trace.Event) {
	p, isSend := r.proposal(e.Msg.Zxid), e.Kind == trace.Send
	switch op := e.Msg.Op; {
	case op == trace.NewLeader && e.Msg.Zxid>>32 > r.lastEpoch():
		for _, earlier := range r.writes {
			earlier.obsolete = min(earlier.obsolete, e.N)
		}
	case op == trace.Propose && isSend && p == nil && e.Msg.Path == r.path && setsZnode(c, e):
		r.writes = append(r.writes, &proposal{zxid: e.Msg.Zxid, leader: e.Node, sent: e.N, acked: map[trace.Node]int{}, obsolete: maxIndexedEvents})
	case op != trace.Ack || p == nil:
	case isSend:
		p.acked[e.Node] = e.N
	case e.Kind == trace.Recv:
		p.counted = append(p.counted, e.N)
	}
}

// lastEpoch returns the epoch of the latest write that is known, or 0.
func (r *replication) lastEpoch() int64 {
	if len(r.writes) == 0 {
		return 0
	}
	return r.writes[len(r.writes)-1].zxid >> 32
}

// proposal returns the write with the given transaction ID, or nil.
func (r *replication) proposal(zxid int64) *proposal {
	if i := slices.IndexFunc(r.writes, func(p *proposal) bool { return p.zxid == zxid }); i >= 0 {
		return r.writes[i]
	}
	return nil
}

// current returns the latest write that has been proposed within n events, or nil if there is none or its leader has been
// replaced.
func (r *replication) current(n int) *proposal {
	for _, p := range slices.Backward(r.writes) {
		if p.sent < n && n <= p.obsolete {
			return p
		}
	}
	return nil
}

// isWriteStage reports whether a message between servers is a stage of a write to the znode.
func (r *replication) isWriteStage(m *trace.Msg) bool {
	if r == nil || m.Class != trace.Peer || len(r.writes) == 0 {
		return false
	}
	if m.Op == trace.Forward {
		return m.Path == r.path
	}
	return stageLabels[m.Op] != "" && r.proposal(m.Zxid) != nil
}

// isWriteRequest reports whether a client asks for a write whose replication the run is about.
func (r *replication) isWriteRequest(m *trace.Msg) bool {
	if r == nil || len(r.writes) == 0 {
		return false
	}
	return m.Class == trace.Request && m.Op == trace.Set && m.Path == r.path
}

// stageLabels holds the message keys of the stages of a write.
var stageLabels = map[trace.Op]string{
	trace.Forward: "message.forward",
	trace.Propose: "message.proposal",
	trace.Ack:     "message.ack",
	trace.Commit:  "message.commit",
}

// MarkStages sets [Hop.Stage] for the messages between servers that carry a write which the run is about. They then play
// one stage after another, like the traffic of a lock.
func (s *Scene) MarkStages(hops []Hop) {
	for i := range hops {
		hops[i].Stage = s.layout.run.replication.isWriteStage(&hops[i].Msg)
	}
}
