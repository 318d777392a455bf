package pane

import (
	"slices"

	"lockstep/trace"
)

// Real servers are polled about once a second, but the picture follows every message. A count in a report is therefore shown only
// while it agrees with the trace. Its time would not tell whether it is current, because a poll takes several commands.

// hasCounts reports whether r comes from a server that is serving clients.
func hasCounts(r trace.ServerStatus) bool {
	return r.Mode != trace.NoMode && r.Mode != trace.Silent && r.Mode != trace.Refuses
}

// isConfirmedBy reports whether a server has reported these clients and watches.
func (s *serverLoad) isConfirmedBy(r trace.ServerStatus) bool {
	clients := r.Connected()
	slices.Sort(clients)
	return hasCounts(r) && slices.Equal(clients, s.clients) && int(r.Watches) == s.watches
}

// ensembleReport returns a report whose totals of sessions are current, preferably the leader's. It returns the zero value if there
// is none.
func (m *Moment) ensembleReport() (best trace.ServerStatus) {
	if len(m.State().ServerStatuses) == 0 {
		return best
	}
	sessions, owners := m.countSessions()
	for _, n := range m.Servers().Nodes {
		r := m.State().ServerStatuses[n]
		isCurrent := hasCounts(r) && int(r.Sessions) == sessions && int(r.Owners) == owners
		isPreferred := best.Mode == trace.NoMode || r.Mode == trace.LeaderMode
		if isCurrent && isPreferred {
			best = r
		}
	}
	return best
}

// countSessions returns the number of open sessions according to the trace, and of those that own a znode.
func (m *Moment) countSessions() (open, owners int) {
	owns := map[int64]bool{}
	for key, z := range m.State().Znodes {
		if key.Server == m.Server() {
			owns[z.Owner] = true
		}
	}
	for id, session := range m.State().Sessions {
		if session.State != trace.SessionOpen {
			continue
		}
		open++
		if owns[id] {
			owners++
		}
	}
	return open, owners
}
