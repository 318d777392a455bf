package stuck

import (
	"maps"
	"slices"
	"strings"

	"lockstep/internal/zookeeper/lockname"
)

// A wait leads from a session to the holders of a lock, or to the owner of another ephemeral znode that it watches.
type wait struct {
	lock    *Lock
	purpose lockname.Purpose
	znode   string  // the waiting entry, or "" for a watcher
	holders []Entry // the earlier entries that hold the lock or may hold it
	certain bool    // false if the session may only be observing the lock, or may already hold it
}

// A waitGraph finds the sessions that wait for each other.
type waitGraph struct {
	waits   map[string][]wait // by session
	blocked map[string]bool   // the sessions that cannot proceed, if each has only one thread
}

// newWaitGraph builds the wait graph of the locks. A cycle may leave the scanned path, so the graph also has the locks
// outside it, and the watches on all other ephemeral znodes.
func (s *snapshot) newWaitGraph(locks []Lock) *waitGraph {
	g := &waitGraph{waits: map[string][]wait{}}
	listed := map[string]bool{}
	locks = slices.Concat(locks, s.outsideLocks(locks))
	for i := range locks {
		g.add(&locks[i])
		for _, e := range locks[i].Line {
			listed[e.Znode] = true
		}
	}
	for _, path := range slices.Sorted(maps.Keys(s.watchers)) {
		if s.owners[path] != 0 && !listed[path] {
			l := s.singleLock(&znode{path: path, owner: s.owners[path]})
			l.Unconfirmed = true
			g.add(&l)
		}
	}
	g.findBlocked()
	return g
}

func (g *waitGraph) add(l *Lock) {
	w := wait{lock: l}
	for _, e := range l.Line {
		w.purpose = max(w.purpose, lockname.PurposeOf(e.Znode))
	}
	for _, e := range l.Line {
		if e.Session == "" {
			continue
		}
		if !e.First {
			queued := e.Znode != "" || e.WaitsFor == l.Path // a lock in a single znode has no other way to wait
			w.znode = e.Znode
			w.certain = queued && !e.Undetermined && !l.Unconfirmed && e.Link != Gone
			g.waits[e.Session] = append(g.waits[e.Session], w)
		}
		if e.First || e.Undetermined {
			w.holders = append(w.holders, e)
		}
	}
}

// findBlocked starts from all waiting sessions, and removes those that can proceed until no more can.
func (g *waitGraph) findBlocked() {
	g.blocked = map[string]bool{}
	for session := range g.waits {
		g.blocked[session] = true
	}
	for before := 0; before != len(g.blocked); {
		before = len(g.blocked)
		maps.DeleteFunc(g.blocked, func(session string, _ bool) bool { return !slices.ContainsFunc(g.waits[session], g.isEndless) })
	}
}

// isEndless reports whether a wait depends on a blocked session. One blocked holder is enough to keep a lock, but any
// holder of a semaphore can release a permit, and a queue with an entry that may have a permit may be a semaphore.
func (g *waitGraph) isEndless(w wait) bool {
	isBlocked := func(e Entry) bool { return e.First && g.blocked[e.Session] }
	switch {
	case !w.certain:
		return false
	case w.lock.Semaphore, slices.ContainsFunc(w.holders, func(e Entry) bool { return e.mayHavePermit }):
		return len(w.holders) > 0 && !slices.ContainsFunc(w.holders, func(e Entry) bool { return !isBlocked(e) })
	}
	return slices.ContainsFunc(w.holders, isBlocked)
}

// A link is a step of a cycle: a wait, and the holder that it leads to.
type link struct {
	wait
	holder Entry
}

// cycle returns a shortest cycle of usable waits that ends at a holder, or nil. It leaves out a session that waits only
// for itself, and passes through undetermined entries only if they may count as holders.
func (g *waitGraph) cycle(holder Entry, undetermined bool, usable func(wait) bool) []link {
	routes := map[string][]link{holder.Session: nil}
	followed := map[*Lock]int{} // the number of each lock's holders that have been reached
	for queue := []Entry{holder}; len(queue) > 0; queue = queue[1:] {
		route := routes[queue[0].Session]
		for _, w := range g.waits[queue[0].Session] {
			from := followed[w.lock]
			if w.znode == queue[0].Znode || from >= len(w.holders) || !usable(w) { // an entry cannot both hold and wait
				continue
			}
			if len(route) > 0 {
				followed[w.lock] = len(w.holders)
			}
			for _, e := range w.holders[from:] {
				_, seen := routes[e.Session]
				switch {
				case e.Undetermined && !undetermined:
				case e.Znode == holder.Znode && len(route) > 0:
					return append(route, link{w, e})
				case !seen:
					routes[e.Session] = append(slices.Clip(route), link{w, e})
					queue = append(queue, e)
				}
			}
		}
	}
	return nil
}

// diagnoseCycle returns the problem if a holder is deadlocked. If it is in a cycle that may be harmless, diagnoseCycle
// returns a note instead. Such a cycle has names that suggest only an election, or includes a semaphore with an unblocked
// holder, an unknown role, a possible lock, an observer or a disconnected client.
func (g *waitGraph) diagnoseCycle(holder Entry) (problem Problem, note string) {
	// A harmless cycle must not hide a longer one that is a deadlock, so the strictest search comes first.
	cycle := g.cycle(holder, false, func(w wait) bool { return w.purpose != lockname.Election && g.isEndless(w) })
	if cycle == nil {
		cycle = g.cycle(holder, false, g.isEndless)
	}
	key := "wrong.cycle"
	if cycle == nil {
		key = "note.cycle.permit" // unless a case below applies
		cycle = g.cycle(holder, true, func(wait) bool { return true })
	}
	has := func(p lockname.Purpose) bool {
		return slices.ContainsFunc(cycle, func(k link) bool { return k.purpose == p })
	}
	switch {
	case cycle == nil:
		return Problem{}, ""
	case slices.ContainsFunc(cycle, func(k link) bool { return !k.certain || !k.holder.First }):
		key = "note.cycle.uncertain"
	case has(lockname.Election) && !has(lockname.Locking):
		key = "note.cycle.election"
	}
	clients := []string{clientLabel(holder)}
	var paths []string
	for _, k := range cycle {
		clients = append(clients, clientLabel(k.holder))
		paths = append(paths, k.lock.Path)
	}
	text := msg.T(key, "cycle", strings.Join(clients, " → "), "paths", strings.Join(slices.Compact(paths), ", "))
	if key != "wrong.cycle" {
		return Problem{}, text
	}
	return Problem{What: WaitCycle, With: clients[:len(cycle)], Text: text}, ""
}
