package histories

import (
	"fmt"

	"github.com/anishathalye/porcupine"
)

// This file holds the sequential specifications that porcupine checks against. An operation's input also contains its
// result.

// The lock is either free or held by one process.
type (
	lockOp struct {
		proc    int
		acquire bool
	}
	lockState int // the holder, or lockFree
)

const lockFree lockState = -1

var lockModel = porcupine.Model{
	Init: func() any { return lockFree },
	Step: func(state, input, _ any) (bool, any) {
		s, op := state.(lockState), input.(lockOp)
		if op.acquire {
			return s == lockFree, lockState(op.proc)
		}
		return s == lockState(op.proc), lockFree
	},
	DescribeOperation: func(input, _ any) string {
		op := input.(lockOp)
		if op.acquire {
			return fmt.Sprintf("acquire by %d", op.proc)
		}
		return fmt.Sprintf("release by %d", op.proc)
	},
}

// The queue issues increasing numbers and serves them in order. It may skip the numbers of clients that give up or
// crash.
type (
	queueOp struct {
		number int
		served bool // false if the number is being issued
	}
	queueState struct{ issued, served int } // last numbers issued and served
)

var queueModel = porcupine.Model{
	Init: func() any { return queueState{-1, -1} },
	Step: func(state, input, _ any) (bool, any) {
		s, op := state.(queueState), input.(queueOp)
		if op.served {
			return op.number > s.served, queueState{s.issued, op.number}
		}
		return op.number > s.issued, queueState{op.number, s.served}
	},
}

// registerState is the register's value and newest token. An access that never returned may or may not have taken
// effect; if not, it is linearized last.
type registerState struct {
	value  int
	newest int64
}

func registerModel(f Fencing) porcupine.Model {
	return porcupine.Model{
		Init: func() any { return registerState{} },
		Step: func(state, input, _ any) (bool, any) {
			s, a := state.(registerState), input.(Access)
			old := f != Unfenced && a.Token != 0 && a.Token < s.newest
			known := a.Return != never
			if known && a.Refused != old {
				return false, s
			}
			if old {
				return true, s
			}
			s.newest = max(s.newest, a.Token)
			switch {
			case a.Write:
				s.value = a.Value
			case known && a.Value != s.value:
				return false, s
			}
			return true, s
		},
	}
}

// The counter is the register as the workload uses it: each increment adds one to the previous value.
type (
	counterOp struct {
		increment bool // false for a read
		value     int  // value after the operation
		known     bool // whether the operation returned; if not, it may or may not have taken effect
	}
	counterState int
)

var counterModel = porcupine.Model{
	Init: func() any { return counterState(0) },
	Step: func(state, input, _ any) (bool, any) {
		s, op := state.(counterState), input.(counterOp)
		switch after := counterState(op.value); {
		case !op.increment:
			return after == s, s
		case after == s+1:
			return true, after
		}
		return !op.known, s
	},
}
