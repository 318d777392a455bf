package findings

import (
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// endUnblocked ends a run in which no client was blocked.
func (j *judge) endUnblocked(e *Ending) {
	disturbance := j.lastDisturbance()
	isTested, vacancies := j.followHolders(disturbance)
	e.Claim, e.Keeper = j.abandonedClaim()
	served := j.servedFrom(disturbance)
	failedToAcquire := func(f Finding) bool { return f.During == trace.Acquiring && f.Event >= disturbance }
	onlyFailed := len(served) == 0 && slices.ContainsFunc(e.Errors, failedToAcquire)
	if !isTested || onlyFailed || e.Keeper != NoKeeper {
		e.Kind = Unserved
		return
	}
	e.Stale = j.staleHolders()
	if e.Stale == nil && j.isUnacquiredSinceLastFault() { // a release does not show that the next client would get the lock
		e.Kind = Unserved
		e.WasOnlyReleased = true
		return
	}
	e.Kind = Recovered
	e.Served = served
	if e.Stale != nil { // nothing that follows would show that the lock has worked
		return
	}
	for _, v := range vacancies {
		stall := j.lastStall(func(s Stall) bool { return v.start < s.Event && s.Event <= v.End })
		switch {
		case stall != nil: // Lockstep has chosen its length
			e.Stall = stall
		case v.Length > e.Vacancy.Length:
			e.Vacancy = v
		}
	}
}

// recoveryEvent returns the event from which the ending of a run that has Recovered counts the holders. That is the recovery that
// the ending names, even if another fault follows. An ending that names none is about the last disturbance.
func (j *judge) recoveryEvent(e *Ending) int {
	switch {
	case e.Vacancy.Length > 0:
		return e.Vacancy.End
	case e.Deadlock != nil:
		return e.Deadlock.end
	case e.Stall != nil:
		return e.Stall.Event
	}
	return j.lastDisturbance()
}

// nextAcquisition returns the first acquisition from an event on, and reports whether there is one.
func (j *judge) nextAcquisition(event int) (trace.Landmark, bool) {
	for _, l := range j.summary.Landmarks {
		if l.Kind == trace.AcquiredMark && l.Event >= event {
			return l, true
		}
	}
	return trace.Landmark{}, false
}

// endStalled ends a run in which clients waited until Lockstep acted.
func (j *judge) endStalled(stall *Stall, e *Ending) {
	e.Stall = stall
	e.Claim, e.Keeper = j.abandonedClaim()

	c := j.Trace.Cursor()
	c.Seek(stall.Event)
	v := view.At(c)
	e.Outage = status.OutageAt(j.Trace, v)
	served := j.servedFrom(stall.Event)
	if len(served) == 0 { // nothing shows that the action has unblocked the lock
		e.Kind = Unserved
		return
	}
	e.Kind = BlockedUntil
	e.Served = served
	e.Stale = j.staleHolders()
	if _, o := status.MostBlocked(v, status.Obstacles(j.Trace, v, status.All(c, v))); o.Cause == status.LeftBehind {
		e.StalledBy = o.Claim
	}
	if next, ok := j.nextAcquisition(stall.Event); ok {
		e.Lag = next.At.Sub(c.State().At)
	}
}

func endsFault(e trace.Event) bool {
	return e.Kind == trace.Fault && fault.Fault{Kind: e.Fault, By: e.By}.EndsFault()
}

// lastFault returns the event of the last fault that is no recovery, and reports whether there is one.
func (j *judge) lastFault() (event int, ok bool) {
	c := j.Trace.Cursor()
	for _, l := range slices.Backward(j.summary.Landmarks) {
		isFault := l.Kind == trace.FaultMark || l.Kind == trace.CrashMark
		if isFault && !endsFault(c.At(l.Event)) {
			return l.Event, true
		}
	}
	return 0, false
}

// lastDisturbance returns the last fault, or the user's first move if that is later.
func (j *judge) lastDisturbance() int {
	event, _ := j.lastFault()
	return max(event, j.PlayOut.FirstMove)
}

// isUnacquiredSinceLastFault reports whether the run has a fault after which no client acquires the lock.
func (j *judge) isUnacquiredSinceLastFault() bool {
	event, hasFault := j.lastFault()
	_, isAcquired := j.nextAcquisition(event)
	return hasFault && !isAcquired
}

// followHolders reports whether an acquire or a release succeeds from an event on. It also returns the vacancies that end after the
// user's first move.
func (j *judge) followHolders(from int) (isTested bool, vacancies []Vacancy) {
	h := handovers{trace: j.Trace, crashes: map[trace.Node]trace.Event{}}
	c := j.Trace.Cursor()
	for n := range j.Trace.Len() {
		e := c.At(n)
		h.noteCrashOrExpiry(&e)
		for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
			if n >= from && completesCall(p) {
				isTested = true
			}
			if n >= j.PlayOut.FirstMove && p.Acquires() {
				if v := h.vacancyBefore(&e, p); v.Length >= MinVacancy {
					vacancies = append(vacancies, v)
				}
			}
			h.noteChange(&e, p)
		}
	}
	return isTested, vacancies
}

// completesCall reports whether an acquire or a release returns without an error.
func completesCall(p *trace.ProcChange) bool {
	if p.Old.Phase == trace.Releasing {
		return slices.Contains([]trace.ProcPhase{trace.Idle, trace.Holding, trace.Done}, p.New.Phase) && p.Old.Health != trace.Crashed
	}
	return p.Acquires()
}
