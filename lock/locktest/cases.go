package locktest

import (
	"fmt"
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A Case is a situation that [Test] puts a lock in. Its value is the name of the subtest.
type Case string

// The cases, in the order in which they run.
const (
	Contention    Case = "Contention"    // clients queue one by one, or all ask at once and release at once
	HolderCrash   Case = "HolderCrash"   // the holder crashes while two clients wait
	WaiterCrash   Case = "WaiterCrash"   // the first of two waiters crashes, and the holder keeps the lock
	SecondRound   Case = "SecondRound"   // each client asks again after its release, while another holds the lock
	LostReply     Case = "LostReply"     // a request of Acquire or Release is executed, but its reply is lost
	SessionExpiry Case = "SessionExpiry" // the session of the holder or of a waiter expires
)

// A variant is one script of a case.
type variant struct {
	summary string // "" for the script of a user
	script  func(*Run)
}

type builtinCase struct {
	name     Case
	variants []variant
}

// clients returns the number of clients that the case needs, given the number that the user has chosen.
func (c builtinCase) clients(chosen int) int {
	if c.name == Contention {
		return chosen
	}
	return 3
}

var cases = []builtinCase{
	{Contention, []variant{
		{"The clients queue one by one.", queueInOrder},
		{"The clients ask at the same time, and release at once.", race},
	}},
	{HolderCrash, []variant{{"c1 crashes while it holds the lock.", crashHolder}}},
	{WaiterCrash, []variant{{"c2 crashes while it waits ahead of c3.", crashWaiter}}},
	{SecondRound, []variant{{"Each client asks again after its release.", secondRound}}},
	{LostReply, lostReplyVariants()},
	{SessionExpiry, []variant{
		{"c1's session expires while it holds the lock.", expire("c1")},
		{"c2's session expires while it waits ahead of c3.", expire("c2")},
	}},
}

// queue lets c1 acquire the lock, and the other clients wait for it in order.
func (r *Run) queue() {
	r.Start("c1")
	r.AwaitHolder("c1")
	r.Start(r.clients[1:]...)
}

func queueInOrder(r *Run) {
	r.queue()
	before := r.Counts()
	r.Release("c1")
	r.AwaitHolder()
	r.settle()
	after := r.Counts()
	r.costReport = fmt.Sprintf("One release with %d waiting: requests: %d, notifications: %d.",
		len(r.clients)-1, after.Requests-before.Requests, after.Notifications-before.Notifications)

	t := r.world.Trace()
	for _, f := range findings.Of(findings.Run{Trace: t, NoHerd: true}).Findings {
		if f.Kind == findings.Herd || f.Kind == findings.Polling {
			r.costReport += " " + recap.Finding(t, f)
		}
	}
}

// race lets a znode disappear between two requests of the client that waits for it.
func race(r *Run) {
	for _, client := range r.clients {
		r.beginAcquire(client)
	}
	for _, client := range r.clients {
		r.awaitAcquire(client)
	}
	r.serveAll(func() {})
}

func crashHolder(r *Run) {
	r.queue()
	r.inject(fault.Fault{Kind: fault.Crash, Node: "c1"})
	r.AwaitHolder("c2", "c3")
}

func crashWaiter(r *Run) {
	r.queue()
	r.inject(fault.Fault{Kind: fault.Crash, Node: "c2"})
	r.runUntil(func() bool { return r.hasExpired("c2") }, r.world.patience())
	r.settle()
}

func (r *Run) hasExpired(client string) bool {
	return r.world.Trace().Summary().Proc(r.node(client)).Expired >= 0
}

// secondRound puts the clients' znodes in another order than their names, and shows state that a release has not cleared.
func secondRound(r *Run) {
	r.queue()
	for range r.clients {
		holder := r.AwaitHolder()
		r.Release(holder)
		r.await(holder+"'s Release to return", func() bool { return !r.isInCall(holder) })
		r.AwaitHolder()
		r.Start(holder)
	}
}

func expire(client string) func(*Run) {
	return func(r *Run) {
		r.queue()
		r.inject(fault.Fault{Kind: fault.Expire, Node: client})
		r.runUntil(func() bool { return r.proc(client).ConnState == trace.SessionExpired }, r.world.patience())
		r.settle()
	}
}

// lostReplyVariants loses each of the first replies of an acquire and of a release. If a call has fewer requests, nothing is lost.
// The victim is c2, so that it has to wait, and so that c3 depends on its cleanup.
func lostReplyVariants() (all []variant) {
	const acquireRequests, releaseRequests = 6, 2
	for n := 1; n <= acquireRequests; n++ {
		all = append(all, variant{fmt.Sprintf("c2 loses the reply to request %d of its Acquire.", n), func(r *Run) {
			r.Start("c1")
			r.AwaitHolder("c1")
			cancel := r.loseReply("c2", n)
			r.Start("c2", "c3")
			r.Release("c1")
			r.AwaitHolder()
			cancel()
		}})
	}
	for n := 1; n <= releaseRequests; n++ {
		all = append(all, variant{fmt.Sprintf("c2 loses the reply to request %d of its Release.", n), func(r *Run) {
			r.Start("c2")
			r.AwaitHolder("c2")
			r.Start("c1", "c3")
			r.loseReply("c2", n)
			r.Release("c2")
		}})
	}
	return all
}

// loseReply drops the reply to a client's nth request from now, unless cancel is called first.
func (r *Run) loseReply(client string, n int) (cancel func()) {
	node := r.node(client)
	return r.world.InjectBefore(fault.Fault{Kind: fault.DropReply, Node: client}, func(e *trace.Event) bool {
		if e.Kind == trace.Send && e.Node == node && e.Msg.Class == trace.Request {
			n--
		}
		return n == 0
	})
}

// doubt returns the reason why a run of a built-in case on real servers may not have tested what it should, or "".
func (r *Run) doubt() string {
	if r.variant.summary == "" || !r.suite.isReal {
		return ""
	}
	for _, client := range r.clients {
		isFaulted := slices.Contains(r.faulted, client)
		switch hasExpired := r.hasExpired(client); {
		case hasExpired && !isFaulted:
			return client + "'s session expired without a fault, as it can on a busy machine"
		case !hasExpired && isFaulted && r.impasse == "":
			return "the servers were not seen to expire " + client + "'s session"
		}
	}
	return ""
}
