package program

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check/terms"
	"lockstep/internal/i18n"
	"lockstep/internal/program/judge"
	"lockstep/trace"
)

// This file lets the program say where faults belong. One run without faults reveals the requests of its calls, and the
// search then repeats that run with each fault at each of them, and with an expiry in each gap between them.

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

	uncontended bool // the call is the first client's acquire, in which only gaps are probed
	session     int  // that expires in a gap; see step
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
	if s.op == trace.NoOp {
		return msg.T("site.notification", "n", s.nth, "call", callNames[s.call])
	}
	return msg.T("site", "op", story.Operation(s.op.String()), "n", s.nth, "call", callNames[s.call])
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

// A tour is a run in which the clients queue in order and each has one round. The first client's release and the second
// one's acquire are thus contended, and make the same requests every time.
type tour struct {
	probe  probe // its action is 0 in the tour that finds the sites
	losses int   // see step
	fired  bool

	sites  []site // that the run has passed
	polled bool   // one of the two calls polls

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
func (o *Options) tourStrategy(p probe) *strategy {
	s := plainStrategy(slices.Repeat([]int{1}, o.Clients)...)
	s.slowHolder = true
	s.slowVictim = true
	s.tour = &tour{probe: p}
	if p.action == burst && o.Budget != nil {
		s.tour.losses = o.Budget[terms.LostRequest]
	}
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
	hasCalled := func(c *client) bool { return c.callStep > 0 || c.Crashed }
	switch st.action {
	case acquire:
		if st.client == 0 {
			return true
		}
		before := r.clients[st.client-1]
		isQueued := before.Index > 0 && before.QueueAt > 0
		hasItsPlace := isQueued || r.isAtRest(before) // the first client must get as far as holding the lock
		return hasCalled(before) && hasItsPlace
	case release:
		return !slices.ContainsFunc(r.clients, func(c *client) bool { return !hasCalled(c) || !r.isAtRest(c) })
	}
	return true
}

// visit notes the site of a step. If that is the probe's site, it returns the step that injects the fault instead.
func (t *tour) visit(r *run, st step) (fault step, due bool) {
	c := r.clients[st.client]
	if t.fired {
		return step{}, false
	}
	if t.visitGap(c, st.action) {
		t.fired = true
		return step{client: c.Index, action: expire, after: st.action, session: t.probe.site.session}, true
	}
	at, isSite := c.nextSite()
	passesSite := st.action == serve && isSite && t.follows(r, c)
	if !passesSite {
		return step{}, false
	}
	if c.repeats >= judge.MinRepeats-1 { // st itself has not been counted yet
		t.polled = true
	}
	if !slices.Contains(t.sites, at) {
		t.sites = append(t.sites, at)
	}
	if t.probe.action == 0 || t.probe.action == expireInGap || at != t.probe.site {
		return step{}, false
	}
	t.fired = true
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

// siteFaults returns the faults that the search injects at every site, or in every gap.
func (o *Options) siteFaults() (faults []action) {
	switch {
	case o.Schedule != nil:
		return nil
	case o.Budget == nil:
		return []action{loseRequest, loseReply, burst, expireInGap}
	}
	for f, n := range o.Budget {
		if n > 0 {
			faults = append(faults, faultActions[f])
		}
	}
	if o.Budget[terms.LostRequest] > 1 {
		faults = append(faults, burst)
	}
	if o.Budget[terms.Expiry] > 0 {
		faults = append(faults, expireInGap)
	}
	return faults
}

// A coverage holds the probes of a search, and what has become of them.
type coverage struct {
	tour     *tour // that has found the sites
	sites    []site
	gaps     []site // the messages after which a call sends another request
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
// executes one tour, and returns nil if it cannot.
func (ch *checker) findSites(run func(*strategy) *run) coverage {
	cov := newCoverage(ch.siteFaults())
	if cov.faults == nil {
		return cov
	}
	strategy := ch.tourStrategy(probe{})
	if r := run(strategy); r != nil {
		ch.layout.noteFeatures(r)
	}
	dependsOnTiming := func(at site) bool { return strategy.tour.polled && !at.uncontended && at.nth > maxPolledSites }
	cov.tour = strategy.tour
	cov.sites = slices.DeleteFunc(strategy.tour.sites, dependsOnTiming)
	cov.gaps = slices.DeleteFunc(strategy.tour.gaps(), dependsOnTiming)
	cov.pending = cov.probes()
	return cov
}

// sitesOf returns the sites at which a fault is injected.
func (cov *coverage) sitesOf(fault action) []site {
	if fault == expireInGap {
		return cov.gaps
	}
	return cov.sites
}

// probes returns every probe of the search.
func (cov *coverage) probes() (all []probe) {
	for _, fault := range cov.faults {
		for _, at := range cov.sitesOf(fault) {
			all = append(all, probe{at, fault})
		}
	}
	return all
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
	advice := msg.T("note.outlasted.longer", "n", terms.MaxFaults)
	if shortest >= terms.MaxFaults {
		advice = msg.T("note.outlasted.longest")
	}
	return i18n.JoinSentences(msg.N("note.outlasted", len(cov.outlasted), "losses", shortest), advice)
}
