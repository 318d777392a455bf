package histories

import (
	"math"
	"time"

	"github.com/anishathalye/porcupine"
)

// Claims selects the guarantees against which a run is checked.
type Claims struct {
	InOrder bool    // clients acquire the lock in FIFO order
	Fencing Fencing // fencing mode of the register
}

// Property is a correctness property of a run.
type Property uint8

const (
	MutualExclusion Property = iota // at most one holder at a time, except for stale holders
	FIFOOrder                       // clients acquire in the order of their sequence numbers
	RegisterAtomic                  // the register is linearizable and rejects old tokens
	NoLostUpdate                    // increments of the register are linearizable
	Progress                        // the workload finishes once all faults are cleared; see explainStuck
)

var propertyNames = [...]string{"mutual exclusion", "first come", "register", "no lost update", "progress"}

func (p Property) String() string { return propertyNames[p] }

// Violation is a violation of a property.
type Violation struct {
	Property Property
	Event    int  // number of the event at which the violation appears
	Stale    bool // whether a stale holder caused it, which the lock cannot prevent
	Text     string
}

// Overlap records a stale holder that considered itself the holder while another client held the lock.
type Overlap struct {
	Event         int // number of the event at which the overlap began
	Stale, Holder Hold
}

// HistoryVerdict is the result of checking a history.
type HistoryVerdict struct {
	Acquisitions int
	Increments   int // increments that are known to have completed
	Refused      int // accesses that the register rejected
	LateWrites   int // writes that the register rejected
	Overlaps     []Overlap
	Findings     []Violation
	Unknown      []Property // properties whose check timed out
}

// checkTimeout limits porcupine's search for each property.
const checkTimeout = 10 * time.Second

// Check checks a history. A property that is neither proved nor refuted is listed in HistoryVerdict.Unknown.
func Check(h *History, c Claims) HistoryVerdict {
	v := HistoryVerdict{Acquisitions: len(h.Holds)}
	for _, a := range h.Accesses {
		switch {
		case a.Refused && a.Write:
			v.LateWrites++
			v.Refused++
		case a.Refused:
			v.Refused++
		case a.Write && a.Return != never:
			v.Increments++
		}
	}
	v.Overlaps = h.overlaps()
	v.checkProperty(h, MutualExclusion, lockModel, h.lockOps())
	if c.InOrder {
		v.checkProperty(h, FIFOOrder, queueModel, h.queueOps())
	}
	v.checkProperty(h, RegisterAtomic, registerModel(c.Fencing), h.registerOps())
	v.checkProperty(h, NoLostUpdate, counterModel, h.counterOps())
	return v
}

// checkProperty runs porcupine on the operations, and records a violation or a timeout.
func (v *HistoryVerdict) checkProperty(h *History, p Property, m porcupine.Model, ops []porcupine.Operation) {
	switch porcupine.CheckOperationsTimeout(m, ops, checkTimeout) {
	case porcupine.Illegal:
		v.Findings = append(v.Findings, h.explain(p))
	case porcupine.Unknown:
		v.Unknown = append(v.Unknown, p)
	}
}

// overlaps returns the first overlap of each acquisition whose holder became stale.
func (h *History) overlaps() []Overlap {
	var found []Overlap
	counted := make([]bool, len(h.Holds))
	add := func(stale, holder, event int) {
		if !counted[stale] {
			counted[stale] = true
			found = append(found, Overlap{event, h.Holds[stale], h.Holds[holder]})
		}
	}
	for j, later := range h.Holds {
		for i, earlier := range h.Holds[:j] {
			switch {
			case earlier.Exited <= later.Acquired:
			case earlier.Freed <= later.Acquired:
				add(i, j, later.Acquired)
			case later.SessionEnd <= later.Acquired:
				add(j, i, later.Acquired)
			}
		}
	}
	return found
}

// operation returns a porcupine operation whose call and return times are event numbers.

func operation(proc, call int, input any, returned int) porcupine.Operation {
	op := porcupine.Operation{ClientId: proc, Input: input, Call: int64(call), Return: math.MaxInt64}
	if returned != never {
		op.Return = int64(returned)
	}
	return op
}

// lockOps returns the lock operations as the servers see them: the end of a holder's session releases the lock, whether
// or not the holder knows it.
func (h *History) lockOps() []porcupine.Operation {
	var ops []porcupine.Operation
	for _, hold := range h.Holds {
		ops = append(ops, operation(int(hold.Proc), hold.Requested, lockOp{int(hold.Proc), true}, hold.Acquired))
		if hold.Freed != never {
			// Without a successful reply, the release may take effect at any later time.
			ops = append(ops, operation(int(hold.Proc), max(hold.Freed, hold.Requested), lockOp{int(hold.Proc), false}, hold.Released))
		}
	}
	return ops
}

// queueOps returns an operation for each sequence number that was issued, and one for each that acquired the lock.
func (h *History) queueOps() []porcupine.Operation {
	var ops []porcupine.Operation
	for _, d := range h.Tickets {
		ops = append(ops, operation(int(d.Proc), d.Call, queueOp{d.Number, false}, d.Return))
	}
	for _, hold := range h.servedHolds() {
		ops = append(ops, operation(int(hold.Proc), hold.Acquired, queueOp{hold.Number, true}, hold.Acquired))
	}
	return ops
}

// servedHolds returns the acquisitions that had a sequence number and a live session.
func (h *History) servedHolds() []Hold {
	var served []Hold
	for _, hold := range h.Holds {
		if hold.Number >= 0 && hold.SessionEnd > hold.Acquired {
			served = append(served, hold)
		}
	}
	return served
}

func (h *History) registerOps() []porcupine.Operation {
	var ops []porcupine.Operation
	for _, a := range h.Accesses {
		ops = append(ops, operation(int(a.Proc), a.Call, a, a.Return))
	}
	return ops
}

// counterOps returns the completed reads and the increments of the register. An increment lasts from the call of its
// read to the return of its write. Rejected accesses are omitted.
func (h *History) counterOps() []porcupine.Operation {
	var ops []porcupine.Operation
	for _, a := range h.Accesses {
		if !a.Write && !a.Refused && a.Return != never {
			ops = append(ops, operation(int(a.Proc), a.Call, counterOp{value: a.Value, known: true}, a.Return))
		}
	}
	for _, i := range h.increments() {
		ops = append(ops, operation(int(i.Proc), i.read.Call, counterOp{true, i.Value, i.Return != never}, i.Return))
	}
	return ops
}

// increment is a write that was not rejected, together with the preceding read.
type increment struct {
	Access
	read Access
}

func (h *History) increments() []increment {
	var all []increment
	last := map[int]Access{} // latest read by process
	for _, a := range h.Accesses {
		switch {
		case !a.Write:
			last[int(a.Proc)] = a
		case !a.Refused:
			all = append(all, increment{a, last[int(a.Proc)]})
		}
	}
	return all
}
