package preview

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/internal/record/usermove"
	"lockstep/trace"
)

// OfDriven returns the forecast for the move that follows the first at events of a driven run. The subject is the client of an
// act, or NoNode if it has none. It is ignored for a fault.
func OfDriven(t *trace.Trace, at int, isFault bool, subject trace.Node, usesLock bool) *Forecast {
	c := t.Cursor()
	c.Seek(at)
	start := scan{UsesLock: usesLock, IsDriven: true, subject: subject}
	start.fault.At = c.State().At
	if isFault {
		start.fault = c.At(at)
		start.subject = start.fault.Node
		at++
	}
	if start.subject == trace.NoNode || t.Nodes[start.subject].Role != trace.Process {
		start.subject = append(c.State().Holders(), trace.NoNode)[0]
	}
	start.watched = map[trace.Node]string{}
	for n, p := range c.State().Procs {
		start.watched[trace.Node(n)] = p.WaitOn
	}
	return &start.run(t, at).Forecast
}

// addWatch records that a client of a driven run waits for another client's znode than before.
func (s *scan) addWatch(e *trace.Event, c *trace.Cursor) {
	path := c.State().Procs[e.Node].WaitOn
	isFirstWatch := s.watched[e.Node] == "" && e.Node != s.subject // of a client that merely arrives
	if !s.IsDriven || path == s.watched[e.Node] || isFirstWatch || s.count(Watches) > 0 {
		return
	}
	if w := view.At(c).Wait(e.Node); w.Way == view.Watches && view.IsZnode(path) && w.Claim.Owner != trace.NoNode {
		s.add(e, Fact{Kind: Watches, Node: e.Node, Holders: []trace.Node{w.Claim.Owner}})
	}
}

// idleText describes the state in which a driven run becomes idle.
func (o *Forecast) idleText() []string {
	sentences := usermove.PendingDrops(o.Trace)
	sentences = append(sentences, msg.T("idle"))
	add := func(key string, nodes []trace.Node) {
		if len(nodes) > 0 {
			sentences = append(sentences, msg.N(key, len(nodes), "who", o.names(nodes)))
		}
	}
	holders := o.final.Where(findings.FinalState.IsRightfulHolder)
	add("idle.holds", holders)
	add("idle.stale", o.stale())
	if o.UsesLock && len(holders)+len(o.stale()) == 0 {
		sentences = append(sentences, msg.T("idle.unheld"))
	}
	add("idle.paused", o.inCondition(status.Paused, holders))
	add("idle.partitioned", o.inCondition(status.CutOff, holders))
	add("idle.releasing", o.final.In(trace.Releasing))
	waiting := o.final.In(trace.Acquiring)
	add("idle.waits", slices.Concat(waiting, o.blocked()))
	add("idle.finished", o.Finished)
	add("idle.running", o.running())
	if len(waiting) > 0 {
		sentences = append(sentences, recap.Blocker(o.Trace))
	}
	return sentences
}

// inCondition returns those of the clients that end the run in a condition.
func (o *Forecast) inCondition(condition status.Condition, clients []trace.Node) []trace.Node {
	return slices.DeleteFunc(slices.Clone(clients), func(n trace.Node) bool { return o.final[n].Condition != condition })
}
