package fromtrace

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/record/label"
	"lockstep/trace"
)

// This file presents the run at one moment as the evidence that package cause takes.

// stepsAt returns the steps that a call has begun by an event, as they stand then.
func (c *call) stepsAt(event int) (steps []cause.Step) {
	for _, s := range c.steps {
		if s.start > min(event, c.end) {
			break
		}
		shown := s.Step
		if s.end > event {
			shown.Outcome = cause.Pending
			shown.Children = nil
		}
		steps = append(steps, shown)
	}
	return steps
}

// describe returns a znode as it stands after an event.
func (r *run) describe(z *znode, event int) cause.Znode {
	shown := cause.Znode{Path: z.Path, Creator: r.Trace.Name(z.creator()), Ephemeral: z.State.Mode == trace.EphemeralZnode}
	if z.request == nil {
		return shown
	}
	creation := z.request.call
	shown.Line = z.request.Line
	shown.ReplyLost = z.request.Outcome == cause.Unanswered
	shown.Former = r.hasRestarted(creation.client, creation.start, event)
	shown.Held = creation.acquired && creation.end <= event && r.releaseOf(creation, event) == nil && !shown.Former
	return shown
}

// hasRestarted reports whether a client has crashed between two events, and has begun another call.
func (r *run) hasRestarted(client trace.Node, from, to int) bool {
	crash := r.crashOf(client, from)
	return slices.ContainsFunc(r.calls, func(c *call) bool { return c.client == client && crash < c.start && c.start <= to })
}

// crashOf returns the first crash of a client from an event on, or never.
func (r *run) crashOf(client trace.Node, from int) int {
	for _, e := range r.Faults {
		if e.N >= from && e.Node == client && r.StateAfter(e.N).Procs[client].Health == trace.Crashed {
			return e.N
		}
	}
	return never
}

// releaseOf returns the release that matches an acquire, if it has begun by an event. Otherwise it returns nil.
func (r *run) releaseOf(acquire *call, event int) *call {
	depth := 1
	for c := r.callAfter(acquire); c != nil && c.start <= event; c = r.callAfter(c) {
		switch {
		case c.acquired:
			depth++
		case c.Call == cause.InRelease:
			depth--
		}
		if depth == 0 {
			return c
		}
	}
	return nil
}

// describeAll returns those of the znodes that exist after an event.
func (r *run) describeAll(znodes []*znode, event int) (shown []cause.Znode) {
	for _, z := range znodes {
		if z.existsAfter(event) {
			shown = append(shown, r.describe(z, event))
		}
	}
	return shown
}

func (r *run) claimsOf(clients ...trace.Node) []*znode {
	return only(r.claims, func(z *znode) bool { return slices.Contains(clients, z.creator()) })
}

// acquireAt returns an acquire as it stands after an event, with the given znodes as its rivals.
func (r *run) acquireAt(c *call, event int, rivals []*znode) cause.Acquire {
	a := cause.Acquire{
		Client:   r.Trace.Name(c.client),
		Start:    c.opening,
		Steps:    only(c.stepsAt(event), r.concernsLock),
		IsShared: r.Trace.Permits[r.shareOf(c).Lock] > 1,
		Own:      r.describeAll(r.claimsOf(c.client), event),
		Rivals:   r.describeAll(rivals, event),
		Expired:  len(r.expiredClaims(c, event)) > 0,
	}
	if !slices.ContainsFunc(a.Steps, cause.IsRequest) { // whatever it has asked for is all that it knows
		a.Steps = c.stepsAt(event)
	}
	a.HasTried = slices.ContainsFunc(r.calls, func(earlier *call) bool {
		return earlier.client == c.client && earlier.Call == cause.InAcquire && earlier.start < c.start && len(earlier.steps) > 0
	})
	for _, z := range r.claimsOf(c.client) {
		if shown := r.describe(z, event); shown.Former {
			a.Former = append(a.Former, shown)
		}
	}
	a.DeletedPlace = r.deletedPlace(c)
	a.OwnFields = r.ownFields()
	return a
}

// deletedPlace returns the path of the sequential znode that a client had in its previous acquire, if that created it before
// any listing and it has been deleted since. Otherwise it returns "".
func (r *run) deletedPlace(c *call) string {
	z := latest(r.claimsOf(c.client), func(z *znode) bool { return z.Created < c.start })
	if z == nil || !z.isSequential() || z.end > c.start || r.hasRestarted(c.client, z.Created, c.start) {
		return ""
	}
	listsFirst := func(s *step) bool { return s.Op == trace.GetChildren && s.start < z.request.start }
	if slices.ContainsFunc(z.request.call.steps, listsFirst) {
		return ""
	}
	return z.Path
}

// ownFields returns the fields in which clients have stored the result of a create.
func (r *run) ownFields() (fields []string) {
	for _, z := range r.claims {
		for _, v := range z.request.Then.Stored {
			if label.ZnodeName(v.Text) == label.ZnodeName(z.Path) {
				fields = append(fields, v.Field)
			}
		}
	}
	return fields
}

// concernsLock reports whether a step can take the lock or show who has it. A health check cannot, and nor can the creation
// of a directory.
func (r *run) concernsLock(s cause.Step) bool {
	switch {
	case s.Action != cause.Request, s.Op == trace.Multi:
		return true
	case s.Op == trace.Sync:
		return false
	case s.Op == trace.GetChildren, s.Watch:
		return true
	}
	return s.Path != "/" && !s.IsParent
}

// isExcused reports whether something that no lock can prevent has happened to a call by an event: its session has
// expired, or an operator or the server has deleted one of its znodes.
func (r *run) isExcused(c *call, event int) bool {
	return r.hasExpired(c, event) || slices.ContainsFunc(r.znodes, func(z *znode) bool {
		return z.request != nil && z.request.call == c && z.end <= event && r.isRemovedFromOutside(z)
	})
}

// isRemovedFromOutside reports whether an operator has deleted a znode, or the server has at the end of its TTL.
func (r *run) isRemovedFromOutside(z *znode) bool {
	if z.deleter == trace.NoNode {
		return z.State.Mode == trace.TTLZnode || r.Event(z.end).Work.Kind == trace.ZnodeDeleted
	}
	return !slices.ContainsFunc(r.calls, func(c *call) bool { return c.client == z.deleter })
}
