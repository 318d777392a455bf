package findings

import (
	"slices"
	"time"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// An EndingKind is the ending of a run that was played out. Its values appear in JSON, and must not change.
type EndingKind string

// The first kind that applies is the ending.
const (
	Unknown      EndingKind = "unknown"       // an error or a limit stopped the run, a wait might still end, or an Overhold caused an overlap
	Unsafe       EndingKind = "unsafe"        // there were too many holders, or an update was lost
	Blocked      EndingKind = "blocked"       // a client waits after every fault has ended, and nothing will end its wait
	BlockedUntil EndingKind = "blocked-until" // clients waited until Lockstep ended a fault, or let an idle client continue
	Recovered    EndingKind = "recovered"     // the lock kept working, or had a stale holder but no overlap
	Unserved     EndingKind = "unserved"      // no client is blocked, but none has acquired the lock since the last fault
)

// MaxAwaitedLease is the longest lease whose expiry a run that is played out waits for.
const MaxAwaitedLease = time.Hour

// A PlayOut marks a run of a lock that was played out.
type PlayOut struct {
	FirstMove   int  // the number of events before the user's first move, or 0 if the user only played the run out
	CountsTries bool // a client that polls may give up, or take the lock by force, after more tries than the run has
}

// A Stall is a moment at which nothing more happened, so that Lockstep ended a fault or let an idle client continue.
type Stall struct {
	Event   int      `json:"event"`             // the number of events before that action
	Waiters []string `json:"waiters,omitempty"` // except those that were paused or partitioned themselves
	Client  string   `json:"client,omitempty"`  // the client that continued, or "" if Event ends a fault
}

// An Ending says whether the lock survived one run. It says nothing about other runs.
type Ending struct {
	Kind EndingKind `json:"kind"`
	// Served lists the clients that acquired the lock after the user's first move. For Recovered, it starts at the last fault,
	// and for BlockedUntil at the Stall.
	Served []string `json:"served"`
	Failed []string `json:"failed"` // the clients whose jobs ended with an error after that move

	// Finding is the evidence for Unsafe and Blocked, and the wait that makes a run Unknown. It is zero if the run was stopped.
	Finding Finding   `json:"-"`
	Errors  []Finding `json:"-"` // those of Failed

	// Stall is the one that explains the ending:
	//   - for BlockedUntil, the last at which clients waited
	//   - for Unserved, the same, if no client acquired the lock afterwards; otherwise nil
	//   - for Unsafe, the last before the overlap, or nil
	//   - for Recovered, the last within a vacancy, or nil
	Stall *Stall `json:"-"`
	// For BlockedUntil, StalledBy is the claim that an idle client had left in the waiters' way, if any. Lag is the time from the
	// Stall to the next acquisition.
	StalledBy view.Claim    `json:"-"`
	Lag       time.Duration `json:"-"`
	// Outage is that of the servers at the Stall, for BlockedUntil and Unserved.
	Outage status.Outage `json:"-"`
	// Deadlock is one that ended after the user's first move, in a run that is neither bad nor Unknown. It may be nil.
	Deadlock *Deadlock `json:"-"`
	// Claim is the one that blocks the clients, or that an Unserved run leaves behind. Keeper says why it still exists.
	Keeper Keeper     `json:"-"`
	Claim  view.Claim `json:"-"`
	// Vacancy is the longest time for which a free lock kept a client waiting, in a run that has Recovered. It ignores a time
	// that a stall has prolonged.
	Vacancy Vacancy `json:"-"`
	// Successors lists the clients that acquired the lock after the Vacancy, Deadlock or Stall of a run that has Recovered, or else
	// equals Served. Handover is the event at which the first of them acquires the lock.
	Successors []string `json:"-"`
	Handover   int      `json:"-"`
	// Stale is set for Recovered and BlockedUntil if a holder had lost the lock. A run that has Recovered then has no Vacancy, Stall
	// or Successors.
	Stale *StaleHolders `json:"-"`

	// Overhold is set if Lockstep's own wait has caused an overlap. The run is then Unknown, and Finding is that overlap.
	Overhold *Overhold `json:"-"`
	// ControlKeptWaits qualifies NeedsNoMove; see [Supplement].
	ControlKeptWaits bool `json:"-"`

	BeganBeforeMove bool `json:"-"` // an Unsafe run had too many holders or had lost an update by the user's first move
	NeedsNoMove     bool `json:"-"` // the run has the same bad ending without the user's moves
	IsFenced        bool `json:"-"` // the account rejected a stale holder of an Unsafe run, and lost no update
	WasOnlyReleased bool `json:"-"` // after the last fault of an Unserved run, clients released the lock, but none acquired it
}

// A Keeper is the reason why a claim that no client will release still exists.
type Keeper uint8

const (
	NoKeeper     Keeper = iota // there is no such claim
	NoExpiry                   // a persistent znode, or a key or row without a lease
	RunningOwner               // its owner keeps up its session, connection or lease
)

// IsBad reports whether the ending shows a failure of the lock.
func (e *Ending) IsBad() bool { return e.Kind == Unsafe || e.Kind == Blocked }

// NeedsControl reports whether only a run without the user's moves can tell if they have caused the ending.
func (e *Ending) NeedsControl() bool { return e.IsBad() && !e.BeganBeforeMove }

// ending returns the ending of a run that was played out, or else nil.
func (j *judge) ending(r *Report) *Ending {
	if j.PlayOut == nil || !j.Trace.Kept() {
		return nil
	}
	e := &Ending{Served: j.servedFrom(j.PlayOut.FirstMove), Failed: j.names()}
	for _, f := range r.All(Error) {
		if f.Event >= j.PlayOut.FirstMove && !f.InBackground {
			e.Errors = append(e.Errors, f)
		}
	}
	slices.SortStableFunc(e.Errors, func(a, b Finding) int { return a.Event - b.Event })
	for _, f := range e.Errors {
		if !slices.Contains(e.Failed, f.Client()) {
			e.Failed = append(e.Failed, f.Client())
		}
	}
	hadWaiters := func(s Stall) bool { return len(s.Waiters) > 0 }
	waiters := r.FinalStates(j.Trace).In(trace.Acquiring)
	switch stall := j.lastStall(hadWaiters); {
	case !j.IsFinal:
		e.Kind = Unknown
	case r.OverlapCause != nil:
		j.endOverheld(r, e)
	case r.Has(LostUpdate) || r.Has(Exclusion):
		j.endUnsafe(r, e)
	case r.Has(Progress) || len(waiters) > 0:
		j.endWaiting(r, waiters, e)
	case stall != nil:
		j.endStalled(stall, e)
	default:
		j.endUnblocked(e)
	}
	if !e.IsBad() && e.Kind != Unknown {
		e.Deadlock = j.brokenDeadlock()
	}
	if e.Kind == Recovered && e.Stale == nil {
		if next, ok := j.nextAcquisition(j.recoveryEvent(e)); ok {
			e.Successors = j.servedFrom(next.Event)
			e.Handover = next.Event
		}
	}
	e.NeedsNoMove = e.NeedsControl() && e.Kind == j.WithoutMoves
	e.ControlKeptWaits = j.ControlKeptWaits
	return e
}

// servedFrom returns the clients that acquire the lock from an event on, in the order of their first acquisitions.
func (j *judge) servedFrom(event int) []string {
	served, isListed := j.names(), map[trace.Node]bool{}
	for _, l := range j.summary.Landmarks {
		if l.Kind == trace.AcquiredMark && l.Event >= event && !isListed[l.Node] {
			isListed[l.Node] = true
			served = append(served, j.Trace.Name(l.Node))
		}
	}
	return served
}

// lastStall returns the last stall that matches, or nil. It ignores one that a damaged trace file has no evidence for.
func (j *judge) lastStall(match func(Stall) bool) *Stall {
	for _, s := range slices.Backward(j.Stalls) {
		if s.Event < 1 || s.Event > j.last || !match(s) {
			continue
		}
		if s.Client != "" || endsFault(j.Trace.Cursor().At(s.Event)) {
			return &s
		}
	}
	return nil
}

func (j *judge) endUnsafe(r *Report, e *Ending) {
	first, _ := r.firstBreach()
	e.Kind = Unsafe
	e.Finding = first
	if lost, ok := r.First(LostUpdate); ok {
		e.Finding = lost
	}
	e.BeganBeforeMove = first.Event < j.PlayOut.FirstMove
	e.IsFenced = !r.Has(LostUpdate) && !r.Has(TokenOrder) && j.hasRejection()
	e.Stall = j.lastStall(func(s Stall) bool { return s.Event <= first.Event })
}

// endWaiting ends a run in which a client still waits.
func (j *judge) endWaiting(r *Report, waiters []trace.Node, e *Ending) {
	e.Kind = Unknown
	wait, ok := r.First(Progress)
	if !ok { // they wait for a holder that no order can reach
		wait = Finding{Kind: Progress, Status: Undecided, Event: j.last, Clients: j.names(waiters...), During: trace.Acquiring}
	}
	wait = j.withTokenlessObstacle(wait)
	e.Finding = wait
	if !j.isEndless(wait) {
		return
	}
	e.Kind = Blocked
	if cause := wait.Obstacle.Cause; cause.IsLeak() && cause != status.OwnClaim {
		e.Claim = wait.Obstacle.Claim
		e.Keeper = j.keeperOf(e.Claim)
	}
}

// isEndless reports whether a wait that has outlasted a run that was played out cannot end later.
func (j *judge) isEndless(wait Finding) bool {
	client, _ := j.Trace.NodeNamed(wait.Client())
	claim := wait.Obstacle.Claim
	mayChangeCourse := j.mayHaveStoredLease(claim) || j.PlayOut.CountsTries
	switch {
	case mayChangeCourse && j.retriesByItself(client), j.expiresLater(claim):
		return false
	case wait.Status == Violation:
		return !hasServerLease(claim) || claim.Ends > j.Trace.End() // the run has waited for that lease, so something renews it
	}
	// The obstacle is not known, as for a key without a token. But no release or expiry is left that could remove it.
	return wait.Status == Undecided && len(j.summary.Holders) == 0 && !j.hasPendingExpiry()
}

// retriesByItself reports whether a waiter may try again without a notification.
func (j *judge) retriesByItself(client trace.Node) bool {
	p := j.Trace.Head().Procs[client]
	mayHaveTimer := !j.Pending.IsKnown || slices.Contains(j.Pending.Timers, client)
	return !p.Waiting || p.WaitOn == "" || mayHaveTimer
}

// hasPendingExpiry reports whether the servers will remove a key, row or znode by themselves.
func (j *judge) hasPendingExpiry() bool {
	state := j.Trace.Head()
	for _, key := range state.Keys {
		if key.Expires != trace.Forever {
			return true
		}
	}
	for _, z := range state.Znodes {
		if willBeRemoved(state, z) {
			return true
		}
	}
	return false
}

// expiresLater reports whether a claim has a lease or TTL that is too long to wait for.
func (j *judge) expiresLater(c view.Claim) bool {
	if c.Leased {
		return c.Ends != trace.Forever && c.Ends.Sub(j.Trace.End()) > MaxAwaitedLease
	}
	return newestZnodes(j.end())[c.Name].Mode == trace.TTLZnode
}

func (j *judge) keeperOf(c view.Claim) Keeper {
	switch {
	case c.Ends == trace.Forever && !c.Open:
		return NoExpiry
	case j.Trace.Head().Procs[c.Owner].Health == trace.Alive:
		return RunningOwner
	}
	return NoKeeper
}

// abandonedClaim returns a granted claim that outlasts its owner's use of the lock, and would be in the way of the next client.
// A lease does not count, because no client has waited to see whether it expires.
func (j *judge) abandonedClaim() (view.Claim, Keeper) {
	if j.ReadsClock { // the claim may hold its lease as a timestamp
		return view.Claim{}, NoKeeper
	}
	end := j.end()
	v := view.At(end)
	for _, c := range slices.Concat(v.Claims(), j.tokenlessClaims()) {
		owner := end.State().Procs[c.Owner]
		hasStopped := owner.Health == trace.Crashed || owner.Phase == trace.Failed
		mayExpire := c.Leased && c.Ends != trace.Forever
		isUnreleased := c.Open || c.Leased // a persistent znode may instead be reused, with the holder's name as its data
		isAbandoned := hasStopped || isUnreleased
		if c.First && isAbandoned && !mayExpire && !j.expiresLater(c) {
			return c, j.keeperOf(c)
		}
	}
	return view.Claim{}, NoKeeper
}
