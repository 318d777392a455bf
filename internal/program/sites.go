package program

import (
	"maps"
	"slices"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check/faultbudget"
	"lockstep/internal/i18n"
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

	// maxAttempts is how often a probe is tried if its run does not reach the site, as can happen on a busy machine.
	maxAttempts = 3
)

// expireInGap is the fault of a probe that expires the session just after its site. It is not the action of any step.
const expireInGap action = expireAfterReply

// gapFaultName is the name of expireInGap in a report.
const gapFaultName = "expiry-between-requests"

// A site is a request in a call, such as the second getChildren of acquire. The site of a gap may also be a notification.
type site struct {
	call trace.ProcPhase // Acquiring or Releasing
	op   trace.Op        // NoOp for a notification
	nth  int             // among the call's requests with that operation, counting from 1

	route       route // of the tours that pass it
	uncontended bool  // the call is the first client's acquire on the route queued
	session     int   // that expires in a gap; see step
}

func (s site) String() string {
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
		return msg.T("site.hold")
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

// A tour is a run in which the clients take the route of its probe's site, and each has one round. Their calls thus make
// the same requests every time.
type tour struct {
	probe  probe // its action is 0 in a tour that finds the sites
	losses int   // see step
	fired  bool

	sites  []site // that the run has passed
	polled bool   // a call that the tour follows polls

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
	if p.action == burst && ch.Budget != nil {
		s.tour.losses = ch.Budget[faultbudget.LostRequest]
	}
	// A holder may give up its session some time after the fault. The long hold that shows this is free if all runs overlap.
	s.holdsLong = p.site.route == brokenHold && ch.Hold > 0 && ch.overlap() == maxOverlap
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
	if t.probe.action == 0 || at != t.probe.site {
		return step{}, false
	}
	t.fired = true
	if t.probe.action == expireInGap { // in a clean-up; visitGap has seen to the other gaps
		return step{client: c.Index, action: expire, after: serve}, true
	}
	fault = step{client: c.Index, action: t.probe.action, losses: t.losses}
	if fault.action.hitsRequest() {
		fault.op = at.op
	}
	return fault, true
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

// siteFaults returns the faults that the search injects at their sites; see sitesOf.
func (o *Options) siteFaults() (faults []action) {
	switch {
	case o.Schedule != nil:
		return nil
	case o.Budget == nil:
		faults = []action{loseRequest, loseReply, burst, expireInGap}
		if o.Clients > 1 {
			faults = append(faults, disconnect)
		}
		return faults
	}
	for f, n := range o.Budget {
		if n > 0 {
			faults = append(faults, faultActions[f])
		}
	}
	if o.Budget[faultbudget.LostRequest] > 1 {
		faults = append(faults, burst)
	}
	if o.Budget[faultbudget.Expiry] > 0 {
		faults = append(faults, expireInGap)
	}
	return faults
}

// A coverage holds the probes of a search, and what has become of them.
type coverage struct {
	tour  *tour  // that has found the sites
	sites []site // of the contended calls
	gaps  []site // the messages after which a call sends another request

	uncontended []site // of an acquire of a free lock, and of a release without a waiter
	cleanups    []site // of an acquire that has given up
	holds       []site // the hold, unless the lock has only one client
	onlyHolds   bool   // a disconnection is tried only there, because a lost request covers it at a site

	faults   []action
	pending  []probe
	taken    int // from pending
	attempts map[probe]int
	passes   map[probe]int // the attempts that have reached the site and finished without a violation; one covers it

	// outlasted holds the length of each burst that has ended before its call's retries did. Such a site is not covered,
	// because the lock's error handling has not run.
	outlasted map[probe]int

	failedByLibrary map[probe]bool // see wasFailedByLibrary
	reopensAtOnce   bool           // go-zookeeper has replaced an expired session without a pause
}

func newCoverage(faults []action) coverage {
	return coverage{
		faults:          faults,
		attempts:        map[probe]int{},
		passes:          map[probe]int{},
		outlasted:       map[probe]int{},
		failedByLibrary: map[probe]bool{},
	}
}

// findSites runs tours without faults, and plans the probes. It leaves any violation to the schedules that follow. run
// executes one tour, and returns nil if it cannot. One tour may last for Options.Hold.
func (ch *checker) findSites(run func(*strategy) *run) coverage {
	cov := ch.findQuickSites(run)
	cov.addCleanups(ch.findCleanups(&cov, pastDeadline, run))
	cov.pending = cov.probes()
	return cov
}

// findQuickSites is like findSites, but omits the sites that only a long hold reveals.
func (ch *checker) findQuickSites(run func(*strategy) *run) coverage {
	cov := newCoverage(ch.siteFaults())
	if cov.faults == nil {
		return cov
	}
	t, r := ch.explore(queued, run)
	if r != nil {
		ch.layout.noteFeatures(r)
	}
	cov.tour = t
	cov.gaps = slices.DeleteFunc(t.gaps(), t.dependsOnTiming)
	cov.sites = slices.DeleteFunc(slices.Clone(t.sites), func(at site) bool { return !at.isContended() })
	cov.onlyHolds = ch.Budget == nil
	if ch.Clients > 1 {
		cov.holds = []site{{route: brokenHold}}
	}
	if ch.Clients > 1 && cov.losesMessages() {
		alone, _ := ch.explore(noWaiter, run)
		cov.uncontended = slices.Concat(slices.DeleteFunc(t.sites, site.isContended), alone.sites)
	}
	cov.addCleanups(ch.findCleanups(&cov, timedOut, run))
	cov.pending = cov.probes()
	return cov
}

// explore runs the tour that finds the sites of a route. The run is nil if it could not start.
func (ch *checker) explore(way route, run func(*strategy) *run) (*tour, *run) {
	s := ch.tourStrategy(probe{site: site{route: way}})
	r := run(s)
	s.tour.sites = slices.DeleteFunc(s.tour.sites, s.tour.dependsOnTiming)
	return s.tour, r
}

// dependsOnTiming reports whether a later tour might not reach a site; see maxPolledSites.
func (t *tour) dependsOnTiming(at site) bool {
	return t.polled && !at.uncontended && at.nth > maxPolledSites
}

// losesMessages reports whether the search tries a lost request or a lost reply.
func (cov *coverage) losesMessages() bool {
	return slices.ContainsFunc(cov.faults, action.losesOneMessage)
}

// findCleanups returns the sites of the clean-up on the route timedOut or pastDeadline, if the waiter gives up there.
func (ch *checker) findCleanups(cov *coverage, way route, run func(*strategy) *run) []site {
	canGiveUp := !ch.noTimeouts.Load()
	if way == pastDeadline {
		canGiveUp = ch.Hold > 0 && ch.GiveUp == 0
	}
	if !canGiveUp || ch.Clients < 2 || !cov.losesMessages() {
		return nil
	}
	t, r := ch.explore(way, run)
	if r == nil || !r.steps.has(awaitTimeout) {
		return nil
	}
	return t.sites
}

// addCleanups adds the sites of one clean-up, and the gaps between them.
func (cov *coverage) addCleanups(sites []site) {
	cov.cleanups = append(cov.cleanups, sites...)
	cov.gaps = append(cov.gaps, sites[:max(0, len(sites)-1)]...)
}

// sitesOf returns the sites at which a fault is injected.
func (cov *coverage) sitesOf(fault action) []site {
	switch {
	case fault == expireInGap:
		return cov.gaps
	case fault.losesOneMessage():
		return slices.Concat(cov.sites, cov.uncontended, cov.cleanups)
	case fault == disconnect && cov.onlyHolds:
		return cov.holds
	case fault == disconnect:
		return slices.Concat(cov.sites, cov.holds)
	}
	return cov.sites
}

// probes returns every probe of the search. Those of the contended calls come first, because a short search may not get
// further, and their bursts take longest.
func (cov *coverage) probes() (all []probe) {
	var others []probe
	for _, fault := range cov.faults {
		for _, at := range cov.sitesOf(fault) {
			if p := (probe{at, fault}); at.isContended() || fault == expireInGap {
				all = append(all, p)
			} else {
				others = append(others, p)
			}
		}
	}
	return append(all, others...)
}

// take removes and returns pending probe number i.
func (cov *coverage) take(i int) probe {
	p := cov.pending[i]
	cov.pending = slices.Delete(cov.pending, i, i+1)
	cov.taken++
	return p
}

// isQuickAndUntried reports whether a probe has yet to run, and is not a burst, which waits for many backoffs.
func (cov *coverage) isQuickAndUntried(p probe) bool {
	return p.action != burst && cov.attempts[p] == 0
}

// add records the result of a probe's run, and reports whether the probe needs another, as it does if it has not reached its
// site. One whose run was abandoned stays uncovered, because the run did not show that the lock recovers from the fault.
func (cov *coverage) add(t *tour, r *result) (needsAnother bool) {
	p := t.probe
	cov.attempts[p]++
	if r.reconnection.reopened && !r.reconnection.paused {
		cov.reopensAtOnce = true
	}
	failedByLibrary := cov.wasFailedByLibrary(p.site, r.reconnection)
	if failedByLibrary {
		cov.failedByLibrary[p] = true
	}
	switch {
	case r.verdict.Violation != nil: // the search reports it
		return false
	case !t.fired:
		return cov.attempts[p] < maxAttempts
	case r.missedGap:
		return cov.attempts[p] < maxGapAttempts
	case failedByLibrary:
		return cov.attempts[p] < maxAttempts
	case r.abandoned != "":
		return false
	case p.action == burst && !r.verdict.RetriesUsedUp:
		cov.outlasted[p] = r.steps.burstLosses()
		return false
	}
	cov.passes[p]++
	mayHaveMissed := p.action == expireInGap && r.exit == nil // a program that has exited has noticed the expiry
	return mayHaveMissed && cov.passes[p] < gapPasses
}

// SiteCoverage tells which requests of a lock's calls have passed a fault.
type SiteCoverage struct {
	Fault   string   `json:"fault"`
	Sites   int      `json:"sites"`
	Covered int      `json:"covered"`
	Missed  []string `json:"missed,omitempty"`

	Outlasted []string `json:"outlasted,omitempty"` // the missed sites whose retries have outlasted a burst
}

func (cov *coverage) report() (all []SiteCoverage) {
	for _, fault := range cov.faults {
		row := SiteCoverage{Fault: caseName(fault), Sites: len(cov.sitesOf(fault))}
		if fault == expireInGap {
			row.Fault = gapFaultName
		}
		for _, at := range cov.sitesOf(fault) {
			p := probe{at, fault}
			if cov.passes[p] > 0 {
				row.Covered++
			} else {
				row.Missed = append(row.Missed, at.String())
			}
			if cov.outlasted[p] > 0 {
				row.Outlasted = append(row.Outlasted, at.String())
			}
		}
		all = append(all, row)
	}
	return all
}

// describe returns the lines of a clean result that say what the probes have covered.
func (cov *coverage) describe() (lines []string) {
	if cov.faults == nil {
		return nil
	}
	if len(cov.sites) == 0 {
		return []string{msg.T("sites.none")}
	}
	lines = []string{msg.N("sites", len(cov.sites))}
	if n := len(cov.uncontended); n > 0 {
		lines = append(lines, msg.T("sites.uncontended", "n", n))
	}
	if n := len(cov.cleanups); n > 0 {
		lines = append(lines, msg.T("sites.cleanups", "n", n))
	}
	for _, row := range cov.report() {
		key := "sites.fault"
		if row.Missed != nil {
			key = "sites.fault.missed"
		}
		lines = append(lines, msg.T(key, "fault", row.Fault, "n", row.Covered, "total", row.Sites, "missed", i18n.JoinItems(row.Missed...)))
	}
	return lines
}

// explainOutlasted says which error handling the bursts have not reached, and how to reach it. It returns "" if no call
// has outlasted a burst.
func (cov *coverage) explainOutlasted() string {
	if len(cov.outlasted) == 0 {
		return ""
	}
	shortest := slices.Min(slices.Collect(maps.Values(cov.outlasted)))
	advice := msg.T("note.outlasted.longer", "n", faultbudget.MaxFaults)
	if shortest >= faultbudget.MaxFaults {
		advice = msg.T("note.outlasted.longest")
	}
	return i18n.JoinSentences(msg.N("note.outlasted", len(cov.outlasted), "losses", shortest), advice)
}
