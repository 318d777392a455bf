package choices

import (
	"slices"
	"strconv"

	"lockstep/trace"
	"lockstep/trace/view"
)

// Status describes what a node is doing.
func (m *Moment) Status(n trace.Node) string {
	p := m.proc(n)
	key, owner := "about.idle", ""
	switch {
	case p.Life == trace.Crashed:
		key = "about.crashed"
	case p.Life == trace.Paused:
		key = "about.paused"
	case m.isServer(n) && m.service.Leases:
		return m.storeStatus(n)
	case m.isServer(n):
		key, owner = m.quorumStatus(n), m.name(m.servers.Leader)
	case p.IsHolder():
		key = "about.holds"
	case p.Waits() && m.service.Leases:
		key = "about.tries"
	case p.Waits():
		key = "about.waiting"
		if w := m.view.Wait(n); w.Way == view.Watches {
			key, owner = "about.waits", m.name(w.Claim.Owner)
		}
	case p.Phase == trace.Acquiring:
		key = "about.wants"
	case p.Phase == trace.Releasing:
		key = "about.releases"
	case p.Phase == trace.Failed:
		key = "about.failed"
	}
	return m.say(key, "who", m.name(n), "owner", owner)
}

// quorumStatus returns the message key that describes a running member.
func (m *Moment) quorumStatus(n trace.Node) string {
	switch {
	case len(m.servers.Nodes) == 1:
		return "about.server"
	case !m.servers.Replicated():
		return "about.one"
	case n == m.servers.Leader:
		return "about.leads"
	case m.servers.Leader != trace.NoNode:
		return "about.follows"
	}
	return "about.looks"
}

// storeStatus describes a running server.
func (m *Moment) storeStatus(n trace.Node) string {
	words := []string{"who", m.name(n), "n", strconv.Itoa(len(view.Masters(m.state)))}
	if of := m.state.Duties[n].Of; of != trace.NoNode {
		words = append(words, "owner", m.name(of))
	}
	return m.say("about."+m.storeRole(n), words...)
}

// storeRole returns the message key for the role of a master, replica, sentinel or database.
func (m *Moment) storeRole(n trace.Node) string {
	masters := view.Masters(m.state)
	switch d := m.state.Duties[n].Kind; {
	case d == trace.Sentinel:
		return "sentinel"
	case d == trace.Replica:
		return "replica"
	case len(masters) > 1:
		return "masters"
	case !slices.Contains(masters, n):
		return "former"
	case m.config.Sentinels > 0:
		return "watched"
	}
	return "alone"
}
