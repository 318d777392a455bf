package findings

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// errors returns a finding for each job that has ended with an error.
func (j *judge) errors() (all []Finding) {
	var marks []trace.Landmark
	for _, l := range j.summary.Landmarks {
		if l.Kind == trace.FailedMark && l.Event >= j.From {
			marks = append(marks, l)
		}
	}
	switch {
	case len(marks) == 0:
	case j.Trace.Kept():
		all = j.examinedErrors()
	default: // the job may only have timed out
		for _, l := range marks {
			all = append(all, Finding{Kind: Error, Status: Undecided, Event: l.Event, Clients: j.names(l.Node)})
		}
	}
	return j.withRuntimeError(all)
}

func (j *judge) examinedErrors() (all []Finding) {
	for _, e := range j.history().JobErrors {
		if e.Event >= j.From {
			f := Finding{Kind: Error, Event: e.Event, Clients: j.names(e.Client), Text: e.Text, During: e.During}
			f = f.excusedBy(j.excuseError(e))
			if f.Status == Violation && j.endsBlockedRequest(j.attemptEndingAt(e.Client, e.Event)) {
				f.Status = Undecided
			}
			all = append(all, f)
		}
	}
	return all
}

// withRuntimeError accounts for a recipe that has stopped the run. Nothing excuses that, and it ends the last job.
func (j *judge) withRuntimeError(jobErrors []Finding) []Finding {
	if j.RecipeError == "" {
		return jobErrors
	}
	f := j.violation(RuntimeError, j.last)
	f.Text = j.RecipeError
	f.Halts = true
	if n := len(jobErrors); n > 0 && jobErrors[n-1].Event == j.last {
		f.Clients = jobErrors[n-1].Clients
		f.During = jobErrors[n-1].During
		jobErrors = jobErrors[:n-1]
	}
	return append(jobErrors, f)
}

func (j *judge) excuseError(e history.JobError) Excuse {
	excuse := j.disturbance(e.Client, e.Event)
	mustAcquire := j.Recovery && e.During == trace.Acquiring
	switch {
	case e.During == trace.Acquiring && j.timedOut(j.attemptEndingAt(e.Client, e.Event)):
		return Timeout
	case mustAcquire && excuse == Fault, j.lostToLateDelete(e):
		return ""
	}
	return excuse
}

// attemptEndingAt returns the acquire of a client that ends at an event, or nil.
func (j *judge) attemptEndingAt(client trace.Node, event int) *traceindex.Attempt {
	for _, a := range slices.Backward(j.history().Attempts) {
		if a.Client == client && a.End == event {
			return a
		}
	}
	return nil
}

// timedOut reports whether a failed acquire has given up, has waited for one of its own timers, or has kept trying for some
// time. The trace cannot tell a recipe's deadline from another error at such a point. a may be nil.
func (j *judge) timedOut(a *traceindex.Attempt) bool {
	if a == nil {
		return false
	}
	h := j.history()
	end := h.Event(a.End)
	return fact.EndsInGivingUp(&end) || h.LastTimerWakeup(a.Client, a.Start+1, a.End) != traceindex.Never || j.hasSpun(a)
}

// endsBlockedRequest reports whether an acquire fails after a server has kept one of its requests waiting, as Redis and a
// database can. The server may have applied a timeout that the recipe set. a may be nil.
func (j *judge) endsBlockedRequest(a *traceindex.Attempt) bool {
	if a == nil || servicetraits.Of(j.Trace).Tree {
		return false
	}
	wait := j.history().LastWait(a)
	return wait != traceindex.Never && !j.isNotified(a.Client, wait, a.End)
}

// hasSpun reports whether an attempt has repeated a request, and has lasted some time without ever waiting.
func (j *judge) hasSpun(a *traceindex.Attempt) bool {
	h := j.history()
	sent := map[request]bool{}
	repeats := false
	for n := a.Start; n < a.End; n++ {
		switch e := h.Event(n); {
		case e.Node != a.Client:
		case e.Kind == trace.Send && e.Msg.Class == trace.Request:
			repeats = repeats || sent[requestIn(&e)]
			sent[requestIn(&e)] = true
		}
	}
	return repeats && h.LastWait(a) == traceindex.Never && h.Event(a.End).At.Sub(h.Event(a.Start).At) > pollInterval
}

