package survival

import (
	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A claim is a sentence that a run bears out.
type claim struct {
	key   string // of the message
	event int    // the one that shows it best

	who     string // the client that the fault affects
	other   string // the client that gets the lock, or that keeps waiting
	holder  string // the client for which other waits
	deleter string // the client that deletes the znode of who

	znode, operation  string
	token, otherToken int64
}

func (c claim) sentence() string {
	return messages.T(c.key, "who", c.who, "other", c.other, "holder", c.holder, "deleter", c.deleter, "znode", story.ElidedName(c.znode),
		"operation", story.Operation(c.operation), "token", story.Token(c.token), "other_token", story.Token(c.otherToken))
}

// explain returns the claim that the run bears out about its fault, and reports whether there is one.
func (r *run) explain() (claim, bool) {
	report := r.Findings()
	if report.Has(findings.Progress) || report.Has(findings.LostUpdate) {
		return claim{}, false
	}
	if c, ok := r.rejectedWrite(); ok { // two clients think that they hold the lock, which fencing allows
		return c, true
	}
	if report.Has(findings.Exclusion) {
		return r.acceptedWrites()
	}
	if explain := r.explainer(); explain != nil {
		// A general remark would pass for the reason why the znodes survive the fault. Other services have no better one.
		if c, ok := explain(); ok || hasZnodes(r.Plan) {
			return c, ok
		}
	}
	if len(r.history.Attempts) > 0 {
		return r.handover()
	}
	return r.noFailure()
}

// explainer returns the function that explains the run's fault, or nil if there is none.
func (r *run) explainer() func() (claim, bool) {
	_, _, timesOut := r.findTimeout()
	_, operatorWrites := r.findOperatorWrite()
	switch {
	case len(r.history.Attempts) == 0: // the recipe is not a lock
		return nil
	case r.has(isFault(fault.DropReply)):
		return r.lostReply
	case r.has(isFault(fault.DropRequest)):
		return r.lostRequest
	case timesOut:
		return r.timeout
	case r.has(r.isClientCrash):
		return r.crash
	case operatorWrites:
		return r.operatorWrite
	case r.has(isFault(fault.Expire)) && r.Plan.UsesAccount():
		return r.acceptedWrites
	}
	return nil
}

// rejectedWrite finds a write that the account rejects because it has seen another client's higher token.
func (r *run) rejectedWrite() (claim, bool) {
	refusal, ok := r.find(0, fact.IsRejectedWrite)
	if !ok {
		return claim{}, false
	}
	write, _ := traceindex.Sent(r.Trace.Cursor(), &refusal) // without it, there is no token and so no claim
	higher, ok := r.find(0, before(refusal), func(e *trace.Event) bool {
		isAccess := e.Kind == trace.Recv && e.Msg.Class == trace.Access
		return isAccess && e.Peer != refusal.Peer && e.Msg.HasToken() && e.Msg.Number > write.Msg.Number
	})
	return claim{key: "late-write", event: refusal.N, who: r.name(refusal.Peer), other: r.name(higher.Peer),
		token: write.Msg.Number, otherToken: higher.Msg.Number}, ok && write.Msg.HasToken()
}

// acceptedWrites is the claim for a run in which a holder loses the lock, but the account takes all writes without loss.
func (r *run) acceptedWrites() (claim, bool) {
	writes := r.Result.Writes
	return claim{key: "accepted", event: r.Trace.Len()}, writes.Accepted > 1 && writes.Refused == 0
}

// handover is the claim for any other run in which a client gets the lock. It names the last one.
func (r *run) handover() (c claim, ok bool) {
	for e, found := r.find(0, fact.IsAcquisition); found; e, found = r.find(e.N+1, fact.IsAcquisition) {
		c, ok = claim{key: "handover", event: e.N, other: r.name(e.Node)}, true
	}
	return c, ok
}

// noFailure is the claim for a run without a lock.
func (r *run) noFailure() (claim, bool) {
	return claim{key: "no-failure", event: r.Trace.Len()}, !r.Findings().Has(findings.Error)
}
