package stuck

import (
	"maps"
	"slices"
	"time"

	"lockstep/internal/record/label"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

// recognize groups the scanned znodes into locks. It also returns the paths of the ephemeral
// znodes that belong to none.
func (s *snapshot) recognize() (locks []Lock, other []string) {
	queues, singles := map[string][]*znode{}, map[string][]*znode{}
	for _, path := range slices.SortedFunc(maps.Keys(s.znodes), compareSequence) {
		z, dir := s.znodes[path], zk.Parent(path)
		switch {
		case s.isSequential(path):
			if z.owner != 0 || s.declaredPersistent(z) || z.stat == nil && hasLockName(path) {
				queues[dir] = append(queues[dir], z)
			}
		case z.owner != 0, s.declaredPersistent(z):
			singles[dir] = append(singles[dir], z)
		}
	}
	locks = s.extractSemaphores(queues, singles)
	for dir, entries := range queues {
		slices.SortStableFunc(entries, compareEntries)
		named := slices.ContainsFunc(entries, func(z *znode) bool { return hasLockName(z.path) || s.declaredPersistent(z) })
		chained, registry := s.watchPattern(entries)
		isScanRoot := dir == s.root && dir != "/"
		mayBeLock := chained || isScanRoot || lockname.IsLockPath(dir)
		if named || mayBeLock && !registry {
			l := s.queueLock(dir, entries)
			l.Unconfirmed = !named && !chained
			if l.Unconfirmed {
				l.Wrong = nil
			}
			locks = append(locks, l)
			continue
		}
		for _, z := range entries {
			other = append(other, z.path)
		}
	}
	for _, znodes := range singles {
		for _, z := range znodes {
			if l := s.singleLock(z); !l.Unconfirmed || len(l.Line) > 1 || z.path == s.root {
				locks = append(locks, l)
			} else if z.owner != 0 {
				other = append(other, z.path)
			}
		}
	}
	slices.Sort(other)
	return locks, other
}

func hasLockName(path string) bool {
	known, _ := lockname.Classify(zk.Base(path))
	return known
}

// declaredPersistent reports whether [Options.Persistent] applies to a znode. A znode that has ever had children is a
// directory, not a held lock.
func (s *snapshot) declaredPersistent(z *znode) bool {
	return s.Persistent && z.persistent() && z.stat.Cversion == 0 && z.stat.NumChildren == 0 &&
		(z.path == s.root || zk.Parent(z.path) == s.root)
}

// isDeclaredPath reports whether the user has already declared path to be a lock built from persistent znodes.
func (s *snapshot) isDeclaredPath(path string) bool { return s.Persistent && path == s.root }

// watchPattern classifies the watches among a directory's entries. It sets chained if a session watches an entry ahead
// of one of its own, as lock waiters do. It sets registry if a session watches an entry behind all of its own, as
// members of a service registry do.
func (s *snapshot) watchPattern(entries []*znode) (chained, registry bool) {
	last := map[int64]int{}
	for i, z := range entries {
		last[z.owner] = i
	}
	for i, z := range entries {
		waitsForItself := last[z.owner] == i && s.ownPredecessor(z) != ""
		chained = chained || waitsForItself || s.missingPredecessor(z, true) != ""
		for _, id := range s.watchers[z.path] {
			if lastOwned, ok := last[id]; ok && id != z.owner {
				chained, registry = chained || lastOwned > i, registry || lastOwned < i
			}
		}
	}
	return chained, registry
}

// singleLock returns the description of a lock that consists of one znode.
func (s *snapshot) singleLock(z *znode) Lock {
	l := Lock{Path: z.path, Line: []Entry{s.entry(z)}, Unconfirmed: !lockname.IsLockPath(z.path)}
	if s.declaredPersistent(z) { // the children of the declared path may also be data
		l.Unconfirmed = z.path != s.root && !lockname.IsLockPath("/"+zk.Base(z.path))
	}
	l.Line[0].First = true
	s.addWatchers(&l, []*znode{z})
	return l
}

// watchedPredecessor returns the nearest earlier sibling that an entry's session watches, or "".
func (s *snapshot) watchedPredecessor(z *znode) (nearest string) {
	for _, path := range s.watches[z.owner] {
		if isEarlierSibling(path, z.path) && s.znodes[path] != nil && compareSequence(path, nearest) > 0 {
			nearest = path
		}
	}
	return nearest
}

func isEarlierSibling(path, other string) bool {
	return zk.Parent(path) == zk.Parent(other) && sequenceNumber(path) != "" && sequenceRank(path) < sequenceRank(other)
}

// addWatchers appends an entry to l for each session that watches the lock's znodes but owns none of them.
func (s *snapshot) addWatchers(l *Lock, entries []*znode) {
	listed := map[int64]bool{}
	for _, z := range entries {
		listed[z.owner] = true
	}
	for _, z := range entries {
		for _, id := range slices.Sorted(slices.Values(s.watchers[z.path])) {
			if !listed[id] {
				listed[id] = true
				l.Line = append(l.Line, Entry{WaitsFor: z.path, Client: s.client(id)})
			}
		}
	}
}

func (s *snapshot) entry(z *znode) Entry {
	e := Entry{Znode: z.path, Link: Unknown}
	if z.owner != 0 {
		e.Client = s.client(z.owner)
	} else if z.persistent() {
		e.Link = NoSession
	}
	if z.stat != nil {
		created := time.UnixMilli(z.stat.Ctime)
		e.Since, e.Says = &created, z.data
	}
	return e
}

func (s *snapshot) client(id int64) Client {
	c := Client{Session: label.SessionID(id), Link: Unknown, From: s.clientAddrs[id]}
	switch {
	case c.From != "":
		c.Link = Open
	case s.isUnseen(id):
		if s.allAnswered("cons") {
			c.Link = Gone
		}
		if at, ok := s.expiry[id]; ok {
			c.Ends = &at
		}
	}
	return c
}
