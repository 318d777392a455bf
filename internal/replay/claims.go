package replay

import (
	"slices"

	"lockstep/internal/aside"
	"lockstep/internal/board"
	"lockstep/internal/fact"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/story"
)

// A claim is a sentence that a run bears out.
type claim struct {
	key   string // of the message
	event int    // the one that shows it best

	who    string // the client that the fault strikes
	other  string // the client that gets the lock, or that keeps waiting
	holder string // the client for which other waits

	znode, operation  string
	token, otherToken int64
}

func (c claim) sentence() string {
	return messages.T(c.key, "who", c.who, "other", c.other, "holder", c.holder, "znode", board.Name(c.znode),
		"operation", story.Operation(c.operation), "token", story.Token(c.token), "other_token", story.Token(c.otherToken))
}

// explain returns the most specific claim that a recording bears out.
func explain(rec *scenarios.Recording) (claim, bool) {
	r := run{rec}
	isBlocked := len(r.Result.Waiting) > 0 && len(r.Trace.Head().Holders()) == 0
	if isBlocked || r.Result.Account.Lost != 0 {
		return claim{}, false
	}
	if c, ok := r.rejectedWrite(); ok { // two clients think that they hold the lock, which fencing allows
		return c, true
	}
	if len(r.Result.Violations) > 0 {
		return r.acceptedWrites()
	}
	for _, find := range []func() (claim, bool){r.lostReply, r.lostRequest, r.timeout, r.crash, r.operatorWrite, r.handover, r.noFailure} {
		if c, ok := find(); ok {
			return c, true
		}
	}
	return claim{}, false
}

func (r run) name(n trace.Node) string { return r.Trace.Name(n) }

// rejectedWrite finds a write that the account rejects because it has seen another client's higher token.
func (r run) rejectedWrite() (claim, bool) {
	refusal, ok := r.find(0, func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Msg.Class == trace.Accessed && e.Msg.Op == trace.Set && e.Msg.Err != ""
	})
	if !ok {
		return claim{}, false
	}
	write := r.Trace.Cursor().At(refusal.Cause)
	higher, ok := r.find(0, before(refusal), func(e *trace.Event) bool {
		isAccess := e.Kind == trace.Recv && e.Msg.Class == trace.Access
		return isAccess && e.Peer != refusal.Peer && e.Msg.HasToken() && e.Msg.Number > write.Msg.Number
	})
	return claim{key: "late-write", event: refusal.N, who: r.name(refusal.Peer), other: r.name(higher.Peer),
		token: write.Msg.Number, otherToken: higher.Msg.Number}, ok && write.Msg.HasToken()
}

// acceptedWrites is the claim for a run in which holders overlap, but the account takes all their writes without loss.
func (r run) acceptedWrites() (claim, bool) {
	writes := r.Result.Writes
	return claim{key: "accepted", event: r.Trace.Len()}, writes.Accepted > 1 && writes.Refused == 0
}

// dropped returns the message that a fault of the given kind drops.
func (r run) dropped(kind fault.Kind, class trace.Class) (trace.Event, bool) {
	injected, ok := r.find(0, isFault(kind))
	if !ok {
		return injected, false
	}
	return r.find(injected.N, isLost(class))
}

// lostReply finds a client that gets the lock after it has lost a reply, and tells what became of its znode.
func (r run) lostReply() (claim, bool) {
	lost, ok := r.dropped(fault.DropReply, trace.Reply)
	if !ok {
		return claim{}, false
	}
	client := lost.Node
	acquired, ok := r.find(lost.N, isAcquisition, at(client))
	if !ok {
		return claim{}, false
	}
	c := claim{key: "lost-reply", event: acquired.N, who: r.name(client), operation: lost.Msg.Op.String()}
	if lost.Msg.Op != trace.Create || lost.Msg.Err != "" || r.znodesOf(client, lost) != 1 {
		return c, true
	}
	c.znode = fact.CreatedPath(&lost.Msg)
	if _, deletes := r.find(lost.N, before(acquired), succeeds(client, trace.Delete), on(c.znode)); deletes {
		c.key = "lost-reply.deleted"
	} else if r.exists(c.znode, acquired) && r.znodesOf(client, acquired) == 1 {
		c.key = "lost-reply.reused"
	}
	return c, true
}

// lostRequest finds a client that gets the lock after another one has lost a request.
func (r run) lostRequest() (claim, bool) {
	lost, ok := r.dropped(fault.DropRequest, trace.Request)
	if !ok {
		return claim{}, false
	}
	client := lost.Peer
	acquired, ok := r.find(lost.N, isAcquisition, notAt(client))
	c := claim{key: "lost-request", event: acquired.N, who: r.name(client), other: r.name(acquired.Node), operation: lost.Msg.Op.String()}
	if _, repeats := r.find(lost.N, before(acquired), succeeds(client, lost.Msg.Op), on(lost.Msg.Path)); repeats {
		c.key = "lost-request.repeated"
	}
	return c, ok
}

