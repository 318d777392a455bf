package story

import (
	"slices"
	"sort"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// Step explains the step that consists of the events in the range [from, c.N()). Events at index detailFrom or later
// are explained in full. In the earlier events, the clients in repeaters repeated actions from previous steps, and only
// the outcome for each client is described. Writes by other clients are explained wherever they occur.
func (t Teller) Step(c *trace.Cursor, from, detailFrom int, repeaters []trace.Node) Reasons {
	detailFrom = max(from, detailFrom)
	reasons := t.reasons(c, detailFrom, outsideWrites(c, from, detailFrom, repeaters))
	if len(repeaters) == 0 {
		return reasons
	}
	byOutcome := groupByOutcome(c, from, detailFrom, repeaters)
	var recap []string
	for _, outcome := range []string{"released", "cycled", "reacquired", "acquired", "requested", "waiting", "other"} {
		if nodes := byOutcome[outcome]; len(nodes) > 0 {
			recap = append(recap, t.formatRecap(c, outcome, nodes))
		}
	}
	if len(repeaters) == 1 && (detailFrom == from || len(recap) == 0) { // the client repeats what another client has just done
		subject := c.Trace().Name(repeaters[0]) + " "
		if i := slices.IndexFunc(reasons, func(s sentence) bool { return s.weight > minorWeight && strings.HasPrefix(s.text, subject) }); i >= 0 {
			reasons[i].text = t.Catalogue.Say("likewise", "sentence", reasons[i].text)
			return reasons
		}
		recap = []string{t.formatRecap(c, "same", repeaters)}
	}
	if len(recap) == 0 {
		return reasons
	}
	return slices.Insert(reasons, 0, sentence{i18n.JoinSentences(recap...), recapWeight})
}

// recapWeight is the weight of the summary of repeated actions. It equals the weight of an acquisition, so that minor
// details are dropped before the summary is.
const recapWeight = 7

func (t Teller) formatRecap(c *trace.Cursor, outcome string, nodes []trace.Node) string {
	lock := "lock"
	if len(c.Trace().Places) > 1 {
		lock = "lock.any"
	}
	key := t.Catalogue.plural("why.recap."+outcome, len(nodes))
	return t.Catalogue.Say(key, "who", List(nodeNames(c, nodes)), "lock", t.Catalogue.Say(lock))
}

// groupByOutcome groups clients by their outcome, such as "acquired" or "released", in the range of events [from,
// detailFrom). A client that did not request, acquire or release a lock is omitted if it acts again later in the step.
func groupByOutcome(c *trace.Cursor, from, detailFrom int, clients []trace.Node) map[string][]trace.Node {
	marks := c.Trace().Summary().Landmarks
	index := func(event int) int {
		return sort.Search(len(marks), func(i int) bool { return marks[i].Event >= event })
	}
	// The index of each client's last acquisition and release; 0 if there was none.
	acquired, released := map[trace.Node]int{}, map[trace.Node]int{}
	for _, l := range marks[index(from):index(detailFrom)] {
		switch l.Mark {
		case trace.AcquiredMark:
			acquired[l.Node] = l.Event
		case trace.ReleasedMark:
			released[l.Node] = l.Event
		}
	}
	explained := activeNodes(c, detailFrom)
	groups, start := map[string][]trace.Node{}, c.At(from).At
	for _, n := range clients {
		outcome, p := "other", c.State().Procs[n]
		switch a, r := acquired[n], released[n]; {
		case a > 0 && r > a:
			outcome = "cycled"
		case a > 0 && r > 0:
			outcome = "reacquired"
		case a > 0:
			outcome = "acquired"
		case r > 0:
			outcome = "released"
		case p.WantsLock() && p.Since >= start:
			outcome = "requested"
		case explained[n]:
			continue
		case p.Waiting:
			outcome = "waiting"
		}
		groups[outcome] = append(groups[outcome], n)
	}
	return groups
}

// activeNodes returns the nodes that do more than routine work in the range of events [from, c.N()).
func activeNodes(c *trace.Cursor, from int) map[trace.Node]bool {
	active := map[trace.Node]bool{}
	for n := max(from, c.N()-maxEvents); n < c.N(); n++ {
		if e := c.At(n); !e.Kind.HasMsg() || e.Msg.Class.IsLockTraffic() && !e.Msg.Again {
			active[e.Node] = true
		}
	}
	return active
}

// outsideWrites returns the events in the range [from, detailFrom) that result from writes which the step would not
// mention otherwise, such as an operator's deletion of a znode. It leaves out the writes of the repeaters, and of the
// users of a lock that act later in the step.
func outsideWrites(c *trace.Cursor, from, detailFrom int, repeaters []trace.Node) []trace.Event {
	if from = max(from, detailFrom-maxEvents); from == detailFrom {
		return nil
	}
	active := activeNodes(c, detailFrom)
	isOutsider := func(n trace.Node) bool {
		return !slices.Contains(repeaters, n) && (!active[n] || c.State().Procs[n].Part.Lock == "")
	}
	var events []trace.Event
	writes := map[int]bool{} // by the index of the request's arrival
	for n := from; n < detailFrom; n++ {
		e := c.At(n)
		changesData := slices.ContainsFunc(e.Changes, isDataChange)
		if !changesData && len(writes) == 0 {
			continue
		}
		request := origin(c, e)
		if changesData && request.N >= from && request.Kind == trace.Recv && request.Msg.Class != trace.Peer && !request.Msg.Again && isOutsider(request.Peer) {
			writes[request.N] = true
		}
		if writes[request.N] {
			events = append(events, e)
		}
	}
	return events
}

// isDataChange reports whether change affects a znode, a key or a row.
func isDataChange(change trace.Change) bool {
	switch change.(type) {
	case *trace.ZnodeChange, *trace.KeyChange:
		return true
	}
	return false
}
