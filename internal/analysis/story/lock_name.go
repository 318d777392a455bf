package story

import (
	"sort"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// lockName returns a phrase for what a process requests, acquires or releases in e: a lock, a share of one, or the
// resources that a multi-lock names. It includes a lock's name only if the run has several locks.
func (nr Narrator) lockName(c *trace.Cursor, e *trace.Event) string {
	change, changed := fact.LastProcChange(e)
	if !changed {
		change.New = c.State().Procs[e.Node]
	}
	hold := change.New.LatestHold
	key, name := fact.LockPhrase(c.Trace(), hold.Lock)
	if hold.Share == 0 {
		return nr.Say(key, "name", name)
	}
	resources := e.Text
	if change.Acquires() || change.New.Phase == trace.Holding {
		resources = requestedResources(c, e, change.Old.Since)
	}
	if resources == "" {
		return nr.Say(key+".place", "name", name)
	}
	names := strings.Split(resources, ", ")
	for i, name := range names {
		names[i] = i18n.Quote(name)
	}
	return i18n.List(names)
}

// maxLookback limits the search for a request among the events that happen at the same time.
const maxLookback = 2000

// requestedResources returns the resources that the process of an acquisition requested at the given time, or "" if it
// named none.
func requestedResources(c *trace.Cursor, acquisition *trace.Event, at trace.Time) string {
	end := sort.Search(acquisition.N, func(n int) bool { return c.At(n).At > at })
	for n := end - 1; n >= max(0, end-maxLookback); n-- {
		e := c.At(n)
		if e.Kind != trace.Phase || e.Node != acquisition.Node {
			continue
		}
		for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
			if p.New.Phase == trace.Acquiring {
				return e.Text
			}
		}
		break
	}
	return ""
}
