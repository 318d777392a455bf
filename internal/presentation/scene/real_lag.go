package scene

import (
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// The trace has one inferred tree for all real servers. Only a reply can show that one of them is behind.

// showsDeletedZnode reports whether a real server answers in e that a znode exists, although the others have deleted it and a faulty
// link separates it from them. The state is that after e.
func showsDeletedZnode(state *trace.State, e *trace.Event, servers []trace.Node) bool {
	isRead := e.Msg.Op == trace.Get || e.Msg.Op == trace.Exists
	if e.Kind != trace.Send || e.Msg.Class != trace.Reply || !isRead || e.Msg.Err != "" {
		return false
	}
	_, exists := state.Znodes[trace.ZnodeKey{Server: e.Node, Path: e.Msg.Path}]
	return !exists && slices.ContainsFunc(servers, func(other trace.Node) bool { return hasFaultyLink(state, e.Node, other) })
}

// A staleAnswer is a reply for which showsDeletedZnode holds.
type staleAnswer struct {
	event  int
	server trace.Node
	path   string
}

// addObservedLag notes which deleted znode a real server has been seen to keep. The note lasts while that server is partitioned, and
// so cannot catch up. The current step starts at the event numbered from.
func (b *builder) addObservedLag(from int) {
	for _, stale := range slices.Backward(b.exchanges.staleAnswers) {
		if stale.event >= b.cursor.N() {
			continue
		}
		isInStep := stale.event >= from
		if isInStep || b.staysCutOff(stale.server, stale.event) {
			b.noteLag(stale)
		}
		return
	}
}

// staysCutOff reports whether a running server has been partitioned from the others ever since an event.
func (b *builder) staysCutOff(server trace.Node, since int) bool {
	isLaterFault := func(l trace.Landmark) bool {
		return l.Kind == trace.FaultMark && l.Node == server && since < l.Event && l.Event < b.cursor.N()
	}
	isCutOff := b.view.Servers().CutOff(b.state, server) && b.state.Procs[server].Health == trace.Alive
	return isCutOff && !slices.ContainsFunc(b.trace.Summary().Landmarks, isLaterFault)
}

func (b *builder) noteLag(stale staleAnswer) {
	for i := range b.Servers {
		switch s := &b.Servers[i]; {
		case s.Resource:
		case s.Node == stale.server:
			s.Brief = story.ShortName(stale.path)
			s.Note = treeText.T("copies.keeps", "znode", s.Brief)
			s.Lags = true
		default:
			b.noteListing(s)
		}
	}
}
