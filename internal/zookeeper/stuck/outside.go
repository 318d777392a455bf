package stuck

import (
	"maps"
	"slices"
)

// This file follows waits out of the inspected path. A deadlock needs only one of its locks to be under the path, and the
// others must be judged by the same evidence as in a scan of the whole tree.

// An outsideScan is the result of scanning the whole tree for the rest of a cycle.
type outsideScan struct {
	znodes    map[string]*znode
	denied    []string // further paths that are protected by an ACL
	truncated bool     // the scan reached maxReads
}

// scanOutside scans the whole tree if a cycle may leave the root.
func (s *snapshot) scanOutside() error {
	if s.root == "/" || !s.cycleMayLeaveRoot() {
		return nil
	}
	whole := s.wholeTree(maps.Clone(s.znodes))
	if err := whole.scanLocks(); err != nil {
		return err
	}
	s.outside = &outsideScan{znodes: whole.znodes, denied: whole.denied, truncated: whole.truncated}
	return nil
}

// wholeTree returns a copy of the snapshot whose root is that of the tree, and which has the given znodes.
func (s *snapshot) wholeTree(znodes map[string]*znode) *snapshot {
	whole := *s
	whole.root = "/"
	whole.Persistent = false // it applies only to the path that the user gave
	whole.znodes = znodes
	whole.denied = nil
	whole.truncated = false
	return &whole
}

// cycleMayLeaveRoot reports whether the locks under the root may be part of a cycle. That takes a waiter. If the servers
// have listed their ephemeral znodes, the list must also suggest a cycle, so that a healthy queue costs no further reads.
func (s *snapshot) cycleMayLeaveRoot() bool {
	locks, _ := s.recognize()
	if s.owners == nil {
		mayWait := func(e Entry) bool { return !e.First && e.Session != "" }
		return slices.ContainsFunc(locks, func(l Lock) bool { return slices.ContainsFunc(l.Line, mayWait) })
	}
	graph := s.newWaitGraph(locks)
	isInCycle := func(e Entry) bool {
		mayHold := e.First || e.Undetermined
		return mayHold && graph.cycle(e, true, func(wait) bool { return true }) != nil
	}
	return slices.ContainsFunc(locks, func(l Lock) bool { return slices.ContainsFunc(l.Line, isInCycle) })
}

// outsideLocks returns the locks that have no entry in common with those under the root.
func (s *snapshot) outsideLocks(inside []Lock) []Lock {
	if s.outside == nil {
		return s.listedOutsideLocks()
	}
	isInside := map[string]bool{}
	for _, l := range inside {
		for _, e := range l.Line {
			isInside[e.Znode] = e.Znode != ""
		}
	}
	locks, _ := s.wholeTree(s.outside.znodes).recognize()
	return slices.DeleteFunc(locks, func(l Lock) bool {
		return slices.ContainsFunc(l.Line, func(e Entry) bool { return isInside[e.Znode] })
	})
}

// listedOutsideLocks returns the locks that the scan did not reach, as far as the list of ephemeral znodes and the watches
// show them. It reads no znode, so it cannot tell a sequence number from an ID, and marks every lock as unconfirmed.
func (s *snapshot) listedOutsideLocks() []Lock {
	znodes := map[string]*znode{}
	for path, owner := range s.owners {
		if s.znodes[path] == nil && s.mayBeLock(path) {
			znodes[path] = &znode{path: path, owner: owner}
		}
	}
	locks, _ := s.wholeTree(znodes).recognize()
	locks = slices.DeleteFunc(locks, func(l Lock) bool { return l.Unconfirmed })
	for i := range locks {
		locks[i].Unconfirmed = true
	}
	return locks
}
