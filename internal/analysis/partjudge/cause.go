package partjudge

import (
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/servicetraits"
)

// causeOf returns the mistake behind a failure of the part, or the zero value. It does without the asides, because a real
// server's trace has none, and both must give the same result.
func (p *part) causeOf(kind findings.Kind, client string) cause.Cause {
	if !servicetraits.Of(p.Trace).Tree {
		return cause.Cause{}
	}
	return fromtrace.Find(p.Trace, nil, fromtrace.Failure{Kind: kind, Client: client, From: p.from})
}

// statedCauses lists the causes that the message of a reason already states.
var statedCauses = map[Kind][]cause.Kind{
	Overwritten:          {cause.NoToken},
	OverwroteUnfenced:    {cause.NoToken},
	OverwrittenWithToken: {cause.SharedToken, cause.FallingToken},
	HolderRejected:       {cause.FallingToken},
	NegativeToken:        {cause.NegativeToken},
	ZnodeStolen:          {cause.DeletesInAcquire},
	ZnodeLeaked:          {cause.NotReleased},
	WaitsForItself:       {cause.WaitsForItself},
}

// addsCause reports whether the reason has a cause that says more than the reason itself.
func (r Reason) addsCause() bool {
	return r.Cause.IsKnown() && !slices.Contains(statedCauses[r.Kind], r.Cause.Kind)
}
