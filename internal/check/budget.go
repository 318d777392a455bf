package check

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// Fault is a kind of failure that can be injected at any step.
type Fault uint8

const (
	Crash          Fault = iota // a client crashes
	LostRequest                 // the connection breaks before a request arrives
	LostReply                   // the connection breaks after a request is executed, before the reply arrives
	LostConnection              // the connection breaks at any time
	Expiry                      // the session or lease of a live client expires
	Restart                     // a client crashes and restarts before its session or lease expires
	Deletion                    // an operator deletes a znode of the lock
	Takeover                    // a Redis server loses its keys in a failover, or a database restarts
	NumFaults                   // number of fault kinds in a Budget

	// Partitions and clock jumps are injected only in random runs.
	partition    = NumFaults
	clockJump    = NumFaults + 1
	numAllFaults = NumFaults + 2
)

// A faultSpec holds the command-line flag of a Fault and its equivalent in package fault. The exhaustive search does
// not use that equivalent, but models the effect of each fault in fault_moves.go.
type faultSpec struct {
	flag string
	kind *fault.Kind // equivalent fault on a client, or nil
}

var faultTable = [numAllFaults]faultSpec{
	Crash:          {"crash", new(fault.Crash)},
	LostRequest:    {"lost-request", new(fault.DropRequest)},
	LostReply:      {"lost-reply", new(fault.DropReply)},
	LostConnection: {"lost-connection", new(fault.Disconnect)},
	Expiry:         {"expiry", new(fault.Expire)},
	Restart:        {"restart", new(fault.Restart)},
	Deletion:       {flag: "delete"},
	Takeover:       {flag: "takeover"},
	partition:      {flag: "partition"},
	clockJump:      {flag: "clock-jump"},
}

// faultOfKind returns the Fault that is equivalent to a fault on a client, and reports whether there is one.
func faultOfKind(kind fault.Kind) (Fault, bool) {
	i := slices.IndexFunc(faultTable[:], func(s faultSpec) bool { return s.kind != nil && *s.kind == kind })
	return Fault(i), i >= 0
}

// String returns the name of the fault's command-line flag.
func (f Fault) String() string { return faultTable[f].flag }

// Budget is the maximum number of faults of each kind in one run.
type Budget [NumFaults]int

// Flags returns the flags of "lockstep check" that select the budget.
func (b Budget) Flags() string {
	var flags []string
	for f, n := range b {
		if n > 0 {
			flags = append(flags, fmt.Sprintf("--%v %d", Fault(f), n))
		}
	}
	return cmp.Or(strings.Join(flags, " "), "--crash 0")
}

// MaxFaults is the largest count allowed in a [Budget].
const MaxFaults = 15

// appliesTo reports whether the fault can occur on the service that the plan's lock uses.
func (f Fault) appliesTo(p *scenarios.Plan) bool {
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
		if n > 0 && !Fault(f).appliesTo(p) {
			return errors.New(msg.T("error.fault", "flag", Fault(f), "lock", p.Recipe.Name, "service", p.Recipe.On))
		}
	}
	return nil
}
