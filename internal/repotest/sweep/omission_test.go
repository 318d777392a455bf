package sweep

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// A keyEvent is something that the narration of its step must tell.
type keyEvent struct {
	name    string
	event   int
	who     trace.Node
	kinds   []*fact.Kind // the general kinds that tell it
	variant string       // of a fault
}

var (
	acquisitionKinds = []*fact.Kind{fact.Acquired, fact.AcquiredAndReleased, fact.Reacquired, fact.TookTurns}
	releaseKinds     = []*fact.Kind{fact.ReleaseStarted, fact.Released, fact.AcquiredAndReleased, fact.Reacquired, fact.TookTurns, fact.DeletesOthersKey,
		fact.DeletesCrashedKey, fact.HandsOver}
)

// keyEvents returns the key events in [from, to).
func (h *history) keyEvents(from, to int) (all []keyEvent) {
	for _, i := range h.between(from, to) {
		who := trace.Node(slices.IndexFunc(h.trace.Nodes, func(n trace.NodeInfo) bool { return n.Name == i.who }))
		e, at := &h.events[i.event], h.after(i.event+1)
		add := func(name string, kinds ...*fact.Kind) {
			all = append(all, keyEvent{name: name, event: i.event, who: who, kinds: kinds})
		}
		switch {
		case who == trace.NoNode:
		case i.verb == overlaps && h.continuesOverlap(i.event):
		case i.verb == overlaps:
			add("violation", fact.Violation, fact.TooManyHolders)
		case i.verb == acquires:
			add("acquisition", acquisitionKinds...)
		case i.verb == releases:
			add("call of release", releaseKinds...)
		case i.verb == losesZnode && h.isReleasedBy(who, i.what, i.event):
			add("release", releaseKinds...)
		case i.verb == losesKey && e.Kind == trace.Recv && e.Peer == who && at.proc(who).Phase == trace.Releasing && !at.hasEntry(who):
			add("release", releaseKinds...)
		case i.verb == suffers:
			add("fault", fact.Faulted)
			all[len(all)-1].variant = variantOf(e)
		case i.verb == losesSession && h.wasUsed(e):
			add("session expiry", fact.SessionEnded, fact.FormerSessionExpires, fact.FormerExpiryForced)
		case i.verb == losesLease && at.isMaster(e.Node):
			add("lease expiry", fact.LeaseEnded)
		case i.verb == fails:
			add("failure", fact.Failed)
		case i.verb == leads && e.At > 0:
			add("change of leader", fact.BecameLeader)
		case i.verb == replacesMaster:
			add("change of master", fact.Promoted)
		case i.verb == writes && len(h.deposits[i.event].overwritten) > 0:
			add("overwriting write", fact.UpdateLost)
		}
	}
	return all
}

// isReleasedBy reports whether the deletion of a znode at an event is the client's release of its last znode.
func (h *history) isReleasedBy(client trace.Node, path string, event int) bool {
	at := h.after(event + 1)
	return at.proc(client).Phase == trace.Releasing && !at.hasEntry(client) && h.isDeletedBy(client, path, event)
}

// isDeletedBy reports whether the client had an unanswered request to delete a znode when an event deleted it, other
// than by ending its session.
func (h *history) isDeletedBy(client trace.Node, path string, event int) bool {
	z := h.after(event).znode(path)
	if z == nil || z.deleted != event || h.events[event].Kind == trace.Expired {
		return false
	}
	if z.Owner != 0 && h.sessions.at(z.Owner, event+1).State == trace.SessionEnded {
		return false
	}
	return slices.ContainsFunc(h.requests[client], func(x *exchange) bool {
		deletes := x.request.Op == trace.Delete && x.request.Path == path || x.request.Op == trace.Multi
		return deletes && x.served <= event && event <= x.replied && x.reply.Err == ""
	})
}

// expiredSession returns the session that an event expires.
func expiredSession(e *trace.Event) (change trace.SessionChange) {
	for _, c := range e.Changes {
		if s, ok := c.(*trace.SessionChange); ok && s.New.State == trace.SessionTimeout {
			change = *s
		}
	}
	return change
}

// wasUsed reports whether a client ever learned of the session that an event expires.
func (h *history) wasUsed(e *trace.Event) bool {
	id := expiredSession(e).ID
	return slices.ContainsFunc(h.procs.upTo(e.Peer, e.N), func(v version[trace.Proc]) bool { return v.value.Session == id })
}

