package stuck

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

// A contender is an entry of a lock queue.
type contender struct {
	*znode
	lockname.Entry
	index   int
	watched []string // paths in the lock's directory that the owner watches, whether or not they exist
	// watchesComplete reports whether watched lists all of the owner's data watches in the directory. It is false if a
	// server did not report its watches, if the znode has no owner, or if the owner has disconnected, which drops its
	// watches.
	watchesComplete bool
}

// A queue decides which entries of a lock hold it and which wait. Watches take precedence over names and positions,
// and an entry for which neither is conclusive is reported as undetermined.
type queue struct {
	*snapshot
	lock       Lock
	entries    []*contender
	byPath     map[string]*contender
	bySession  map[int64][]*contender
	nonEntries []string // sorted names of the directory's children that are not entries
	schemes    []string // distinct naming schemes among the entries
	overflowed bool     // the sequence counter overflowed, so the numbers do not determine the order
}

// queueLock returns the description of a lock whose contenders are ordered by sequence number.
func (s *snapshot) queueLock(dir string, znodes []*znode) Lock {
	q := s.newQueue(dir, znodes)
	if len(q.schemes) > 1 {
		q.addUndeterminedReason(msg.T("undetermined.mixed", "schemes", strings.Join(q.schemes[:min(len(q.schemes), maxEntries)], ", ")))
	}
	for _, c := range q.entries {
		e := s.entry(c.znode)
		var doubt string
		switch blocker := q.blocker(c); {
		case q.overflowed && len(znodes) > 1:
			doubt = q.placeOverflowed(c, &e)
		case blocker == nil:
			doubt = q.placeFront(c, &e)
		default:
			doubt = q.placeBehind(c, blocker, &e)
		}
		if e.Undetermined = doubt != ""; e.Undetermined {
			q.addUndeterminedReason(doubt)
		}
		q.lock.Line = append(q.lock.Line, e)
	}
	if i := slices.IndexFunc(q.entries, func(c *contender) bool { return c.Overflowed() }); i >= 0 {
		q.addProblem(q.entries[i], Overflow, msg.T("wrong.overflow"))
	}
	q.findReaderDeadlocks()
	s.addWatchers(&q.lock, znodes)
	return q.lock
}

func (s *snapshot) newQueue(dir string, znodes []*znode) *queue {
	q := &queue{snapshot: s, lock: Lock{Path: dir}, byPath: map[string]*contender{}, bySession: map[int64][]*contender{}}
	for i, z := range znodes {
		c := &contender{znode: z, Entry: lockname.Parse(zk.Base(z.path)), index: i}
		c.watchesComplete = s.allAnswered("wchp") && z.owner != 0 && s.client(z.owner).Link != Gone
		if own := q.bySession[z.owner]; own != nil {
			c.watched = own[0].watched
		} else {
			c.watched = slices.DeleteFunc(slices.Clone(s.watches[z.owner]), func(path string) bool { return path == dir || zk.Parent(path) != dir })
			slices.SortFunc(c.watched, compareSequence)
		}
		q.entries, q.byPath[z.path], q.bySession[z.owner] = append(q.entries, c), c, append(q.bySession[z.owner], c)
		q.overflowed = q.overflowed || c.Overflowed()
	}
	// A name of unknown form may differ from the others only because it contains its client's name. It therefore counts
	// as a separate scheme only if the queue also has entries from a known library.
	library := slices.ContainsFunc(q.entries, func(c *contender) bool { return c.Library != lockname.Other })
	exclusive := map[string]bool{} // prefixes whose entries were seen waiting for each other
	for _, c := range q.entries {
		if scheme := cmp.Or(c.Scheme, c.Prefix, c.Number); (library || c.Scheme != "") && !slices.Contains(q.schemes, scheme) {
			q.schemes = append(q.schemes, scheme)
		}
		if c.Mode != lockname.UnknownMode || !q.isOnlyEntryOfSession(c) {
			continue
		}
		if p := q.byPath[q.watchedPredecessor(c.znode)]; p != nil && p.Prefix == c.Prefix {
			exclusive[c.Prefix] = true
		}
	}
	for _, c := range q.entries {
		if c.Mode == lockname.UnknownMode && exclusive[c.Prefix] {
			c.Mode = lockname.Exclusive
		}
	}
	if z := s.znodes[dir]; z != nil {
		q.nonEntries = slices.DeleteFunc(slices.Clone(z.children), func(name string) bool { return q.byPath[zk.Join(dir, name)] != nil })
		slices.Sort(q.nonEntries)
	}
	return q
}

