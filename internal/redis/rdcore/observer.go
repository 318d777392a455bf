package rdcore

import (
	"iter"
	"maps"
	"slices"
)

// An Observer is notified after each change to a key. Its methods must not call the Core.
type Observer interface {
	KeyChanged(key string, k Key)
	// KeyDeleted reports a deletion and whether it was caused by expiry. On a replica, expired is always false.
	KeyDeleted(key string, expired bool)
}

// A Key describes the value stored at a key.
type Key struct {
	Text     string // the string, or a collection's entries, as in "a b" or "a=1 b=2"
	Fields   int    // number of fields or members; 0 for a string
	Volatile bool   // the key has a TTL
	Expires  int64  // last millisecond in which the key exists, by the server's wall clock
	Kind     Kind
}

// Show reports every key to the observer as if it had just changed. This lets the observer recompute expiry times after
// a clock change.
func (c *Core) Show() {
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		c.reportKey(key, c.keys[key])
	}
}

// SetObserver sets the observer of future changes, or removes it if o is nil. Clones do not inherit the observer.
func (c *Core) SetObserver(o Observer) { c.observer = o }

// All returns every stored key in order of name, including any that has expired but is not yet deleted.
func (c *Core) All() iter.Seq2[string, Key] {
	return func(yield func(string, Key) bool) {
		for _, key := range slices.Sorted(maps.Keys(c.keys)) {
			if !yield(key, c.keys[key].describe()) {
				return
			}
		}
	}
}

// SetTracer registers a function that is called with the upper-case name of each command, including unknown commands
// and those that scripts call. A command in a script or transaction may be reported more than once. Clones do not
// inherit the function.
func (c *Core) SetTracer(f func(command string)) { c.tracer = f }

func (c *Core) lookupCommand(name string) (command, bool) {
	if c.tracer != nil {
		c.tracer(name)
	}
	cmd, ok := commands[name]
	return cmd, ok
}