// isToldBy reports whether a fact tells a key event.
func (k keyEvent) isToldBy(f *fact.Fact) bool {
	if f.Kind == fact.HandsOver && k.name == "acquisition" {
		return f.Other == k.who
	}
	if !slices.Contains(k.kinds, f.Kind.General()) || f.Variant != k.variant {
		return false
	}
	return slices.Contains(f.Brief().Who, k.who) || k.name == "violation" && slices.Contains(f.Nodes, k.who)
}

// checkComplete checks that every key event of a step is told, even where there is room for only one sentence.
func (a *audit) checkComplete(h *history, s step) {
	shortest := s.reasons.Text(1)
	isShown := make([]bool, len(s.selected))
	for i := range s.selected {
		full, brief := s.sentence(i), s.briefSentence(i)
		appears := func(text string) bool {
			return full != "" && strings.Contains(text, full) || brief != "" && strings.Contains(text, brief)
		}
		isShown[i] = appears(shortest) && appears(s.narration)
	}
	acquisitions := map[trace.Node]int{}
	for _, k := range h.keyEvents(s.From, s.End) {
		a.checked[kind{"narration", omitting}]++
		needed, told := 1, 0
		if k.name == "acquisition" {
			acquisitions[k.who]++
			needed = acquisitions[k.who]
		}
		for i := range s.selected {
			if f := &s.selected[i]; isShown[i] && k.isToldBy(f) {
				told++
				if f.Kind == fact.TookTurns || f.Kind == fact.AcquiredAndReleased && h.did(k.who, k.event, s.End, releases) { // these cover repetitions
					told = needed
				}
			}
		}
		if told < needed {
			a.report("untold "+k.name, h, s, fmt.Sprintf("%s %s of %s at event %d", k.name, k.variant, h.trace.Name(k.who), k.event))
		}
	}
}

// outcomeKinds gives the kinds that tell each outcome that explains a step, although it changes no lock.
var outcomeKinds = map[string][]*fact.Kind{
	"reconnection": {fact.Reconnects, fact.ReconnectsNoQuorum},
	"BadVersion":   {fact.BadVersion, fact.MultiFails, fact.RequestFails},
}

// outcomeOf returns the name of the outcome that an event has for its node, or "".
func outcomeOf(e *trace.Event) string {
	if e.Kind == trace.Recv && e.Msg.Class == trace.Reply && e.Msg.Err == "BadVersion" {
		return "BadVersion"
	}
	for _, change := range e.Changes {
		p, ok := change.(*trace.ProcChange)
		if ok && p.Old.ConnState == trace.Disconnected && p.New.ConnState == trace.Connected && p.Old.Session == p.New.Session {
			return "reconnection"
		}
	}
	return ""
}

// checkOutcomes checks that the narration names each client that has such an outcome among the events that it tells in
// full. A step in which clients take many turns tells only those.
func (a *audit) checkOutcomes(h *history, s step) {
	if slices.ContainsFunc(s.selected, func(f fact.Fact) bool { return f.Kind == fact.TookTurns }) {
		return
	}
	for n := max(s.From, s.NarrateFrom); n < s.End; n++ {
		e := &h.events[n]
		name := outcomeOf(e)
		if name == "" {
			continue
		}
		a.checked[kind{"narration", omitting}]++
		namesClient := func(f fact.Fact) bool { return f.Kind == fact.Likewise && slices.Contains(f.Nodes, e.Node) }
		tells := func(f fact.Fact) bool {
			isNamed := slices.Contains(f.Who, e.Node) || slices.ContainsFunc(f.Then, namesClient)
			return isNamed && slices.Contains(outcomeKinds[name], f.Kind)
		}
		if !slices.ContainsFunc(s.selected, tells) {
			a.report("untold "+name, h, s, fmt.Sprintf("%s of %s at event %d", name, h.trace.Name(e.Node), n))
		}
	}
}

// continuesOverlap reports whether a client that overlaps with others at an event has already done so in the same hold.
// Its violation has then been told.
func (h *history) continuesOverlap(event int) bool {
	overlapped := map[string]bool{}
	for _, i := range h.between(0, event) {
		if i.verb == overlaps {
			overlapped[i.who] = true
		} else if i.verb == acquires && !h.isOverlapAt(i.event) {
			overlapped[i.who] = false
		}
	}
	return slices.ContainsFunc(h.between(event, event+1), func(i incident) bool {
		return i.verb == overlaps && overlapped[i.who] && i.who != h.trace.Name(h.events[event].Node)
	})
}

func (h *history) isOverlapAt(event int) bool {
	return slices.ContainsFunc(h.between(event, event+1), func(i incident) bool { return i.verb == overlaps })
}
