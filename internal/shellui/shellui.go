// Package shellui holds what Lockstep's interactive shells need beyond the public API of package scenarios.
package shellui

// A Holder is a client that believes that it holds a task's lock.
type Holder struct {
	Stale   bool // its znode was deleted, and it did not ask for that
	Unaware bool // it has become the first in a queue, but has not listed the queue since
	Token   int  // its fencing token, or 0 if it has none
}

// Package scenarios sets these functions. Its types appear as any, because it imports this package.
var (
	// Brief takes and returns a scenarios.ShellEntry. It replaces zkCli's usage message with short help or an error.
	Brief func(entry any) any
	// IsComment reports whether the shell ignores a line as a comment.
	IsComment func(line string) bool
	// Holders takes a *scenarios.Shell, and returns the holders of its task's lock by name.
	Holders func(shell any) map[string]Holder
)
