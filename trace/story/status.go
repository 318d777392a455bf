package story

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/view"
)

// A status line names at most maxNamedLocks locks, and at most maxNamedWaiters waiting clients for each lock.
const (
	maxNamedLocks   = 20
	maxNamedWaiters = 8
)

// Status returns one line that lists the clients that hold the lock, or think they do, and those that are waiting.
// If the trace has several locks, it describes each one that is in use.
func (t Teller) Status(c *trace.Cursor) string {
	v := view.At(c)
	locks := locksInUse(c.Trace(), v)
	if len(c.Trace().Places) < 2 || len(locks) == 0 {
		return t.lockStatus(c, v)
	}
	var parts []string
	for _, lock := range locks[:min(len(locks), maxNamedLocks)] {
		parts = append(parts, t.Catalogue.Say("standing.lock", "lock", lock, "status", t.lockStatus(c, v.Only(lock))))
	}
	if more := len(locks) - maxNamedLocks; more > 0 {
		parts = append(parts, t.Catalogue.Say(t.Catalogue.plural("standing.locks", more), "n", fmt.Sprint(more)))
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
			used[p.Part.Lock] = true
		}
	}
	delete(used, "")
	return slices.Sorted(maps.Keys(used))
}

// lockStatus lists the holders and waiters in a view.
func (t Teller) lockStatus(c *trace.Cursor, v *view.View) string {
	parts, waiting := []string{t.holders(c, v)}, 0
	for i, p := range v.State().Procs {
		n := trace.Node(i)
		if recorded := p.Phase == trace.NotStarted; !p.Waits() && (!recorded || v.HasLock(n) || v.Wait(n).Way == view.NotWaiting) {
			continue
		}
		waiting++
		if waiting > maxNamedWaiters {
			continue
		}
		who := c.Trace().Name(n)
		if blockers := v.BlockingClaims(n); len(blockers) > 0 {
			parts = append(parts, t.Catalogue.Say("standing.waits.for", "who", who, "owner", c.Trace().Name(blockers[len(blockers)-1].Owner)))
		} else {
			parts = append(parts, t.Catalogue.Say("standing.waits", "who", who))
		}
	}
	if more := waiting - maxNamedWaiters; more > 0 {
		parts = append(parts, t.Catalogue.Say(t.Catalogue.plural("standing.more", more), "n", fmt.Sprint(more)))
	}
	return strings.Join(parts, "; ")
}

// holders names the lock holders. If there are none, it names the recorded clients that are first in the queue, because
// recorded clients do not report when they acquire a lock.
func (t Teller) holders(c *trace.Cursor, v *view.View) string {
	key, names := "standing.holds", nodeNames(c, v.State().Holders())
	if len(names) > 1 && c.Trace().ExceedsPermits(v.State().Procs) {
		return t.Catalogue.Say("violation", "count", fmt.Sprint(len(names)), "names", i18n.JoinItems(names...))
	}
	if len(names) == 0 {
		key = "standing.first"
		for i, p := range v.State().Procs {
			if n := trace.Node(i); p.Phase == trace.NotStarted && v.HasLock(n) {
				names = append(names, c.Trace().Name(n))
			}
		}
	}
	if len(names) == 0 {
		return t.Catalogue.Say("standing.nobody")
	}
	return t.Catalogue.Say(t.Catalogue.plural(key, len(names)), "who", List(names))
}
