package costs

import (
	"slices"

	"lockstep/internal/fact"
	"lockstep/internal/status"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/view"
)

// An ending holds the evidence on how the clients end a run. A trace without events gives only their phases.
type ending struct {
	trace      *trace.Trace
	isCutShort bool                // the script can stop the run before the servers have dealt with a fault
	obstacles  []status.Obstacle   // by node
	gaveUp     map[trace.Node]bool // whether the client entered its latest phase by giving up
}

func outcomeOf(p *scenarios.Plan, r *scenarios.Result, t *trace.Trace) Outcome {
	o := Outcome{
		Acquisitions:   len(r.Acquired),
		Violations:     len(r.Violations),
		LateWrites:     r.Writes.Late,
		Lost:           int(r.Account.Lost),
		FailedAcquires: t.Summary().FailedAcquires,
	}
	for _, x := range r.Expectations {
		if !x.OK {
			o.FailedExpectations++
		}
	}
	e := ending{trace: t, isCutShort: hasStop(p.Script), obstacles: make([]status.Obstacle, len(t.Head().Procs))}
	if t.Kept() {
		e.readEvents(&o)
	}
	for n, proc := range t.Head().Procs {
		isRunning := proc.Phase != trace.NotStarted && proc.Life != trace.Crashed
		if t.Nodes[n].Role == trace.Process && isRunning {
			e.countClient(&o, trace.Node(n))
		}
	}
	return o
}

// NeedsEvents reports whether the events of a run would tell more than a trace without them has: why a client waits, or
// why an attempt to acquire the lock has ended.
func (o Outcome) NeedsEvents() bool { return o.Waiting+o.Watching+o.FailedAcquires+o.Errors > 0 }

func hasStop(script []scenarios.Step) bool {
	return slices.ContainsFunc(script, func(s scenarios.Step) bool { return s.Kind == scenarios.Finish || hasStop(s.Do) })
}

// readEvents finds the obstacles, and tells the attempts that were given up from those that failed.
func (e *ending) readEvents(o *Outcome) {
	e.gaveUp = map[trace.Node]bool{}
	wasAcquiring := map[trace.Node]bool{}
	cursor := e.trace.Cursor()
	for event, ok := cursor.Next(); ok; event, ok = cursor.Next() {
		if event.Kind != trace.Phase {
			continue
		}
		n := event.Node
		phase := cursor.State().Procs[n].Phase
		e.gaveUp[n] = fact.EndsInGivingUp(event)
		if e.gaveUp[n] {
			o.GaveUp++
			isCountedAsFailed := wasAcquiring[n] && phase != trace.Holding // see [trace.Summary.FailedAcquires]
			if isCountedAsFailed {
				o.FailedAcquires--
			}
		}
		wasAcquiring[n] = phase == trace.Acquiring
	}
	v := view.At(cursor)
	e.obstacles = status.Obstacles(e.trace, v, status.All(cursor, v))
}

func (e *ending) countClient(o *Outcome, n trace.Node) {
	p := e.trace.Head().Procs[n]
	switch {
	case p.Phase == trace.Done:
		o.Finished++
	case p.Phase == trace.Failed && !e.mayHaveGivenUp(n):
		o.Errors++
	case e.isStuck(n):
		o.Stuck++
	case p.Phase == trace.Acquiring && e.obstacles[n].Cause == status.Held:
		o.Queued++
	case p.Phase == trace.Acquiring:
		o.Waiting++
	case p.IsHolder():
		o.Holding++
	case p.Waits():
		o.Watching++
	default:
		o.Busy++
	}
}

// mayHaveGivenUp reports whether a job may have ended with a timeout. The trace records that as a failure too.
func (e *ending) mayHaveGivenUp(n trace.Node) bool {
	if e.trace.Kept() {
		return e.gaveUp[n]
	}
	return e.trace.Summary().FailedAcquires > 0
}

// isStuck reports whether client n has an obstacle that outlasts the run, and that is more than a wait for its turn.
func (e *ending) isStuck(n trace.Node) bool {
	p := e.trace.Head().Procs[n]
	cause := e.obstacles[n].Cause
	switch {
	case cause == status.Deadlocked:
		return true
	case e.isCutShort || p.Life == trace.Paused:
		return false
	case p.Phase != trace.Acquiring: // a watch on an existing znode may be the client's whole job
		return cause == status.MissingZnode && !e.hasClientInReserve()
	}
	return !slices.Contains([]status.Cause{status.Unknown, status.Held, status.Preceded}, cause)
}

// hasClientInReserve reports whether a client could still act if the script started it, resumed it or let it go on.
func (e *ending) hasClientInReserve() bool {
	for n, p := range e.trace.Head().Procs {
		isOver := p.Life == trace.Crashed || p.Phase == trace.Done || p.Phase == trace.Failed
		isBlocked := p.Waits() && p.Life == trace.Alive
		if e.trace.Nodes[n].Role == trace.Process && !isOver && !isBlocked {
			return true
		}
	}
	return false
}
