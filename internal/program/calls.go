package program

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file makes the calls of the protocol and handles their answers.

var (
	callNames   = map[trace.ProcPhase]string{trace.NotStarted: "open", trace.Acquiring: "acquire", trace.Releasing: "release"}
	answerKinds = map[string]judge.Kind{
		"ok":          judge.Succeeded,
		"error":       judge.Failed,
		"timeout":     judge.TimedOut,
		"unsupported": judge.Unsupported,
	}
	beliefs = map[string]judge.Belief{"yes": judge.Yes, "no": judge.No, "unsupported": judge.Unknown, "error": judge.Unknown}
)

// startCall makes the call of a step that acquires or releases the lock.
func (r *run) startCall(c *client, a action) {
	call := "acquire"
	switch a {
	case release:
		call = "release"
	case try:
		call = fmt.Sprint("try ", max(1, r.timeout().Milliseconds()))
	case tryLong:
		call = fmt.Sprint("try ", longTimeout.Milliseconds())
	}
	isRetry := a != release && r.Again == 0 && c.FailedToAcquire()
	if a != release {
		c.rounds--
	}
	if isRetry {
		c.hasRetried = true
	}
	c.awaitedGiveUp = false
	c.callStep = len(r.steps) - 1
	c.callTime = time.Now()
	c.sent = map[trace.Op]int{}
	clear(c.polls)
	r.observe(c, judge.Event{Kind: eventKinds[a], Recovered: c.recovered(), IsRetry: isRetry})
	r.showPhase(c, "")
	c.process.call(c.id, call)
}

// showPhase adds the phase that a client has entered to the trace.
func (r *run) showPhase(c *client, reason string) {
	r.server.SetPhase(c.node, c.Phase, r.layout.Lock, reason)
	c.background.notePrompt()
	r.touch(c)
	r.resetStall()
}

// canEndCall reports whether the protocol allows an answer of some kind to the call that c has in progress.
func (r *run) canEndCall(c *client, kind judge.Kind) bool {
	acquiring := c.Phase == trace.Acquiring
	switch kind {
	case judge.Succeeded, judge.Failed:
		return true
	case judge.TimedOut:
		return acquiring
	case judge.Unsupported: // only try is optional
		return acquiring && r.steps[c.callStep].action != acquire
	}
	return false
}

// handleAnswer ends a client's call.
func (r *run) handleAnswer(c *client, a answer) {
	call := c.Phase
	kind := answerKinds[a.result]
	switch {
	case c.asked:
		c.asked = false
		c.belief = a
		return
	case !c.Busy():
		return
	case !r.canEndCall(c, kind):
		c.process.abort("the program answered %q to %s; expected ok or error TEXT", a.result, callNames[call])
		return
	}
	r.observeWait(c)
	r.noteLibraryError(c, a)
	e := judge.Event{Kind: kind, Text: a.text, Took: time.Since(c.callTime), Silence: time.Since(c.activeTime), Queued: len(c.requests) > 0}
	if call == trace.NotStarted && kind == judge.Failed && e.Queued {
		r.abandon(msg.T("abandoned.slow-open"))
		return
	}
	wasCutShort := c.WasCutShort(e)
	r.observe(c, e)
	switch {
	case kind == judge.Unsupported:
		r.noTimeouts.Store(true)
		r.steps[c.callStep].action = acquire
		c.process.call(c.id, "acquire")
	case c.Phase == trace.Failed:
		r.showPhase(c, displayLine(a.text))
		r.continueAfterError(c, call)
	case c.Phase == trace.Holding:
		r.showPhase(c, english.T("run.acquired"))
	case call == trace.Acquiring:
		r.steps = append(r.steps, step{client: c.Index, action: awaitTimeout})
		r.showPhase(c, english.T("run.timeout"))
	default:
		r.showPhase(c, "")
	}
	if wasCutShort && !r.over() && !c.Crashed {
		r.say(english.T("run.cut-short", "who", c.name))
		r.inject(c, crash)
	}
}

// continueAfterError decides what a client does after a call has failed. As in the model checker, it keeps its session
// after a failed acquire. After a failed release, it carries on as a service that logs the error would, unless the judge
// assumes that it exits.
func (r *run) continueAfterError(c *client, call trace.ProcPhase) {
	switch {
	case r.over():
	case r.seen.IsAssumedToExit(c.Client):
		r.say(english.T("run.assumed-exit", "who", c.name))
		r.inject(c, crash)
	case r.seen.MayHaveKeptLock(c.Client) && len(r.layout.Claims) == 0: // nothing will show when the lock is free again
		c.rounds = 0
	case call == trace.Releasing:
		c.rounds = max(c.rounds, c.spareRounds)
		c.spareRounds = 0
	case c.retries > 0:
		c.retries--
		c.rounds++
	default:
		c.rounds = 0
	}
}

