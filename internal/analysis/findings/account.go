package findings

import (
	"maps"
	"slices"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// lostUpdate finds the first write that overwrites another client's deposit. No fault excuses it, because a fencing token
// can prevent it.
func (j *judge) lostUpdate() []Finding {
	for _, entry := range j.summary.Accesses {
		if entry.Event < j.From {
			continue
		}
		if lost := view.Overwritten(j.Trace, entry.Event); len(lost) > 0 {
			f := j.violation(LostUpdate, entry.Event, entry.Node, lost[0].Node)
			f.Amount = lost[0].Lost
			return []Finding{f}
		}
	}
	return nil
}

func (j *judge) hasRejection() bool {
	return j.summary.Writes.Refused > 0 || slices.ContainsFunc(j.summary.Accesses, func(e trace.AccountAccess) bool { return e.Refused })
}

// rejectedHolder finds an access that the account rejects, although its client holds the lock and has not lost it. A job
// can catch that error, but the lock is useless to that client. Tokens have an order only if there is one exclusive lock.
func (j *judge) rejectedHolder() []Finding {
	isOneMutex := slices.Equal(slices.Collect(maps.Values(j.Trace.Permits)), []int{1})
	if !isOneMutex || !j.hasRejection() {
		return nil
	}
	var highest int64
	for _, x := range j.history().Accesses {
		switch {
		case !x.Rejected:
			highest = max(highest, x.Token)
		case x.Event >= j.From && j.isValidHolder(x):
			f := j.violation(TokenOrder, x.Event, x.Client)
			f.Token = x.Token
			f.OtherToken = highest
			if j.hasFailover(x.Event) { // the new master may lack the latest value of any counter
				f = f.excusedBy(Fault)
			} else if j.mayHaveLostUnseen(x.Client, x.Event) {
				f.Status = Undecided
			}
			return []Finding{f}
		}
	}
	return nil
}

func (j *judge) isValidHolder(x history.Access) bool {
	return j.history().StateAfter(x.Event).Procs[x.Client].IsHolder() && j.lossOf(x.Client, x.Event) == ""
}

// hasFailover reports whether a replica has become a master by an event.
func (j *judge) hasFailover(event int) bool {
	before := j.history().StateAfter(j.history().Acquisitions[0].Start).Clone().ServerRoles
	for server, role := range j.history().StateAfter(event).ServerRoles {
		if role.Kind == trace.Master && before[server].Kind == trace.Replica {
			return true
		}
	}
	return false
}
