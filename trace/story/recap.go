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
	var recap []string
	for _, o := range outcomes(c, from, detailFrom, repeaters) {
		recap = append(recap, t.formatRecap(c, o.key, o.clients))
	}
	if len(repeaters) == 1 && (detailFrom == from || len(recap) == 0) { // the client repeats what another client has just done
		subject := c.Trace().Name(repeaters[0]) + " "
		if i := slices.IndexFunc(reasons, func(s sentence) bool { return s.weight > minorWeight && strings.HasPrefix(s.text, subject) }); i >= 0 {
			reasons[i].text = t.Catalogue.Say("turn", "sentence", reasons[i].text) // the outcome may differ
			return reasons
		}
		recap = []string{t.formatRecap(c, "other", repeaters)}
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

// An outcome is what some clients did, such as "acquired" or "released".
type outcome struct {
	key     string
	clients []trace.Node
}

// maxHandovers limits the number of sentences about acquisitions and releases in a summary of repeated actions.
const maxHandovers = 4

// outcomes returns what the clients did in the range of events [from, detailFrom): first the acquisitions and releases
// in order, and then the state of the remaining clients. A client that did not request, acquire or release a lock is
// omitted if it acts again later in the step.
func outcomes(c *trace.Cursor, from, detailFrom int, clients []trace.Node) []outcome {
	isListed, tookTurn := map[trace.Node]bool{}, map[trace.Node]bool{}
	for _, n := range clients {
		isListed[n] = true
	}
	var marks []trace.Landmark
	for _, l := range landmarksIn(c, from, detailFrom) {
		if isListed[l.Node] && (l.Mark == trace.AcquiredMark || l.Mark == trace.ReleasedMark) {
			marks, tookTurn[l.Node] = append(marks, l), true
		}
	}
	explained := activeNodes(c, detailFrom)
	groups, start := map[string][]trace.Node{}, c.At(from).At
	for _, n := range clients {
		key := "other"
		switch p := c.State().Procs[n]; {
		case tookTurn[n]:
			key = "mixed"
		case p.WantsLock() && p.Since >= start:
			key = "requested"
		case explained[n]:
			continue
		case p.Phase == trace.Failed && p.Since >= start:
			key = "failed"
		case p.Waiting && p.View != trace.Disconnected:
			key = "waiting"
		}
		groups[key] = append(groups[key], n)
	}
	if len(groups["waiting"]) > 0 { // name all of the clients that started to wait, not only those that led a repetition
		for n := max(from, detailFrom-maxEvents); n < detailFrom; n++ {
			if e := c.At(n); e.Kind == trace.Wait && !isListed[e.Node] && !explained[e.Node] && c.State().Procs[e.Node].Waits() {
				groups["waiting"], isListed[e.Node] = append(groups["waiting"], e.Node), true
			}
		}
		slices.Sort(groups["waiting"])
	}
	all := handovers(marks, c.State())
	if len(all) > maxHandovers {
		all = []outcome{{"mixed", groups["mixed"]}}
	}
	for _, key := range []string{"requested", "waiting", "failed", "other"} {
		if len(groups[key]) > 0 {
			all = append(all, outcome{key, groups[key]})
		}
	}
	return all
}

// handovers describes a sequence of acquisitions and releases. It merges only adjacent ones, so it preserves their order.
func handovers(marks []trace.Landmark, end *trace.State) []outcome {
	var all []outcome
	for len(marks) > 0 {
		first, key, length := marks[0], "released", 1
		for length < len(marks) && marks[length].Node == first.Node {
			length++
		}
		switch last := marks[length-1]; {
		case first.Mark == trace.AcquiredMark && last.Mark == trace.ReleasedMark:
			key = "cycled"
		case first.Mark == trace.AcquiredMark:
			key = "acquired"
		case last.Mark == trace.AcquiredMark:
			key = "reacquired"
		case end.Procs[first.Node].Phase == trace.Releasing:
			key = "releasing"
		}
		if len(all) == 0 || all[len(all)-1].key != key {
			all = append(all, outcome{key: key})
		}
		if o := &all[len(all)-1]; !slices.Contains(o.clients, first.Node) {
			o.clients = append(o.clients, first.Node)
		}
		marks = marks[length:]
	}
	return all
}

// landmarksIn returns the landmarks of the events in the range [from, to).
func landmarksIn(c *trace.Cursor, from, to int) []trace.Landmark {
	marks := c.Trace().Summary().Landmarks
	index := func(event int) int {
		return sort.Search(len(marks), func(i int) bool { return marks[i].Event >= event })
	}
	return marks[index(from):index(max(from, to))]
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
// users of a lock that act later in the step, unless they delete another client's key.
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
		if changesData && request.N >= from && request.Kind == trace.Recv && request.Msg.Class != trace.Peer && !request.Msg.Again &&
			(isOutsider(request.Peer) || deletesKeyOfOther(&e, request.Peer)) {
			writes[request.N] = true
		}
		if writes[request.N] {
			events = append(events, e)
		}
	}
	return events
}

// deletesKeyOfOther reports whether e deletes a key that belongs to a client other than the given one.
func deletesKeyOfOther(e *trace.Event, client trace.Node) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		k, ok := change.(*trace.KeyChange)
		return ok && k.New.Kind == trace.NoKey && k.Old.Owner != trace.NoNode && k.Old.Owner != client
	})
}

// isDataChange reports whether change affects a znode, a key or a row.
func isDataChange(change trace.Change) bool {
	switch change.(type) {
	case *trace.ZnodeChange, *trace.KeyChange:
		return true
	}
	return false
}
