package judge

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/internal/lockznode"
	"lockstep/trace"
	"lockstep/trace/view"
)

// failures returns the first failure of each sort in the part, the gravest first.
func (p *part) failures() (found []Reason) {
	for _, find := range []func() (Reason, bool){p.lostDeposit, p.overlap, p.rejectedHolder, p.jobError, p.leak, p.stuckClient} {
		if reason, ok := find(); ok {
			found = append(found, reason)
		}
	}
	return found
}

func (p *part) lostDeposit() (Reason, bool) {
	for i, write := range p.accesses {
		if write.event < p.from {
			continue
		}
		lost := view.Overwritten(p.trace, write.event)
		if len(lost) == 0 {
			continue
		}
		r := Reason{Kind: Overwritten, Event: write.event, Client: p.trace.Name(write.client), Other: p.trace.Name(lost[0].Node), Amount: lost[0].Lost}
		if write.hasToken {
			victim := latestWrite(p.accesses[:i], lost[0].Node)
			r.Kind, r.Token, r.OtherToken = OverwrittenWithToken, write.token, victim.token
			if !victim.hasToken {
				r.Kind = OverwroteUnfenced
			}
		}
		return r, true
	}
	return Reason{}, false
}

// latestWrite returns the last write of a client that the account accepted.
func latestWrite(accesses []access, client trace.Node) access {
	for _, x := range slices.Backward(accesses) {
		if x.client == client && x.isWrite && !x.rejected {
			return x
		}
	}
	return access{}
}

// overlap finds an acquisition after which too many clients hold the lock. A holder whose session or lease has expired does
// not count, because no lock can keep it from thinking that it still holds the lock.
func (p *part) overlap() (Reason, bool) {
	for _, a := range p.acquisitions {
		if a.End < p.from {
			continue
		}
		procs := slices.Clone(a.procs)
		var other *lockznode.Attempt
		for n, proc := range procs {
			held := p.acquisitionOf(trace.Node(n), a.End)
			switch {
			case held == nil || !proc.IsHolder():
			case p.hasExpired(held, a.End):
				procs[n] = trace.Proc{}
			case held.Client != a.Client && proc.Holds.Contains(a.Hold.Lock):
				other = held
			}
		}
		if other != nil && p.trace.ExceedsPermits(procs) {
			return p.explainOverlap(a.Attempt, other), true
		}
	}
	return Reason{}, false
}

func (p *part) explainOverlap(a, holder *lockznode.Attempt) Reason {
	r := Reason{Kind: Overlap, Event: a.End, Client: p.trace.Name(a.Client), Other: p.trace.Name(holder.Client)}
	for _, z := range holder.OwnAfter(holder.End) {
		if z.ExistsAfter(a.End) {
			continue
		}
		if request := p.deleteOf(z, a.Start, z.Deleted); request != nil && request.Node == a.Client {
			r.Kind, r.Path = ZnodeStolen, z.Path
		}
	}
	return r
}

// rejectedHolder finds an access that the account rejected, although its client had the lock last and had not lost it. A job
// can catch that error, but the lock is useless to that client.
func (p *part) rejectedHolder() (Reason, bool) {
	var highest access
	for _, x := range p.accesses {
		if !x.rejected && x.token >= highest.token {
			highest = x
		}
		if !x.rejected || x.event < p.from {
			continue
		}
		a := p.latestAcquisition(x.event, anyClient)
		if a == nil || a.Client != x.client || p.hasExpired(a, x.event) {
			continue
		}
		r := Reason{Kind: HolderRejected, Event: x.event, Client: p.trace.Name(x.client), Token: x.token, OtherToken: highest.token}
		if x.token < 0 {
			r.Kind = NegativeToken
		}
		return r, true
	}
	return Reason{}, false
}

func (p *part) jobError() (Reason, bool) {
	for _, e := range p.jobErrors {
		if e.event >= p.from {
			kind := map[trace.ProcPhase]Kind{trace.Acquiring: AcquireFailed, trace.Releasing: ReleaseFailed}[e.during]
			return Reason{Kind: cmp.Or(kind, JobFailed), Event: e.event, Client: p.trace.Name(e.client), Detail: firstLine(e.text)}, true
		}
	}
	return p.caughtError()
}

// caughtError finds an acquire whose error the job caught, if the script has stopped because it needed that client.
func (p *part) caughtError() (Reason, bool) {
	if p.stop == nil {
		return Reason{}, false
	}
	for _, a := range slices.Backward(p.Attempts) {
		if a.Client != p.node(p.stop.Client) {
			continue
		}
		if a.End < p.from || a.Acquired || p.cursor.At(a.End).Kind != trace.Phase {
			break
		}
		return Reason{Kind: AcquireFailed, Event: a.End, Client: p.stop.Client, Detail: firstLine(p.cursor.At(a.End).Text)}, true
	}
	return Reason{}, false
}

// firstLine returns an error without the code that it quotes.
func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
