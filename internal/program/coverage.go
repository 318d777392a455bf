package program

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// This file plans the probes of a search, and reports what they have covered.

// siteFaults returns the faults that the search injects at their sites; see sitesOf.
func (o *Options) siteFaults() (faults []action) {
	switch {
	case o.Schedule != nil:
		return nil
	case o.Budget == nil:
		faults = []action{loseRequest, loseReply, burst, expireInGap}
		if o.Clients > 1 {
			faults = append(faults, disconnect, lateRetry, partition, removal)
		}
		return append(faults, outage)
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
	if o.Clients > 1 && slices.ContainsFunc(faults, action.losesOneMessage) {
		faults = append(faults, lateRetry)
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
	waiters     []site // the first and the last, unless a waiter has no znode
	onlyHolds   bool   // a disconnection is tried only there, because a lost request covers it at a site

	isSerial bool // the runs take place one at a time and in real time, so only a few of the slow probes are affordable
	triesAll bool // the user has not limited the search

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

// findSites runs tours without faults, which reveal the sites. It leaves any violation to the schedules that follow. run
// executes one tour, and returns nil if it cannot. One tour may last for Options.Hold.
func (ch *checker) findSites(run func(*strategy) *run) coverage {
	cov := ch.findQuickSites(run)
	cov.addCleanups(ch.findCleanups(&cov, pastDeadline, run))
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
	if t.waitersHaveClaims {
		cov.waiters = slices.Compact([]site{{route: fullQueue, nth: 1}, {route: fullQueue, nth: ch.Clients - 1}})
	}
	if ch.Clients > 1 && cov.losesMessages() {
		alone, _ := ch.explore(noWaiter, run)
		cov.uncontended = slices.Concat(slices.DeleteFunc(t.sites, site.isContended), alone.sites)
	}
	cov.addCleanups(ch.findCleanups(&cov, timedOut, run))
	return cov
}

// explore runs the tour that finds the sites of a route. The run is nil if it could not start.
func (ch *checker) explore(way route, run func(*strategy) *run) (*tour, *run) {
	s := ch.tourStrategy(probe{site: site{route: way}})
	r := run(s)
	s.tour.isVirtual = r != nil && r.host.isVirtual()
	s.tour.sites = slices.DeleteFunc(s.tour.sites, s.tour.dependsOnTiming)
	return s.tour, r
}

// dependsOnTiming reports whether a later tour might not reach a site; see maxPolledSites.
func (t *tour) dependsOnTiming(at site) bool {
	limit := maxPolledSites
	if t.isVirtual {
		limit = maxVirtualPolledSites
	}
	return t.polled && !at.uncontended && at.nth > limit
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
		return cov.requests()
	case fault == lateRetry: // the retry of a read cannot do harm
		writes := cov.writes()
		isAllowed := func(at site) bool { return slices.Contains(cov.faults, at.loss()) }
		return slices.DeleteFunc(slices.Concat(repliesTo(writes), writes), func(at site) bool { return !isAllowed(at) })
	case fault == outage: // to lose the reply to a read is the same as to lose the request
		return slices.Concat(cov.requests(), repliesTo(cov.writes()), cov.interruptedHolds())
	case fault == partition:
		return cov.interruptedHolds()
	case fault == removal:
		return cov.waiters
	case fault == disconnect && cov.onlyHolds:
		return cov.holds
	case fault == disconnect:
		return slices.Concat(cov.sites, cov.holds)
	}
	return cov.sites
}

// requests returns the sites of all calls.
func (cov *coverage) requests() []site {
	return slices.Concat(cov.sites, cov.uncontended, cov.cleanups)
}

// writes returns the sites whose requests change znodes.
func (cov *coverage) writes() []site {
	return slices.DeleteFunc(cov.requests(), func(at site) bool { return !isWrite(at.op) })
}

func repliesTo(requests []site) (replies []site) {
	for _, at := range requests {
		at.atReply = true
		replies = append(replies, at)
	}
	return replies
}

// interruptedHolds returns the sites in the hold for a fault that lasts: with the release during the fault, and after it.
func (cov *coverage) interruptedHolds() (all []site) {
	for _, hold := range cov.holds {
		released := hold
		released.withCalls = true
		all = append(all, released, hold)
	}
	return all
}

// probes returns the probes of the search, in the order in which it takes them.
func (cov *coverage) probes() (all []probe) {
	for _, fault := range cov.faults {
		for _, at := range cov.sitesOf(fault) {
			if p := (probe{at, fault}); !cov.isSerial || p.isAffordableAlone() {
				all = append(all, p)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b probe) int { return cmp.Compare(cov.rank(a), cov.rank(b)) })
	return all
}

// rank orders the probes. The simple faults of the contended calls come first, because a short search may not get further, and
// their bursts take longest. If every probe will run, the slow ones follow, so that the quick ones overlap them.
func (cov *coverage) rank(p probe) int {
	isFlagless := slices.Contains(flaglessFaults, p.action)
	switch {
	case isFlagless && cov.triesAll:
		return 1
	case isFlagless, p.action == lateRetry:
		return 3
	case p.site.isContended(), p.action == expireInGap:
		return 0
	}
	return 2
}

// isAffordableAlone reports whether a probe is worth its time if no other run overlaps it. Of the slow ones, that applies to those
// after which a lock most often leaves a znode behind, or deletes another's.
func (p probe) isAffordableAlone() bool {
	at := p.site
	switch p.action {
	case outage:
		return at.withCalls || at.atReply && at.isContended() && at.call == trace.Acquiring
	case partition:
		return at.withCalls
	case lateRetry:
		return at.atReply && at.isContended()
	}
	return true
}

// take removes and returns pending probe number i.
func (cov *coverage) take(i int) probe {
	p := cov.pending[i]
	cov.pending = slices.Delete(cov.pending, i, i+1)
	cov.taken++
	return p
}

// isQuickAndUntried reports whether a probe has yet to run, and does not wait for backoffs or timeouts.
func (cov *coverage) isQuickAndUntried(p probe) bool {
	return !p.action.isLengthy() && cov.attempts[p] == 0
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
		row := SiteCoverage{Fault: cmp.Or(probeNames[fault], caseName(fault)), Sites: len(cov.sitesOf(fault))}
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
	for i, row := range cov.report() {
		key := "sites.fault"
		switch fault := cov.faults[i]; {
		case row.Missed != nil && cov.hasOnlySavedTime(fault):
			key = "sites.fault.few"
		case row.Missed != nil:
			key = "sites.fault.missed"
		case row.Sites == 0 && fault == removal:
			key = "sites.no-waiters"
		}
		lines = append(lines, msg.T(key, "fault", row.Fault, "n", row.Covered, "total", row.Sites, "missed", i18n.JoinItems(row.Missed...)))
	}
	return lines
}

// hasOnlySavedTime reports whether a serial search has covered each site of a fault that it has planned to.
func (cov *coverage) hasOnlySavedTime(fault action) bool {
	isMissed := func(p probe) bool { return p.action == fault && cov.passes[p] == 0 }
	return cov.isSerial && !slices.ContainsFunc(cov.probes(), isMissed)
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
