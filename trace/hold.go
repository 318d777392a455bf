package trace

import (
	"iter"
	"slices"
	"strconv"
	"strings"
)

// A Hold is a share of a lock. Share is the number of permits, and 0 means all of them.
type Hold struct {
	Lock  string // name of the lock, such as its parent znode or its key
	Share int32
}

func (h Hold) String() string {
	if h.Share == 0 {
		return h.Lock
	}
	return h.Lock + "=" + strconv.Itoa(int(h.Share))
}

// Holds lists the locks that a process has acquired and not started to release, in order of acquisition. A lock that
// was acquired twice appears twice. The list is encoded as a string, such as "/lock" or "/left /right=1", so that it
// can be compared and copied.
type Holds string

// All returns an iterator over the holds.
func (h Holds) All() iter.Seq[Hold] {
	return func(yield func(Hold) bool) {
		for text := range strings.FieldsSeq(string(h)) {
			name, share, _ := strings.Cut(text, "=")
			n, _ := strconv.Atoi(share)
			if !yield(Hold{name, int32(n)}) {
				return
			}
		}
	}
}

func (h Holds) with(hold Hold) Holds {
	return Holds(strings.TrimPrefix(string(h)+" "+hold.String(), " "))
}

// without returns h with the most recent occurrence of hold removed.
func (h Holds) without(hold Hold) Holds {
	all := strings.Fields(string(h))
	for i, name := range slices.Backward(all) {
		if name == hold.String() {
			return Holds(strings.Join(append(all[:i:i], all[i+1:]...), " "))
		}
	}
	return h
}

// Of returns the holds on the given lock.
func (h Holds) Of(lock string) Holds {
	var kept Holds
	for hold := range h.All() {
		if hold.Lock == lock {
			kept = kept.with(hold)
		}
	}
	return kept
}

// Contains reports whether h includes a hold on the given lock.
func (h Holds) Contains(lock string) bool {
	for hold := range h.All() {
		if hold.Lock == lock {
			return true
		}
	}
	return false
}

// Permits returns how many of a lock's total permits h takes. Nested holds do not add up:
// the largest one counts.
func (h Holds) Permits(lock string, total int) int {
	taken := 0
	for hold := range h.All() {
		if hold.Lock == lock {
			taken = max(taken, hold.Permits(total))
		}
	}
	return taken
}

// Unlimited is the number of permits of a lock that any number of clients can share.
const Unlimited = 1 << 20

// Permits returns how many of a lock's total permits h takes.
func (h Hold) Permits(total int) int {
	if h.Share == 0 {
		return total
	}
	return int(h.Share)
}

// Acquires reports whether the process acquires a lock in this change.
func (c *ProcChange) Acquires() bool { return len(c.New.Holds) > len(c.Old.Holds) }

// Enter returns p after a transition to the given phase. hold is the share of the lock that the process requests, has
// acquired or releases.
func (p Proc) Enter(phase ProcPhase, hold Hold, now Time) Proc {
	p.Phase, p.Since, p.Waiting, p.WaitOn = phase, now, false, ""
	if hold.Lock != "" {
		p.LatestHold = hold
	}
	switch {
	case phase == Holding && hold.Lock != "":
		p.Holds = p.Holds.with(hold)
	case phase == Releasing:
		p.Holds = p.Holds.without(hold)
	case phase == Done || phase == Failed:
		p.Holds = ""
	}
	return p
}
