package story

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A status line names at most maxNamedLocks locks, and at most maxNamedWaiters waiting clients for each lock.
const (
	maxNamedLocks   = 20
	maxNamedWaiters = 8
)

// Status returns one line that lists the clients that hold the lock, or think they do, and those that are waiting.
// If the trace has several locks, it describes each one that is in use.
func (nr Narrator) Status(c *trace.Cursor) string {
	v := view.At(c)
	locks := locksInUse(c.Trace(), v)
	if len(c.Trace().Permits) < 2 || len(locks) == 0 {
		return nr.lockStatus(c, v)
	}
	var parts []string
	for _, lock := range locks[:min(len(locks), maxNamedLocks)] {
		parts = append(parts, nr.Say("standing.lock", "lock", lock, "status", nr.lockStatus(c, v.Only(lock))))
	}
	if more := len(locks) - maxNamedLocks; more > 0 {
		parts = append(parts, nr.Say(nr.messages().Plural("standing.locks", more), "n", fmt.Sprint(more)))
	}
	return strings.Join(parts, " | ")
}

// locksInUse returns the locks that a client has claimed, holds or waits for, in sorted order.
func locksInUse(tr *trace.Trace, v *view.View) []string {
	used := map[string]bool{}
	for _, claim := range v.Claims() {
		used[tr.LockOf(claim.Lock)] = true
	}
	for _, p := range v.State().Procs {
		for hold := range p.Holds.All() {
			used[hold.Lock] = true
		}
		if p.WantsLock() {
			used[p.LatestHold.Lock] = true
		}
	}
	delete(used, "")
	return slices.Sorted(maps.Keys(used))
}

// lockStatus lists the holders and waiters in a view.
func (nr Narrator) lockStatus(c *trace.Cursor, v *view.View) string {
	clients := status.All(c, v)
	parts, waiting := nr.holders(c, v, clients), 0
	for i, client := range clients {
		n := trace.Node(i)
		if !client.Blocked {
			continue
		}
		waiting++
		if waiting > maxNamedWaiters {
			continue
		}
		who := c.Trace().Name(n)
		if client.Kind == status.Waking {
			parts = append(parts, nr.Say("standing.wakes", "who", who))
		} else if blockers := v.BlockingClaims(n); len(blockers) > 0 {
			parts = append(parts, nr.Say("standing.waits.for", "who", who, "owner", c.Trace().Name(blockers[len(blockers)-1].Owner)))
		} else {
			parts = append(parts, nr.Say("standing.waits", "who", who))
		}
	}
	if more := waiting - maxNamedWaiters; more > 0 {
		parts = append(parts, nr.Say(nr.messages().Plural("standing.more", more), "n", fmt.Sprint(more)))
	}
	return strings.Join(parts, "; ")
}

var holderKeys = map[status.Kind]string{
	status.Holding: "standing.holds",
	status.Split:   "standing.split",
	status.Early:   "standing.stale",
	status.Stale:   "standing.stale",
	status.First:   "standing.first",
}

// holders names the clients that hold the lock or think they do. It includes the recorded clients that are first in the
// queue, because recorded clients do not report when they acquire a lock.
func (nr Narrator) holders(c *trace.Cursor, v *view.View, clients []status.Client) (parts []string) {
	if names := c.Trace().Names(c.Trace().Conflicting(v.State().Procs)); len(names) > 1 {
		return []string{nr.Say("violation", "count", fmt.Sprint(len(names)), "names", i18n.JoinItems(names...))}
	}
	groups := map[string][]string{}
	for n, client := range clients {
		if key, ok := holderKeys[client.Kind]; ok {
			groups[key] = append(groups[key], c.Trace().Name(trace.Node(n)))
		}
	}
	if len(groups) == 0 {
		return []string{nr.Say("standing.nobody")}
	}
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		parts = append(parts, nr.Say(nr.messages().Plural(key, len(groups[key])), "who", i18n.List(groups[key])))
	}
	return parts
}