// mayRetry reports whether c is due the one acquire that follows a failed one by default, which shows whether the error has
// left the lock object in a state that hangs or blocks others.
func (r *run) mayRetry(c *client) bool {
	switch {
	case !c.FailedToAcquire() || c.hasRetried:
		return false
	case r.Again > 0: // the user has chosen the retries
		return false
	case r.alone || r.layout.singleUse:
		return false
	case !c.connected() || c.HasClosedSession(): // a lock that ends its session after an error need not be usable again
		return false
	}
	return !r.seen.HasClaim(c.Client) // the retry could remove a leftover znode, but a service may never make one
}

// ask returns a holder's answer to the call "holds". The call of a client that is cut off may remain in progress.
func (r *run) ask(c *client) judge.Belief {
	if !c.asked {
		c.asked = true
		c.belief = answer{result: "unsupported"}
		c.process.call(c.id, "holds")
	}
	return r.awaitBelief(c)
}

// awaitBelief waits for the answer to "holds". If that does not come at once, the call may need the server, so it serves the
// client's requests.
func (r *run) awaitBelief(c *client) judge.Belief {
	limit := r.Patience
	if c.IsCut { // it may answer yes when its retries run out
		limit = max(c.grantedTimeout(), r.Hold)
	}
	start := r.host.now()
	isServed := func(st step) bool {
		mayHelpAnswer := st.client == c.Index && r.host.now() > start+1
		return mayHelpAnswer || c.IsCut // the others need not wait that long
	}
	callEnded := func() bool { return !c.asked || c.Crashed || r.host.now()-start > toTicks(limit) }
	r.serveUntil(isServed, callEnded, nil)
	switch {
	case r.over() || c.Crashed:
	case c.asked && c.IsCut: // it waits for the servers, and so does not claim the lock
	case c.asked && r.alone:
		c.process.abort("holds did not return within %v, although the only client held the lock", r.Patience)
	case c.asked:
		r.abandon(msg.T("abandoned.holds"))
	case beliefs[c.belief.result] == judge.NotAsked:
		c.process.abort("the program answered %q to holds; expected yes, no, unsupported or error TEXT", c.belief.result)
	}
	return beliefs[c.belief.result]
}

// survey asks every holder whether it still holds the lock. If waited is not 0, subject has had that long to step down.
func (r *run) survey(subject *client, waited time.Duration) []judge.Belief {
	r.surveying = true
	told := subject.Told
	answers := make([]judge.Belief, len(r.clients))
	for i, c := range r.clients {
		if c.In(trace.Holding) && !r.over() {
			answers[i] = r.ask(c)
		}
	}
	if subject.Told != told { // it has had no time at all
		waited = 0
	}
	r.surveying = false
	if waited > 0 && answers[subject.Index] == judge.Yes {
		r.say(english.T("run.still-holds", "who", subject.name))
	}
	if !r.over() {
		r.observe(subject, judge.Event{Kind: judge.Surveyed, Beliefs: answers, Took: waited})
	}
	return answers
}

// awaitStepDown lets a holder whose session has expired find that out, while another client takes the lock. It returns
// when the holder no longer thinks that it holds the lock, or has had enough time. An early no is not final, because a
// client may step down while it is disconnected, and resume on its next connection.
func (r *run) awaitStepDown(c *client) {
	if c.IsCut {
		r.awaitStepDownInPartition(c)
		return
	}
	isRival := func(o *client) bool {
		holdsOrWaits := o.Holds() || o.In(trace.Acquiring)
		return o != c && holdsOrWaits
	}
	hasSteppedDown := func() bool {
		settled := r.hasSettledConnection(c) // before the question, so that the answer is at least as new
		return r.survey(c, 0)[c.Index] != judge.Yes && settled
	}
	r.say(english.T("run.step-down", "who", c.name))
	start := r.host.now()
	told := c.Told
	for !hasSteppedDown() && c.In(trace.Holding) && slices.ContainsFunc(r.clients, isRival) && !r.over() {
		if c.Told && !told { // its time counts from when it learns of the expiry
			start = r.host.now()
			told = true
		}
		now := r.host.now()
		if now-start > r.patienceFor(c) {
			r.survey(c, (now - start).duration())
			return
		}
		r.serveUntil(nil, func() bool { return r.host.now() > now+2 }, nil)
	}
}

// hasSettledConnection reports whether a client has had time to react to a new connection, or seems not to open one.
func (r *run) hasSettledConnection(c *client) bool {
	if c.recovered() {
		return r.silence(c) > r.quiet
	}
	return r.silence(c) > toTicks(reconnectTime)
}

// mustLearnHolds reports whether c runs alone, in a program that has announced the call "holds" but has not yet answered it
// with yes or no.
func (r *run) mustLearnHolds(c *client) bool {
	return r.alone && c.process.offersHolds() && !r.layout.Holds
}

// learnHolds asks a client that has just acquired the lock alone, to see whether the program supports the call "holds".
func (r *run) learnHolds(c *client) {
	belief := r.ask(c)
	if c.belief.result == "error" {
		const rule = "holds must be a function that tells whether the client holds the lock"
		c.process.abort(rule+", but it failed: %s", displayLine(c.belief.text))
	}
	r.layout.Holds = belief == judge.Yes || belief == judge.No
	r.layout.deniesHolding = belief == judge.No
}
