package judge

import (
	"slices"
	"strings"

	"lockstep/internal/lockznode"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/story"
)

// falsePremise returns the first way in which the part did not go as its script intends, and reports whether there is one.
func (p *part) falsePremise() (Reason, bool) {
	for _, f := range p.Faults {
		if reason, missed := p.missedFault(f); missed {
			return reason, true
		}
	}
	if p.Holder != "" && len(p.Faults) > 0 {
		before := p.injection(p.Faults[0]).N - 1
		if !p.stateAfter(before).Procs[p.node(p.Holder)].IsHolder() {
			return Reason{Kind: NotHolder, Event: before + 1, Client: p.Holder}, true
		}
	}
	if p.LateWriter != "" && p.lateWrite() == nil {
		return Reason{Kind: NoLateWrite, Client: p.LateWriter}, true
	}
	if reason, isUnfinished := p.unfinishedRelease(); isUnfinished {
		return reason, true
	}
	if reason, missed := p.missedTimeout(); missed {
		return reason, true
	}
	return p.missingSequel()
}

// missingSequel reports whether the part ended before the lock had shown that it still works.
func (p *part) missingSequel() (Reason, bool) {
	struck := p.strike()
	if waiter := p.waiter(); waiter != trace.NoNode && !p.isHeld() && p.nextAcquisition(struck) == nil {
		return Reason{Kind: EndedWhileWaiting, Client: p.trace.Name(waiter)}, true
	}
	isUsed := slices.ContainsFunc(p.Attempts, func(a *lockznode.Attempt) bool {
		return a.Acquired && (a.End > struck || a.ReleaseEnd > struck)
	})
	if isUsed || p.isHeld() {
		return Reason{}, false
	}
	return Reason{Kind: LockUnused}, true
}

// missedTimeout reports whether the part has a quitter that did not give up while it was queued.
func (p *part) missedTimeout() (Reason, bool) {
	if p.Quitter == "" {
		return Reason{}, false
	}
	switch a, timeout := p.timedOut(); {
	case a == nil:
		return Reason{Kind: DidNotGiveUp, Client: p.Quitter}, true
	case a.Acquired || a.End == never:
		return Reason{Kind: TimeoutIgnored, Event: timeout, Client: p.Quitter}, true
	case !p.wasQueued(a, timeout):
		return Reason{Kind: NotQueued, Event: timeout, Client: p.Quitter}, true
	}
	return Reason{}, false
}

// missedFault reports whether a fault was not injected, or lost another message than it was meant to.
func (p *part) missedFault(f fault.Fault) (Reason, bool) {
	var lost *trace.Event
	injected := p.injection(f)
	if injected != nil && isDrop(f) {
		lost = p.loss(injected)
	}
	switch {
	case AimsAtZnode(f) && lost == nil:
		return Reason{Kind: NoZnodeCreated, Client: f.Node}, true
	case AimsAtZnode(f) && p.znodeOf(lost) == nil:
		request := strings.TrimSpace(story.Operation(lost.Msg.Op.String()) + " " + lost.Msg.Path)
		return Reason{Kind: OtherReplyLost, Event: lost.N, Client: p.trace.Name(lost.Node), Detail: request}, true
	case injected == nil:
		return Reason{Kind: NoFault, Detail: f.String()}, true
	case isDrop(f) && lost == nil:
		return Reason{Kind: NoMessageLost, Client: p.trace.Name(injected.Node)}, true
	}
	return Reason{}, false
}

// znodeOf returns the lock's own znode whose creation a lost reply would have reported, or nil.
func (p *part) znodeOf(lost *trace.Event) *lockznode.Znode {
	for _, a := range p.Attempts {
		if i := slices.IndexFunc(a.Own, func(z *lockznode.Znode) bool { return z.Lost == lost.N }); i >= 0 {
			return a.Own[i]
		}
	}
	return nil
}

// lateWrite returns the late writer's first write after another client had taken the lock from it, or nil.
func (p *part) lateWrite() *access {
	for i, x := range p.accesses {
		if x.event < p.from || !x.isWrite || x.client != p.node(p.LateWriter) {
			continue
		}
		if a := p.latestAcquisition(x.event, anyClient); a != nil && a.Client != x.client {
			return &p.accesses[i]
		}
	}
	return nil
}

// wasQueued reports whether a waiter was competing for the lock just before its timeout. In a queue, it must have a znode. Any
// other lock keeps nothing for a waiter, so a request is all that it can show.
func (p *part) wasQueued(a *lockznode.Attempt, timeout int) bool {
	if shape, ok := p.Shape(a.Hold); ok && shape.Sequential {
		return len(a.OwnAfter(timeout-1)) > 0
	}
	for n := a.Start; n < timeout; n++ {
		if e := p.cursor.At(n); e.Kind == trace.Send && e.Node == a.Client && e.Msg.Class == trace.Request {
			return true
		}
	}
	return false
}

// evidence returns the outcome of a part whose premise holds, and in which the lock did not fail.
func (p *part) evidence() (Outcome, Reason) {
	if write := p.lateWrite(); write != nil && write.rejected {
		successor := p.latestAcquisition(write.event, anyClient).Client
		return WriteRejected, Reason{Kind: LateWriteRejected, Event: write.event, Client: p.LateWriter, Other: p.trace.Name(successor)}
	}
	if slices.ContainsFunc(p.accesses, func(x access) bool { return x.event >= p.from && x.isWrite && x.rejected }) {
		return WriteRejected, Reason{}
	}
	reason := p.describeStrike()
	next := p.nextAcquisition(reason.Event)
	if reason.Kind == "" || next == nil {
		return Survived, Reason{}
	}
	reason.Other = p.trace.Name(next.Client)
	return Survived, reason
}

// describeStrike returns what the part's first fault did, or the zero value if there is no sentence for it.
func (p *part) describeStrike() Reason {
	if len(p.Faults) == 0 {
		if a, _ := p.timedOut(); a != nil {
			return Reason{Kind: WaiterGaveUp, Event: a.End, Client: p.Quitter}
		}
		return Reason{}
	}
	f := p.Faults[0]
	e := p.injection(f)
	switch crashes := f.Kind == fault.Crash && p.Holder != ""; {
	case AimsAtZnode(f):
		lost := p.loss(e)
		return Reason{Kind: ReplyLost, Event: lost.N, Client: p.trace.Name(lost.Node), Path: p.znodeOf(lost).Path}
	case crashes && e.Node == p.node(p.Holder):
		return Reason{Kind: HolderCrashed, Event: e.N, Client: p.Holder}
	case crashes && p.trace.Nodes[e.Node].Role == trace.Server:
		return Reason{Kind: ServerCrashed, Event: e.N, Client: p.Holder, Server: p.trace.Name(e.Node)}
	}
	return Reason{}
}
