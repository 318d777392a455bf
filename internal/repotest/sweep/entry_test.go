package sweep

import (
	"slices"
	"strings"

	"lockstep/trace"
)

// This file derives from the history what the servers store for each client, and which calls of acquire it makes.

// An entry is a znode, or one server's copy of a key, row or database lock, that belongs to a client.
type entry struct {
	name      string
	server    trace.Node // NoNode for a znode
	since     int        // the event that gave it to the client
	session   int64      // of an ephemeral znode
	expires   trace.Time // if its owner stays silent
	temporary bool       // it ends with a session, lease or connection
}

// entries returns the entries of a client.
func (m moment) entries(client trace.Node) (all []entry) {
	for _, z := range m.znodesOf(client, trace.EphemeralZnode, trace.PersistentZnode, trace.TTLZnode, trace.ContainerZnode) {
		e := entry{z.path, trace.NoNode, z.created, z.Owner, trace.Forever, z.Mode != trace.PersistentZnode}
		if z.Owner != 0 {
			e.expires = m.sessions.at(z.Owner, m.n).Deadline
		}
		all = append(all, e)
	}
	for at := range m.keys {
		versions := m.keys.upTo(at, m.n)
		first := len(versions)
		for first > 0 && m.owns(client, versions[first-1].value) {
			first--
		}
		if first < len(versions) && m.isMaster(at.Server) {
			k := versions[len(versions)-1].value
			all = append(all, entry{at.Name, at.Server, versions[first].event, 0, k.Expires, k.Expires != trace.Forever || k.Kind.Transient()})
		}
	}
	return all
}

// has reports whether a client has an entry that matches.
func (m moment) has(client trace.Node, match func(entry) bool) bool {
	return slices.ContainsFunc(m.entries(client), match)
}

// isCalled reports whether name is how the display refers to the entry, as in `lock-0` or `key "lock"`.
func (e entry) isCalled(name string) bool {
	if name == "database lock" {
		return e.server != trace.NoNode && e.temporary
	}
	for _, noun := range []string{"znode ", "key ", "row ", "entry in "} {
		name = strings.TrimPrefix(name, noun)
	}
	return isDisplayedAs(e.name, strings.Trim(name, `"`))
}

// isFormer reports whether an entry belongs to an earlier session of a client.
func (m moment) isFormer(client trace.Node, e entry) bool {
	return e.session != 0 && e.session != m.proc(client).Session
}

// outlivesOutage reports whether an entry would exist even if the servers had been able to remove it in time.
func (m moment) outlivesOutage(e entry) bool {
	if e.server == trace.NoNode {
		return e.expires >= m.now() || m.hasQuorum()
	}
	return e.expires >= m.now() || m.runs(e.server)
}

// isAheadOf reports whether an entry can keep a client from the lock. A znode cannot if it is younger than all that the
// client has in its directory, unless the client watches it.
func (m moment) isAheadOf(e entry, client trace.Node) bool {
	if e.server != trace.NoNode || m.proc(client).WaitOn == e.name {
		return true
	}
	siblings := slices.DeleteFunc(m.entries(client), func(own entry) bool { return parentOf(own.name) != parentOf(e.name) })
	return len(siblings) == 0 || slices.ContainsFunc(siblings, func(own entry) bool { return own.since >= e.since })
}

// wants reports whether a client is inside acquire.
func (m moment) wants(client trace.Node) bool {
	return m.proc(client).Phase == trace.Acquiring && !m.crashed(client)
}

// isPending reports whether a client is inside acquire or blocked.
func (m moment) isPending(client trace.Node) bool { return m.wants(client) || m.waits(client) }

// isBlockedBy reports whether a client is pending, and an entry of the owner that matches can be the reason.
func (m moment) isBlockedBy(client, owner trace.Node, match func(entry) bool) bool {
	return m.isPending(client) && m.has(owner, func(e entry) bool { return match(e) && m.isAheadOf(e, client) })
}

// mayBlockItself reports whether a client has a znode, a key from before its current call, or a key that it had when a request of
// its own was refused or went unanswered.
func (m moment) mayBlockItself(client trace.Node) bool {
	return m.has(client, func(e entry) bool {
		precedesCall := slices.ContainsFunc(m.calls(client), func(w call) bool { return e.since < w.from && w.from < m.n })
		hasFailed := slices.ContainsFunc(m.requests[client], func(x *exchange) bool {
			isUnsuccessful := x.reply.Err != "" || x.received == never
			return isUnsuccessful && e.since <= x.replied && x.replied < m.n
		})
		return e.server == trace.NoNode || precedesCall || hasFailed
	})
}

func anyEntry(entry) bool { return true }

// isPartitioned reports whether a client is cut off from some server, and from all that have not crashed.
func (m moment) isPartitioned(client trace.Node) bool {
	cut := func(server trace.Node) bool { return m.link(client, server).Partitioned }
	return slices.ContainsFunc(m.servers(), cut) && every(m.servers(), func(s trace.Node) bool { return cut(s) || m.crashed(s) })
}

// isLeaderless reports whether no running leader can reach a majority of the servers that follow no other.
func (m moment) isLeaderless() bool {
	return len(m.servers()) > 1 && !slices.ContainsFunc(m.running(), func(s trace.Node) bool {
		followsOther := func(n trace.Node) bool { return m.duty(n).Kind == trace.Following && m.duty(n).Of != s }
		return m.duty(s).Kind == trace.Leading && isMajority(len(slices.DeleteFunc(m.reach(s), followsOther)), len(m.servers()))
	})
}

// A call is one call of acquire.
type call struct {
	from, to int // the events that start and end it; to is never if the run ends first
}

// calls returns a client's calls of acquire.
func (h *history) calls(client trace.Node) (all []call) {
	inside := false
	for _, v := range h.procs[client] {
		wants := v.value.Phase == trace.Acquiring && v.value.Health != trace.Crashed
		if wants && !inside {
			all = append(all, call{v.event, never})
		} else if inside && !wants {
			all[len(all)-1].to = v.event
		}
		inside = wants
	}
	return all
}

// heldSince returns the event from which a client has held a lock without interruption, or any lock if lock is "".
func (m moment) heldSince(client trace.Node, lock string) (event int) {
	event = never
	for _, v := range slices.Backward(m.procs.upTo(client, m.n)) {
		if !holdsLock(v.value, lock) {
			break
		}
		event = v.event
	}
	return event
}

// holdsLock reports whether a process has acquired a lock and not released it. The lock "" stands for any.
func holdsLock(p trace.Proc, lock string) bool {
	return slices.ContainsFunc(strings.Fields(string(p.Holds)), func(hold string) bool {
		name, _, _ := strings.Cut(hold, "=")
		return lock == "" || name == lock
	})
}

// hadEntry reports whether a client that holds a lock has had an entry at some time since it requested that lock.
func (m moment) hadEntry(client trace.Node, lock string) bool {
	calls, since := m.calls(client), m.heldSince(client, lock)
	held := slices.IndexFunc(calls, func(w call) bool { return w.to == since })
	return held >= 0 && slices.ContainsFunc(m.between(calls[held].from, m.n), func(i incident) bool {
		return i.who == m.trace.Name(client) && m.after(i.event+1).entries(client) != nil
	})
}
