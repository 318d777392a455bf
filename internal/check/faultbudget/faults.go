// Package faultbudget defines the faults that a check may inject, and the limits on faults and clients. It is separate from
// package check, because the checker of programs is linked into users' tests and must not import the recipe interpreter.
package faultbudget

import (
	"cmp"
	"fmt"
	"strings"
)

const (
	// MaxClients is the largest number of clients that can be checked.
	MaxClients = 12

	// MaxFaults is the largest count allowed in a [Budget].
	MaxFaults = 15
)

// Fault is a kind of failure that can be injected at any step.
type Fault uint8

// The faults.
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

	// No Budget counts these faults, because no exhaustive search covers them.
	Partition = NumFaults
	ClockJump = NumFaults + 1
)

// FaultFlags holds the name of each fault's command-line flag.
var FaultFlags = [...]string{
	Crash:          "crash",
	LostRequest:    "lost-request",
	LostReply:      "lost-reply",
	LostConnection: "lost-connection",
	Expiry:         "expiry",
	Restart:        "restart",
	Deletion:       "delete",
	Takeover:       "takeover",
	Partition:      "partition",
	ClockJump:      "clock-jump",
}

// String returns the name of the fault's command-line flag.
func (f Fault) String() string { return FaultFlags[f] }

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
