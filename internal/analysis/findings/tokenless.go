package findings

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A key or row whose value has no client's token is no claim in a view. If it never expires, it can still be why a run is
// blocked, so the ending attributes it to the client whose request created it.

// tokenlessClaims returns a claim for each such key that takes a mutex on a majority of the masters when the run ends.
func (j *judge) tokenlessClaims() (claims []view.Claim) {
	state := j.Trace.Head()
	masters := view.Masters(state)
	copies := map[view.Claim]int{}
	for at, key := range state.Keys {
		if key.Owner != trace.NoNode || key.Expires != trace.Forever || !slices.Contains(masters, at.Server) {
			continue
		}
		creation := j.creationOf(at)
		creator := j.history().Requester(&creation)
		if !j.isClient(creator) {
			continue
		}
		lock := at.Name
		hasOtherName := j.Trace.Permits[lock] == 0 && creation.Msg.Purpose == trace.Take
		if hasOtherName && len(j.Trace.Permits) == 1 { // the recipe has named the key itself, but it can only be the one lock
			lock = state.Procs[creator].LatestHold.Lock
		}
		if j.Trace.Permits[lock] == 1 {
			copies[view.Claim{Lock: lock, Name: at.Name, Owner: creator, First: true, Leased: true, Ends: trace.Forever}]++
		}
	}
	for c, n := range copies {
		if 2*n > len(masters) {
			claims = append(claims, c)
		}
	}
	slices.SortFunc(claims, func(a, b view.Claim) int { return cmp.Compare(a.Name, b.Name) })
	return claims
}

// creationOf returns the event that last created a key, or the zero event if none did.
func (j *judge) creationOf(key trace.KeyID) trace.Event {
	creates := func(change trace.Change) bool {
		c, ok := change.(*trace.KeyChange)
		return ok && c.Key == key && c.Old.Kind == trace.NoKey
	}
	for c, n := j.Trace.Cursor(), j.last; n >= 0; n-- {
		if e := c.At(n); slices.ContainsFunc(e.Changes, creates) {
			return e
		}
	}
	return trace.Event{}
}

// withTokenlessObstacle explains a wait without a known obstacle by a key that nobody will delete, if there is one. The client
// that waits for its own key then leads the finding.
func (j *judge) withTokenlessObstacle(wait Finding) Finding {
	if wait.Obstacle.Cause != status.Unknown || wait.During != trace.Acquiring {
		return wait
	}
	procs := j.Trace.Head().Procs
	waiter, _ := j.Trace.NodeNamed(wait.Client())
	for _, c := range j.tokenlessClaims() {
		owner := procs[c.Owner]
		cause := status.CauseOf(c, status.OfProcess(owner))
		isNested := isAcquiring(owner) && owner.LatestHold.Lock == c.Lock && owner.Holds.Contains(c.Lock)
		switch {
		case isNested:
			cause = status.OwnClaim
			name := j.Trace.Name(c.Owner)
			others := slices.DeleteFunc(slices.Clone(wait.Clients), func(other string) bool { return other == name })
			wait.Clients = append([]string{name}, others...)
		case !cause.IsLeak() || procs[waiter].LatestHold.Lock != c.Lock:
			continue
		}
		wait.Status = Violation
		wait.Obstacle = status.Obstacle{Cause: cause, Owners: []trace.Node{c.Owner}, Claim: c}
		break
	}
	return wait
}
