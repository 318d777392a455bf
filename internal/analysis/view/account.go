package view

import (
	"sort"

	"lockstep/trace"
)

// Account is the state of the protected resource, a bank account, at one moment. Each process reads the balance, does
// some work and writes a new balance. That write overwrites any deposits that other processes made in the meantime.
type Account struct {
	Holds  int64 // current balance
	Due    int64 // expected balance: the initial balance plus all accepted deposits
	Shares []AccountUsage
}

// Lost returns the total of the overwritten deposits.
func (a *Account) Lost() int64 { return a.Due - a.Holds }

// AccountUsage summarizes one process's accesses to the account.
type AccountUsage struct {
	Node     trace.Node
	Read     int64 // the balance that it last read
	Wrote    int64 // the balance that it wrote after that read, or 0
	Refused  bool  // an access was rejected since its last successful read
	Lost     int64 // the total of its deposits that were overwritten
	readFrom int   // index of the deposit that produced the balance in Read
}

// A deposit is an accepted write. Each one builds on the deposit that its writer read, so they form chains. The balance
// includes only the chain that ends in the latest deposit.
type deposit struct {
	parent int // index of the deposit that the writer read; 0 for the initial balance
	share  int
	added  int64
}

// AccountAt returns the account after the first n events, or nil if it has not been accessed yet.
func AccountAt(t *trace.Trace, n int) *Account {
	entries := t.Summary().Accesses
	entries = entries[:sort.Search(len(entries), func(i int) bool { return entries[i].Event >= n })]
	if len(entries) == 0 {
		return nil
	}
	a := &Account{Holds: entries[0].Balance, Due: entries[0].Balance}
	deposits, last := []deposit{{}}, 0
	index := map[trace.Node]int{} // index in a.Shares
	for _, e := range entries {
		i, known := index[e.Node]
		if !known {
			i = len(a.Shares)
			index[e.Node] = i
			a.Shares = append(a.Shares, AccountUsage{Node: e.Node})
		}
		switch s := &a.Shares[i]; {
		case e.Refused:
			s.Refused = true
		case e.Write:
			added := e.Balance - s.Read
			deposits = append(deposits, deposit{s.readFrom, i, added})
			last = len(deposits) - 1
			s.Wrote, s.Lost = e.Balance, s.Lost+added
			a.Holds, a.Due = e.Balance, a.Due+added
		default:
			s.Read, s.Wrote, s.Refused, s.readFrom = e.Balance, 0, false, last
		}
	}
	for ; last > 0; last = deposits[last].parent { // the deposits in the final chain were not lost
		a.Shares[deposits[last].share].Lost -= deposits[last].added
	}
	return a
}

// Overwritten returns the deposits that a write overwrote, by process. Only the Node and Lost fields are set. event is
// the index of the Send event for the resource's reply to the write. The result is nil for all other events.
func Overwritten(t *trace.Trace, event int) []AccountUsage {
	entries := t.Summary().Accesses
	i := sort.Search(len(entries), func(i int) bool { return entries[i].Event >= event })
	if i == len(entries) || entries[i].Event != event || !entries[i].Write {
		return nil
	}
	// Fast path: usually no other process has written since the writer's read.
	interleaved := false
	for j := i - 1; j >= 0 && entries[j].Node != entries[i].Node; j-- {
		interleaved = interleaved || entries[j].Write
	}
	if !interleaved {
		return nil
	}
	before, after := AccountAt(t, event), AccountAt(t, event+1)
	var lost []AccountUsage
	for i, s := range before.Shares {
		if delta := after.Shares[i].Lost - s.Lost; delta > 0 {
			lost = append(lost, AccountUsage{Node: s.Node, Lost: delta})
		}
	}
	return lost
}
