package recap

import (
	"slices"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// maxDeletions is the largest number of deletions of one kind that a summary tells.
const maxDeletions = 3

// operatorDeletions returns a sentence for each znode of a lock that an operator has deleted. Such a deletion is no fault, but
// explains the run just as much.
func (r Run) operatorDeletions() (sentences []string) {
	t := r.cursor.Trace()
	if !servicetraits.Of(t).Tree || !slices.ContainsFunc(t.Head().Procs, isOperator) {
		return nil
	}
	byOperator := func(_ *trace.Cursor, n trace.Node) bool { return isOperator(t.Head().Procs[n]) }
	for _, d := range r.deletionsBy(byOperator) {
		sentences = append(sentences, d.sentence)
	}
	return sentences
}

// deletionsBy returns the deletions of other clients' lock znodes by the clients that match.
func (r Run) deletionsBy(matches func(*trace.Cursor, trace.Node) bool) (found []incident) {
	t := r.cursor.Trace()
	deleted := map[string]*deletion{} // by path, since such a client asked to delete it
	for c := t.Cursor(); c.N() < t.Len() && len(found) < maxDeletions; {
		e, _ := c.Next()
		noteDeletions(e, deleted)
		if !e.Kind.HasMsg() || e.Msg.Op != trace.Delete || !matches(c, e.Node) {
			continue
		}
		switch {
		case e.Kind == trace.Send && e.Msg.Class == trace.Request && t.EnclosingLock(e.Msg.Path) != "":
			deleted[e.Msg.Path] = nil
		case e.Kind == trace.Recv && e.Msg.Class == trace.Reply && e.Msg.Err == "":
			request, _ := traceindex.Sent(c, e) // without one, there is no path, and so no deletion
			path := request.Msg.Path
			if d := deleted[path]; d != nil && d.owner != trace.NoNode && d.owner != e.Node {
				sentence := text.T("past.deleted", "at", d.at, "who", t.Name(e.Node), "owner", t.Name(d.owner), "znode", story.ShortName(path))
				found = append(found, incident{d.at, sentence})
			}
		}
	}
	return found
}

// isOperator reports whether a client has run a job, but has never requested a lock.
func isOperator(p trace.Proc) bool { return p.Phase != trace.NotStarted && p.LatestHold.Lock == "" }

// A deletion holds the time at which the first server deleted a znode, and the client that had created it.
type deletion struct {
	at    trace.Time
	owner trace.Node
}

// noteDeletions fills in the entry of each path that e deletes, if it has an empty one.
func noteDeletions(e *trace.Event, deleted map[string]*deletion) {
	for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
		if z.New.Mode != trace.NoZnode {
			continue
		}
		if d, isRequested := deleted[z.Key.Path]; isRequested && d == nil {
			deleted[z.Key.Path] = &deletion{e.At, z.Old.Creator}
		}
	}
}
