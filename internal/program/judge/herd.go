package judge

import (
	"lockstep/trace"
	"lockstep/zk"
)

// This file counts the waiters that one release wakes. A client that gives up usually leaves its watch on the server. If it
// queues again, that watch notifies it out of turn, which says nothing about whom the lock's waiters watch.

// A watch is set on the data of a znode, or on its children.
type watch struct {
	path     string
	children bool
}

// noteWatch records the watch that a request of c has set, if any.
func (c *Client) noteWatch(m trace.Msg) {
	if m.Watch {
		c.watches[watch{m.Path, m.Op == trace.GetChildren}] = true
	}
}

// abandonWatches records that c has left its place in the queue, and no longer waits for the watches that it has set.
func (c *Client) abandonWatches() {
	for w := range c.watches {
		c.watches[w] = false
	}
}

// fireWatches removes the watches of c that a change to a znode triggers, and records whether c had abandoned them all.
func (c *Client) fireWatches(e Event) {
	triggered := []watch{{e.Path, false}}
	if e.Kind != Changed {
		triggered = append(triggered, watch{zk.Parent(e.Path), true})
	}
	var fired, awaited bool
	for _, w := range triggered {
		inUse, isSet := c.watches[w]
		fired = fired || isSet
		awaited = awaited || inUse
		delete(c.watches, w)
	}
	if fired {
		c.strayNotice = !awaited
	}
}

// noteWakeups records how many waiters a request of a release has woken.
func (s *State) noteWakeups(woken []int) {
	n := 0
	for _, i := range woken {
		if !s.Clients[i].strayNotice {
			n++
		}
	}
	s.Notes.Wakeups = max(s.Notes.Wakeups, n)
}
