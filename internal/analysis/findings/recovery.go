package findings

import (
	"slices"
	"time"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// A Vacancy is a time in which a client waited although no client held the lock, and after which it acquired the lock.
type Vacancy struct {
	Length time.Duration // 0 if there was none
	// Crashed is the holder whose crash began it, or NoNode.
	Crashed trace.Node
	// EndsWithExpiry is set if the session or lease of that holder expired in it.
	EndsWithExpiry bool
}

// finishUnblocked ends a run in which no client was blocked.
func (j *judge) finishUnblocked(f *Finish) {
	disturbance := j.lastDisturbance()
	isTested, vacancy := j.followHolders(disturbance)
	f.Claim, f.Keeper = j.abandonedClaim()
	if !isTested || f.Keeper != NoKeeper {
		f.Kind = Unserved
		return
	}
	f.Kind = Recovered
	f.Vacancy = vacancy
	f.Served = j.servedFrom(disturbance)
}

func endsFault(e trace.Event) bool {
	endsDelay := e.Fault == fault.Delay && e.By == 0
	return e.Kind == trace.Fault && (e.Fault.IsRecovery() || endsDelay)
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

// followHolders reports whether an acquire or a release succeeds from an event on. It also returns the longest vacancy that ends after
// the user's first move. Unlike [trace.Summary.Unheld], it omits one that includes a stall, whose length Lockstep has chosen.
func (j *judge) followHolders(from int) (isTested bool, longest Vacancy) {
	var (
		holders int
		freedAt trace.Time
		freedBy int // the event
		open    = Vacancy{Crashed: trace.NoNode}
	)
	longest = open
	c := j.Trace.Cursor()
	for n := range j.Trace.Len() {
		e := c.At(n)
		if e.Kind == trace.Expired && e.Peer == open.Crashed {
			open.EndsWithExpiry = true
		}
		for _, change := range e.Changes {
			p, ok := change.(*trace.ProcChange)
			if !ok {
				continue
			}
			if n >= from && completesCall(p) {
				isTested = true
			}
			switch {
			case p.Old.IsHolder() && !p.New.IsHolder():
				holders--
				freedAt, freedBy = e.At, n
				open = Vacancy{Crashed: trace.NoNode}
				if p.New.Life == trace.Crashed {
					open.Crashed = p.Node
				}
			case !p.Old.IsHolder() && p.New.IsHolder():
				ended := open.endedAt(e.At, freedAt, p.Old.Since)
				counts := holders == 0 && n >= j.PlayOut.FirstMove && !j.stallsBetween(freedBy, n)
				if counts && ended.Length > longest.Length {
					longest = ended
				}
				holders++
			}
		}
	}
	return isTested, longest
}

// endedAt completes a vacancy for a client that requested the lock at a given time. If that was long after the lock lost its holder,
// the client's own wait is all that the run has measured.
func (v Vacancy) endedAt(now, freed, requested trace.Time) Vacancy {
	const arrivalTime = time.Second
	if v.Crashed == trace.NoNode || requested.Sub(freed) > arrivalTime {
		return Vacancy{Length: now.Sub(max(freed, requested)), Crashed: trace.NoNode}
	}
	v.Length = now.Sub(freed)
	return v
}

// completesCall reports whether an acquire or a release returns without an error.
func completesCall(p *trace.ProcChange) bool {
	if p.Old.Phase == trace.Releasing {
		return slices.Contains([]trace.ProcPhase{trace.Idle, trace.Holding, trace.Done}, p.New.Phase) && p.Old.Life != trace.Crashed
	}
	return p.Old.Phase == trace.Acquiring && p.New.Phase == trace.Holding
}

func (j *judge) stallsBetween(from, to int) bool {
	return slices.ContainsFunc(j.Stalls, func(s Stall) bool { return from < s.Event && s.Event <= to })
}
