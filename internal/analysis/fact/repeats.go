package fact

import (
	"slices"

	"lockstep/trace"
)

// repeatable lists the lesser kinds that are told even if they repeat an earlier step.
var repeatable = []*Kind{ConnectionTimesOut, ConnectionBreaks, DropsConnection, DroppedWithNoLeader, Reconnects, ReconnectsNoQuorum,
	DeleteFindsNoNode, BadVersion, MultiFails, TransactionAborted}

// condenseRepeats reduces the facts of the events in the range [from, s.detailFrom), which repeat earlier steps, to
// those that change the course of the run. It keeps what an outsider does, such as an operator who deletes a znode. For
// a repeater that no fact then mentions, it adds the client's state.
func (s *scanner) condenseRepeats(from int, repeaters []trace.Node) {
	if from >= s.detailFrom {
		return
	}
	active := map[trace.Node]bool{} // in the rest of the step
	for i := range s.events {
		if e := &s.events[i]; e.N >= s.detailFrom && isActivity(e) {
			active[e.Node] = true
		}
	}
	isOutsider := func(n trace.Node) bool {
		return n != trace.NoNode && !slices.Contains(repeaters, n) && s.state.Procs[n].LatestHold.Lock == ""
	}
	var kept []Fact
	narrated := s.sharedFactsInDetail()
	mentioned := map[trace.Node]bool{}
	for _, f := range s.facts {
		twin := slices.IndexFunc(narrated, f.sameDetails)
		switch general := f.Kind.General(); {
		case f.Event >= s.detailFrom:
			kept = append(kept, f)
			continue
		case general == Acquired || general == Released:
			f = f.Brief()
		case twin >= 0 && f.Kind.Importance == Major: // otherwise it would seem to happen only to the last client
			mentioned[narrated[twin].subject()] = true
		case twin >= 0 && mentioned[f.subject()]: // a detail alone may be dropped, and then would not mention the client
		case f.Kind.Importance >= Critical, slices.Contains(repeatable, f.Kind):
		case active[f.subject()] && slices.Contains(bases, f.Kind): // a write in the rest of the step may depend on it
		case f.Kind.Importance < Major || !isOutsider(f.subject()):
			continue
		}
		kept = append(kept, f)
		mentioned[f.subject()] = true
	}
	s.facts = kept

	start := s.cursor.At(from)
	last := s.cursor.At(s.detailFrom - 1)
	for i, p := range s.state.Procs {
		n := trace.Node(i)
		_, waited := s.lastWait[n]
		repeats := slices.Contains(repeaters, n)
		tookPart := repeats || waited
		switch {
		case mentioned[n] || len(repeaters) == 0:
		case repeats && p.WantsLock() && p.Since >= start.At:
			s.add(&last, AlsoRequests, n, Fact{})
		case tookPart && !active[n] && p.Waits() && p.ConnState != trace.Disconnected:
			s.add(&last, StillWaits, n, Fact{})
		}
	}
}

// isActivity reports whether a node does something in e other than to retry, renew or keep up its connection.
func isActivity(e *trace.Event) bool {
	if !e.Kind.HasMsg() {
		return true
	}
	return e.Msg.Class.IsLockTraffic() && !e.Msg.Again
}

// sharedFactsInDetail returns the facts from s.detailFrom on whose sentences can name further subjects.
func (s *scanner) sharedFactsInDetail() (facts []*Fact) {
	for i := range s.facts {
		if f := &s.facts[i]; f.Event >= s.detailFrom && f.Kind.Shared && f.Kind.Importance < Critical {
			facts = append(facts, f)
		}
	}
	return facts
}
