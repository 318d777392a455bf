package zkcore

import (
	"iter"

	"lockstep/zk"
)

// This file provides read-only views for administration. They do not extend a session's deadline or consume a zxid.

// Znodes returns an iterator over all znodes, in unspecified order. Each value is valid only until the next iteration.
func (c *Core) Znodes() iter.Seq[*Znode] {
	return func(yield func(*Znode) bool) {
		for at := range c.tree.nodes {
			if c.tree.nodes[at].path == "" {
				continue // unused slot
			}
			if z := c.znodeView(int32(at)); !yield(&z) {
				return
			}
		}
	}
}

// ZnodeCount returns the number of znodes as a real server reports it. Such a server counts the root twice, because it
// stores the root under both "/" and "".
func (c *Core) ZnodeCount() int { return c.tree.paths.used + 2 }

// A Watch describes a registered watch. A persistent watch appears twice: as a data watch and as a child watch. In
// ZooKeeper 3.8.0, so does a recursive one.
type Watch struct {
	Session int64
	Path    string
	Kind    WatchKind
	Mode    WatchMode
}

// Watches returns an iterator over all watches, grouped by session.
func (c *Core) Watches() iter.Seq[Watch] {
	return func(yield func(Watch) bool) {
		for _, pos := range c.sessions.appendSorted(nil) {
			s := &c.sessions.all[pos]
			for at := s.watches; at != none; at = c.watches.all[at].sessionNext {
				w := &c.watches.all[at]
				if !yield(Watch{s.id, c.watches.paths[w.path].path, w.kind, w.mode}) {
					return
				}
			}
		}
	}
}

// Timeout returns a session's negotiated timeout in milliseconds, or 0 if there is no such session.
func (c *Core) Timeout(session int64) int32 {
	if pos := c.sessions.find(session); pos != none {
		return c.sessions.all[pos].timeout
	}
	return 0
}

// Ephemerals returns the paths of a session's ephemeral znodes, in the order in which closing the session would delete
// them.
func (c *Core) Ephemerals(session int64) []string {
	pos := c.sessions.find(session)
	if pos == none {
		return nil
	}
	return c.sessions.all[pos].ephemeralPaths(c.options.Version)
}

func (s *session) ephemeralPaths(v zk.Version) []string {
	if s.ephemerals == nil || s.ephemerals.size == 0 {
		return nil
	}
	return s.ephemerals.cloneOrder(v)
}
