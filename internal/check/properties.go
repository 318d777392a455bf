package check

import (
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/service/account"
	"lockstep/scenarios"
	"lockstep/trace"
)

// propertyChecker evaluates the safety properties during a run. The exhaustive search and the simulated runs feed it
// the same events.
type propertyChecker struct {
	*rules
	sharedHistory
	history   []clientHistory
	holds     [][]client.Hold
	violation violation     // most severe violation since the field was last cleared
	gaveUp    bool          // a call has given up since the field was last cleared; see classifyTimeout
	observed  *observations // shared by all states of a search, and part of none
}

// rules specifies which properties apply. It does not change during a check.
type rules struct {
	maxPermits      int
	inOrder         bool
	usesAccount     bool
	maxRequests     int
	strictErrors    bool   // report an error even if outlivedLease is set
	localExpiry     bool   // see isExpiryLocal
	operatorSet     uint16 // bit set of the clients that only delete znodes; see operatorSet
	checkTokenOrder bool   // the account must accept a valid holder's token, whatever fault has occurred
	replaceParent   bool   // see Options.replaceParent
	goal            goal
}

func newRules(p *scenarios.Plan, o *Options) *rules {
	return &rules{
		maxPermits:      p.Recipe.Permits,
		inOrder:         InOrder(p),
		usesAccount:     p.UsesAccount(),
		maxRequests:     o.requestLimit(p),
		strictErrors:    o.strictErrors,
		localExpiry:     isExpiryLocal(p, o),
		operatorSet:     operatorSet(p),
		checkTokenOrder: p.Recipe.Permits == 1 && len(p.Locks) == 1 && o.Budget[Takeover] == 0, // a takeover may reset any counter
		replaceParent:   o.replaceParent,
		goal:            o.goal,
	}
}

func newPropertyChecker(r *rules, observed *observations, clients int) propertyChecker {
	return propertyChecker{
		rules:    r,
		history:  make([]clientHistory, clients),
		holds:    make([][]client.Hold, clients),
		observed: observed,
	}
}

func (pc *propertyChecker) report(v violation) {
	if pc.violation.kind == NoViolation || v.kind.isMoreSevereThan(pc.violation.kind) {
		pc.violation = v
	}
}

func (pc *propertyChecker) handleEvent(i int, e *client.Event) {
	c := &pc.history[i]
	pc.holds[i] = e.Holds
	c.staleHold = c.staleHold && len(e.Holds) > 0
	pc.checkAcquire(i, e)
	switch e.Kind {
	case client.AcquireStarted:
		c.acquiring = true
		if len(e.Holds) == 0 {
			c.lostRecords = ""
			c.deletedZnode = ""
			if pc.inOrder {
				c.permits = int32(e.Requested.Permits(pc.maxPermits))
			}
		}
	case client.AcquireBlocked:
		c.arrive()
	case client.Acquired:
		pc.outlivedLease = pc.outlivedLease || c.lostLock()
		pc.checkOrder(i)
		pc.checkExclusion(i)
		c.endAcquire()
	case client.AcquireAbandoned, client.ReleaseStarted, client.Released:
		c.endAcquire()
		if len(e.Holds) == 0 {
			pc.dequeue(i)
		}
	case client.CallTimedOut:
		pc.classifyTimeout(i, e)
	case client.Failed:
		pc.checkFailure(i, e)
	}
}

// checkFailure reports a violation if nothing explains the error with which a job or task of client i has failed.
func (pc *propertyChecker) checkFailure(i int, e *client.Event) {
	switch c := &pc.history[i]; {
	case c.fencedOut:
		pc.report(violation{kind: UnexpectedError, client: i, symptom: fencedOut})
	case pc.faultAffectsAll || c.struck:
		pc.observed.sawFaultError = true
	case pc.outlivedLease && !pc.strictErrors && !pc.localExpiry:
		pc.observed.excusedError = true
	default:
		pc.report(violation{kind: UnexpectedError, client: i, failure: e.Failure})
	}
}

// dequeue exempts a client from FIFO order until its next acquire.
func (pc *propertyChecker) dequeue(i int) {
	pc.history[i].fifoState = fifoState{}
	for k := range pc.history {
		pc.history[k].ahead &^= 1 << i
	}
}

// checkOrder checks FIFO order when client i acquires the lock. An overtaken client is reported only when it acquires
// the lock itself, because until then it may be giving up.
func (pc *propertyChecker) checkOrder(i int) {
	c := &pc.history[i]
	if c.overtaken {
		pc.report(violation{kind: Overtaken, client: i})
	}
	needed := int(c.permits)
	for k := range pc.history {
		if c.ahead&(1<<k) != 0 {
			needed += int(pc.history[k].permits)
		}
	}
	for k := range pc.history {
		if c.ahead&(1<<k) != 0 && needed > pc.maxPermits && len(pc.holds[k]) == 0 {
			pc.history[k].overtaken = true
		}
	}
	c.ahead = 0
	c.arrive()
}

func (pc *propertyChecker) checkExclusion(i int) {
	gained := pc.holds[i][len(pc.holds[i])-1]
	all, valid := 0, 0
	for k, holds := range pc.holds {
		permits := 0
		for _, h := range holds {
			switch {
			case h.Lock != gained.Lock:
			case k != i && !pc.history[i].lostLock() && sharesResource(h, gained):
				permits = pc.maxPermits
			default:
				permits = max(permits, h.Permits(pc.maxPermits))
			}
		}
		all += permits
		if !pc.history[k].lostLock() {
			valid += permits
		}
	}
	switch {
	case valid > pc.maxPermits:
		pc.report(violation{kind: TooManyHolders, client: i})
	case all > pc.maxPermits && !pc.usesAccount: // with an account, check for lost updates instead
		pc.report(violation{kind: NeedsFencing, client: i})
	}
	pc.observed.everAcquired = true
	pc.observed.peakPermits[i] = max(pc.observed.peakPermits[i], gained.Permits(pc.maxPermits))
	if gained.Resources != nil {
		pc.observed.peakPermits[i] = pc.maxPermits
	}
}

func sharesResource(a, b client.Hold) bool {
	return slices.ContainsFunc(a.Resources, func(name string) bool { return slices.Contains(b.Resources, name) })
}

// applyAccess applies a request to the account, and reports whether the account refused it.
func (pc *propertyChecker) applyAccess(i int, a account.Access) (refused bool) {
	refused = pc.account.Use(a).Refused
	isValidHolder := len(pc.holds[i]) > 0 && !pc.history[i].lostLock()
	pc.history[i].fencedOut = refused && pc.checkTokenOrder && isValidHolder
	if refused {
		return true
	}
	if a.Write {
		if !pc.history[i].upToDate {
			pc.report(violation{kind: LostUpdate, client: i})
		}
		for k := range pc.history {
			pc.history[k].upToDate = false
		}
	}
	pc.history[i].upToDate = true
	return false
}

// checkInvariants evaluates the scenario's invariants (its "always" expressions) and reports a violation if one is
// false.
func (pc *propertyChecker) checkInvariants(p *scenarios.Plan, proc func(client int) *trace.Proc) {
	for i := range p.Invariants {
		var clients []scenarios.ClientState
		for _, name := range p.Invariants[i].Who {
			clients = append(clients, scenarios.ClientStateOf(*proc(slices.Index(p.Processes, name))))
		}
		if ok, _ := p.Invariants[i].Holds(clients); !ok { // an evaluation error is reported when the run is recorded
			pc.report(violation{kind: InvariantViolated, invariant: p.Invariants[i].Text})
		}
	}
}