// isOnlyEntryOfSession reports whether c's session has no other entry in the queue. Watches belong to sessions, so they
// can be attributed to c only in that case.
func (q *queue) isOnlyEntryOfSession(c *contender) bool { return len(q.bySession[c.owner]) == 1 }

// nearestBefore returns the closest entry before c that satisfies match, or nil.
func (q *queue) nearestBefore(c *contender, match func(*contender) bool) *contender {
	for _, o := range slices.Backward(q.entries[:c.index]) {
		if match(o) {
			return o
		}
	}
	return nil
}

// blocker returns the closest entry before c that may exclude it, or nil. Any two entries are assumed to exclude each
// other unless both are readers.
func (q *queue) blocker(c *contender) *contender {
	return q.nearestBefore(c, func(o *contender) bool { return c.Mode != lockname.Shared || o.Mode != lockname.Shared })
}

// The methods placeOverflowed, placeFront and placeBehind record in e whether an entry holds the lock or waits for it.
// If the evidence is inconclusive, they return the reason instead.

// placeOverflowed determines the role of an entry after the sequence counter has overflowed. The order then depends on
// how each client compares the numbers, so only a watch is conclusive.
func (q *queue) placeOverflowed(c *contender, e *Entry) (doubt string) {
	if i := slices.IndexFunc(c.watched, func(path string) bool { return q.byPath[path] != nil && path != c.path }); i >= 0 && q.isOnlyEntryOfSession(c) {
		e.WaitsFor = c.watched[i]
		return ""
	}
	return msg.T("undetermined.overflow")
}

// placeFront determines the role of an entry that no earlier entry blocks. Such an entry holds the lock unless there is
// a sign that it may be waiting.
func (q *queue) placeFront(c *contender, e *Entry) (doubt string) {
	if writer := q.laterWriter(c); writer != "" {
		return msg.T("undetermined.watching", "entry", q.shortName(c.path), "znode", q.shortName(writer))
	}
	for _, path := range slices.Backward(c.watched) {
		switch o := q.byPath[path]; {
		case o == nil && q.placeBehindNonEntry(c, path, e):
			return ""
		case o == nil:
		case o.owner == c.owner, q.otherEntryExplainsWatch(c, o):
			continue
		case o.index < c.index && q.isOnlyEntryOfSession(c) && c.Library == lockname.Other:
			e.WaitsFor = path
			return ""
		}
		doubt = cmp.Or(doubt, msg.T("undetermined.watching", "entry", q.shortName(c.path), "znode", q.shortName(path)))
	}
	if doubt == "" {
		doubt = q.hiddenWaitReason(c)
	}
	e.First = doubt == ""
	return doubt
}

// placeBehindNonEntry examines c's watch on path, a sibling that is not in the queue. It reports whether c is waiting
// for that sibling, and if so sets e.WaitsFor. It may also record a Blocked problem.
func (q *queue) placeBehindNonEntry(c *contender, path string, e *Entry) bool {
	name, z := zk.Base(path), q.znodes[path]
	if _, listed := slices.BinarySearch(q.nonEntries, name); !listed && z == nil {
		return false
	}
	waits := c.QueuesBehind(name) || c.Library == lockname.Other && isEarlierSibling(path, c.path)
	// An earlier persistent entry may be a legitimate holder; see [Options.Persistent].
	if (z == nil || z.persistent()) && !isEarlierSibling(path, c.path) && (waits || c.Library == lockname.Other) {
		q.addProblem(c, Blocked, msg.T("wrong.blocked", "znode", name), path)
	}
	if waits = waits && (c.index == 0 || q.isOnlyEntryOfSession(c)); waits {
		e.WaitsFor = path
	}
	return waits
}

