package pane

import (
	"slices"

	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/view"
)

// knows says what a server has of the lock, or whom a sentinel takes for the master.
func (m *Moment) knows(n trace.Node) wording {
	s := m.State()
	d := s.Duties[n]
	key, there := s.Keys[trace.KeyKey{Server: n, Name: scenarios.Key}]
	of, known := s.Keys[trace.KeyKey{Server: d.Of, Name: scenarios.Key}]
	words := []string{"master", m.whoOr(d.Of), "owner", m.whoOr(key.Owner), "other", m.whoOr(of.Owner)}
	say := func(what string) wording { return worded(m.label("servers.redis."+what, words...)) }
	switch masters := view.Masters(s); {
	case d.Kind == trace.Sentinel:
		return say(m.thinks(n))
	case d.Kind == trace.Replica && known && s.Procs[d.Of].Life == trace.Alive && key.Text != of.Text:
		return say("behind")
	case d.Kind == trace.Master && !slices.Contains(masters, n) && m.lastPromoted() != n:
		return say("mistaken")
	case there && key.Owner != trace.NoNode:
		return say("has")
	}
	return say("empty")
}

// lastPromoted returns the replica that most recently became a master. The sentinels confirm that a little later.
func (m *Moment) lastPromoted() trace.Node {
	for i := m.N() - 1; i >= max(0, m.N()-mostAsked); i-- {
		if e := m.Cursor.At(i); e.Kind == trace.Recv && e.Msg.Op == trace.Promote {
			return e.Node
		}
	}
	return trace.NoNode
}

// thinks is what a sentinel thinks of the master: the newest that it has concluded since it knows it.
func (m *Moment) thinks(n trace.Node) string {
	for i := m.N() - 1; i >= max(0, m.N()-mostAsked); i-- {
		e := m.Cursor.At(i)
		if e.Node != n {
			continue
		}
		for _, change := range e.Changes {
			if _, ok := change.(*trace.DutyChange); ok {
				return "trusts"
			}
		}
		if e.Kind != trace.Work {
			continue
		}
		switch e.Work.What {
		case trace.Suspects, trace.Agrees, trace.Campaigns, trace.Chooses, trace.Despairs, trace.Abandons:
			return "suspects"
		case trace.Answers, trace.Replaces:
			return "trusts"
		}
	}
	return "trusts"
}

// whoOr is a node's name on the screen, "" for nobody's.
func (m *Moment) whoOr(n trace.Node) string {
	if n == trace.NoNode {
		return ""
	}
	return m.who(n)
}
