package partjudge

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// failures returns the reason for the first finding of each sort in the part, the gravest first.
func (p *part) failures() (found []Reason) {
	for _, find := range []func() (Reason, bool){p.lostDeposit, p.overlap, p.rejectedHolder, p.jobError, p.leak, p.stuckClient} {
		if reason, ok := find(); ok {
			found = append(found, reason)
		}
	}
	return found
}

// earliest returns the first finding of a kind that matches, and reports whether there is one.
func (p *part) earliest(kind findings.Kind, matches func(findings.Finding) bool) (first findings.Finding, ok bool) {
	for _, f := range p.report.All(kind) {
		if matches(f) && (!ok || f.Event < first.Event) {
			first, ok = f, true
		}
	}
	return first, ok
}

func (p *part) lostDeposit() (Reason, bool) {
	f, ok := p.report.First(findings.LostUpdate)
	if !ok {
		return Reason{}, false
	}
	r := Reason{Kind: Overwritten, Event: f.Event, Client: f.Clients[0], Other: f.Clients[1], Amount: f.Amount}
	r.Cause = p.causeOf(f.Kind, r.Client)
	if write := p.latestWrite(r.Client, f.Event); write.HasToken {
		victim := p.latestWrite(r.Other, f.Event-1)
		r.Kind, r.Token, r.OtherToken = OverwrittenWithToken, write.Token, victim.Token
		if !victim.HasToken {
			r.Kind = OverwroteUnfenced
		}
	}
	return r, true
}

// latestWrite returns the last write of a client that the account accepted by an event.
func (p *part) latestWrite(client string, event int) history.Access {
	for _, x := range slices.Backward(p.Accesses) {
		if x.Event <= event && x.Client == p.Trace.Lookup(client) && x.IsWrite && !x.Rejected {
			return x
		}
	}
	return history.Access{}
}

// overlap disregards a holder whose session or lease has expired, because no lock can keep it from thinking that it still
// holds the lock. Any other fault of the part is what the lock is meant to survive.
func (p *part) overlap() (Reason, bool) {
	f, ok := p.earliest(findings.Exclusion, func(f findings.Finding) bool { return f.Excuse != findings.Expiry })
	if !ok {
		return Reason{}, false
	}
	a := p.LatestAcquisition(f.Event)
	r := Reason{Kind: Overlap, Event: f.Event, Client: p.Trace.Name(a.Client)}
	for _, name := range f.Clients {
		holder := p.AcquisitionOf(p.Trace.Lookup(name), f.Event)
		if holder != a && !p.HasExpired(holder, f.Event) {
			r.Other = name
		}
	}
	r.Cause = p.causeOf(f.Kind, r.Client)
	if r.Cause.Kind == cause.DeletesInAcquire && r.Cause.Client == r.Client && r.Cause.Other == r.Other {
		r.Kind, r.Path = ZnodeStolen, r.Cause.Znode
	}
	return r, true
}

func (p *part) rejectedHolder() (Reason, bool) {
	f, ok := p.report.First(findings.TokenOrder)
	if !ok {
		return Reason{}, false
	}
	r := Reason{Kind: HolderRejected, Event: f.Event, Client: f.Client(), Token: f.Token, OtherToken: f.OtherToken}
	r.Cause = p.causeOf(f.Kind, r.Client)
	if f.Token < 0 {
		r.Kind = NegativeToken
	}
	return r, true
}

// jobError counts an excused error too, because a part expects its clients to go on after the fault.
func (p *part) jobError() (Reason, bool) {
	f, ok := p.earliest(findings.Error, func(f findings.Finding) bool { return !f.InBackground })
	if !ok {
		return p.caughtError()
	}
	kind := map[trace.ProcPhase]Kind{trace.Acquiring: AcquireFailed, trace.Releasing: ReleaseFailed}[f.During]
	return Reason{Kind: cmp.Or(kind, JobFailed), Event: f.Event, Client: f.Client(), Detail: story.FirstLine(f.Text),
		Cause: p.causeOf(f.Kind, f.Client())}, true
}

func (p *part) leak() (Reason, bool) {
	f, ok := p.report.First(findings.Leak)
	if !ok || f.Status != findings.Violation {
		return Reason{}, false
	}
	return Reason{Kind: ZnodeLeaked, Event: f.Event, Client: f.Client(), Path: f.Path, Cause: p.causeOf(f.Kind, f.Client())}, true
}

// caughtError finds an acquire whose error the job caught, if the script has stopped because it needed that client.
func (p *part) caughtError() (Reason, bool) {
	if p.stop == nil {
		return Reason{}, false
	}
	for _, a := range slices.Backward(p.Attempts) {
		if a.Client != p.Trace.Lookup(p.stop.Client) {
			continue
		}
		if a.End < p.from || a.Acquired || p.Event(a.End).Kind != trace.Phase {
			break
		}
		return Reason{Kind: AcquireFailed, Event: a.End, Client: p.stop.Client, Detail: story.FirstLine(p.Event(a.End).Text)}, true
	}
	return Reason{}, false
}
