package trace

// An Outage is a period during which clients could not be served because a server had stopped.
type Outage struct {
	Server Node // the server that stopped
	From   Time
	To     Time // when a client next received a reply, or Forever
}

// recordServerStop starts an outage if no remaining server can accept writes.
func (s *Summary) recordServerStop(t *Trace, server Node) {
	if !t.acceptsWrites() {
		s.Outages = append(s.Outages, Outage{server, t.lastTime, Forever})
	}
}

// endOutages ends any ongoing outages if a message that a client received from server shows that service has resumed.
func (s *Summary) endOutages(t *Trace, at Time, server Node, class Class) {
	switch class {
	case Reply, Opened, Pong, UpkeepDone:
	default:
		return
	}
	if role := t.head.ServerRoles[server].Kind; role == Looking || role == Replica || role == Sentinel || !t.acceptsWrites() {
		return
	}
	for i := range s.Outages {
		s.Outages[i].To = min(s.Outages[i].To, at)
	}
}

// inOutage reports whether an outage is ongoing. All outages end together, so it checks only the last.
func (s *Summary) inOutage() bool {
	last := len(s.Outages) - 1
	return last >= 0 && s.Outages[last].To == Forever
}

// acceptsWrites reports whether a running server can accept writes: a master, a leader with a quorum, or a standalone
// server.
func (t *Trace) acceptsWrites() bool {
	members, running := 0, 0
	hasLeader := false
	for n, info := range t.Nodes {
		if info.Role != Server {
			continue
		}
		alive := t.head.Procs[n].Health == Alive
		switch t.head.ServerRoles[Node(n)].Kind {
		case NoServerRole, Master, Database:
			if alive {
				return true
			}
		case Looking, Following, Leading:
			members++
			if alive {
				running++
				hasLeader = hasLeader || t.head.ServerRoles[Node(n)].Kind == Leading
			}
		}
	}
	return hasLeader && running > members/2
}
