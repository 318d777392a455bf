package scene

import (
	"slices"

	"lockstep/internal/fact"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/trace/view"
)

// A replication follows one znode across the servers of an ensemble, in a run that is about their copies of it.
type replication struct {
	path   string
	values map[int64]string // quoted data, by the transaction that wrote it; only what some message of the run carries
	writes []*proposal      // the proposals to set the znode, in order; none if the run is about its existence
}

// A proposal is a write on its way through the ensemble. Events are given by their numbers.
type proposal struct {
	zxid     int64
	leader   trace.Node
	sent     int
	acked    map[trace.Node]int // when each follower sends its acknowledgement
	counted  []int              // when acknowledgements reach the leader
	obsolete int                // when a later leader takes over, or maxLayoutEvents
}

// followCopies sets l.replication. A znode whose data is followed gets a position, although no client owns or watches it.
func (l *Layout) followCopies() {
	r := l.findReplication()
	if r != nil && len(r.writes) > 0 && !l.hasPosition(r.path) {
		l.shared = append(l.shared, r.path)
	}
	l.replication = r
}

// findReplication returns the znode whose copies a run is about, or nil. That is the first znode that
//
//   - a client sets, if no client requests a lock, or
//   - a server reports from an outdated copy, while its link to a server with a newer one is partitioned or delayed.
//
// Followers on a healthy network lag for a moment after every write, which would only distract from a lock.
func (l *Layout) findReplication() *replication {
	c := l.trace.Cursor()
	servers := view.ServersAt(c).Nodes
	if l.hasKeys || len(servers) < 2 {
		return nil
	}
	for e, ok := c.Next(); ok && e.N < maxLayoutEvents; e, ok = c.Next() {
		isDataWrite := !l.hasLock && e.Msg.Op == trace.Propose && setsZnode(c, e)
		if isDataWrite || isStaleReply(c.State(), e, servers) {
			return l.follow(e.Msg.Path)
		}
	}
	return nil
}

// setsZnode reports whether a message between servers results from a request to set the znode that it names.
func setsZnode(c *trace.Cursor, e *trace.Event) bool {
	request := fact.Origin(c, *e).Msg
	return request.Class == trace.Request && request.Op == trace.Set && request.Path == e.Msg.Path
}

// isStaleReply reports whether e answers a read from a copy that a faulty link has kept out of date.
func isStaleReply(state *trace.State, e *trace.Event, servers []trace.Node) bool {
	isRead := e.Msg.Op == trace.Get || e.Msg.Op == trace.Exists
	if e.Kind != trace.Send || e.Msg.Class != trace.Reply || !isRead {
		return false
	}
	copyOn := func(server trace.Node, path string) trace.Znode {
		return state.Znodes[trace.ZnodeKey{Server: server, Path: path}]
	}
	// A creation or deletion is recorded in the parent.
	lastChange := func(server trace.Node) int64 {
		return max(copyOn(server, e.Msg.Path).Mzxid, copyOn(server, trace.Parent(e.Msg.Path)).Pzxid)
	}
	return slices.ContainsFunc(servers, func(other trace.Node) bool {
		link := state.Links[trace.NewLinkKey(e.Node, other)]
		isFaulty := link.Cut || link.Delay > 0
		differs := copyOn(other, e.Msg.Path).Mzxid != copyOn(e.Node, e.Msg.Path).Mzxid
		return isFaulty && differs && lastChange(other) > lastChange(e.Node)
	})
}

