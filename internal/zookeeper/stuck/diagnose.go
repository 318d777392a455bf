package stuck

import (
	"cmp"
	"fmt"
	"net"
	"slices"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

// diagnose adds problems and notes to a lock. A state that also occurs in healthy applications is recorded as a note
// rather than a problem.
func (s *snapshot) diagnose(l *Lock, graph *waitGraph) {
	if l.Unconfirmed {
		l.addNote(msg.T("note.unconfirmed"))
	}
	if path := s.persistentPredecessor(l); path != "" && !s.isDeclaredPath(l.Path) {
		l.addNote(msg.T(s.adviceKey("note.persistent", "note.persistent.path"), "znode", zk.Base(path)))
	}
	var cycleNote string
	for _, e := range l.Line {
		if e.Znode == "" {
			continue
		}
		s.addProblem(l, e, s.diagnoseEntry(l, e))
		if e.First || e.Undetermined {
			deadlock, note := graph.diagnoseCycle(e)
			s.addProblem(l, e, deadlock)
			cycleNote = cmp.Or(cycleNote, note)
		}
	}
	if cycleNote != "" {
		l.addNote(cycleNote)
	}
	s.noteSelfWait(l)
	s.noteUnseenHolders(l)
	if n := s.countLeakedWatches(l); n > 1 { // a single one can be a waiter's, or the result of one race
		l.addNote(msg.T("note.leaked_watches", "n", n))
	}
}

// countLeakedWatches returns the number of watches on deleted entries of a queue. Sequence numbers never recur, so none of
// them can fire.
func (s *snapshot) countLeakedWatches(l *Lock) (n int) {
	dir := s.znodes[l.Path]
	if dir == nil || dir.children == nil {
		return 0
	}
	for path, sessions := range s.watchers {
		if zk.Parent(path) == dir.path && sequenceRank(path) >= 0 && !slices.Contains(dir.children, zk.Base(path)) {
			n += len(sessions)
		}
	}
	return n
}

// addProblem adds a problem with an entry to l, together with its remedy. It ignores the zero Problem.
func (s *snapshot) addProblem(l *Lock, e Entry, problem Problem) {
	if problem.What == "" {
		return
	}
	problem.Znode, problem.Free = e.Znode, processLookupRemedy(e)
	if mayDelete(l, e) {
		problem.Free = Remedy{Command: fmt.Sprintf("zkCli.sh -server %s delete %s", shellQuote(s.reader.Addr()), shellQuote(e.Znode))}
	}
	l.Wrong = append(l.Wrong, problem)
}

// mayDelete reports whether it is safe to suggest deleting an entry's znode. That is so for a persistent znode that the
// user has declared to be a lock. An ephemeral znode must belong to a disconnected session and clearly be part of a
// lock. Watches alone do not prove that, and a lock that consists of a single znode must have a waiting client.
func mayDelete(l *Lock, e Entry) bool {
	if l.Unconfirmed || e.Link != Gone {
		return e.Link == NoSession
	}
	if e.Znode == l.Path {
		return len(l.Line) > 1
	}
	return l.Semaphore || hasLockName(e.Znode) || lockname.IsLockPath(l.Path)
}

// diagnoseEntry returns the problem with one znode, or the zero value.
func (s *snapshot) diagnoseEntry(l *Lock, e Entry) Problem {
	switch {
	case e.Link == NoSession && !s.declaredPersistent(s.znodes[e.Znode]):
		return Problem{} // a semaphore's lease, which has a note instead
	case e.Link == NoSession && !l.Unconfirmed && (e.First || e.Znode == l.Line[0].Znode):
		return Problem{What: Unowned, Text: msg.T("wrong.unowned")}
	case e.Link == Gone && e.Ends != nil:
		return Problem{What: Orphan, Text: msg.T("wrong.orphan.until", "time", e.expiryTime())}
	case e.Link == Gone:
		return Problem{What: Orphan, Text: msg.T("wrong.orphan")}
	case l.Unconfirmed, l.Semaphore, e.Session == "", e.WaitsFor != "":
		return Problem{}
	}
	if missing := s.missingPredecessor(s.znodes[e.Znode], e.First || e.Undetermined); missing != "" {
		return Problem{What: Absent, With: []string{missing}, Text: msg.T("wrong.absent", "znode", s.shortName(missing))}
	}
	if e.Undetermined {
		return Problem{}
	}
	if !e.First {
		// The "wchp" command omits child watches, so a waiter without a visible watch is a problem only if its recipe
		// is known to watch predecessors.
		sameRecipe := func(o Entry) bool { return o.WaitsFor != "" && trimSequence(o.Znode) == trimSequence(e.Znode) }
		if fromLibrary(e.Znode) || slices.ContainsFunc(l.Line, sameRecipe) {
			return Problem{What: Unwatched, Text: msg.T("wrong.unwatched")}
		}
		l.addNote(msg.T("note.unwatched"))
		return Problem{}
	}
	for _, other := range l.Line {
		if other.First || other.Undetermined || other.Session != e.Session {
			continue
		}
		if fromLibrary(e.Znode) && trimSequence(e.Znode) == trimSequence(other.Znode) {
			return Problem{What: WaitCycle, With: []string{clientLabel(e)}, Text: msg.T("wrong.duplicate")}
		}
	}
	return Problem{}
}

// fromLibrary reports whether a znode is named like a contender of Curator, kazoo or go-zookeeper. In those libraries,
// waiters watch a predecessor, and no two contenders share a GUID.
func fromLibrary(path string) bool {
	return lockname.Parse(zk.Base(path)).Library != lockname.Other
}

// missingPredecessor checks whether the owner of z watches a sibling that no longer exists. It returns the sibling's
// path, or "". Normal operation also leaves such watches behind. For a znode at the front of the queue, it therefore
// considers only the sibling with the immediately preceding sequence number.
func (s *snapshot) missingPredecessor(z *znode, front bool) (missing string) {
	dir := s.znodes[zk.Parent(z.path)]
	if dir == nil || dir.children == nil || !s.isSequential(z.path) {
		return ""
	}
	for _, path := range s.watches[z.owner] {
		n := sequenceRank(path)
		if n < 0 || zk.Parent(path) != dir.path {
			continue // not a sequential sibling
		}
		mayBePredecessor := !front || n == sequenceRank(z.path)-1
		if mayBePredecessor && !slices.Contains(dir.children, zk.Base(path)) {
			missing = max(missing, path)
		}
	}
	return missing
}

// persistentPredecessor returns the path of a persistent znode that precedes the lock's first entry and may be blocking
// it, or "". Such a znode is not in the queue, because persistent znodes are treated as data by default.
func (s *snapshot) persistentPredecessor(l *Lock) string {
	dir, head := s.znodes[l.Path], l.Line[0]
	if dir == nil {
		return ""
	}
	for _, name := range dir.children {
		z := s.znodes[zk.Join(l.Path, name)]
		if z == nil || !z.persistent() || !isEarlierSibling(z.path, head.Znode) {
			continue
		}
		mayBlock := hasLockName(z.path) || z.path == head.WaitsFor
		if mayBlock {
			return z.path
		}
	}
	return ""
}

// processLookupRemedy returns a command that identifies a client's process, or the zero value if the client's address
// is unknown.
func processLookupRemedy(e Entry) Remedy {
	host, port, err := net.SplitHostPort(e.From)
	if err != nil {
		return Remedy{}
	}
	return Remedy{host, "sudo ss -tnp sport = :" + port}
}

func (l *Lock) addNote(text string) {
	if !slices.Contains(l.Notes, text) {
		l.Notes = append(l.Notes, text)
	}
}
