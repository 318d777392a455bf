package locktest

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// endOfRun is the panic value that unwinds a script whose run cannot continue.
type endOfRun struct{}

// play runs a script until it returns or its run cannot continue.
func (r *Run) play(script func(*Run)) {
	defer func() {
		if value := recover(); value != nil && value != (endOfRun{}) {
			panic(value)
		}
	}()
	script(r)
}

// stop ends the run because a step is impossible.
func (r *Run) stop(format string, args ...any) {
	r.impasse = fmt.Sprintf(format, args...)
	panic(endOfRun{})
}

// check ends the run if the world has returned an error, or the lock has used its client from a goroutine of its own.
func (r *Run) check(err error) {
	if misuse := r.misuse.Load(); misuse != nil {
		err = *misuse
	}
	if err != nil {
		r.err = err
		panic(endOfRun{})
	}
}

func (r *Run) state() *trace.State { return r.world.Trace().Head() }

func (r *Run) node(client string) trace.Node {
	if !slices.Contains(r.clients, client) {
		r.stop("There is no client %q. The clients are %s; locktest.Clients adds more.", client, strings.Join(r.clients, ", "))
	}
	n, _ := r.world.Trace().NodeNamed(client)
	return n
}

func (r *Run) proc(client string) trace.Proc { return r.state().Procs[r.node(client)] }

func (r *Run) isIn(client string, phase trace.ProcPhase) bool {
	p := r.proc(client)
	return p.Phase == phase && p.Health == trace.Alive
}

func (r *Run) holds(client string) bool { return r.isIn(client, trace.Holding) }

func (r *Run) holdsInOpenSession(client string) bool {
	return r.holds(client) && r.state().Sessions[r.proc(client).Session].State == trace.SessionOpen
}

func (r *Run) isInCall(client string) bool {
	return r.isIn(client, trace.Acquiring) || r.isIn(client, trace.Releasing)
}

// runUntil reports whether the condition holds within the limit. It ends the run at a violation, so that the trace ends there too.
func (r *Run) runUntil(condition func() bool, limit time.Duration) bool {
	isViolated := false
	start := r.world.Trace().End()
	holds, err := r.world.runUntil(func() bool {
		isViolated = isViolated || r.isOver()
		_, mustAsk := r.dueQuestion()
		return isViolated || mustAsk || r.misuse.Load() != nil || condition()
	}, limit)
	r.check(err)
	if isViolated || r.isOver() {
		panic(endOfRun{})
	}
	if h, isDue := r.dueQuestion(); isDue {
		r.ask(h)
		return r.runUntil(condition, max(0, limit-time.Duration(r.world.Trace().End()-start)))
	}
	return holds
}

// hasNewViolation asks the judge about an overlap or an error that has occurred since the last call.
func (r *Run) hasNewViolation() bool {
	if r.claimant.Load() != nil {
		return true
	}
	incidents := len(r.world.Trace().Summary().Violations)
	for _, p := range r.state().Procs {
		if p.Phase == trace.Failed {
			incidents++
		}
	}
	if incidents == r.incidents {
		return false
	}
	r.incidents = incidents
	return len(findings.Of(findings.Run{Trace: r.world.Trace()}).Violations()) > 0
}

// await runs until the condition holds. It ends the run if that takes longer than a lock may need.
func (r *Run) await(what string, condition func() bool) {
	if patience := r.world.patience(); !r.runUntil(condition, patience) {
		r.isOverdue = true
		r.stop("The test waited %s for %s.", fault.Duration(patience.Round(time.Second)), what)
	}
}

// settle runs until no message is in flight. That never happens if the lock polls without a pause, so the time is limited.
func (r *Run) settle() { r.runUntil(r.world.Settled, sessionTimeout) }

func (r *Run) beginAcquire(client string) {
	switch p := r.proc(client); {
	case p.Phase == trace.NotStarted:
		r.check(r.world.Start(client))
	case r.isIn(client, trace.Idle), r.isStaged && r.isIn(client, trace.Failed):
		r.check(r.world.Order(client, acquireOrder))
	default:
		r.stop("Cannot start %s: it %s.", client, r.activity(client))
	}
}

// awaitAcquire waits until the trace shows that a client has called Acquire. On real servers, it must connect first.
func (r *Run) awaitAcquire(client string) {
	r.await(client+" to call "+r.suite.terms.Acquire, func() bool { return !r.isIn(client, trace.NotStarted) && !r.isIn(client, trace.Idle) })
}

func (r *Run) beginRelease(client string) {
	if !r.holds(client) {
		r.stop("Cannot have %s release the lock: it %s.", client, r.activity(client))
	}
	r.check(r.world.Order(client, releaseOrder))
	r.await(client+" to call "+r.suite.terms.Release, func() bool { return !r.holds(client) })
}

func (r *Run) inject(f fault.Fault) { r.check(r.world.Inject(f)) }

// endFaults ends the faults that would keep a client waiting through no fault of the lock.
func (r *Run) endFaults() {
	if r.offersHolds.Load() && slices.ContainsFunc(r.clients, r.isCutOff) {
		r.Sleep(r.world.Timing().Timeout + r.world.Timing().Tick) // so that a holder with a successor is asked
	}
	t := r.world.Trace()
	for n, node := range t.Nodes {
		switch health := r.state().Procs[n].Health; {
		case health == trace.Paused:
			r.inject(fault.Fault{Kind: fault.Resume, Node: node.Name})
		case health == trace.Crashed && node.Serves():
			r.inject(fault.Fault{Kind: fault.Restart, Node: node.Name})
		}
	}
	r.settle() // on real servers, this brings the trace up to date
	for a, node := range t.Nodes {
		for b, peer := range t.Nodes[:a] {
			if r.state().Links[trace.NewLinkKey(trace.Node(a), trace.Node(b))].Partitioned {
				r.inject(fault.Fault{Kind: fault.Heal, Node: peer.Name, Peer: node.Name})
			}
		}
	}
}

// serveAll has each holder release the lock, until no client is in a call of the lock.
func (r *Run) serveAll() {
	hasHolder := func() bool { return slices.ContainsFunc(r.clients, r.holds) }
	for hasHolder() || slices.ContainsFunc(r.clients, r.isInCall) {
		r.await("the calls of Acquire and Release to return", func() bool {
			return hasHolder() || !slices.ContainsFunc(r.clients, r.isInCall)
		})
		r.settle()
		if i := slices.IndexFunc(r.clients, r.holds); i >= 0 {
			r.beginRelease(r.clients[i])
		}
	}
}
