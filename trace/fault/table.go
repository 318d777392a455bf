package fault

import (
	"errors"
	"slices"
	"time"
)

// Kind identifies a fault, or the recovery from one. The values must not change between releases, so add new kinds at
// the end. docs/maintaining.md has the steps.
type Kind uint8

// The kinds of fault.
const (
	Crash       Kind = iota // the node stops abruptly, and its connections close
	Restart                 // a crashed node starts again
	Pause                   // the node runs no code, and handles no timers or messages
	Resume                  // a paused node handles what arrived during the pause, in order
	Cut                     // a partition: open connections stall, and new ones fail
	Heal                    // the partition ends, and the stalled messages arrive
	Delay                   // the link's latency increases in each direction
	DropReply               // the next request is applied, then the connection breaks before its reply
	Expire                  // the server expires the client's session
	Close                   // the client closes its session
	JumpClock               // the node's wall clock jumps
	DropRequest             // the connection breaks before the next request arrives
	Disconnect              // the connection breaks, and messages in flight are lost
)

// A Spec describes a kind of fault for all backends and front ends.
type Spec struct {
	Name     string        // as written in scripts, commands and trace files
	Key      string        // keyboard shortcut in the player
	Menu     int           // 1-based position in the menu of a simulated run, or 0 if it is not offered
	Amount   time.Duration // the longest duration that menus offer, for a timed fault
	Undo     *Kind         // the fault that reverses this one, or nil
	Requires []Condition   // preconditions on the target
	Effect   []Capability  // operations that a backend performs, in order
}

var table = [...]Spec{
	Crash:       {Name: "crash", Key: "c", Menu: 4, Undo: new(Restart), Requires: []Condition{started, notCrashed}, Effect: []Capability{Kill}},
	Restart:     {Name: "restart", Key: "r", Menu: 1, Requires: []Condition{crashed}, Effect: []Capability{Boot}},
	Pause:       {Name: "pause", Key: "p", Menu: 5, Undo: new(Resume), Requires: []Condition{started, running}, Effect: []Capability{Suspend}},
	Resume:      {Name: "resume", Key: "u", Menu: 2, Requires: []Condition{paused}, Effect: []Capability{Continue}},
	Cut:         {Name: "cut", Key: "x", Menu: 6, Undo: new(Heal), Requires: []Condition{linked}, Effect: []Capability{Block}},
	Heal:        {Name: "heal", Key: "h", Menu: 3, Requires: []Condition{partitioned}, Effect: []Capability{Unblock}},
	Delay:       {Name: "delay", Key: "l", Menu: 10, Amount: time.Second, Effect: []Capability{SetLatency}},
	DropReply:   {Name: "drop reply", Key: "d", Menu: 8, Effect: []Capability{LoseReply}},
	Expire:      {Name: "expire", Key: "e", Menu: 7, Requires: []Condition{started}, Effect: []Capability{ExpireSession}},
	Close:       {Name: "close", Key: "o", Menu: 11, Requires: []Condition{started}, Effect: []Capability{CloseSession}},
	JumpClock:   {Name: "jump clock", Key: "t", Menu: 12, Amount: 10 * time.Second, Effect: []Capability{ShiftClock}},
	DropRequest: {Name: "drop request", Key: "a", Menu: 9, Effect: []Capability{LoseRequest}},
	Disconnect:  {Name: "disconnect", Key: "b", Effect: []Capability{Reset}},
}

// A Capability is an operation that a backend can perform on a node, or a set of such operations. Each backend
// declares the set that it implements, and rejects a fault that needs any other.
type Capability uint16

// The operations that make up faults, followed by sets of related operations.
const (
	Kill          Capability = 1 << iota // stop the node's process abruptly
	Boot                                 // start the process again
	Suspend                              // stop scheduling the process
	Continue                             // schedule the process again
	Block                                // hold all traffic on a link
	Unblock                              // deliver the held traffic
	SetLatency                           // add a delay to a link
	LoseRequest                          // break the client's connection before its next request
	LoseReply                            // break the client's connection before its next reply
	Reset                                // break the client's connection immediately
	ExpireSession                        // end the client's session on the server
	CloseSession                         // make the client close its session
	ShiftClock                           // move the node's wall clock

	Machines    = Kill | Boot | Suspend | Continue
	Links       = Block | Unblock | SetLatency
	Connections = LoseRequest | LoseReply | Reset
	Sessions    = ExpireSession | CloseSession
	Clocks      = ShiftClock
)

