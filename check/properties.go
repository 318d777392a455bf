package check

import (
	"path"
	"slices"
	"strings"

	"lockstep/check/internal/client"
	"lockstep/check/internal/store"
	"lockstep/lock"
	"lockstep/lock/resource"
	"lockstep/scenarios"
	"lockstep/trace"
)

// Wrong is a kind of violation.
type Wrong uint8

const (
	Nothing      Wrong = iota
	TooMany            // mutual exclusion: more clients hold the lock than it allows
	Stuck              // progress: a client blocks or loops forever
	Refused            // an acquire or release fails, and no fault explains it
	Overwritten        // an update to the account is lost
	Exceeds            // an acquire takes more requests than allowed
	Overtaken          // FIFO order is violated
	Untrue             // an invariant of the scenario is false
	Halted             // the recipe has a runtime error
	NeedsFencing       // a client that has lost its session or lease still thinks it holds the lock, and another holds it
)

// violation is a broken property.
type violation struct {
	what      Wrong
	client    int
	failure   lock.Return // for Refused
	fencedOut bool        // for Refused; see clientHistory
	invariant string      // for Untrue
}

// nameSet is a sorted set of record names. As a string it can be part of a comparable state.
type nameSet string

func (s nameSet) has(name string) bool {
	return s != "" && strings.Contains(string(s), "\x00"+name+"\x01")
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

// clientHistory is what the properties need to know about a client's past.
type clientHistory struct {
	wrote   nameSet // records that it wrote for its current hold, and so may rely on
	lost    nameSet // those of them that expired or fell to a fault
	deleted string  // its znode that an operator deleted, until one of its requests could have noticed
	fifo

	requests  int32 // made by the current acquire; counted only if there is a limit
	acquiring bool
	expired   bool // its session has expired
	outdated  bool // it stalled for so long that the timestamp it wrote had already expired
	upToDate  bool // it has seen the account's latest balance
	fencedOut bool // the account rejected its latest request although it had not lost the lock; see rules.tokenOrder
}

// fifo tracks first come, first served. A client has arrived once it waits or has created a sequential znode. It is
// ahead of every client that makes its first request after that.
type fifo struct {
	permits   int32  // that it wants; 0 if order is not checked for this acquire
	ahead     uint16 // a bit for each client
	requested bool
	arrived   bool
	overtaken bool
}

// stale reports whether the client has lost the lock through no fault of the recipe.
func (c *clientHistory) stale() bool {
	return c.lost != "" || c.expired || c.outdated || c.deleted != ""
}

// sharedHistory is what the properties need to know about the past of the whole run.
type sharedHistory struct {
	account   resource.Account
	disturbed bool // something other than a client crash has gone wrong, so errors are to be expected
	outlived  bool // a holder has outlived a lease without any fault
}

// judge evaluates the safety properties as a run unfolds. Both engines feed it the same events.
type judge struct {
	*rules
	sharedHistory
	history []clientHistory
	holds   [][]client.Hold
	found   violation // the worst since it was last cleared
}

// rules say which properties apply, and record whether they were ever put to the test.
type rules struct {
	places       int
	inOrder      bool
	usesAccount  bool
	maxRequests  int
	strictErrors bool   // outliving a lease does not excuse an error
	operators    uint16 // see operators
	tokenOrder   bool   // znodes may be deleted, which is no excuse for rejecting the token of the next holder

	acquired bool
	excused  bool // an error was put down to an outlived lease
	timedOut bool
	demand   [MaxClients]int // the most permits that each client has held
}

func newRules(p *scenarios.Plan, o *Options) *rules {
	return &rules{places: p.Recipe.Places, inOrder: InOrder(p), usesAccount: p.UsesAccount(), maxRequests: o.requestLimit(p),
		strictErrors: o.strictErrors, operators: operators(p),
		tokenOrder: p.Recipe.Places == 1 && len(p.Locks) == 1 && (o.Budget[Deletion] > 0 || operators(p) != 0)}
}

func newJudge(r *rules, clients int) judge {
	return judge{rules: r, history: make([]clientHistory, clients), holds: make([][]client.Hold, clients)}
}

func (j *judge) report(v violation) {
	if j.found.what == Nothing || v.what < j.found.what {
		j.found = v
	}
}

func (j *judge) event(i int, e *client.Event) {
	c := &j.history[i]
	j.holds[i] = e.Holds
	switch e.Kind {
	case client.Began:
		if c.acquiring = true; len(e.Holds) == 0 {
			if c.lost, c.deleted = "", ""; j.inOrder {
				c.permits = int32(e.Wanted.Places(j.places))
			}
		}
	case client.Waited:
		c.arrived = c.requested
	case client.Acquired:
		j.outlived = j.outlived || c.stale()
		j.checkOrder(i)
		j.checkExclusion(i)
		c.acquiring, c.requests = false, 0
	case client.Abandoned, client.Releasing, client.Released:
		j.timedOut = j.timedOut || e.Failure.TimedOut
		if c.acquiring, c.requests = false, 0; len(e.Holds) == 0 {
			j.dequeue(i)
		}
	case client.Failed:
		if c.fencedOut {
			j.report(violation{what: Refused, client: i, fencedOut: true})
		} else if !j.disturbed && j.outlived && !j.strictErrors {
			j.excused = true
		} else if !j.disturbed {
			j.report(violation{what: Refused, client: i, failure: e.Failure})
		}
	}
}

// dequeue exempts a client from FIFO order until its next acquire.
func (j *judge) dequeue(i int) {
	j.history[i].fifo = fifo{}
	for k := range j.history {
		j.history[k].ahead &^= 1 << i
	}
}

// checkOrder reports a client that was overtaken only when it gets the lock in turn: until then it may be giving up.
func (j *judge) checkOrder(i int) {
	c := &j.history[i]
	if c.overtaken {
		j.report(violation{what: Overtaken, client: i})
	}
	needed := int(c.permits)
	for k := range j.history {
		if c.ahead&(1<<k) != 0 {
			needed += int(j.history[k].permits)
		}
	}
	for k := range j.history {
		if c.ahead&(1<<k) != 0 && needed > j.places && len(j.holds[k]) == 0 {
			j.history[k].overtaken = true
		}
	}
	c.ahead, c.arrived = 0, c.requested
}

func (j *judge) checkExclusion(i int) {
	gained := j.holds[i][len(j.holds[i])-1]
	all, valid := 0, 0
	for k, holds := range j.holds {
		permits := 0
		for _, h := range holds {
			switch {
			case h.Lock != gained.Lock:
			case k != i && !j.history[i].stale() && sharesResource(h, gained):
				permits = j.places
			default:
				permits = max(permits, h.Places(j.places))
			}
		}
		if all += permits; !j.history[k].stale() {
			valid += permits
		}
	}
	switch {
	case valid > j.places:
		j.report(violation{what: TooMany, client: i})
	case all > j.places && !j.usesAccount: // with an account, the lost update decides
		j.report(violation{what: NeedsFencing, client: i})
	}
	if j.acquired, j.demand[i] = true, max(j.demand[i], gained.Places(j.places)); gained.Resources != nil {
		j.demand[i] = j.places
	}
}

func sharesResource(a, b client.Hold) bool {
	return slices.ContainsFunc(a.Resources, func(name string) bool { return slices.Contains(b.Resources, name) })
}

// served records that the server executed a client's request, which was about the given znode, if any.
func (j *judge) served(i int, znode string, changes []store.Change) {
	if j.operators&(1<<i) != 0 {
		j.disturbed = true
		j.vanished(changes, true)
		return
	}
	c := &j.history[i]
	if c.acquiring && len(j.holds[i]) == 0 && c.deleted != "" && (znode == c.deleted || znode == path.Dir(c.deleted)) {
		c.deleted = ""
	}
	if c.acquiring && len(j.holds[i]) == 0 && !j.disturbed {
		c.lost = "" // a waiter must expect its own records to expire
	}
	if c.acquiring && j.maxRequests > 0 {
		if c.requests = min(c.requests, int32(j.maxRequests)) + 1; int(c.requests) > j.maxRequests {
			j.report(violation{what: Exceeds, client: i})
		}
	}
	if c.permits > 0 && !c.requested {
		for k := range j.history {
			if j.history[k].arrived {
				c.ahead |= 1 << k
			}
		}
		c.requested = true
	}
	j.changed(i, changes)
}

// changed records what a client's request has written and removed.
func (j *judge) changed(i int, changes []store.Change) {
	c := &j.history[i]
	for _, change := range changes {
		if change.What == store.Removed {
			j.forget(change.Name, nil)
			continue
		}
		if c.wrote = c.wrote.with(change.Name); change.What == store.Written && c.lost.has(change.Name) {
			c.lost = ""
		}
		if c.acquiring && change.Name == c.deleted {
			c.deleted = "" // a multi has created it again
		}
		if change.Kind == store.Timestamp || change.What == store.Outdated {
			c.outdated = change.What == store.Outdated
			j.outlived = j.outlived || c.outdated
		}
		c.arrived = c.arrived || c.requested && isSequential(change.Name)
	}
}

func isSequential(name string) bool {
	const width = 10
	return len(name) > width && name[0] == '/' && strings.Trim(name[len(name)-width:], "0123456789") == ""
}

// vanished records changes that no client asked for.
func (j *judge) vanished(changes []store.Change, byOperator bool) {
	for _, change := range changes {
		if change.What != store.Removed {
			continue
		}
		j.forget(change.Name, func(i int) {
			switch c := &j.history[i]; {
			case change.Kind == store.Container:
				return
			case byOperator:
				c.deleted = change.Name
			default:
				c.lost = c.lost.with(change.Name)
			}
			j.outlived = j.outlived || !j.history[i].acquiring || len(j.holds[i]) > 0
			j.dequeue(i)
		})
	}
}

// forget drops a record that no longer exists, and calls affected for each client that wrote it.
func (j *judge) forget(name string, affected func(client int)) {
	for i := range j.history {
		if c := &j.history[i]; c.wrote.has(name) {
			if c.wrote = c.wrote.without(name); affected != nil {
				affected(i)
			}
		}
	}
}

// disturb records that a fault has struck a client that lives on.
func (j *judge) disturb(i int) {
	j.disturbed = true
	j.dequeue(i)
}

// stopped records that a client has crashed or finished. Its last write to the account may still arrive.
func (j *judge) stopped(i int) {
	j.dequeue(i)
	j.history[i], j.holds[i] = clientHistory{upToDate: j.history[i].upToDate}, nil
}

// accessed records a request to the account, and reports whether the account refuses it.
func (j *judge) accessed(i int, a resource.Access) (refused bool) {
	a.Sum = 0
	refused = j.account.Use(a).Refused
	j.history[i].fencedOut = refused && j.tokenOrder && len(j.holds[i]) > 0 && !j.history[i].stale()
	if refused {
		return true
	}
	if a.Write {
		if !j.history[i].upToDate {
			j.report(violation{what: Overwritten, client: i})
		}
		for k := range j.history {
			j.history[k].upToDate = false
		}
	}
	j.history[i].upToDate = true
	return false
}

// checkInvariants evaluates the scenario's always expressions.
func (j *judge) checkInvariants(p *scenarios.Plan, proc func(client int) trace.Proc) {
	for i := range p.Always {
		var clients []scenarios.ProcNow
		for _, name := range p.Always[i].Who {
			clients = append(clients, scenarios.NowOf(proc(slices.Index(p.Processes, name))))
		}
		if ok, _ := p.Always[i].True(clients); !ok { // the run shows any error
			j.report(violation{what: Untrue, invariant: p.Always[i].Text})
		}
	}
}
