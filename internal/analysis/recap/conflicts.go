package recap

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// A conflict is a period in which a lock has too many holders, and they stay the same. A [trace.Violation] lasts while its holders
// change, so its length belongs to no particular clients.
type conflict struct {
	findings.Finding // names the holders
	from, to         trace.Time
	isOpen           bool // the run ends in it
}

func (c *conflict) length() time.Duration { return c.to.Sub(c.from) }

func compareByLength(a, b *conflict) int { return cmp.Compare(a.length(), b.length()) }

// includes reports whether all clients of a finding are holders in the conflict.
func (c *conflict) includes(f findings.Finding) bool {
	return !slices.ContainsFunc(f.Clients, func(client string) bool { return !slices.Contains(c.Clients, client) })
}

// conflicts lists conflicts in the order of their start.
type conflicts []*conflict

// conflictsOf returns the conflicts of a run, or nil if its events were not kept.
func conflictsOf(t *trace.Trace) (all conflicts) {
	overlaps := t.Summary().Violations
	if len(overlaps) == 0 || !t.Kept() {
		return nil
	}
	locks := slices.Sorted(maps.Keys(t.Permits))
	current := map[string]*conflict{}
	c := t.Cursor()
	c.Seek(overlaps[0].Event)
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if !slices.ContainsFunc(e.Changes, changesHolders) {
			continue
		}
		for _, lock := range locks {
			holders := t.Names(excessHolders(t, c.State(), lock))
			previous := current[lock]
			if previous != nil && slices.Equal(previous.Clients, holders) {
				continue
			}
			if previous != nil {
				previous.to = e.At
				previous.isOpen = false
				delete(current, lock)
			}
			if len(holders) > 0 {
				current[lock] = &conflict{Finding: overlapFinding(t, e.N, holders), from: e.At, to: t.End(), isOpen: true}
				all = append(all, current[lock])
			}
		}
	}
	return all
}

// excessHolders returns the holders of a lock if they are too many, in the order of their nodes.
func excessHolders(t *trace.Trace, state *trace.State, lock string) []trace.Node {
	procs := slices.Clone(state.Procs)
	for n := range procs {
		procs[n].Holds = procs[n].Holds.Of(lock)
	}
	return t.Conflicting(procs)
}

// overlapFinding returns the finding that names the holders after an event.
func overlapFinding(t *trace.Trace, event int, holders []string) findings.Finding {
	f := findings.Finding{Kind: findings.Exclusion, Event: event, Clients: holders}
	overlaps := t.Summary().Violations
	i, beginsOverlap := slices.BinarySearchFunc(overlaps, event, func(o trace.Violation, event int) int { return o.Event - event })
	if beginsOverlap && len(holders) == 2 {
		f.Resource = overlaps[i].Resource
	}
	return f
}

func changesHolders(change trace.Change) bool {
	p, ok := change.(*trace.ProcChange)
	return ok && (p.Old.Holds != p.New.Holds || p.Old.IsHolder() != p.New.IsHolder())
}

// without returns the conflicts that none of the findings describes.
func (all conflicts) without(named []findings.Finding) conflicts {
	return slices.DeleteFunc(slices.Clone(all), func(c *conflict) bool { return slices.ContainsFunc(named, c.includes) })
}

// describeLength says how long all clients of a finding were holders together. It returns "" if that is unknown, or no time at all.
func (all conflicts) describeLength(f findings.Finding) string {
	var total time.Duration
	var end trace.Time
	periods := 0
	for _, c := range all {
		if !c.includes(f) {
			continue
		}
		if c.isOpen {
			return ""
		}
		if periods == 0 || c.from > end { // another holder's coming or going does not divide a period
			periods++
			end = c.from
		}
		total += max(c.to, end).Sub(end)
		end = max(c.to, end)
	}
	if total < time.Millisecond {
		return ""
	}
	return messages.N("exclusion.time", periods, "time", story.Duration(total.Truncate(time.Millisecond)))
}
