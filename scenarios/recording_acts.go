package scenarios

import (
	"slices"

	"lockstep/internal/record/usermove"
	"lockstep/scenarios/internal/choices"
)

// abilities returns the orders that the clients of a replayed run can accept. extended is the result of [Plan.withActs].
func (r *scriptRunner) abilities(extended *Plan) *choices.Abilities {
	a := &choices.Abilities{
		GoesOn:   r.simulation.awaitsOrder,
		GivesUp:  r.simulation.canGiveUp,
		Releases: func(client string) bool { return releasesAfterEachHold(extended.Job(client)) },
	}
	isTypical := func(client string) bool { return !changesNamedZnode(r.plan.Job(client)) }
	if i := slices.IndexFunc(r.notStarted, isTypical); i >= 0 {
		a.Arrival = r.notStarted[i]
	} else {
		a.Arrival = r.nextNewClient()
		if len(r.plan.Jobs) > 1 {
			a.ArrivalModel, _ = r.plan.newClientModel()
		}
	}
	for _, client := range r.notStarted {
		if !isTypical(client) {
			a.Operators = append(a.Operators, client)
		}
	}
	return a
}

// releasesAfterEachHold reports whether a holder that is told to go on always releases a lock next, after any accesses to the
// account.
func releasesAfterEachHold(job []JobTask) bool {
	isHeld := false // the latest task, apart from accesses, waits for an order while the client may hold a lock
	holds := 0
	for i := range job {
		t := &job[i]
		if t.Does == doRead || t.Does == doWrite {
			continue
		}
		if isHeld && t.Does != doRelease || !releasesAfterEachHold(t.Do) || !releasesAfterEachHold(t.Else) {
			return false
		}
		switch t.Does {
		case doAcquire:
			holds++
		case doRelease:
			holds--
		}
		isHeld = t.For == 0 && (t.Does == doHold || t.Does == doWait && holds > 0)
	}
	return !isHeld
}

// actOptions returns the options for acts at the given event count.
func actOptions(at int, acts []choices.Act) (all []MoveOption) {
	for _, a := range acts {
		all = append(all, MoveOption{Move: ActAt(at, a.String()), Text: a.Name(), Then: a.About})
	}
	return all
}

// subject returns the client that an act is about, or "".
func (m Move) subject() string {
	a, _ := usermove.Parse(m.Act)
	return a.Client
}
