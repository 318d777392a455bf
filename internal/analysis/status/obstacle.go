package status

import (
	"slices"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A Cause is a reason why a client waits. The order of the constants matters only to [Cause.Outranks], so list a new one
// by how unusual it is.
type Cause uint8

const (
	Unknown      Cause = iota // the client is not waiting, or the run does not show why
	Deadlocked                // the Owners wait for each other, or the only one waits for itself
	OwnClaim                  // its own Claim blocks it
	MissingZnode              // it watches Path, which does not exist
	UnownedZnode              // it watches Path, which belongs to no client
	CrashedOwner              // the owner of Claim has crashed
	FormerOwner               // Claim belongs to a previous session of its owner
	LeftBehind                // the owner of Claim is no longer using the lock
	NoReplica                 // it waits for a replica to acknowledge its key, and there is none
	Unreplicated              // it waits for replicas, which are slow, down or too few
	Unserved                  // the servers have an [Outage]
	Stalled                   // no claim blocks it, but its Condition does
	Held                      // the Owners hold the lock
	Preceded                  // Claim blocks it, and its owner is acquiring or releasing the lock, or has yet to request it
)

// isOrdinary reports whether the cause also occurs when clients merely take turns.
func (c Cause) isOrdinary() bool { return c == Held || c == Preceded }

// IsUnusual reports whether the cause is known, and more than a wait for one's turn.
func (c Cause) IsUnusual() bool { return c != Unknown && !c.isOrdinary() }

// Outranks reports whether c is more unusual than other, and so explains a wait better. Neither may be [Unknown].
func (c Cause) Outranks(other Cause) bool { return c < other }

// IsLeak reports whether the cause is a claim that its owner will not release.
func (c Cause) IsLeak() bool {
	return c == OwnClaim || c == CrashedOwner || c == FormerOwner || c == LeftBehind
}

// An Obstacle is the reason why one client waits.
type Obstacle struct {
	Cause     Cause
	Owners    []trace.Node // the clients that it waits for
	Claim     view.Claim
	Path      string
	Outage    Outage
	Condition Condition
}

// An Outage says why the servers cannot grant a lock. The zero value means that they can.
type Outage struct {
	Kind   string // "quorum", "leaderless" or "down"
	Server string // the server that is down
}

// OutageAt returns the outage of the servers in a view of t.
func OutageAt(t *trace.Trace, v *view.View) Outage {
	servers := v.Servers()
	state := v.State()
	isTree := servicetraits.Of(t).Tree
	granting := servers.Nodes
	if !isTree {
		granting = view.Masters(state)
	}
	down := slices.DeleteFunc(slices.Clone(granting), func(n trace.Node) bool { return state.Procs[n].Health == trace.Alive })
	majorityDown := len(down) > 0 && 2*len(down) >= len(granting)
	switch {
	case majorityDown && len(granting) > 1:
		return Outage{Kind: "quorum"}
	case majorityDown:
		return Outage{"down", t.Name(down[0])}
	case isTree && isLeaderless(state, servers):
		return Outage{Kind: "leaderless"}
	}
	return Outage{}
}

// isLeaderless reports whether the trace shows that none of the servers can commit a write.
func isLeaderless(state *trace.State, servers *view.Servers) bool {
	if servers.Inferred() {
		return !servers.ExpiresSessions(state) // which only a leader does
	}
	commits := func(n trace.Node) bool { return leadsMajority(state, n, servers.Nodes) }
	return servers.RolesKnown() && !slices.ContainsFunc(servers.Nodes, commits)
}

// leadsMajority reports whether a server is a running leader that can talk to a majority, including itself.
func leadsMajority(state *trace.State, leader trace.Node, servers []trace.Node) bool {
	reached := slices.DeleteFunc(slices.Clone(servers), func(n trace.Node) bool {
		return state.Procs[n].Health != trace.Alive || state.Links[trace.NewLinkKey(leader, n)].Partitioned
	})
	return state.ServerRoles[leader].Kind == trace.Leading && slices.Contains(reached, leader) && 2*len(reached) > len(servers)
}

// Obstacles returns the reason why each client waits, indexed by node. The clients are the result of [All] for v.
func Obstacles(t *trace.Trace, v *view.View, clients []Client) []Obstacle {
	q := queues{trace: t, view: v, clients: clients, outage: OutageAt(t, v)}
	obstacles := make([]Obstacle, len(clients))
	for _, c := range v.Claims() {
		if !c.First {
			continue
		}
		q.granted = append(q.granted, c)
		if cycle := v.Deadlock(c.Owner); !slices.ContainsFunc(cycle, q.mayProceed) {
			for _, n := range cycle {
				obstacles[n] = Obstacle{Cause: Deadlocked, Owners: slices.Sorted(slices.Values(cycle))}
			}
		}
	}
	for n, c := range clients {
		if q.isWaiting(trace.Node(n)) && c.Kind != Waking && obstacles[n].Cause == Unknown {
			obstacles[n] = q.obstacle(trace.Node(n))
		}
	}
	return obstacles
}

// MostBlocked returns the acquiring client with the most unusual obstacle, or [trace.NoNode] if all merely wait for their
// turns. Of several, it prefers one that waits for the obstacle directly. The obstacles are the result of [Obstacles] for v.
func MostBlocked(v *view.View, obstacles []Obstacle) (trace.Node, Obstacle) {
	waitsDirectly := func(n trace.Node, o Obstacle) bool { return v.Wait(n).On == o.Claim.Name }
	blocked, first := trace.NoNode, Obstacle{Cause: Held}
	for i, o := range obstacles {
		n := trace.Node(i)
		if v.State().Procs[n].Phase != trace.Acquiring || o.Cause == Unknown {
			continue
		}
		ties := o.Cause == first.Cause && blocked != trace.NoNode
		isCloser := ties && waitsDirectly(n, o) && !waitsDirectly(blocked, first)
		if o.Cause.Outranks(first.Cause) || isCloser {
			blocked, first = n, o
		}
	}
	return blocked, first
}

type queues struct {
	trace   *trace.Trace
	view    *view.View
	clients []Client
	outage  Outage
	granted []view.Claim
}

// isWaiting reports whether client n waits for a lock or a notification. One that polls outside acquire merely sleeps.
func (q *queues) isWaiting(n trace.Node) bool {
	c := q.clients[n]
	if c.Requests {
		return true
	}
	return c.Blocked && q.view.Wait(n).Way != view.Polls
}

// mayProceed reports whether client n is running, or may be waiting only for a server.
func (q *queues) mayProceed(n trace.Node) bool {
	if q.clients[n].Kind == Acquiring || q.clients[n].LacksReplicas {
		return true
	}
	unserved := q.outage.Kind != "" || q.view.Servers().CutOff(q.view.State(), n)
	return unserved && q.view.Wait(n).Way != view.Watches
}

// obstacle ranks the reasons why client n waits, which is not part of a deadlock.
func (q *queues) obstacle(n trace.Node) Obstacle {
	c := q.clients[n]
	wait := q.view.Wait(n)
	state := q.view.State()
	o := q.claimObstacle(n)
	// A claim that nobody will release and that never expires still blocks the client when the servers return.
	isPermanent := o.Claim.Ends == trace.Forever && !o.Claim.Open
	outlastsOutage := c.Requests && o.Cause.IsLeak() && isPermanent
	blockedByOthers := o.Cause != Unknown && o.Cause != OwnClaim
	switch {
	case state.Sessions[state.Procs[n].Session].State == trace.SessionTimeout: // it has lost its place, whether or not it knows
		return Obstacle{Cause: Stalled, Condition: Expired}
	case q.outage.Kind != "" && !outlastsOutage:
		return Obstacle{Cause: Unserved, Outage: q.outage}
	case wait.Way == view.AwaitsCreation:
		return Obstacle{Cause: MissingZnode, Path: wait.On}
	case wait.Way == view.WatchesData && q.isUnwritten(wait.On):
		return Obstacle{Cause: UnownedZnode, Path: wait.On}
	case !blockedByOthers && c.Condition != Healthy:
		return Obstacle{Cause: Stalled, Condition: c.Condition}
	case !blockedByOthers && c.LacksReplicas && state.HasReplica():
		return Obstacle{Cause: Unreplicated}
	case !blockedByOthers && c.LacksReplicas:
		return Obstacle{Cause: NoReplica}
	}
	return o
}

// isUnwritten reports whether no client has set a znode's data since its creation. If one has, the data may name the
// holder, as in a compare-and-set lock.
func (q *queues) isUnwritten(path string) bool {
	return q.view.State().Znodes[trace.ZnodeKey{Server: q.view.Servers().Shown, Path: path}].Version == 0
}

// isAboutToEnter reports whether client n has a granted claim, and is still running or watches only a list of children.
func (q *queues) isAboutToEnter(n trace.Node) bool {
	c := q.clients[n]
	if !c.Granted {
		return false
	}
	return c.Kind == Acquiring || q.view.Wait(n).Way == view.WatchesChildren
}

// isExcluded reports whether client n has tried to acquire a mutex without success, so that any granted claim on it
// blocks n. A request that has neither blocked nor left a claim might yet succeed.
func (q *queues) isExcluded(n trace.Node, lock string) bool {
	c := q.clients[n]
	wantsMutex := c.Requests && !c.Granted && q.trace.Permits[lock] == 1
	if !wantsMutex {
		return false
	}
	return c.Blocked || q.view.ClaimOf(n) != nil
}

// claimObstacle returns the most unusual of the granted claims that block client n, even from far ahead in its queue.
func (q *queues) claimObstacle(n trace.Node) (o Obstacle) {
	if q.clients[n].PollsForOwnZnode {
		return Obstacle{Cause: OwnClaim, Owners: []trace.Node{n}, Claim: *q.view.ClaimOf(n)}
	}
	if q.isAboutToEnter(n) {
		return o // its claim is granted, so no other client is in its way
	}
	ahead := q.view.BlockingClaims(n)
	if len(ahead) == 1 && ahead[0].Owner == n && !ahead[0].Former {
		return Obstacle{Cause: OwnClaim, Owners: []trace.Node{n}, Claim: ahead[0]}
	}
	lock := q.view.State().Procs[n].LatestHold.Lock
	excluded := q.isExcluded(n, lock)
	for _, claim := range q.granted {
		holdsMutex := excluded && q.trace.LockOf(claim.Lock) == lock
		sameQueue := func(a view.Claim) bool { return a.Lock == claim.Lock }
		blocks := holdsMutex || slices.ContainsFunc(ahead, sameQueue)
		// Until it blocks, a client may yet adopt the claim of its previous session.
		waitsForFormer := claim.Former && q.clients[n].Blocked
		isUsable := claim.Owner == n && !waitsForFormer
		if !blocks || isUsable {
			continue
		}
		switch cause := CauseOf(claim, q.clients[claim.Owner]); {
		case o.Cause == Unknown || cause.Outranks(o.Cause):
			o = Obstacle{Cause: cause, Owners: []trace.Node{claim.Owner}, Claim: claim}
		case cause == Held && o.Cause == Held:
			o.Owners = append(o.Owners, claim.Owner)
		}
	}
	if o.Cause.isOrdinary() && q.fitsBesideHolders(n) {
		if queued := q.queuedObstacle(n); queued.Cause != Unknown {
			return queued
		}
	}
	return o
}

// permits returns the number of permits of a lock that client n holds or, if it holds none, requests.
func (q *queues) permits(n trace.Node, lock string) int {
	p := q.view.State().Procs[n]
	for hold := range p.Holds.Of(lock).All() {
		return hold.Permits(q.trace.Permits[lock])
	}
	return p.LatestHold.Permits(q.trace.Permits[lock])
}

// fitsBesideHolders reports whether the granted claims leave enough permits for client n, as readers do for a reader.
func (q *queues) fitsBesideHolders(n trace.Node) bool {
	part := q.view.State().Procs[n].LatestHold
	places := q.trace.Permits[part.Lock]
	taken := part.Permits(places)
	for _, claim := range q.granted {
		if q.trace.LockOf(claim.Lock) == part.Lock {
			taken += q.permits(claim.Owner, part.Lock)
		}
	}
	return places > 1 && taken <= places
}

// queuedObstacle returns the claim that is ahead of client n's and excludes it without being granted, such as that of a
// waiting writer. Of several, it returns the least unusual, because n would wait for that one in any case.
func (q *queues) queuedObstacle(n trace.Node) (o Obstacle) {
	own := q.view.ClaimOf(n)
	part := q.view.State().Procs[n].LatestHold
	if own == nil || own.First {
		return o
	}
	places := q.trace.Permits[part.Lock]
	for _, claim := range q.view.Claims() {
		if claim == *own {
			break
		}
		isQueued := claim.Lock == own.Lock && !claim.First && claim.Owner != n
		excludes := isQueued && q.permits(claim.Owner, part.Lock)+part.Permits(places) > places
		if !excludes {
			continue
		}
		cause := CauseOf(claim, q.clients[claim.Owner])
		if cause == Held { // its owner holds the lock by another claim, and is queued for more
			cause = Preceded
		}
		if cause >= o.Cause {
			o = Obstacle{Cause: cause, Owners: []trace.Node{claim.Owner}, Claim: claim}
		}
	}
	return o
}

// CauseOf returns the reason why a claim blocks other clients, given the status of its owner.
func CauseOf(c view.Claim, owner Client) Cause {
	switch {
	case owner.Kind == Crashed:
		return CrashedOwner
	case c.Former:
		return FormerOwner
	case owner.IsPreparing:
		return Preceded
	case owner.Kind == Idle, owner.Kind == Done, owner.Kind == Failed:
		return LeftBehind
	case owner.ThinksItHolds():
		return Held
	}
	return Preceded
}
