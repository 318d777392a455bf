package stuck

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

// The semaphores of kazoo and Curator consist of a directory of leases and an ordinary lock, the
// gate. Every contender for the gate, including its holder, is waiting for a lease.

// kazooGateSuffix is the suffix that kazoo appends to a semaphore's path to name its gate.
const kazooGateSuffix = "-__lock__"

func isKazooLease(name string) bool { return len(name) == 32 && lockname.GUID(name) == name }

func isCuratorLease(name string) bool { return strings.Contains(name, "-lease-") }

// otherHalfOfSemaphore returns the gate if dir holds the leases of a kazoo semaphore, or the leases if dir is the gate of
// a Curator semaphore. Otherwise it returns "". The scan must include that half, or it would mistake a waiter for a holder.
func (s *snapshot) otherHalfOfSemaphore(dir string) (string, error) {
	switch isKazoo, err := s.isKazooSemaphore(dir); {
	case err != nil:
		return "", err
	case isKazoo:
		return dir + kazooGateSuffix, nil
	case zk.Base(dir) != "locks":
		return "", nil
	}
	leases := zk.Join(zk.Parent(dir), "leases")
	names, _, err := s.reader.List(leases)
	if err != nil || !slices.ContainsFunc(names, isCuratorLease) {
		return "", ignoreUnreadable(err)
	}
	return leases, nil
}

// isKazooSemaphore reports whether a directory has a child that is named like a kazoo lease, or stores a number, as
// kazoo does with the number of permits.
func (s *snapshot) isKazooSemaphore(dir string) (bool, error) {
	if !zk.ValidPath(dir) || dir == "/" {
		return false, nil
	}
	names, _, err := s.reader.List(dir)
	if err != nil {
		return false, ignoreUnreadable(err)
	}
	if slices.ContainsFunc(names, isKazooLease) {
		return true, nil
	}
	_, data, err := s.reader.Znode(dir)
	if err != nil {
		return false, ignoreUnreadable(err)
	}
	_, err = strconv.ParseUint(string(data), 10, 32)
	return err == nil, nil
}

// ignoreUnreadable returns nil if err says that a znode does not exist or is protected, and otherwise err.
func ignoreUnreadable(err error) error {
	if errors.Is(err, zk.ErrNoNode) || errors.Is(err, zk.ErrNoAuth) {
		return nil
	}
	return err
}

// readKazooLeases finds the semaphore of each gate that the scan has seen, and reads all its children. Kazoo counts
// every child as a lease, whatever its name, and even if it is persistent.
func (s *snapshot) readKazooLeases() error {
	var leases []string
	for _, path := range slices.Sorted(maps.Keys(s.znodes)) {
		dir, isGate := strings.CutSuffix(path, kazooGateSuffix)
		if !isGate {
			continue
		}
		isSemaphore, err := s.isKazooSemaphore(dir)
		if err == nil && isSemaphore {
			err = s.visit(dir)
		}
		if err != nil {
			return err
		}
		if z := s.znodes[dir]; isSemaphore && z != nil {
			z.holdsLeases = true
			for _, name := range z.children {
				leases = append(leases, zk.Join(dir, name))
			}
		}
	}
	return s.walk(leases)
}

func (s *snapshot) holdsLeases(dir string) bool {
	return s.znodes[dir] != nil && s.znodes[dir].holdsLeases
}

// kazooLeases returns the leases of each kazoo semaphore, by directory. If the scan has not read a directory, only the
// name of a lease and the waiters at the gate identify it.
func (s *snapshot) kazooLeases(queues map[string][]*znode) map[string][]*znode {
	leases := map[string][]*znode{}
	for _, path := range slices.Sorted(maps.Keys(s.znodes)) {
		if s.holdsLeases(path) {
			leases[path] = nil // it may have none; its children come later in this order
		}
		dir := zk.Parent(path)
		looksLikeLease := queues[dir+kazooGateSuffix] != nil && isKazooLease(zk.Base(path))
		if s.holdsLeases(dir) || looksLikeLease {
			leases[dir] = append(leases[dir], s.znodes[path])
		}
	}
	return leases
}

// extractSemaphores returns the semaphores that it recognizes in queues and singles, and removes their directories from
// those maps.
func (s *snapshot) extractSemaphores(queues, singles map[string][]*znode) []Lock {
	locks := []Lock{}
	for dir, leases := range s.kazooLeases(queues) {
		gate := dir + kazooGateSuffix
		if l := s.semaphore(dir, leases, queues[gate]); len(l.Line) > 0 {
			locks = append(locks, l)
		}
		delete(singles, dir)
		delete(queues, dir)
		delete(queues, gate)
	}
	for dir, leases := range queues {
		if zk.Base(dir) != "leases" || dir == s.root || !isCuratorLease(zk.Base(leases[0].path)) {
			continue
		}
		gate := zk.Join(zk.Parent(dir), "locks")
		// In Curator, the gate's holder creates its lease first and then waits until the number of leases is within the
		// limit. Its lease therefore does not count as held.
		if waiters := queues[gate]; len(waiters) > 0 && len(leases) > 1 && waiters[0].owner == leases[len(leases)-1].owner {
			leases = leases[:len(leases)-1]
		}
		locks = append(locks, s.semaphore(zk.Parent(dir), leases, queues[gate]))
		delete(queues, dir)
		delete(queues, gate)
	}
	return locks
}

func (s *snapshot) semaphore(path string, leases, waiters []*znode) Lock {
	l := Lock{Path: path, Semaphore: true}
	for i, z := range slices.Concat(leases, waiters) {
		e := s.entry(z)
		if e.First = i < len(leases); !e.First {
			e.WaitsFor = s.watchedPredecessor(z)
		}
		e.holdsGate = i == len(leases)
		if e.holdsGate && len(waiters) > 1 {
			l.addNote(msg.T("note.gate", "entry", s.shortName(z.path)))
		}
		if z.persistent() && !s.isDeclaredPath(zk.Parent(z.path)) {
			l.addNote(msg.T(s.adviceKey("note.persistent_lease", "note.persistent_lease.path")))
		}
		l.Line = append(l.Line, e)
	}
	return l
}
