package scene

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// addCopies gives each server a note about its copy of the followed znode. The current step starts at the event numbered from.
func (b *builder) addCopies(from int) {
	r := b.replication
	if r == nil || b.isPastIndex() {
		return
	}
	for i := range b.Servers {
		s := &b.Servers[i]
		if s.Resource {
			continue
		}
		if b.view.Servers().Inferred() {
			s.Note, s.Brief = b.describeObservedCopy(s.Node, from)
			continue
		}
		z := b.state.Znodes[trace.ZnodeKey{Server: s.Node, Path: r.path}]
		s.Note, s.Brief = b.describeCopy(s.Node, z)
		s.Lags = r.hasData && z.Mzxid < b.znode(r.path).Mzxid
		if stage := b.describeStage(s); stage != "" {
			s.Note = i18n.JoinClauses(s.Brief, stage)
		}
		// A step can continue after a stale read until the server has caught up, but its text is about that read.
		if sent := shortenData(b.valueSent(s.Node, from)); sent != "" && sent != s.Brief {
			s.Note = storedText.T("copy.sent", "sent", sent, "value", s.Brief)
			s.Brief = storedText.T("copy.sent.short", "sent", sent, "value", s.Brief)
		}
	}
}

// describeObservedCopy is like describeCopy for a real server, whose copy is known only when it answers a read.
func (b *builder) describeObservedCopy(server trace.Node, from int) (note, brief string) {
	name := story.ShortName(b.replication.path)
	if sent := shortenData(b.valueSent(server, from)); sent != "" {
		return storedText.T("copy.observed", "sent", sent), sent
	}
	return storedText.T("copy.unknown", "entry", name), "?"
}

// valueSent returns the data in a server's latest reply to a read of the followed znode within the step, or "".
func (b *builder) valueSent(server trace.Node, from int) string {
	if !b.replication.hasData {
		return ""
	}
	for n := b.cursor.N() - 1; n >= max(from, b.cursor.N()-maxLookBackEvents); n-- {
		e := b.cursor.At(n)
		if answersRead(&e) && e.Node == server && e.Msg.Path == b.replication.path {
			return e.Msg.Text
		}
	}
	return ""
}

// describeCopy returns a note about one server's copy of the znode, and a shorter form. A value that no message of the run
// carries is known only by its version.
func (b *builder) describeCopy(server trace.Node, z trace.Znode) (note, brief string) {
	r := b.replication
	name := story.ShortName(r.path)
	brief = name
	if z.Mode == trace.NoZnode {
		brief = msg.T("entry.missing")
	}
	switch {
	case !r.hasData: // only its place among the other znodes matters
		note, _ = describeZnodes("copies.has", b.leavesOn(server))
		return note, brief
	case z.Mode == trace.NoZnode:
		return storedText.T("copy.lacks", "entry", name), brief
	}
	value := shortenData(b.values.data[revision{r.path, z.Mzxid}])
	if value == "" {
		value = storedText.T("copy.version", "version", z.Version)
	}
	return storedText.T("copy.value", "entry", name, "value", value), value
}

// describeStage says how far the latest write has come on a running server, or returns "". A follower is behind only if
// the write has committed without it, or a faulty link delays it.
func (b *builder) describeStage(s *Server) string {
	n := b.cursor.N()
	p := b.replication.current(n)
	if p == nil || s.Down {
		return ""
	}
	if s.Node == p.leader {
		if acks, _ := slices.BinarySearch(p.counted, n); acks > 0 {
			return storedText.T("stage.acks", "acks", acks+1, "servers", len(b.view.Servers().Nodes)) // the leader counts its own
		}
		return storedText.T("stage.proposed")
	}
	if sent, ok := p.acked[s.Node]; ok && sent < n {
		return storedText.T("stage.acked")
	}
	lacksWrite := b.state.Znodes[trace.ZnodeKey{Server: s.Node, Path: b.replication.path}].Mzxid < p.zxid
	isDelayed := lacksWrite && hasFaultyLink(b.state, s.Node, p.leader)
	if s.Lags || isDelayed {
		return storedText.T("stage.behind")
	}
	return ""
}

// nameShownCopy says on which server the followed znode is missing, while another server still has it.
func (b *builder) nameShownCopy() {
	servers := b.view.Servers()
	if b.replication == nil || servers.Inferred() {
		return
	}
	path := b.replication.path
	hasCopy := func(n trace.Node) bool {
		return b.state.Znodes[trace.ZnodeKey{Server: n, Path: path}].Mode != trace.NoZnode
	}
	if hasCopy(servers.Shown) || !slices.ContainsFunc(servers.Nodes, hasCopy) {
		return
	}
	server := b.trace.Name(servers.Shown)
	b.Vacancy = storedText.T("copy.on", "state", b.Vacancy, "server", server)
	for i := range b.Entries {
		if e := &b.Entries[i]; e.Path == path {
			e.Brief = e.Label
			e.Label = storedText.T("copy.on", "state", e.Label, "server", server)
		}
	}
}
