package locktest

import (
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"lockstep/trace/fault"
)

// A Run is one run of a [Script]. Its clients are named c1 to c4, unless [Clients] sets another number.
//
// Its methods must be called from the script's goroutine. If the lock fails or a step is impossible, they fail the test and do not
// return.
type Run struct {
	suite    *suite
	world    world
	isStaged bool        // the world is a stagedWorld
	isOver   func() bool // reports whether the run has a violation
	clients  []string

	// These fields are used only by a run that is not staged.
	waits     waitList
	incidents int                   // the number of overlaps and failed clients that have been judged
	misuse    atomic.Pointer[error] // see [wireclient.Guard]

	offersHolds atomic.Bool            // the lock has the method Holds
	asked       []hold                 // about which the lock has been asked
	claimant    atomic.Pointer[string] // a client that has answered yes after it had lost the lock, or nil

	// These say why the run has ended.
	err       error  // from the lock or the world
	impasse   string // a step that was impossible, or that did not end in time
	isOverdue bool   // every client has had the time to finish its call
}

func (s *suite) newRun() *Run {
	r := &Run{suite: s}
	for i := range s.clients {
		r.clients = append(r.clients, fmt.Sprint("c", i+1))
	}
	return r
}

// Start has each client call Acquire, in the given order. After each, it waits until the client holds the lock or waits for it. A
// client that has released the lock can be started again.
func (r *Run) Start(clients ...string) {
	for _, client := range clients {
		requests := r.Counts().Requests
		r.beginAcquire(client)
		r.awaitAcquire(client)
		// A lock may pause before its first request. Until then, no message is in flight, but the client has not queued.
		r.runUntil(func() bool { return r.Counts().Requests > requests || !r.isInCall(client) }, sessionTimeout)
		r.settle()
	}
}

// Release has a holder call Release, and waits until the messages that follow have arrived.
func (r *Run) Release(client string) {
	r.beginRelease(client)
	r.settle()
}

// Inject injects a fault or a recovery, and waits until the messages that follow have arrived. Some examples:
//
//	crash c1                  restart c1
//	pause c1                  resume c1
//	cut c1                    heal c1
//	expire c1                 delay c1 by 50ms
//	drop request c1           drop reply c1 for create
//
// A restarted client calls Acquire. A server can be the target, except with [Servers]. [ScriptConn] has fewer faults.
func (r *Run) Inject(description string) {
	f, err := fault.Read(description)
	if err != nil {
		r.stop("Inject: %v", err)
	}
	r.inject(f)
	r.settle()
}

// AwaitHolder waits until a client holds the lock in an open session, and returns its name. If clients are given, it waits for one of
// them.
func (r *Run) AwaitHolder(clients ...string) string {
	var holder string
	candidates, who := r.clients, "a client"
	if len(clients) > 0 {
		candidates, who = clients, strings.Join(clients, " or ")
	}
	for _, client := range candidates {
		r.node(client) // checks the name
	}
	r.await(who+" to acquire the lock", func() bool {
		i := slices.IndexFunc(candidates, r.holdsInOpenSession)
		if i >= 0 {
			holder = candidates[i]
		}
		return i >= 0
	})
	return holder
}

// Sleep lets the clients run for a duration, which is virtual on the fake.
func (r *Run) Sleep(d time.Duration) { r.runUntil(func() bool { return false }, d) }

// Counts holds the totals of a run so far. They omit heartbeats, and the messages that open a session.
type Counts struct {
	Requests      int // that clients have sent
	Notifications int // that watches have caused
	Expiries      int // of sessions
}

// Counts returns the totals so far.
func (r *Run) Counts() Counts {
	counts := &r.state().Counts
	return Counts{Requests: counts.Total(), Notifications: counts.Notices, Expiries: counts.Expired}
}
