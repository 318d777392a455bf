package partjudge

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// falsePremise returns the first way in which the part did not go as its script intends, and reports whether there is one.
func (p *part) falsePremise() (Reason, bool) {
	for _, f := range p.intent.Faults {
		if reason, missed := p.missedFault(f); missed {
			return reason, true
		}
	}
	if p.intent.Holder != "" && len(p.intent.Faults) > 0 {
		before := p.injection(p.intent.Faults[0]).N - 1
		if !p.StateAfter(before).Procs[p.Trace.Lookup(p.intent.Holder)].IsHolder() {
			return Reason{Kind: NotHolder, Event: before + 1, Client: p.intent.Holder}, true
		}
	}
	if reason, missed := p.missedLateWrite(); missed {
		return reason, true
	}
	if f, ok := p.report.First(findings.Leak); ok { // it is undecided, or the part would have failed
		return Reason{Kind: ReleaseUnfinished, Event: f.Event, Client: f.Client(), Path: f.Path}, true
	}
	if reason, missed := p.missedTimeout(); missed {
		return reason, true
	}
	return p.missingSequel()
}

// missingSequel reports whether the part ended before the lock had shown that it still works.
func (p *part) missingSequel() (Reason, bool) {
	faultEvent := p.firstFaultEvent()
	if waiter := p.waiter(); waiter != trace.NoNode && !p.isHeld() && p.NextAcquisition(faultEvent) == nil {
		return Reason{Kind: EndedWhileWaiting, Client: p.Trace.Name(waiter)}, true
	}
	isUsed := slices.ContainsFunc(p.Attempts, func(a *traceindex.Attempt) bool {
		return a.Acquired && (a.End > faultEvent || a.ReleaseEnd > faultEvent)
	})
	if isUsed || p.isHeld() {
		return Reason{}, false
	}
	return Reason{Kind: LockUnused}, true
}

// missedTimeout reports whether the part has a quitter that did not give up while it was queued.
func (p *part) missedTimeout() (Reason, bool) {
	if p.intent.Quitter == "" {
		return Reason{}, false
	}
	switch a, timeout := p.timedOut(); {
	case a == nil:
		return Reason{Kind: DidNotGiveUp, Client: p.intent.Quitter}, true
	case a.Acquired || a.End == traceindex.Never:
		return Reason{Kind: TimeoutIgnored, Event: timeout, Client: p.intent.Quitter}, true
	case !p.wasQueued(a, timeout):
		return Reason{Kind: NotQueued, Event: timeout, Client: p.intent.Quitter}, true
	}
	return Reason{}, false
}

// missedFault reports whether a fault was not injected, or lost another message than it was meant to.
func (p *part) missedFault(f fault.Fault) (Reason, bool) {
	var lost *trace.Event
	injected := p.injection(f)
	if injected != nil && f.Kind.IsDrop() {
		lost = p.loss(injected)
	}
	switch {
	case AimsAtZnode(f) && lost == nil:
		return Reason{Kind: NoZnodeCreated, Client: f.Node}, true
	case AimsAtZnode(f) && p.znodeOf(lost) == nil:
		request := strings.TrimSpace(story.Operation(lost.Msg.Op.String()) + " " + lost.Msg.Path)
		return Reason{Kind: OtherReplyLost, Event: lost.N, Client: p.Trace.Name(lost.Node), Detail: request}, true
	case injected == nil:
		return Reason{Kind: NoFault, Detail: f.String()}, true
	case f.Kind.IsDrop() && lost == nil:
		return Reason{Kind: NoMessageLost, Client: p.Trace.Name(injected.Node)}, true
	}
	return Reason{}, false
}

// znodeOf returns the lock's own znode whose creation a lost reply would have reported, or nil.
func (p *part) znodeOf(lost *trace.Event) *traceindex.Znode {
	for _, a := range p.Attempts {
		if i := slices.IndexFunc(a.Own, func(z *traceindex.Znode) bool { return z.Lost == lost.N }); i >= 0 {
			return a.Own[i]
		}
	}
	return nil
}

// lateWrite returns the late writer's first write after another client had taken the lock from it, or nil.
func (p *part) lateWrite() *history.Access {
	for i, x := range p.Accesses {
		if x.Event < p.from || !x.IsWrite || x.Client != p.Trace.Lookup(p.intent.LateWriter) {
			continue
		}
		if a := p.LatestAcquisition(x.Event); a != nil && a.Client != x.Client {
			return &p.Accesses[i]
		}
	}
	return nil
}

