package stuck

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

// maxReads limits the number of znodes that one scan visits.
var maxReads = 10_000

// znode holds the result of scanning one path.
type znode struct {
	path     string
	owner    int64    // owning session of an ephemeral znode, or 0
	stat     *zk.Stat // nil if the stat was not read
	data     string   // the znode's data, if short and printable
	children []string
	wrapped  bool // a child has a negative sequence number
	visited  bool

	holdsLeases bool // it is the directory of a kazoo semaphore, and has a gate
}

func (z *znode) persistent() bool { return z.stat != nil && z.owner == 0 }

// scan reads the znodes that the report needs.
func (s *snapshot) scan() error {
	if err := s.scanLocks(); err != nil {
		return err
	}
	if err := s.scanOutside(); err != nil {
		return err
	}
	return s.findWatchedData()
}

// scanLocks reads the znodes under the root. If the "dump" command listed the ephemeral znodes, it visits only the znodes
// that may belong to locks; otherwise it walks the whole subtree. In either case, the walk stops after maxReads znodes.
func (s *snapshot) scanLocks() error {
	if err := s.visit(s.root); err != nil {
		return err
	}
	root := s.znodes[s.root]
	if root == nil {
		return zk.ErrNoNode
	}
	if sequenceNumber(s.root) != "" && (root.owner != 0 || s.Persistent && len(root.children) == 0) {
		if err := s.visit(zk.Parent(s.root)); err != nil {
			return err
		}
		if s.isSequential(s.root) { // an entry's position depends on the rest of its queue
			s.root = zk.Parent(s.root)
		}
	}
	roots := []string{s.root}
	counterpart, err := s.otherHalfOfSemaphore(s.root)
	if err != nil {
		return err
	}
	if counterpart != "" {
		roots = append(roots, counterpart)
	}
	start := slices.Clone(roots)
	for _, path := range slices.Sorted(maps.Keys(s.owners)) {
		if !slices.ContainsFunc(roots, func(root string) bool { return strings.HasPrefix(path, zk.Join(root, "")) }) {
			continue
		}
		if s.znodes[path] == nil {
			s.znodes[path] = &znode{path: path, owner: s.owners[path]}
		}
		if s.mayBeLock(path) {
			start = append(start, zk.Parent(path), path)
		}
		if isKazooLease(zk.Base(path)) {
			start = append(start, zk.Parent(path)+kazooGateSuffix)
		}
	}
	if err := s.walk(start); err != nil {
		return err
	}
	return s.readKazooLeases()
}

// findWatchedData reads the persistent znodes under the root that have the most watchers, who may be waiting for a
// barrier or a lock. A server can have very many watches, so it tries only a few paths.
func (s *snapshot) findWatchedData() error {
	const maxTries = 20
	paths := slices.DeleteFunc(slices.Sorted(maps.Keys(s.watchers)), func(path string) bool {
		underRoot := path == s.root || strings.HasPrefix(path, zk.Join(s.root, ""))
		return !underRoot || s.owners[path] != 0 || strings.HasPrefix(path, "/zookeeper/")
	})
	slices.SortStableFunc(paths, func(a, b string) int { return len(s.watchers[b]) - len(s.watchers[a]) })
	for _, path := range paths[:min(len(paths), maxTries)] {
		switch stat, _, err := s.reader.Znode(path); {
		case errors.Is(err, zk.ErrNoNode), errors.Is(err, zk.ErrNoAuth):
		case err != nil:
			return err
		case stat.EphemeralOwner == 0:
			s.watchedData = append(s.watchedData, &znode{path: path, stat: &stat})
		}
	}
	return nil
}

// walk visits paths and their descendants. It takes one child from each directory in turn, so that
// a huge directory cannot use up the read limit before the rest of the tree is seen.
func (s *snapshot) walk(paths []string) error {
	seen := map[string]bool{}
	for queue := [][]string{paths}; len(queue) > 0; queue = queue[1:] {
		if len(queue[0]) == 0 {
			continue
		}
		path := queue[0][0]
		queue = append(queue, queue[0][1:])
		if seen[path] {
			continue
		}
		if len(seen) == maxReads {
			s.truncated = true
			break
		}
		seen[path] = true
		if err := s.visit(path); err != nil {
			return err
		}
		if z := s.znodes[path]; z != nil {
			var children []string
			for _, name := range z.children {
				if child := zk.Join(path, name); child != "/zookeeper" && (s.owners == nil || s.mayBeLock(child)) {
					children = append(children, child)
				}
			}
			slices.SortFunc(children, compareSequence) // sorted so that a truncated queue still includes its holder
			queue = append(queue, children)
		}
	}
	return nil
}

// mayBeLock reports whether a znode may be part of a lock and so is worth reading. It relies on the list of ephemeral
// znodes in s.owners.
func (s *snapshot) mayBeLock(path string) bool {
	numbered, watched := sequenceNumber(path) != "", len(s.watchers[path]) > 0
	if s.owners[path] != 0 {
		return numbered || watched || lockname.IsLockPath(path) || isKazooLease(zk.Base(path))
	}
	return numbered && (watched || hasLockName(path)) || s.Persistent && zk.Parent(path) == s.root
}

// visit reads one znode into the snapshot. It is not an error if an ACL protects the znode or if the znode does not
// exist.
func (s *snapshot) visit(path string) error {
	if z := s.znodes[path]; z != nil && z.visited {
		return nil
	}
	z := &znode{path: path, owner: s.owners[path], visited: true}
	children, stat, err := s.reader.List(path)
	denied := errors.Is(err, zk.ErrNoAuth)
	if denied {
		s.denied = append(s.denied, path)
	}
	mayNameOwner := stat.EphemeralOwner != 0 || s.Persistent || s.holdsLeases(zk.Parent(path))
	if denied || err == nil && mayNameOwner {
		var data []byte
		stat, data, err = s.reader.Znode(path) // servers before 3.8.4 and 3.9.2 return the stat despite the ACL
		z.data = printableData(data)
	}
	switch {
	case errors.Is(err, zk.ErrNoNode):
		delete(s.znodes, path)
		return nil
	case err == nil:
		z.owner, z.stat, z.children = stat.EphemeralOwner, &stat, children
		z.wrapped = slices.ContainsFunc(children, func(name string) bool { return isWrappedEntry(name, stat) })
	case !errors.Is(err, zk.ErrNoAuth):
		return err
	}
	s.znodes[path] = z
	return nil
}