// Supports reports whether the set includes every operation of the fault.
func (c Capability) Supports(k Kind) bool { return !k.Needs(^c) }

// Kind returns the kind of fault that consists only of operation c. The result is invalid if c is a set of several
// operations or is empty.
func (c Capability) Kind() Kind {
	return Kind(slices.IndexFunc(table[:], func(s Spec) bool { return slices.Equal(s.Effect, []Capability{c}) }))
}

// ErrUnsupported is returned by a backend that lacks a capability that a fault needs, unless the backend has a more
// specific error.
var ErrUnsupported = errors.New("this backend cannot inject the fault")

// State is the part of a target's state on which preconditions depend.
type State struct {
	Started, Crashed, Paused bool

	linked, partitioned bool // whether any of the affected links is intact, and whether any is partitioned
}

// AddLink updates the state with one of the links that the fault affects. cut indicates whether that link is
// partitioned.
func (s *State) AddLink(cut bool) {
	s.linked, s.partitioned = s.linked || !cut, s.partitioned || cut
}

// A Condition is a precondition of a fault.
type Condition struct {
	holds  func(State) bool
	reason string // error text for a target that does not meet the condition
}

var (
	started     = Condition{func(s State) bool { return s.Started }, "it has not been started"}
	running     = Condition{func(s State) bool { return !s.Crashed && !s.Paused }, "it is not running"}
	notCrashed  = Condition{func(s State) bool { return !s.Crashed }, "it has already crashed"}
	crashed     = Condition{func(s State) bool { return s.Crashed }, "it has not crashed"}
	paused      = Condition{func(s State) bool { return s.Paused }, "it is not paused"}
	linked      = Condition{func(s State) bool { return s.linked }, "it is already partitioned"}
	partitioned = Condition{func(s State) bool { return s.partitioned }, "it is not partitioned"}
)

// Kinds returns all kinds of fault in ascending order.
func Kinds() (kinds []Kind) {
	for k := range table {
		kinds = append(kinds, Kind(k))
	}
	return kinds
}

// Menu returns the kinds of fault that menus offer, in menu order.
func Menu() []Kind {
	kinds := slices.DeleteFunc(Kinds(), func(k Kind) bool { return table[k].Menu == 0 })
	slices.SortStableFunc(kinds, func(a, b Kind) int { return table[a].Menu - table[b].Menu })
	return kinds
}

// Spec returns the fault's description. The caller must not modify its slices.
func (k Kind) Spec() Spec { return table[k] }

// String returns the fault's name in scripts.
func (k Kind) String() string { return table[k].Name }

// Check returns an error that describes the first precondition that a target in state s violates, or nil if it meets
// them all.
func (k Kind) Check(s State) error {
	for _, c := range table[k].Requires {
		if !c.holds(s) {
			return errors.New(c.reason)
		}
	}
	return nil
}

// Apply calls perform for each operation of the fault, and stops at the first error.
func (k Kind) Apply(perform func(Capability) error) error {
	for _, op := range table[k].Effect {
		if err := perform(op); err != nil {
			return err
		}
	}
	return nil
}

// Needs reports whether the fault uses any operation in the set.
func (k Kind) Needs(set Capability) bool {
	return slices.ContainsFunc(table[k].Effect, func(op Capability) bool { return op&set != 0 })
}

// OnLink reports whether the fault affects the link between two nodes.
func (k Kind) OnLink() bool { return k.Needs(Links | Connections) }

// OnMachine reports whether the fault crashes, restarts, pauses or resumes a whole node.
func (k Kind) OnMachine() bool { return k.Needs(Machines) }

// ClientOnly reports whether the fault's target must be a client.
func (k Kind) ClientOnly() bool { return k.Needs(Connections | Sessions) }

// Timed reports whether the fault takes a duration.
func (k Kind) Timed() bool { return k.Needs(SetLatency | ShiftClock) }

// IsDrop reports whether the fault loses a client's next request, or the reply to it.
func (k Kind) IsDrop() bool { return k == DropRequest || k == DropReply }

// IsRecovery reports whether the fault undoes another fault.
func (k Kind) IsRecovery() bool {
	return slices.ContainsFunc(table[:], func(s Spec) bool { return s.Undo != nil && *s.Undo == k })
}
