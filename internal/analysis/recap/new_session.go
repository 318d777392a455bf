package recap

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// maxNewSessions is the largest number of new sessions that a summary tells.
const maxNewSessions = 3

// An incident is something that explains a run, but is not among the facts of its outline.
type incident struct {
	at       trace.Time
	sentence string
}

// afterExpiries returns the new sessions that replaced expired ones, and the deletions of other clients' znodes in them, in
// order of time.
func (r Run) afterExpiries() []incident {
	all := r.newSessions()
	if len(all) == 0 {
		return nil
	}
	isLate := func(c *trace.Cursor, n trace.Node) bool {
		return fact.HasOutlivedSession(c, n) && !isOperator(c.Trace().Head().Procs[n])
	}
	all = append(all, r.deletionsBy(isLate)...)
	slices.SortStableFunc(all, func(a, b incident) int { return cmp.Compare(a.at, b.at) })
	return all
}

func (r Run) newSessions() (found []incident) {
	t := r.cursor.Trace()
	if !t.Kept() || !slices.ContainsFunc(t.Summary().Landmarks, r.startsReopening) {
		return nil
	}
	for c := t.Cursor(); c.N() < t.Len() && len(found) < maxNewSessions; {
		e, _ := c.Next()
		if p, _ := fact.LastProcChange(e); p.Old.Reopening && p.New.ConnState == trace.Connected {
			found = append(found, incident{e.At, text.T("past.new_session", "at", e.At, "who", t.Name(e.Node))})
		}
	}
	return found
}

func (r Run) startsReopening(l trace.Landmark) bool {
	return l.Kind == trace.LostMark && fact.StartsReopening(r.cursor.At(l.Event))
}
