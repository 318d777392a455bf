package fact

import (
	"cmp"
	"slices"

	"lockstep/trace"
)

var landmarkKinds = map[trace.Mark]*Kind{trace.AcquiredMark: Acquired, trace.ReleasedMark: Released, trace.LostMark: LearnedOfExpiry}

// Outline returns the essential facts of the events in the range [from, to), in event order and mostly as their general
// kinds. It reads only the trace's summary and a few events, so the range can be a whole run. The position of the
// cursor does not matter.
func Outline(c *trace.Cursor, from, to int) []Fact {
	t := c.Trace()
	var facts []Fact
	for _, l := range landmarksIn(t, from, to) {
		kind, f := landmarkKinds[l.Mark], Fact{}
		e := trace.Event{N: l.Event, At: l.At}
		if kind == nil {
			e = c.At(l.Event)
		}
		switch {
		case l.Mark == trace.FaultMark:
			kind, f.Variant = Faulted, faultName(&e)
		case l.Mark == trace.FailedMark:
			kind, f.Text = FailsWithReason, e.Text
		case l.Mark == trace.ExpiryMark && e.Key != "":
			kind = LeaseEnded
		case l.Mark == trace.ExpiryMark && !isUnusedSession(c, &e):
			kind = SessionEnded
		}
		if kind != nil {
			facts = append(facts, at(&e, kind, l.Node, f))
		}
	}
	for _, v := range t.Summary().Violations {
		if from <= v.Event && v.Event < to {
			facts = append(facts, violation(c, v.Event, v.Believers))
		}
	}
	for _, entry := range t.Summary().Entries {
		if from <= entry.Event && entry.Event < to && (entry.Write || entry.Refused) {
			reply := c.At(entry.Event)
			if f := accessResult(c, &reply); f.Kind.Importance == Essential {
				facts = append(facts, f)
			}
		}
	}
	slices.SortStableFunc(facts, func(a, b Fact) int { return cmp.Compare(a.Event, b.Event) })
	return facts
}

// continueReleases corrects the outlined releases that have not taken effect when the outline ends.
func (s *scanner) continueReleases() {
	seen := map[trace.Node]bool{}
	for i := len(s.facts) - 1; i >= 0; i-- {
		if f := &s.facts[i]; f.Kind == Released && !seen[f.Who[0]] {
			seen[f.Who[0]] = true
			if then := s.before(s.first); then.State().Procs[f.Who[0]].Phase == trace.Releasing && then.ClaimOf(f.Who[0]) != nil {
				f.Kind = ReleaseStarted
			}
		}
	}
}

// outsideEvents returns the events in the range [from, s.first) that are examined although they repeat earlier steps.
// These are lost messages, changes to connections, failed attempts, and writes that the step would not mention
// otherwise, such as an operator's deletion of a znode. The writes of the repeaters, and of the users of a lock that act
// later in the step, count only if they delete another client's key.
func (s *scanner) outsideEvents(from int, repeaters []trace.Node) (events []trace.Event) {
	if from >= s.first {
		return nil
	}
	active := s.activeNodes()
	isOutsider := func(n trace.Node) bool {
		return !slices.Contains(repeaters, n) && (!active[n] || s.state.Procs[n].Part.Lock == "")
	}
	from = max(from, s.first-maxLookback)
	writes := map[int]bool{} // by the arrival of the request
	for n := from; n < s.first; n++ {
		e := s.cursor.At(n)
		if changesConnection(&e) || givesUp(&e) || e.Kind == trace.Lost && !e.Msg.Again {
			events = append(events, e)
		} else if ChangesData(&e) || len(writes) > 0 {
			request := Origin(s.cursor, e)
			isNewRequest := request.N >= from && request.Kind == trace.Recv && request.Msg.Class != trace.Peer && !request.Msg.Again
			if isNewRequest && ChangesData(&e) && (isOutsider(request.Peer) || deletesOthersKey(&e, request.Peer)) {
				writes[request.N] = true
			}
			if writes[request.N] {
				events = append(events, e)
			}
		}
	}
	return events
}

// changesConnection reports whether a client loses its connection in e, or gets it back.
func changesConnection(e *trace.Event) bool {
	return e.Kind == trace.SessionUpdate && hasChange(e, func(p *trace.ProcChange) bool {
		return p.New.View == trace.Disconnected || p.Old.View == trace.Disconnected && p.New.View == trace.Connected
	})
}

// givesUp reports whether a client's acquire returns an error in e, after which its job continues.
func givesUp(e *trace.Event) bool {
	p, _ := LastProcChange(e)
	return e.Kind == trace.Phase && p.Old.Phase == trace.Acquiring && p.New.Phase != trace.Failed && !p.Acquires()
}

func deletesOthersKey(e *trace.Event, client trace.Node) bool {
	return hasChange(e, func(k *trace.KeyChange) bool {
		return k.New.Kind == trace.NoKey && k.Old.Owner != trace.NoNode && k.Old.Owner != client
	})
}

// activeNodes returns the nodes that do more than routine work in the events that are told in detail.
func (s *scanner) activeNodes() map[trace.Node]bool {
	active := map[trace.Node]bool{}
	for n := max(s.first, s.cursor.N()-maxLookback); n < s.cursor.N(); n++ {
		if e := s.cursor.At(n); !e.Kind.HasMsg() || e.Msg.Class.IsLockTraffic() && !e.Msg.Again {
			active[e.Node] = true
		}
	}
	return active
}

// repeaters adds the state of those clients that act in the outlined events from the given one on, and that no fact
// about these events mentions. If a step repeats one client's actions in detail, it marks that client's first fact.
func (s *scanner) repeaters(from int, clients []trace.Node) {
	if len(clients) == 0 {
		return
	}
	start, last := s.cursor.At(from), s.cursor.At(max(from, s.first-1))
	mentioned, active := map[trace.Node]bool{}, s.activeNodes()
	for _, f := range s.facts {
		if f.Event < s.first && len(f.Who) > 0 {
			mentioned[f.Who[0]] = true
		}
	}
	var states []Fact
	for _, n := range clients {
		switch p := s.state.Procs[n]; {
		case mentioned[n] || from == s.first:
		case p.WantsLock() && p.Since >= start.At:
			states = append(states, at(&last, AlsoRequests, n, Fact{}))
		case active[n]:
		case p.Waits() && p.View != trace.Disconnected:
			states = append(states, at(&last, StillWaits, n, Fact{}))
		default:
			states = append(states, at(&last, AlsoActs, n, Fact{}))
		}
	}
	if slices.ContainsFunc(states, func(f Fact) bool { return f.Kind == StillWaits }) { // name the other new waiters too
		for n := max(from, s.first-maxLookback); n < s.first; n++ {
			e := s.cursor.At(n)
			if e.Kind == trace.Wait && !slices.Contains(clients, e.Node) && !active[e.Node] && s.state.Procs[e.Node].Waits() {
				states = append(states, at(&last, StillWaits, e.Node, Fact{}))
			}
		}
	}
	if len(clients) == 1 && len(states)+len(mentioned) == 0 {
		s.markTurn(clients[0])
	}
	s.facts = append(s.facts, states...)
}

// markTurn marks the first fact of the step if it is about the client.
func (s *scanner) markTurn(client trace.Node) {
	var first *Fact
	for i := range s.facts {
		if f := &s.facts[i]; f.Kind.Importance > Minor && f.Kind != ReleaseStarted && (first == nil || f.Event < first.Event) {
			first = f
		}
	}
	if first != nil && slices.Contains(first.Who, client) {
		first.InTurn = true
	}
}
