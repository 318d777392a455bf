package fromtrace

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/servicetraits"
	"lockstep/trace"
)

// explainToken compares the tokens of the two clients whose accesses show a lost update or a wrong rejection.
func (r *run) explainToken(f Failure) cause.Cause {
	if f.Kind == findings.TokenOrder {
		return r.explainRejection(f.From)
	}
	writes := only(r.Accesses, func(x history.Access) bool { return x.IsWrite && !x.Rejected })
	for i, write := range slices.Backward(writes) {
		if i == 0 || write.Event < f.From || r.Trace.Name(write.Client) != f.Client {
			continue
		}
		earlier, later := writes[i-1], write
		if r.turnOf(earlier) > r.turnOf(later) {
			earlier, later = later, earlier
		}
		if earlier.Client == later.Client || !r.hasLostLock(earlier, write.Event) && !r.hasLostLock(later, write.Event) {
			break // a token protects only against a holder that has lost the lock
		}
		return r.compareTokens(earlier, later)
	}
	return cause.Cause{}
}

// explainRejection explains the last access that the account has rejected.
func (r *run) explainRejection(from int) cause.Cause {
	rejections := only(r.Accesses, func(x history.Access) bool { return x.Rejected && x.Event >= from })
	if len(rejections) == 0 {
		return cause.Cause{}
	}
	rejected := rejections[len(rejections)-1]
	highest := rejected
	for _, x := range r.Accesses {
		if x.Event < rejected.Event && !x.Rejected && x.HasToken && x.Token > highest.Token {
			highest = x
		}
	}
	found := r.compareTokens(highest, rejected)
	if found.Kind == cause.SharedToken {
		return cause.Cause{}
	}
	return found
}

func (r *run) compareTokens(earlier, later history.Access) cause.Cause {
	if r.drewTokenAfterDeletion(earlier) || r.drewTokenAfterDeletion(later) {
		return cause.Cause{}
	}
	found := cause.OfToken(r.tokenOf(earlier), r.tokenOf(later))
	first, second := r.acquireOf(earlier.Client, earlier.Event), r.acquireOf(later.Client, later.Event)
	isAboutOrder := found.Kind == cause.SharedToken || found.Kind == cause.FallingToken
	if isAboutOrder && first != nil && second != nil && r.mayHoldTogether(first, second) {
		return cause.Cause{} // clients that share the lock may enter in any order
	}
	return found
}

// drewTokenAfterDeletion reports whether a client has asked a shared znode for its token when an operator had already deleted
// its own. Such a token rises with each holder, but this client was no longer one.
func (r *run) drewTokenAfterDeletion(x history.Access) bool {
	c := r.acquireOf(x.Client, x.Event)
	if c == nil || !x.HasToken {
		return false
	}
	drawing := latest(c.steps, func(s *step) bool { return slices.ContainsFunc(s.Then.Stored, isFence) })
	if drawing == nil || r.isClaimed(drawing.Path) || drawing.Op == trace.GetChildren {
		return false
	}
	return slices.ContainsFunc(r.claims, func(z *znode) bool {
		return z.request.call == c && z.end <= min(drawing.end, r.last) && r.isRemovedFromOutside(z)
	})
}

func isFence(v cause.Stored) bool { return v.Field == "fence" }

// turnOf returns the moment at which the client of an access acquired the lock.
func (r *run) turnOf(x history.Access) int {
	if a := r.AcquisitionOf(x.Client, x.Event); a != nil {
		return a.End
	}
	return never
}

// hasLostLock reports whether the client of an access has lost the lock through no fault of its own, by an event. On other
// services than ZooKeeper, the trace does not always show that, so it is assumed.
func (r *run) hasLostLock(x history.Access, event int) bool {
	c := r.acquireOf(x.Client, x.Event)
	return !servicetraits.Of(r.Trace).Tree || c != nil && (r.isExcused(c, event) || r.crashOf(x.Client, c.start) <= event)
}

func (r *run) tokenOf(x history.Access) cause.Token {
	t := cause.Token{Client: r.Trace.Name(x.Client), IsSent: x.HasToken, Number: x.Token}
	if c := r.acquireOf(x.Client, x.Event); c != nil {
		t.Return = c.returnLine
	}
	var drawing *step // that precedes the latest assignment, or nil
	note := func(code cause.Code, after *step) {
		for _, v := range code.Stored {
			if isFence(v) {
				t.Fence = v
				drawing = after
			}
		}
	}
	for _, c := range r.calls {
		if c.client != x.Client || c.start > x.Event {
			continue
		}
		note(c.opening, nil)
		for _, s := range c.steps {
			note(s.Then, s)
		}
	}
	if drawing != nil {
		t.FormerZnode = r.replacedClaim(drawing, x.Event)
	}
	return t
}

// replacedClaim returns the path of the znode that an acquire had created by a step, if its client has lost that znode and
// created another by an event. Otherwise it returns "".
func (r *run) replacedClaim(s *step, event int) string {
	claims := r.claimsOf(s.call.client)
	former := latest(claims, func(z *znode) bool { return z.request.call == s.call && z.request.start <= s.start })
	current := latest(claims, func(z *znode) bool { return z.Created <= event })
	if former == nil || current == nil || former.end > current.Created {
		return ""
	}
	return former.Path
}