// otherEntryExplainsWatch reports whether the watch that c's session has on o may belong to another of the session's
// entries. That entry must come after both c and o, and be one that could wait for o.
func (q *queue) otherEntryExplainsWatch(c, o *contender) bool {
	return slices.ContainsFunc(q.bySession[c.owner], func(own *contender) bool {
		return own.index > max(c.index, o.index) && (own.Mode != lockname.Shared || o.Mode != lockname.Shared)
	})
}

// hiddenWaitReason returns the reason why an entry at the front may be waiting without a visible watch, or "".
func (q *queue) hiddenWaitReason(c *contender) string {
	if c.Library == lockname.Curator && c.Scheme == lockname.LeaseScheme && c.index > 0 && c.index == len(q.entries)-1 {
		return msg.T("undetermined.lease")
	}
	if c.watchesComplete {
		return ""
	}
	if i := slices.IndexFunc(q.nonEntries, c.QueuesBehind); i >= 0 {
		return msg.T("undetermined.stranger", "znode", q.nonEntries[i])
	}
	if c.isKazooReader() && slices.ContainsFunc(q.entries[c.index:], (*contender).isKazooWriter) {
		return msg.T("undetermined.kazoo_reader")
	}
	return ""
}

// placeBehind determines the role of an entry that is queued behind blocker. Such an entry usually waits, but it may
// also hold the lock, for example as a reader under its own session's write lock.
func (q *queue) placeBehind(c, blocker *contender, e *Entry) (doubt string) {
	watched := cmp.Or(q.watchedPredecessor(c.znode), q.laterWriter(c))
	if writer := q.ownWriteLock(c); writer != nil {
		// Newer versions of Curator give a read lock that is taken under a write lock the same sequence number as the
		// write lock.
		if e.First = writer.Seq == c.Seq || c.watchesComplete && !slices.Contains(c.watched, writer.path); e.First {
			return ""
		}
		return msg.T("undetermined.session", "entry", q.shortName(c.path))
	}
	if rival := q.nearestBefore(c, c.mustWaitFor); rival != nil && (watched != "" || !c.isCuratorReader()) {
		if watched == "" && !q.isKnownToExclude(c) {
			e.mayHavePermit = true
			return msg.T("undetermined.permits")
		}
		e.WaitsFor = watched
		if watched == "" && !(q.allAnswered("wchp") && c.owner != 0) {
			e.WaitsFor = rival.path
		}
		return ""
	}
	isOwnWatch := q.isOnlyEntryOfSession(c) || q.waitsForOwnEntry(c)
	if watched != "" && isOwnWatch {
		e.WaitsFor = watched
		return ""
	}
	switch {
	case watched != "":
		return msg.T("undetermined.session", "entry", q.shortName(c.path))
	case len(q.schemes) > 1 && c.Scheme != blocker.Scheme:
		doubt = msg.T("undetermined.also", "entry", q.shortName(c.path))
	case c.Mode == lockname.UnknownMode:
		return msg.T("undetermined.mode", "prefix", c.Prefix)
	case blocker.Mode == lockname.UnknownMode:
		return msg.T("undetermined.mode", "prefix", blocker.Prefix)
	case c.isCuratorReader():
		doubt = msg.T("undetermined.curator_reader")
	case c.isKazooWriter():
		doubt = msg.T("undetermined.kazoo_lock")
	default:
		return msg.T("undetermined.also", "entry", q.shortName(c.path))
	}
	if c.watchesComplete && c.Library != lockname.Other { // a waiter from a known library would have a watch
		q.addProblem(c, Overlap, msg.T("wrong.overlap", "znode", q.shortName(blocker.path)), blocker.path)
	}
	return doubt
}

// isKnownToExclude reports whether anything but its position shows that c, which watches no earlier entry, has to wait. The
// position is not enough, because a semaphore's entries can be named like those of a mutex, and servers do not report
// the child watches of its waiters.
func (q *queue) isKnownToExclude(c *contender) bool {
	switch {
	case c.Library != lockname.Other, c.Scheme == lockname.SessionScheme, lockname.NamesMode(zk.Base(c.path)):
		return true
	case q.missingPredecessor(c.znode, false) != "":
		return true
	}
	return slices.ContainsFunc(q.entries, func(o *contender) bool { return o.Scheme == c.Scheme && q.waitsAsInMutex(o) })
}

