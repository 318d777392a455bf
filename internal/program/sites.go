package program

import (
	"slices"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file lets the program say where faults belong. A run without faults reveals the requests of its calls, and the search
// then repeats that run with each fault at each of them, and with an expiry in each gap between them. routes.go has the
// kinds of run.

const (
	// maxPolledSites is the number of sites for each operation of a call that polls. How many more times it polls depends on
	// timing, so a later run might not get that far.
	maxPolledSites = 2

	// maxVirtualPolledSites applies in virtual time. It includes a poll that follows one which has shown the client its own znode.
	maxVirtualPolledSites = 3

	// maxAttempts is how often a probe is tried if its run does not reach the site, as can happen on a busy machine.
	maxAttempts = 3
)

// These faults of a probe are not the action of any step.
const (
	expireInGap action = expireAfterReply // expire the session just after the site
	lateRetry   action = '~'              // lose the site's message, and hold the retry back; see recovery
)

// probeNames holds their names in a report.
var probeNames = map[action]string{expireInGap: "expiry-between-requests", lateRetry: "late-retry"}

// A site is a request in a call, such as the second getChildren of acquire. The site of a gap may also be a notification.
type site struct {
	call trace.ProcPhase // Acquiring or Releasing
	op   trace.Op        // NoOp for a notification
	nth  int             // among the call's requests with that operation, counting from 1; on the route fullQueue, among the waiters

	route       route // of the tours that pass it
	uncontended bool  // the call is the first client's acquire on the route queued
	session     int   // that expires in a gap; see step
	atReply     bool  // an outage or a late retry begins with the loss of the reply, and not of the request
	withCalls   bool  // on the route brokenHold, the holder releases the lock before the fault has ended
}

func (s site) String() string {
	if s.atReply {
		s.atReply = false
		return msg.T("site.reply", "site", s.String())
	}
	if n := s.session; n > 0 {
		s.session = 0
		return msg.T("site.session", "site", s.String(), "n", n)
	}
	if s.uncontended {
		s.uncontended = false
		return msg.T("site.uncontended", "site", s.String())
	}
	op := story.Operation(s.op.String())
	switch s.route {
	case noWaiter:
		return msg.T("site.no-waiter", "op", op, "n", s.nth)
	case timedOut:
		return msg.T("site.timed-out", "op", op, "n", s.nth)
	case pastDeadline:
		return msg.T("site.past-deadline", "op", op, "n", s.nth)
	case brokenHold:
		if s.withCalls {
			return msg.T("site.hold-and-release")
		}
		return msg.T("site.hold")
	case fullQueue:
		return msg.T("site.waiter", "n", s.nth)
	}
	if s.op == trace.NoOp {
		return msg.T("site.notification", "n", s.nth, "call", callNames[s.call])
	}
	return msg.T("site", "op", op, "n", s.nth, "call", callNames[s.call])
}

// nextSite returns the site of the client's next request, and reports whether that is a request of a call.
func (c *client) nextSite() (site, bool) {
	m := c.next()
	inCall := c.In(trace.Acquiring) || c.In(trace.Releasing)
	return site{call: c.Phase, op: m.Op, nth: c.sent[m.Op] + 1}, inCall && m.Class == trace.Request
}

// A probe is a fault at a site.
type probe struct {
	site   site
	action action
}

// holdsRetry reports whether the probe holds back what its client sends after the fault. Apart from a late retry, that applies if the
// fault may have freed the lock behind the client's back, so that the next holder must get it first.
func (p probe) holdsRetry() bool {
	isLeaving := p.site.call == trace.Releasing || p.site.route.hasCleanup()
	mayFreeLock := p.action == expireInGap || p.action == outage && p.site.atReply
	return p.action == lateRetry || isLeaving && mayFreeLock
}

// A tour is a run in which the clients take the route of its probe's site, and each has one round. Their calls thus make
// the same requests every time.
type tour struct {
	probe  probe // its action is 0 in a tour that finds the sites
	losses int   // see step
	fired  bool

	sites  []site // that the run has passed
	polled bool   // a call that the tour follows polls

	isVirtual bool // it has found the sites in virtual time

	waitersHaveClaims bool // a client that waits in the tour has a znode of its own

	waitingSince time.Time // when the holder began to wait for the second client to give up

	// The messages that each of the gapCalls has passed.
	messages [len(gapCalls)][]message
}

// A tourCall identifies a call of a tour.
type tourCall struct {
	client int
	phase  trace.ProcPhase
}

// gapCalls lists the calls whose gaps are probed. A lock that has lost its znode can go wrong in one way if the queue is
// empty, and in another if it is not. A release can do harm only if the lock has a successor.
var gapCalls = [...]tourCall{{0, trace.Acquiring}, {1, trace.Acquiring}, {0, trace.Releasing}}

// A message is a request or a notification of a call.
type message struct {
	site     site
	request  requestKind // with any name
	sessions int         // of the client at that time
}

// tourStrategy returns the strategy of a tour. Others overtake a client that is recovering from a fault, because that is
// when a retry can do harm.
func (ch *checker) tourStrategy(p probe) *strategy {
	s := plainStrategy(slices.Repeat([]int{1}, p.clients(ch.Clients))...)
	s.slowHolder = true
	s.slowVictim = true
	s.tour = &tour{probe: p}
	s.holdsRetries = p.holdsRetry()
	s.callsInFault = p.site.withCalls
	s.questions = p.action == partition
	if p.site.route == fullQueue { // the holder queues again, so that even the last waiter has a successor
		s.rounds[0] = min(2, ch.Rounds)
	}
	if p.action == burst && ch.Budget != nil {
		s.tour.losses = ch.Budget[faultbudget.LostRequest]
	}
	// A holder may give up its session some time after the fault. The long hold that shows this is free if all runs overlap.
	s.holdsLong = p.action == disconnect && p.site.route == brokenHold && ch.Hold > 0 && ch.overlap() == maxOverlap
	return s
}

// follows reports whether the tour takes its sites from the current call of c.
func (t *tour) follows(r *run, c *client) bool {
	if c.Phase == trace.Releasing {
		return c.Index == 0 && c.Fault == 0
	}
	return c.Index == min(1, len(r.clients)-1) && c.Fault == 0
}

// permits reports whether a step keeps the tour's order. A release waits for everyone else, so that the lock stays taken
// while a client handles its fault.
func (t *tour) permits(r *run, st step) bool {
	if t.holdsBack(r, st) {
		return false
	}
	switch st.action {
	case acquire:
		if st.client == 0 {
			return true
		}
		before := r.clients[st.client-1]
		isQueued := before.Index > 0 && before.QueueAt > 0
		hasItsPlace := isQueued || r.isAtRest(before) // the first client must get as far as holding the lock
		return before.hasCalled() && hasItsPlace
	case release:
		if t.route() == noWaiter && st.client == 0 {
			return true
		}
		return !slices.ContainsFunc(r.clients, func(c *client) bool { return !c.hasCalled() || !r.isAtRest(c) })
	}
	return true
}

func (c *client) hasCalled() bool { return c.callStep > 0 || c.Crashed }

// visit notes the site of a step. If that is the probe's site, it returns the step that injects the fault instead.
func (t *tour) visit(r *run, st step) (fault step, due bool) {
	c := r.clients[st.client]
	if t.fired {
		return step{}, false
	}
	if t.route() == queued && t.visitGap(c, st.action) {
		t.fired = true
		return step{client: c.Index, action: expire, after: st.action, session: t.probe.site.session}, true
	}
	if st.action != serve {
		return step{}, false
	}
	at, isSite := t.nextSite(r, c)
	if !isSite {
		return step{}, false
	}
	if c.repeats >= judge.MinRepeats-1 { // st itself has not been counted yet
		t.polled = true
	}
	if !slices.Contains(t.sites, at) {
		t.sites = append(t.sites, at)
	}
	at.atReply = t.probe.site.atReply
	if t.probe.action == 0 || at != t.probe.site {
		return step{}, false
	}
	t.fired = true
	return t.faultAt(c), true
}

// faultAt returns the step that injects the probe's fault into the next request of c.
func (t *tour) faultAt(c *client) step {
	at := t.probe.site
	fault := step{client: c.Index, action: t.probe.action, losses: t.losses}
	switch {
	case fault.action == expireInGap: // in a clean-up; visitGap has seen to the other gaps
		return step{client: c.Index, action: expire, after: serve}
	case fault.action == lateRetry:
		fault.action = at.loss()
	case fault.action == outage && at.atReply:
		fault.after = serve
	}
	if fault.action.hitsRequest() || fault.action == outage {
		fault.op = at.op
	}
	return fault
}

// loss returns the action that loses the message of the site.
func (s site) loss() action {
	if s.atReply {
		return loseReply
	}
	return loseRequest
}

// visitGap notes the message that a passes on in the call of c, if any, and reports whether the probe's gap follows it.
func (t *tour) visitGap(c *client, a action) bool {
	call := slices.Index(gapCalls[:], tourCall{c.Index, c.Phase})
	if call < 0 || a != c.pendingInCall() {
		return false
	}
	passed := &t.messages[call]
	at, _ := c.nextSite()
	at.uncontended = c.Index == 0 && c.Phase == trace.Acquiring
	if a == deliver {
		at.op, at.nth = trace.NoOp, 1
		for slices.ContainsFunc(*passed, func(m message) bool { return m.site == at }) {
			at.nth++
		}
	}
	m := message{site: at, request: kindOf(c.next()).withAnyName(), sessions: len(c.sessions())}
	*passed = append(*passed, m)
	at.session = t.probe.site.session
	return t.probe == probe{at, expireInGap} && at.session <= m.sessions
}

// gaps returns the messages after which a call has gone on, once for each way to expire the client's sessions.
func (t *tour) gaps() (all []site) {
	for _, passed := range t.messages {
		for _, m := range passed[:max(0, len(passed)-1)] {
			for _, session := range sessionChoices(m.sessions) {
				at := m.site
				at.session = session
				all = append(all, at)
			}
		}
	}
	return all
}