// disturbance returns something before an event that can explain an error of a client, or "".
func (j *judge) disturbance(client trace.Node, event int) Excuse {
	other := j.otherDisturbance(client, event)
	explains := func(x history.Expiry) bool {
		if x.Event > event || x.IsOfCrashed {
			return false
		}
		return other != "" || j.expiryAffects(x.Client, client, event)
	}
	if slices.ContainsFunc(j.history().Expiries, explains) {
		return Expiry
	}
	return other
}

// expiryAffects reports whether the expiry of one client can explain an error of a client at an event. To the others, the
// expiry of a session looks like a crash, unless the lock has leases, or a client other than a waiter has opened a new one.
func (j *judge) expiryAffects(expired, client trace.Node, event int) bool {
	hasLeases := j.UsesTTL || j.ReadsClock || !servicetraits.Of(j.Trace).Tree
	if expired == client || expired == trace.NoNode || hasLeases {
		return true
	}
	return slices.ContainsFunc(j.history().Reopenings, func(r history.Reopening) bool {
		p := j.history().StateAfter(r.Event).Procs[r.Client]
		isWaiter := p.WantsLock() && !p.IsHolder()
		return r.Event <= event && !isWaiter
	})
}

// otherDisturbance is like disturbance, but disregards the run's expiries.
func (j *judge) otherDisturbance(client trace.Node, event int) Excuse {
	h := j.history()
	switch {
	case slices.ContainsFunc(h.Deletions, func(d history.Deletion) bool { return d.Event <= event && j.isByOperator(d) }):
		return Deletion
	case slices.Contains(j.Operators, j.Trace.Name(client)): // it runs none of the lock's code
		return Fault
	case slices.ContainsFunc(h.Faults, func(e trace.Event) bool { return e.N <= event && j.affects(&e, client) }):
		return Fault
	case j.lostConnection(client, event):
		return Fault
	}
	return ""
}

// affects reports whether a fault can explain an error of a client. Every lock must survive the crash and the restart of a
// client, and a connection that breaks concerns only its own client.
func (j *judge) affects(e *trace.Event, client trace.Node) bool {
	if !j.isClient(e.Node) {
		return true
	}
	switch e.Fault {
	case fault.Crash, fault.Restart:
		return false
	case fault.DropRequest, fault.DropReply, fault.Disconnect:
		return e.Node == client
	case fault.Expire:
		return j.expiryAffects(e.Node, client, e.N)
	}
	return true
}

// lostConnection reports whether a client has been disconnected by an event. On real servers, that needs no injected fault.
func (j *judge) lostConnection(client trace.Node, event int) bool {
	at := j.summary.Proc(client).Disconnected
	return at >= 0 && at <= j.history().Event(event).At
}

// backgroundError finds the first background task that fails without a reason.
func (j *judge) backgroundError() []Finding { return j.taskError(false) }

// taskError finds the first background task that fails after a fault has disturbed its client, or the first that fails without one.
func (j *judge) taskError(isDisturbed bool) []Finding {
	for _, a := range j.TaskErrors {
		client, event := a.Client, a.Event
		isInRun := j.From <= event && event <= j.last && int(client) < len(j.Trace.Nodes) && client >= 0 // a file may say anything
		if !isInRun || j.hasClosed(client, event) {
			continue
		}
		excuse := j.disturbance(client, event)
		if (excuse != "") != isDisturbed {
			continue
		}
		f := j.violation(Error, event, client)
		f.Text = a.Text
		f.Halts = a.Text == j.RecipeError
		f.InBackground = true
		return []Finding{f.excusedBy(excuse)}
	}
	return nil
}

// hasClosed reports whether a client has begun to close its session by an event, which ends its tasks with an error.
func (j *judge) hasClosed(client trace.Node, event int) bool {
	for n := event; n >= 0; n-- {
		e := j.history().Event(n)
		if e.Kind == trace.Send && e.Node == client && e.Msg.Class == trace.Close {
			return true
		}
	}
	return false
}