// follow collects the values of the znode at path, and the progress of each write to it.
func (l *Layout) follow(path string) *replication {
	r := &replication{path: path, values: map[int64]string{}}
	c := l.trace.Cursor()
	for e, ok := c.Next(); ok && e.N < maxLayoutEvents; e, ok = c.Next() {
		isSend := e.Kind == trace.Send
		switch m := &e.Msg; {
		case m.Class == trace.Peer:
			r.notePeerMessage(c, e)
		case isSend && m.Class == trace.Reply && m.Op == trace.Get && m.Path == path && m.Err == "":
			r.values[c.State().Znodes[trace.ZnodeKey{Server: e.Node, Path: path}].Mzxid] = m.Text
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
		r.values[e.Msg.Zxid] = fact.Origin(c, *e).Msg.Text
		r.writes = append(r.writes, &proposal{zxid: e.Msg.Zxid, leader: e.Node, sent: e.N, acked: map[trace.Node]int{}, obsolete: maxLayoutEvents})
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

// carries reports whether a message between servers is a stage of a write to the znode.
func (r *replication) carries(m *trace.Msg) bool {
	if r == nil || m.Class != trace.Peer || len(r.writes) == 0 {
		return false
	}
	if m.Op == trace.Forward {
		return m.Path == r.path
	}
	return stageLabels[m.Op] != "" && r.proposal(m.Zxid) != nil
}

// stageLabels holds the message keys of the stages of a write.
var stageLabels = map[trace.Op]string{
	trace.Forward: "message.forward",
	trace.Propose: "message.proposal",
	trace.Ack:     "message.ack",
	trace.Commit:  "message.commit",
}

// addCopies gives each server a note about its copy of the followed znode. If the run is about the znode's data, it also
// adds the most recent copy to the entries.
func (b *builder) addCopies() {
	r := b.replication
	if r == nil || b.cursor.N() > maxLayoutEvents {
		return
	}
	for i := range b.Servers {
		s := &b.Servers[i]
		if s.Resource {
			continue
		}
		s.Note, s.Brief = r.describeCopy(b.state.Znodes[trace.ZnodeKey{Server: s.Node, Path: r.path}])
		if stage := b.describeStage(s); stage != "" {
			s.Note = i18n.JoinClauses(s.Brief, stage)
		}
	}
	if z := b.znode(r.path); len(r.writes) > 0 && z.Mode != trace.NoZnode {
		e := b.editEntry(r.path)
		e.Data = r.values[z.Mzxid]
		e.Version = int(z.Version)
	}
}

// describeCopy returns a note about one server's copy of the znode, and a shorter form. A value that no message of the run
// carries is known only by its version.
func (r *replication) describeCopy(z trace.Znode) (note, brief string) {
	name := story.ShortName(r.path)
	switch {
	case z.Mode == trace.NoZnode:
		return storedText.T("copy.lacks", "entry", name), msg.T("entry.missing")
	case len(r.writes) == 0:
		return storedText.T("copy.has", "entry", name), name
	}
	value := shortenData(r.values[z.Mzxid])
	if value == "" {
		value = storedText.T("copy.version", "version", z.Version)
	}
	return storedText.T("copy.value", "entry", name, "value", value), value
}

// describeStage says how far the latest write has come on a running server, or returns "".
func (b *builder) describeStage(s *Server) string {
	n := b.cursor.N()
	p := b.replication.current(n)
	if p == nil || s.Down {
		return ""
	}
	if s.Node == p.leader {
		if acks, _ := slices.BinarySearch(p.counted, n); acks > 0 {
			return storedText.N("stage.acks", acks)
		}
		return storedText.T("stage.proposed")
	}
	if sent, ok := p.acked[s.Node]; ok && sent < n {
		return storedText.T("stage.acked")
	}
	isOnItsWay := func(e trace.Event) bool { return e.Peer == s.Node && e.Msg.Op == trace.Propose && e.Msg.Zxid == p.zxid }
	if slices.ContainsFunc(b.inFlight, isOnItsWay) {
		return storedText.T("stage.behind")
	}
	return ""
}

// MarkStages sets [Hop.Stage] for the messages between servers that carry a write which the run is about. They then play
// one stage after another, like the traffic of a lock.
func (s *Scene) MarkStages(hops []Hop) {
	for i := range hops {
		hops[i].Stage = s.layout.replication.carries(&hops[i].Msg)
	}
}