// waitsAsInMutex reports whether c's session watches the entry just before c, and no other. A semaphore's first waiter
// has to watch every holder.
func (q *queue) waitsAsInMutex(c *contender) bool {
	return c.index > 0 && len(c.watched) == 1 && c.watched[0] == q.entries[c.index-1].path
}

// mustWaitFor reports whether c cannot acquire the lock while the earlier entry o exists.
func (c *contender) mustWaitFor(o *contender) bool {
	switch {
	case c.Scheme != o.Scheme, c.Mode == lockname.UnknownMode, c.Seq == o.Seq:
		return false
	case c.isKazooWriter(): // kazoo's Lock ignores readers, and its znodes look like those of WriteLock
		return o.Mode == lockname.Exclusive
	}
	return c.Mode == lockname.Exclusive || o.Mode == lockname.Exclusive
}

// ownWriteLock returns an earlier write lock from the same session as the reader c, or nil. It considers only entries
// that hold the lock or may hold it. A thread that holds the write lock can take the read lock without waiting. Kazoo
// does not allow that, so the result is nil for its readers.
func (q *queue) ownWriteLock(c *contender) *contender {
	if c.Mode != lockname.Shared || c.Library == lockname.Kazoo || c.owner == 0 {
		return nil
	}
	return q.nearestBefore(c, func(o *contender) bool {
		e := q.lock.Line[o.index]
		isOwnWriter := o.owner == c.owner && o.Mode == lockname.Exclusive && o.Scheme == c.Scheme
		mayHold := e.First || e.Undetermined
		return isOwnWriter && mayHold
	})
}

// laterWriter checks whether c is a kazoo reader whose session watches a writer later in the queue. It returns the
// writer's path, or "". In kazoo 2.8, a reader waits for the last writer in the queue, even one that arrived after it.
func (q *queue) laterWriter(c *contender) string {
	if !c.isKazooReader() {
		return ""
	}
	for _, path := range c.watched {
		if o := q.byPath[path]; o != nil && o.index > c.index && o.isKazooWriter() {
			return path
		}
	}
	return ""
}

// findReaderDeadlocks looks for a reader and a later writer that wait for each other, directly or through other
// entries. It records a WaitCycle problem for each such reader.
func (q *queue) findReaderDeadlocks() {
	for _, c := range q.entries {
		writer := q.laterWriter(c)
		if writer == "" || !q.isOnlyEntryOfSession(c) || q.overflowed {
			continue
		}
		o := q.byPath[writer]
		for o != nil && o.index > c.index {
			next := q.byPath[q.lock.Line[o.index].WaitsFor]
			if next != nil && next.index >= o.index {
				break
			}
			o = next
		}
		if o == c {
			q.addProblem(c, WaitCycle, msg.T("wrong.reader_cycle", "znode", q.shortName(writer)),
				clientLabel(q.lock.Line[c.index]), clientLabel(q.lock.entry(writer)))
		}
	}
}

func (c *contender) isKazooReader() bool {
	return c.Library == lockname.Kazoo && c.Mode == lockname.Shared
}

func (c *contender) isKazooWriter() bool {
	return c.Library == lockname.Kazoo && c.Mode == lockname.Exclusive
}

// isCuratorReader reports whether c is a Curator read lock. Such an entry may hold the lock despite earlier writers: in
// Curator 5.4, a read lock that was taken under a write lock stays held after the write lock is released, even if other
// writers arrived in between.
func (c *contender) isCuratorReader() bool {
	return c.Library == lockname.Curator && c.Scheme == lockname.ReadWriteScheme && c.Mode == lockname.Shared
}

// addUndeterminedReason records a reason why the holders cannot be determined. It keeps at most maxProblems distinct
// reasons.
func (q *queue) addUndeterminedReason(reason string) {
	if reasons := q.lock.Undetermined; len(reasons) < maxProblems && !slices.Contains(reasons, reason) {
		q.lock.Undetermined = append(reasons, reason)
	}
}

// addProblem records a problem with an entry.
func (q *queue) addProblem(c *contender, what Fault, text string, with ...string) {
	q.lock.Wrong = append(q.lock.Wrong, Problem{What: what, Znode: c.path, With: with, Text: text, Free: processLookupRemedy(q.entry(c.znode))})
}
