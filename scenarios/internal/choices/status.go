package choices

import (
	"cmp"
	"slices"
	"strconv"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// Status describes what a node is doing.
func (m *Moment) Status(n trace.Node) string {
	who := m.name(n)
	switch life := m.proc(n).Health; {
	case !m.isServer(n):
		return m.clientStatus(n)
	case life == trace.Crashed:
		return m.say("about.crashed", "who", who)
	case life == trace.Paused:
		return m.say("about.paused", "who", who)
	case m.service.Leases:
		return m.storeStatus(n)
	}
	return m.say(m.quorumStatus(n), "who", who, "owner", m.name(m.servers.Leader))
}

var kindKeys = map[status.Kind]string{
	status.Running:     "about.running",
	status.Acquiring:   "about.wants",
	status.Waiting:     "about.waiting",
	status.Waking:      "about.wakes",
	status.Holding:     "about.holds",
	status.Split:       "about.split",
	status.Early:       "about.early",
	status.Stale:       "about.stale",
	status.Lost:        "about.lost",
	status.Sessionless: "about.sessionless",
	status.Releasing:   "about.releases",
	status.Failed:      "about.failed",
	status.Crashed:     "about.crashed",
}

func (m *Moment) clientStatus(n trace.Node) string {
	c := m.clients[n]
	key, owner := cmp.Or(kindKeys[c.Kind], "about.idle"), trace.NoNode
	switch w := m.view.Wait(n); {
	case c.IsGivingUp:
		key = "about.giving_up"
	case c.Kind == status.Split:
		owner = c.OldMaster
	case c.Kind == status.Waiting && w.Way == view.Watches:
		key, owner = "about.waits", w.Claim.Owner
	}
	text := m.say(key, "who", m.name(n), "owner", m.name(owner))
	if c.Condition == status.Paused {
		return m.say("about.and.paused", "status", text)
	}
	return text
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
	if of := m.state.ServerRoles[n].Of; of != trace.NoNode {
		words = append(words, "owner", m.name(of))
	}
	return m.say("about."+m.storeRole(n), words...)
}

// storeRole returns the message key for the role of a master, replica, sentinel or database.
func (m *Moment) storeRole(n trace.Node) string {
	masters := view.Masters(m.state)
	switch d := m.state.ServerRoles[n].Kind; {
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
