package pane

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/scenarios"
	"lockstep/trace"
)

// redisStatus describes the lock key on server n or, for a sentinel, its view of the master.
func (m *Moment) redisStatus(n trace.Node) textForms {
	s := m.State()
	d := s.ServerRoles[n]
	key, hasKey := s.Keys[trace.KeyID{Server: n, Name: scenarios.Key}]
	masterKey, masterHasKey := s.Keys[trace.KeyID{Server: d.Of, Name: scenarios.Key}]
	args := []string{"master", m.nodeName(d.Of), "owner", m.nodeName(key.Owner), "other", m.nodeName(masterKey.Owner)}
	format := func(name string) textForms { return parseForms(m.label("servers.redis."+name, args...)) }
	switch masters := view.Masters(s); {
	case d.Kind == trace.Sentinel:
		return format(m.sentinelOpinion(n))
	case d.Kind == trace.Replica && masterHasKey && s.Procs[d.Of].Health == trace.Alive && key.Text != masterKey.Text:
		return format("behind")
	case d.Kind == trace.Master && !slices.Contains(masters, n) && m.lastPromoted() != n:
		return format("mistaken")
	case hasKey && key.Owner != trace.NoNode:
		return format("has")
	}
	return format("empty")
}

// lastPromoted returns the replica that was most recently promoted to master, even if the sentinels have not confirmed
// the promotion yet. It returns NoNode if there is none in the last maxServerEvents events.
func (m *Moment) lastPromoted() trace.Node {
	for i := m.N() - 1; i >= max(0, m.N()-maxServerEvents); i-- {
		if e := m.Cursor.At(i); e.Kind == trace.Recv && e.Msg.Op == trace.Promote {
			return e.Node
		}
	}
	return trace.NoNode
}

// sentinelOpinion returns "suspects" if sentinel n last concluded that its current master is down, and "trusts"
// otherwise. It examines only the last maxServerEvents events.
func (m *Moment) sentinelOpinion(n trace.Node) string {
	for i := m.N() - 1; i >= max(0, m.N()-maxServerEvents); i-- {
		e := m.Cursor.At(i)
		if e.Node != n {
			continue
		}
		for _, change := range e.Changes {
			if _, ok := change.(*trace.ServerRoleChange); ok {
				return "trusts"
			}
		}
		if e.Kind != trace.Work {
			continue
		}
		switch e.Work.Kind {
		case trace.Suspects, trace.Agrees, trace.Campaigns, trace.Chooses, trace.FindsNoReplica, trace.Abandons:
			return "suspects"
		case trace.Answers, trace.Replaces:
			return "trusts"
		}
	}
	return "trusts"
}
