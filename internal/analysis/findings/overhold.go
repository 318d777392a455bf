package findings

import (
	"slices"

	"lockstep/trace"
)

// An Overhold is a hold that outlasted its lease only because no script ordered the healthy holders to release. Lockstep causes it, so
// an overlap that follows says nothing about the lock or about a fault.
type Overhold struct {
	Clients  []string `json:"clients"`
	IdleFrom int      `json:"idle_from"` // the number of events from which the run only waited for that order
	Event    int      `json:"event"`     // the one that ends the lease
}

// overholds returns those of the run, except any that a damaged trace file has no events or clients for.
func (j *judge) overholds() []Overhold {
	isUnknown := func(client string) bool {
		_, exists := j.Trace.NodeNamed(client)
		return !exists
	}
	return slices.DeleteFunc(slices.Clone(j.Overholds), func(o Overhold) bool {
		isInTrace := 0 <= o.IdleFrom && o.IdleFrom <= o.Event && o.Event <= j.last
		return !isInTrace || len(o.Clients) == 0 || slices.ContainsFunc(o.Clients, isUnknown)
	})
}

// firstBreach returns the earliest overlap or lost update, and reports whether there is one.
func (r *Report) firstBreach() (Finding, bool) {
	breaches := slices.Concat(r.All(LostUpdate), r.All(Exclusion))
	if len(breaches) == 0 {
		return Finding{}, false
	}
	return slices.MinFunc(breaches, func(a, b Finding) int { return a.Event - b.Event }), true
}

// causingOverhold returns the overhold that led to the run's first overlap or lost update, or nil.
func (j *judge) causingOverhold(r *Report) *Overhold {
	breach, ok := r.firstBreach()
	if !ok {
		return nil
	}
	for _, o := range r.Overholds {
		staysInvolved := func(client string) bool {
			return slices.Contains(breach.Clients, client) && !j.acquiresBetween(client, o.Event, breach.Event)
		}
		if o.Event <= breach.Event && slices.ContainsFunc(o.Clients, staysInvolved) {
			return &o
		}
	}
	return nil
}

// acquiresBetween reports whether a client begins a new hold after one event, and no later than another.
func (j *judge) acquiresBetween(client string, from, to int) bool {
	return slices.ContainsFunc(j.summary.Landmarks, func(l trace.Landmark) bool {
		return l.Kind == trace.AcquiredMark && from < l.Event && l.Event <= to && j.Trace.Name(l.Node) == client
	})
}

// endOverheld ends a run whose overlap Lockstep has caused. The run does not show what would have happened otherwise.
func (j *judge) endOverheld(r *Report, e *Ending) {
	e.Kind = Unknown
	e.Overhold = r.OverlapCause
	e.Finding, _ = r.firstBreach()
}
