package hindsight

import (
	"slices"
	"sort"

	"lockstep/trace"
)

// ensemble holds what a trace shows of the servers' roles.
type ensemble struct {
	servers  []trace.Node
	terms    []term                  // in order; the first begins with the trace
	signs    map[trace.Node][]sign   // by server, in order
	listings map[trace.Node][]report // by server, in order
}

// A term is a period in which the ensemble has one leader, or none.
type term struct {
	start    int        // the event that begins it
	leader   trace.Node // NoNode if there is none, or if no report names it
	isVacant bool       // there is no leader
}

// A sign is an event that shows the state of a server: a report, a session that it accepts, or its restart.
type sign struct {
	event int
	mode  trace.ServerMode // for an accepted session, FollowerMode stands for any mode that serves clients
}

// A report is a server's report, with the event that records it.
type report struct {
	event int
	trace.ServerStatus
}

// latestBefore returns the last of the items whose event is among the first n, and reports whether there is one.
func latestBefore[T any](items []T, n int, eventOf func(T) int) (latest T, ok bool) {
	i := sort.Search(len(items), func(i int) bool { return eventOf(items[i]) >= n })
	if i == 0 {
		return latest, false
	}
	return items[i-1], true
}

func (en *ensemble) signAt(server trace.Node, n int) sign {
	s, _ := latestBefore(en.signs[server], n, func(s sign) int { return s.event })
	return s
}

// reachable returns the running servers that a server can talk to, including itself. It returns nil if the server is not running.
func (en *ensemble) reachable(state *trace.State, server trace.Node) []trace.Node {
	if state.Procs[server].Health != trace.Alive {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(en.servers), func(n trace.Node) bool {
		return state.Procs[n].Health != trace.Alive || state.Links[trace.NewLinkKey(server, n)].Partitioned
	})
}

func (en *ensemble) quorum() int { return len(en.servers)/2 + 1 }

func (en *ensemble) reachesQuorum(state *trace.State, server trace.Node) bool {
	return len(en.reachable(state, server)) >= en.quorum()
}

// Roles returns the role of each running server at the cursor, as far as the trace proves it: [trace.Leading], [trace.Following],
// or [trace.Looking] for one that has no leader. No server is a follower unless the leader is known.
func Roles(c *trace.Cursor) map[trace.Node]trace.ServerRoleKind {
	en := &indexOf(c.Trace()).ensemble
	roles := map[trace.Node]trace.ServerRoleKind{}
	current, ok := latestBefore(en.terms, c.N(), func(t term) int { return t.start })
	if !ok {
		return roles
	}
	for _, server := range en.servers {
		if c.State().Procs[server].Health == trace.Alive {
			roles[server] = en.roleAt(c, current, server)
		}
	}
	return roles
}

func (en *ensemble) roleAt(c *trace.Cursor, current term, server trace.Node) trace.ServerRoleKind {
	latest := en.signAt(server, c.N())
	isCurrent := latest.event >= current.start // an earlier sign is about another leader
	switch {
	case current.isVacant:
		return trace.Looking
	case isCurrent && latest.mode == trace.Refuses && server != current.leader:
		return trace.Looking
	case current.leader == trace.NoNode, en.signAt(current.leader, c.N()).mode == trace.Silent:
		return trace.NoServerRole
	case server == current.leader:
		return trace.Leading
	case isCurrent && latest.mode == trace.FollowerMode:
		return trace.Following
	case !isCurrent && en.isNeededForQuorum(c.State(), current.leader, server):
		return trace.Following
	}
	return trace.NoServerRole
}

// isNeededForQuorum reports whether a leader would have no quorum without a server, which must therefore follow it.
func (en *ensemble) isNeededForQuorum(state *trace.State, leader, server trace.Node) bool {
	members := en.reachable(state, leader)
	return len(members) == en.quorum() && slices.Contains(members, server)
}

// Listing returns the ephemeral znodes that a server has last listed before the cursor, or nil if it has listed none since it
// started. A server without a leader lists nothing, so its latest report may lack them.
func Listing(c *trace.Cursor, server trace.Node) map[string]int64 {
	r, _ := latestBefore(indexOf(c.Trace()).ensemble.listings[server], c.N(), func(r report) int { return r.event })
	return r.Ephemerals()
}

// An Election is the start of a leader's term, other than the first.
type Election struct {
	// Event is the first sign of the term: a session that the ensemble accepts, or else the leader's report. The election ended
	// before that.
	Event  int
	Leader trace.Node
}

// Elections returns the elections whose winners are known, in order.
func Elections(t *trace.Trace) (all []Election) {
	hasHadLeader := false // the first leader that a report names may have led from the start
	for _, term := range indexOf(t).ensemble.terms {
		if term.leader == trace.NoNode {
			continue
		}
		if hasHadLeader {
			all = append(all, Election{term.start, term.leader})
		}
		hasHadLeader = true
	}
	return all
}