// timeout finds a client that gets the lock after another one has given up, and has left no znode behind.
func (r run) timeout() (claim, bool) {
	i := slices.IndexFunc(r.Trace.Asides, func(a aside.Aside) bool { return a.Kind == aside.AcquireTimeout })
	if i < 0 {
		return claim{}, false
	}
	quitter, from := trace.Node(r.Trace.Asides[i].Node), r.Trace.Asides[i].Before
	acquired, ok := r.find(from, isAcquisition, notAt(quitter))
	if !ok || r.znodesOf(quitter, acquired) > 0 {
		return claim{}, false
	}
	c := claim{key: "timeout", event: acquired.N, who: r.name(quitter), other: r.name(acquired.Node)}
	if deleted, deletes := r.find(from, before(acquired), succeeds(quitter, trace.Delete)); deletes {
		c.key, c.znode = "timeout.deleted", deleted.Msg.Path
	} else if r.after(acquired).State().Procs[quitter].Phase == trace.Done {
		return claim{}, false // the end of its session may have cleaned up
	}
	return c, true
}

// crash finds a client that takes over from a crashed holder, or that keeps its place when a waiter crashes.
func (r run) crash() (claim, bool) {
	crash, ok := r.find(0, isFault(fault.Crash))
	if !ok || r.Trace.Nodes[crash.Node].Role != trace.Process {
		return claim{}, false
	}
	expiry, ok := r.find(crash.N, func(e *trace.Event) bool { return e.Kind == trace.Expired && e.Key == "" && e.Peer == crash.Node })
	if !ok {
		return claim{}, false
	}
	if r.after(crash).State().Procs[crash.Node].Holds == "" {
		return r.keepsWaiting("waiter-crash", crash.Node, expiry)
	}
	deleted := fact.DeletedZnodes(r.after(expiry), &expiry)
	acquired, ok := r.find(crash.N, isAcquisition)
	if !ok || acquired.N < expiry.N || deleted == nil {
		return claim{}, false
	}
	return claim{key: "holder-crash", event: acquired.N, who: r.name(crash.Node), other: r.name(acquired.Node), znode: deleted[0]}, true
}

// operatorWrite finds a client that keeps its place when a client without a recipe writes to a znode.
func (r run) operatorWrite() (claim, bool) {
	for n := range trace.Node(len(r.Plan.Processes)) {
		runsRecipe := slices.ContainsFunc(r.Trace.Asides, func(a aside.Aside) bool { return trace.Node(a.Node) == n })
		if write, ok := r.find(0, succeeds(n, trace.Set)); ok && !runsRecipe {
			return r.keepsWaiting("operator-write", n, r.Trace.Cursor().At(write.Cause))
		}
	}
	return claim{}, false
}

// keepsWaiting finds the client that gets the lock next after a disturbance, and only once the holder has begun to release it.
func (r run) keepsWaiting(key string, who trace.Node, disturbance trace.Event) (claim, bool) {
	holders := r.after(disturbance).State().Holders()
	if len(holders) != 1 {
		return claim{}, false
	}
	release, releases := r.find(disturbance.N, at(holders[0]), func(e *trace.Event) bool { return e.Kind == trace.Phase })
	acquired, acquires := r.find(disturbance.N, isAcquisition)
	if !releases || !acquires || acquired.N < release.N {
		return claim{}, false
	}
	c := claim{key: key, event: release.N - 1, who: r.name(who), other: r.name(acquired.Node), holder: r.name(holders[0])}
	isNotice := func(e *trace.Event) bool { return e.Kind == trace.Recv && e.Msg.Class == trace.Notice }
	if _, wakes := r.find(disturbance.N, before(release), isNotice, at(acquired.Node)); wakes {
		c.key += ".woken"
	}
	return c, true
}

// handover is the claim for any other run in which a client gets the lock. It names the last one.
func (r run) handover() (c claim, ok bool) {
	for e, found := r.find(0, isAcquisition); found; e, found = r.find(e.N+1, isAcquisition) {
		c, ok = claim{key: "handover", event: e.N, other: r.name(e.Node)}, true
	}
	return c, ok
}

// noFailure is the claim for a run without a lock.
func (r run) noFailure() (claim, bool) {
	hasFailed := func(p trace.Proc) bool { return p.Phase == trace.Failed }
	return claim{key: "no-failure", event: r.Trace.Len()}, !slices.ContainsFunc(r.Trace.Head().Procs, hasFailed)
}
