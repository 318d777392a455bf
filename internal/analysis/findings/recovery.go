package findings

import (
	"slices"
	"time"

	"lockstep/internal/analysis/status"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/view"
)

// MinVacancy is the shortest wait for a free lock that is worth reporting. A shorter one is just the pause between two retries.
const MinVacancy = time.Second

// A Vacancy is a time in which a client waited although no running client held the lock, and after which it acquired the lock.
type Vacancy struct {
	Length time.Duration // 0 if there was none
	// Crashed is the client whose crash began it and whose expiry ended it, or NoNode.
	Crashed trace.Node
	Expiry  int // the event of that expiry

	start, end int // events
}

// finishUnblocked ends a run in which no client was blocked.
func (j *judge) finishUnblocked(f *Finish) {
	disturbance := j.lastDisturbance()
	isTested, vacancies := j.followHolders(disturbance)
	f.Claim, f.Keeper = j.abandonedClaim()
	served := j.servedFrom(disturbance)
	failedToAcquire := func(e Finding) bool { return e.During == trace.Acquiring && e.Event >= disturbance }
	onlyFailed := len(served) == 0 && slices.ContainsFunc(f.Errors, failedToAcquire)
	if !isTested || onlyFailed || f.Keeper != NoKeeper {
		f.Kind = Unserved
		return
	}
	f.Kind = Recovered
	f.Served = served
	for _, v := range vacancies {
		stall := j.lastStall(func(s Stall) bool { return v.start < s.Event && s.Event <= v.end })
		switch {
		case stall != nil: // Lockstep has chosen its length
			f.Stall = stall
		case v.Length > f.Vacancy.Length:
			f.Vacancy = v
		}
	}
}

// finishStalled ends a run in which clients waited until Lockstep acted.
func (j *judge) finishStalled(stall *Stall, f *Finish) {
	f.Stall = stall
	f.Claim, f.Keeper = j.abandonedClaim()

	c := j.Trace.Cursor()
	c.Seek(stall.Event)
	v := view.At(c)
	f.Outage = status.OutageAt(j.Trace, v)
	served := j.servedFrom(stall.Event)
	if len(served) == 0 { // nothing shows that the action has unblocked the lock
		f.Kind = Unserved
		return
	}
	f.Kind = BlockedUntil
	f.Served = served
	if _, o := status.MostBlocked(v, status.Obstacles(j.Trace, v, status.All(c, v))); o.Cause == status.LeftBehind {
		f.StalledBy = o.Claim
	}
	isNextAcquisition := func(l trace.Landmark) bool { return l.Mark == trace.AcquiredMark && l.Event >= stall.Event }
	if i := slices.IndexFunc(j.summary.Landmarks, isNextAcquisition); i >= 0 {
		f.Lag = j.summary.Landmarks[i].At.Sub(c.State().At)
	}
}

func endsFault(e trace.Event) bool {
	return e.Kind == trace.Fault && fault.Fault{Kind: e.Fault, By: e.By}.EndsFault()
}

// lastDisturbance returns the last fault that is no recovery, or the user's first move if that is later.
func (j *judge) lastDisturbance() int {
	c := j.Trace.Cursor()
	for _, l := range slices.Backward(j.summary.Landmarks) {
		isFault := l.Mark == trace.FaultMark || l.Mark == trace.CrashMark
		if isFault && !endsFault(c.At(l.Event)) {
			return max(l.Event, j.PlayOut.FirstMove)
		}
	}
	return j.PlayOut.FirstMove
}

// followHolders reports whether an acquire or a release succeeds from an event on. It also returns the vacancies that end after the
// user's first move.
func (j *judge) followHolders(from int) (isTested bool, vacancies []Vacancy) {
	h := handovers{crashes: map[trace.Node]trace.Event{}}
	c := j.Trace.Cursor()
	for n := range j.Trace.Len() {
		e := c.At(n)
		h.noteCrashOrExpiry(&e)
		for _, change := range e.Changes {
			p, ok := change.(*trace.ProcChange)
			if !ok {
				continue
			}
			if n >= from && completesCall(p) {
				isTested = true
			}
			if n >= j.PlayOut.FirstMove && p.Acquires() {
				if v := h.vacancyBefore(&e, p.Old.Since); v.Length >= MinVacancy {
					vacancies = append(vacancies, v)
				}
			}
			h.noteChange(&e, p)
		}
	}
	return isTested, vacancies
}

// handovers follows the events that can let a waiter have the lock.
type handovers struct {
	holders int
	freed   trace.Event // the latest at which a client stopped being a holder
	crashes map[trace.Node]trace.Event
	expiry  *trace.Event // of a crashed client, unless there has been an acquire or a release since
}

func (h *handovers) noteCrashOrExpiry(e *trace.Event) {
	switch _, hasCrashed := h.crashes[e.Peer]; {
	case e.Kind == trace.Fault && e.Fault == fault.Crash:
		h.crashes[e.Node] = *e
	case e.Kind == trace.Fault && e.Fault == fault.Restart:
		delete(h.crashes, e.Node)
		h.expiry = nil
	case e.Kind == trace.Expired && hasCrashed:
		h.expiry = new(*e)
	}
}

func (h *handovers) noteChange(e *trace.Event, p *trace.ProcChange) {
	if p.Old.Holds != p.New.Holds {
		h.expiry = nil
	}
	switch {
	case p.Old.IsHolder() && !p.New.IsHolder():
		h.holders--
		h.freed = *e
	case p.New.IsHolder() && !p.Old.IsHolder():
		h.holders++
	}
}

// vacancyBefore returns the vacancy that an acquisition ends. The client has waited since requested.
func (h *handovers) vacancyBefore(acquisition *trace.Event, requested trace.Time) Vacancy {
	const reactionTime = 5 * time.Second // after a longer time, the expiry does not explain the wait
	waitedForExpiry := h.expiry != nil && requested < h.expiry.At
	switch {
	case waitedForExpiry && acquisition.At.Sub(h.expiry.At) < reactionTime: // this also covers one of several locks or permits
		crash := h.crashes[h.expiry.Peer]
		return Vacancy{Length: acquisition.At.Sub(crash.At), Crashed: crash.Node, Expiry: h.expiry.N, start: crash.N, end: acquisition.N}
	case h.holders == 0:
		since := max(h.freed.At, requested)
		return Vacancy{Length: acquisition.At.Sub(since), Crashed: trace.NoNode, start: h.freed.N, end: acquisition.N}
	}
	return Vacancy{}
}

// completesCall reports whether an acquire or a release returns without an error.
func completesCall(p *trace.ProcChange) bool {
	if p.Old.Phase == trace.Releasing {
		return slices.Contains([]trace.ProcPhase{trace.Idle, trace.Holding, trace.Done}, p.New.Phase) && p.Old.Life != trace.Crashed
	}
	return p.Acquires()
}