// withheldWrite returns the reason for a late writer that "holds" has kept from writing, and reports whether there is one.
func (p *part) withheldWrite() (Reason, bool) {
	writer := p.Trace.Lookup(p.intent.LateWriter)
	if writer == trace.NoNode || p.lateWrite() != nil {
		return Reason{}, false
	}
	for n := p.from; n < p.Trace.Len(); n++ {
		if e := p.Event(n); e.Kind == trace.Phase && e.Node == writer && e.Text == fact.WithheldWriteReason {
			return Reason{Kind: LateWriteWithheld, Event: n, Client: p.intent.LateWriter}, true
		}
	}
	return Reason{}, false
}

// missedLateWrite reports whether the part has a late writer that sent no write. A lock whose "holds" stopped it gets the
// credit only if it also sends fencing tokens, because the check alone cannot protect the account.
func (p *part) missedLateWrite() (Reason, bool) {
	if p.intent.LateWriter == "" || p.lateWrite() != nil {
		return Reason{}, false
	}
	if reason, isWithheld := p.withheldWrite(); isWithheld {
		return reason, !slices.ContainsFunc(p.Accesses, func(x history.Access) bool { return x.HasToken })
	}
	return Reason{Kind: NoLateWrite, Client: p.intent.LateWriter}, true
}

// wasQueued reports whether a waiter was competing for the lock just before its timeout. In a queue, it must have a znode. Any
// other lock keeps nothing for a waiter, so a request is all that it can show.
func (p *part) wasQueued(a *traceindex.Attempt, timeout int) bool {
	if shape, ok := p.Shape(a.Hold); ok && shape.Sequential {
		return len(a.OwnAfter(timeout-1)) > 0
	}
	for n := a.Start; n < timeout; n++ {
		if e := p.Event(n); e.Kind == trace.Send && e.Node == a.Client && e.Msg.Class == trace.Request {
			return true
		}
	}
	return false
}

// evidence returns the outcome of a part whose premise holds, and in which the lock did not fail.
func (p *part) evidence() (PartOutcome, Reason) {
	if write := p.lateWrite(); write != nil && write.Rejected {
		successor := p.LatestAcquisition(write.Event).Client
		return WriteRejected, Reason{Kind: LateWriteRejected, Event: write.Event, Client: p.intent.LateWriter, Other: p.Trace.Name(successor)}
	}
	if slices.ContainsFunc(p.Accesses, func(x history.Access) bool { return x.Event >= p.from && x.IsWrite && x.Rejected }) {
		return WriteRejected, Reason{}
	}
	if reason, isWithheld := p.withheldWrite(); isWithheld {
		return Survived, reason
	}
	reason := p.describeStrike()
	next := p.NextAcquisition(reason.Event)
	if reason.Kind == "" || next == nil {
		return Survived, Reason{}
	}
	reason.Other = p.Trace.Name(next.Client)
	return Survived, reason
}

// describeStrike returns what the part's first fault did, or the zero value if there is no sentence for it.
func (p *part) describeStrike() Reason {
	if len(p.intent.Faults) == 0 {
		if a, _ := p.timedOut(); a != nil {
			return Reason{Kind: WaiterGaveUp, Event: a.End, Client: p.intent.Quitter}
		}
		return Reason{}
	}
	f := p.intent.Faults[0]
	e := p.injection(f)
	switch crashes := f.Kind == fault.Crash && p.intent.Holder != ""; {
	case AimsAtZnode(f):
		lost := p.loss(e)
		return Reason{Kind: ReplyLost, Event: lost.N, Client: p.Trace.Name(lost.Node), Path: p.znodeOf(lost).Path}
	case crashes && e.Node == p.Trace.Lookup(p.intent.Holder):
		return Reason{Kind: HolderCrashed, Event: e.N, Client: p.intent.Holder}
	case crashes && p.Trace.Nodes[e.Node].Role == trace.Server:
		return Reason{Kind: ServerCrashed, Event: e.N, Client: p.intent.Holder, Server: p.Trace.Name(e.Node)}
	}
	return Reason{}
}
