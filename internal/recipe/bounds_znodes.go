package recipe

import "go.starlark.net/starlark"

// A loop that creates a znode in each iteration would fill the memory long before the simulator's limit on calls stops it.

// maxAddedZnodes limits the znodes that one call of an entry point may add, unless it counts them.
const maxAddedZnodes = 100_000

var errZnodeLimit = diagnosticf("possible infinite loop: 100,000 znodes created without returning")

// countCreation must be called after the creation of a znode. It returns an error if a loop seems to create them without end.
func (l *Lock) countCreation(t *starlark.Thread) error {
	if t != l.mainThread {
		return nil
	}
	l.addedZnodes++
	if l.addedZnodes == maxAddedZnodes && !l.hasCounter(t) {
		return errZnodeLimit
	}
	return nil
}

// hasCounter reports whether one of the client's variables may count the iterations of a long loop, which then has an end.
func (l *Lock) hasCounter(t *starlark.Thread) bool {
	for v := range l.variables(t) {
		if is[starlark.Int](v) {
			return true
		}
	}
	return false
}
