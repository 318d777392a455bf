package check

import (
	"path"
	"slices"
	"strings"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/internal/service/account"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

// ViolationKind identifies the property that a [Counterexample] violates.
type ViolationKind uint8

const (
	NoViolation       ViolationKind = iota
	TooManyHolders                  // mutual exclusion is violated: more clients hold the lock than it allows
	Stuck                           // a client blocks or loops forever
	UnexpectedError                 // a client fails with an error that no fault explains
	LostUpdate                      // an update to the account is lost
	TooManyRequests                 // an acquire makes more requests than allowed
	Overtaken                       // FIFO order is violated
	InvariantViolated               // an invariant of the scenario is false
	RuntimeError                    // the recipe has a runtime error
	NeedsFencing                    // a client that lost its session or lease overlaps with a new holder

	numViolationKinds
)

// bySeverity lists the kinds of violation, most severe first. A step that causes several reports only the first.
// NeedsFencing must be last, because it is not a bug and must not hide one.
var bySeverity = []ViolationKind{
	TooManyHolders, Stuck, UnexpectedError, LostUpdate, TooManyRequests, Overtaken, InvariantViolated, RuntimeError, NeedsFencing,
}

func (k ViolationKind) isMoreSevereThan(other ViolationKind) bool {
	return slices.Index(bySeverity, k) < slices.Index(bySeverity, other)
}

// violation describes a violated property.
type violation struct {
	kind      ViolationKind
	client    int
	failure   recipe.Return // the failed call, if kind is UnexpectedError
	invariant string        // text of the invariant, if kind is InvariantViolated
	znode     string        // the znode that the invariant of a goal concerns
	symptom   symptom
}

// nameSet is a sorted set of record names. It is encoded as a string so that it can be part of a comparable state.
type nameSet string

func (s nameSet) has(name string) bool {
	if !strings.Contains(string(s), name) { // the common case, which needs no allocation
		return false
	}
	return strings.Contains(string(s), "\x00"+name+"\x01")
}

func (s nameSet) with(name string) nameSet {
	if s.has(name) {
		return s
	}
	all := append(strings.SplitAfter(string(s), "\x01"), "\x00"+name+"\x01")
	slices.Sort(all)
	return nameSet(strings.Join(all, ""))
}

func (s nameSet) without(name string) nameSet {
	if !s.has(name) {
		return s
	}
	return nameSet(strings.ReplaceAll(string(s), "\x00"+name+"\x01", ""))
}

// clientHistory holds the facts about a client's past that the properties depend on.
type clientHistory struct {
	writtenRecords nameSet // records that the client wrote for its current hold and may rely on
	// lostRecords holds the records that the client wrote but that have since been removed by an expiry or a fault. It
	// excludes container znodes and znodes that an operator deleted.
	lostRecords nameSet
	// shortenedRecords holds the written records whose lifetime another client has since cut short. If one of them
	// expires without a fault, the recipe is to blame, so it does not count as lost.
	shortenedRecords nameSet
	// deletedZnode is the client's znode that an operator deleted, or "". It is cleared once a waiting client makes a
	// request that could detect the deletion.
	deletedZnode string
	fifoState

	requests            int32 // number of requests by the current acquire; counted only if there is a limit
	acquiring           bool
	struck              bool // a fault has broken the client's connection or removed its record, which explains its errors
	sessionExpired      bool
	staleHold           bool // the client has held the lock since a session that it knows to have expired
	wroteStaleTimestamp bool // the client stalled until the timestamp that it wrote had already expired
	upToDate            bool // the client has seen the account's latest balance
	fencedOut           bool // the client validly held the lock, but the account rejected its last request; see rules.checkTokenOrder
}

// fifoState tracks a client's position for the FIFO order check. A client counts as having arrived once it waits, keeps
// retrying, has created a sequential znode or has acquired the lock. It is then ahead of every client that makes its first
// request later.
type fifoState struct {
	permits      int32  // permits requested; 0 if order is not checked for this acquire
	ahead        uint16 // bit set of the clients that are ahead of this one
	hasRequested bool
	hasArrived   bool
	overtaken    bool

	tries findings.Tries // empty once the client has arrived, so that its earlier requests add no states
}

// arrive gives the client its place in the order, provided that it has made a request.
func (f *fifoState) arrive() {
	f.hasArrived = f.hasRequested
	f.tries = ""
}

// isArriving reports whether the client has made a request, but has no place in the order yet.
func (f *fifoState) isArriving() bool { return f.hasRequested && !f.hasArrived }

// noteTry records a request of a client that is arriving.
func (f *fifoState) noteTry(request *trace.Msg) {
	if f.tries.Add(request) {
		f.arrive()
	}
}

// lostLock reports whether the client has lost the lock through no fault of the recipe.
func (c *clientHistory) lostLock() bool {
	return c.lostRecords != "" || c.sessionExpired || c.staleHold || c.wroteStaleTimestamp || c.deletedZnode != ""
}

func (c *clientHistory) endAcquire() {
	c.acquiring = false
	c.requests = 0
}

// seesDeletion reports whether a request could reveal that an operator deleted the client's znode.
func (c *clientHistory) seesDeletion(request *trace.Msg) bool {
	switch {
	case c.deletedZnode == "" || request.Op == trace.Sync:
		return false
	case request.Op == trace.GetChildren && request.Path == path.Dir(c.deletedZnode):
		return true
	}
	return request.Path == c.deletedZnode
}

// sharedHistory holds the facts about the whole run's past that the properties depend on.
type sharedHistory struct {
	account         account.Account
	touches         uint8 // number of writes by an operator; see goal.touches
	replacedParent  bool  // an operator has replaced the lock's parent; see tryReplacedParent
	sawFault        bool  // a fault other than a client crash has occurred
	faultAffectsAll bool  // a fault can explain the errors of any client; see rules.isLocal
	outlivedLease   bool  // a holder has lost a record or its session, or a client wrote an expired timestamp
}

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

// noteRequest records that the server executed a request from client i. request may be nil unless
// an operator has deleted the client's znode.
func (pc *propertyChecker) noteRequest(i int, request *trace.Msg, changes []store.Change) {
	if pc.operatorSet&(1<<i) != 0 {
		pc.noteOperatorFault()
		pc.noteRemovals(changes, byOperator)
		return
	}
	c := &pc.history[i]
	isWaiter := c.acquiring && len(pc.holds[i]) == 0
	if isWaiter && c.seesDeletion(request) {
		c.deletedZnode = ""
	}
	if isWaiter && !pc.sawFault {
		c.lostRecords = "" // a waiter's records may expire normally, and the recipe must cope with that
	}
	if c.acquiring && pc.maxRequests > 0 {
		c.requests = min(c.requests, int32(pc.maxRequests)) + 1 // the count is part of the state, so it must stay bounded
		if int(c.requests) > pc.maxRequests {
			pc.report(violation{kind: TooManyRequests, client: i})
		}
	}
	if c.permits > 0 && !c.hasRequested {
		for k := range pc.history {
			if pc.history[k].hasArrived {
				c.ahead |= 1 << k
			}
		}
		c.hasRequested = true
	}
	pc.noteChanges(i, changes)
}

// noteChanges records the writes and removals that a request from client i caused.
func (pc *propertyChecker) noteChanges(i int, changes []store.Change) {
	pc.checkUnrelated(i, changes)
	c := &pc.history[i]
	for _, change := range changes {
		if change.Type == store.Removed {
			pc.forget(change.Name, nil)
			continue
		}
		if change.Foreign {
			continue // writing to another client's znode does not make its loss an excuse
		}
		pc.noteLifetime(i, &change)
		c.writtenRecords = c.writtenRecords.with(change.Name)
		if change.Type == store.Written && c.lostRecords.has(change.Name) && !pc.overwritesSuccessor(i, change.Name) {
			c.lostRecords = ""
		}
		if c.acquiring && change.Name == c.deletedZnode {
			c.deletedZnode = "" // a multi has recreated the znode
		}
		if change.Kind == store.Timestamp || change.Type == store.Outdated {
			c.wroteStaleTimestamp = change.Type == store.Outdated
			pc.outlivedLease = pc.outlivedLease || c.wroteStaleTimestamp
		}
		if c.isArriving() && isSequential(change.Name) {
			c.arrive()
		}
	}
}

// overwritesSuccessor reports whether client i holds the lock, and writes a record with which another client is acquiring
// it. If i has lost that record, the write does not make it a valid holder again.
func (pc *propertyChecker) overwritesSuccessor(i int, name string) bool {
	for k := range pc.history {
		if other := &pc.history[k]; k != i && other.acquiring && other.writtenRecords.has(name) {
			return len(pc.holds[i]) > 0
		}
	}
	return false
}

// noteLifetime records whether client i's write cuts short a lease that other clients rely on.
func (pc *propertyChecker) noteLifetime(i int, change *store.Change) {
	pc.history[i].shortenedRecords = pc.history[i].shortenedRecords.without(change.Name)
	for k := range pc.history {
		isOtherHolder := k != i && len(pc.holds[k]) > 0
		if c := &pc.history[k]; change.Shortened && isOtherHolder && c.writtenRecords.has(change.Name) {
			c.shortenedRecords = c.shortenedRecords.with(change.Name)
		}
	}
}

// noteStall records that an Expiry fault lets leases run out. It excuses a holder even if its lease was cut short.
func (pc *propertyChecker) noteStall() {
	for i := range pc.history {
		pc.history[i].shortenedRecords = ""
	}
}

func isSequential(name string) bool {
	return strings.HasPrefix(name, "/") && zk.SequenceNumber(name) != ""
}

// An agent is what changes the server's records when no client has asked for it.
type agent uint8

const (
	byServer   agent = iota // an expiry or a failover, which every lock must expect
	byOperator              // a person who edits the records
)

// noteRemovals records the removals in changes, which were caused by an expiry, a fault or an operator. The removal of
// a container does not count as a loss for the clients that wrote it.
func (pc *propertyChecker) noteRemovals(changes []store.Change, by agent) {
	for _, change := range changes {
		if change.Type != store.Removed {
			continue
		}
		pc.forget(change.Name, func(i int) {
			switch c := &pc.history[i]; {
			case change.Kind == store.Container, c.shortenedRecords.has(change.Name):
				return
			case by == byOperator:
				c.deletedZnode = change.Name
			default:
				c.lostRecords = c.lostRecords.with(change.Name)
			}
			pc.history[i].struck = pc.history[i].struck || pc.faultAffectsAll
			pc.outlivedLease = pc.outlivedLease || !pc.history[i].acquiring || len(pc.holds[i]) > 0
			pc.dequeue(i)
		})
	}
}

// forget removes a record that no longer exists from every client's history. If onWriter is not nil, forget calls it
// for each client that wrote the record.
func (pc *propertyChecker) forget(name string, onWriter func(client int)) {
	for i := range pc.history {
		if c := &pc.history[i]; c.writtenRecords.has(name) {
			c.writtenRecords = c.writtenRecords.without(name)
			if onWriter != nil {
				onWriter(i)
			}
		}
		pc.history[i].shortenedRecords = pc.history[i].shortenedRecords.without(name)
	}
}

// noteFault records that client i was affected by a fault and is still running. A local fault does not explain
// the errors of other clients.
func (pc *propertyChecker) noteFault(i int, isLocal bool) {
	pc.history[i].struck = true
	pc.faultAffectsAll = pc.faultAffectsAll || !isLocal
	pc.sawFault = true
	pc.history[i].shortenedRecords = ""
	pc.dequeue(i)
}

// noteOperatorFault records that an operator deletes a znode, which can explain the errors of any client.
func (pc *propertyChecker) noteOperatorFault() {
	pc.sawFault = true
	pc.faultAffectsAll = true
}

// noteStop records that client i has crashed or finished. Its last write to the account may still arrive.
func (pc *propertyChecker) noteStop(i int) {
	pc.dequeue(i)
	pc.history[i] = clientHistory{upToDate: pc.history[i].upToDate}
	pc.holds[i] = nil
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
