package rdcore

import (
	"iter"
	"maps"
	"slices"
)

// Observer is told of every change, when it has happened. It must not call the core.
type Observer interface {
	KeyChanged(key string, k Key)
	// KeyDeleted tells whether its time had come or somebody asked for it. A replica is not told
	// why.
	KeyDeleted(key string, expired bool)
}

// Key is what there is to know of a key.
type Key struct {
	Text     string // the string; or the fields or members in order, with their values or scores: "c1#1=2 …"
	Fields   int    // or members; 0 for a string
	Volatile bool   // it expires
	Expires  int64  // the last millisecond in which it is there, by the server's wall clock
	Kind     Kind
}

// Show tells the observer of every key, as if it had just changed: it may know until when keys live by
// another clock.
func (c *Core) Show() {
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		c.show(key, c.keys[key])
	}
}

// SetObserver chooses who is told of changes from now on; nil is nobody. A clone has none.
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

// SetTracer registers a function that is called with the name of each command, whether it comes from a client or a
// script, and whether or not it exists. A clone has none.
func (c *Core) SetTracer(f func(command string)) { c.tracer = f }

func (c *Core) lookUp(name string) (command, bool) {
	if c.tracer != nil {
		c.tracer(name)
	}
	cmd, ok := commands[name]
	return cmd, ok
}
