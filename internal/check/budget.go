package check

import (
	"errors"
	"slices"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// Partitions and clock jumps are injected only in random runs.
const (
	partition    = faultbudget.Partition
	clockJump    = faultbudget.ClockJump
	numAllFaults = clockJump + 1
)

// faultKinds holds the equivalent of a Fault among the faults on a client, or nil. The exhaustive search does not use that
// equivalent, but models the effect of each fault in fault_moves.go.
var faultKinds = [numAllFaults]*fault.Kind{
	Crash:          new(fault.Crash),
	LostRequest:    new(fault.DropRequest),
	LostReply:      new(fault.DropReply),
	LostConnection: new(fault.Disconnect),
	Expiry:         new(fault.Expire),
	Restart:        new(fault.Restart),
}

// faultOfKind returns the Fault that is equivalent to a fault on a client, and reports whether there is one.
func faultOfKind(kind fault.Kind) (Fault, bool) {
	i := slices.IndexFunc(faultKinds[:], func(k *fault.Kind) bool { return k != nil && *k == kind })
	return Fault(i), i >= 0
}

// canOccur reports whether a fault can occur on the service that the plan's lock uses.
func canOccur(f Fault, p *scenarios.Plan) bool {
	switch f {
	case Deletion:
		return serviceOf(p).Tree
	case partition:
		return serviceOf(p).Topology == service.Quorum
	case Takeover:
		return serviceOf(p).Leases
	case clockJump:
		return serviceOf(p).Leases || usesWallClock(p)
	}
	return true
}

// faultBudget returns the budget for every kind of fault, including those that only random runs inject.
func (o *Options) faultBudget() (all [numAllFaults]int) {
	copy(all[:], o.Budget[:])
	all[partition] = o.Partitions
	all[clockJump] = o.ClockJumps
	return all
}

func (o *Options) validate(p *scenarios.Plan) error {
	if p.World.NewSession && !serviceOf(p).Sessions {
		return errors.New(msg.T("error.fault", "flag", "new-session", "lock", p.Recipe.Name, "service", p.Recipe.On))
	}
	for f, n := range o.faultBudget() {
		if n > 0 && !canOccur(Fault(f), p) {
			return errors.New(msg.T("error.fault", "flag", Fault(f), "lock", p.Recipe.Name, "service", p.Recipe.On))
		}
	}
	return nil
}
