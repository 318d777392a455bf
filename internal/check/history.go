package check

import (
	"path"
	"slices"
	"strings"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/service/account"
	"lockstep/trace"
)

// nameSet is a sorted set of record names. It is encoded as a string so that it can be part of a comparable state.
type nameSet string

func (s nameSet) has(name string) bool {
	if len(s) < len(name) || !strings.Contains(string(s), name) { // the common case, which needs no allocation
		return false
	}
	if s.isOnly(name) {
		return true
	}
	return strings.Contains(string(s), "\x00"+name+"\x01")
}

// isOnly reports whether name is the set's only element. Most sets have one at most.
func (s nameSet) isOnly(name string) bool {
	return len(s) == len(name)+2 && string(s[1:len(s)-1]) == name
}

func (s nameSet) with(name string) nameSet {
	if s == "" {
		return nameSet("\x00" + name + "\x01")
	}
	if s.has(name) {
		return s
	}
	all := append(strings.SplitAfter(string(s), "\x01"), "\x00"+name+"\x01")
	slices.Sort(all)
	return nameSet(strings.Join(all, ""))
}

func (s nameSet) without(name string) nameSet {
	if s.isOnly(name) {
		return ""
	}
	if !s.has(name) {
		return s
	}
	return nameSet(strings.ReplaceAll(string(s), "\x00"+name+"\x01", ""))
}

// clientHistory holds the facts about a client's past that the properties depend on.
type clientHistory struct {
	writtenRecords nameSet // records that the client wrote for its current hold and may rely on
	// lostRecords holds the records that the client wrote but that have since been removed by an expiry or a fault. It
	// excludes container znodes and znodes that an operator deleted.
	lostRecords nameSet
	// shortenedRecords holds the written records whose lifetime another client has since cut short. If one of them
	// expires without a fault, the recipe is to blame, so it does not count as lost.
	shortenedRecords nameSet
	// deletedZnode is the client's znode that an operator deleted, or "". It is cleared once a waiting client makes a
	// request that could detect the deletion.
	deletedZnode string
	fifoState

	requests            int32 // number of requests by the current acquire; counted only if there is a limit
	acquiring           bool
	struck              bool // a fault has broken the client's connection or removed its record, which explains its errors
	sessionExpired      bool
	staleHold           bool // the client has held the lock since a session that it knows to have expired
	wroteStaleTimestamp bool // the client stalled until the timestamp that it wrote had already expired
	upToDate            bool // the client has seen the account's latest balance
	fencedOut           bool // the client validly held the lock, but the account rejected its last request; see rules.checkTokenOrder
}

// fifoState tracks a client's position for the FIFO order check. A client counts as having arrived once it waits, keeps
// retrying, has created a sequential znode or has acquired the lock. It is then ahead of every client that makes its first
// request later.
type fifoState struct {
	permits      int32  // permits requested; 0 if order is not checked for this acquire
	ahead        uint16 // bit set of the clients that are ahead of this one
	hasRequested bool
	hasArrived   bool
	overtaken    bool

	tries findings.Tries // empty once the client has arrived, so that its earlier requests add no states
}

// arrive gives the client its place in the order, provided that it has made a request.
func (f *fifoState) arrive() {
	f.hasArrived = f.hasRequested
	f.tries = ""
}

// isArriving reports whether the client has made a request, but has no place in the order yet.
func (f *fifoState) isArriving() bool { return f.hasRequested && !f.hasArrived }

// noteTry records a request of a client that is arriving.
func (f *fifoState) noteTry(request *trace.Msg) {
	if f.tries.Add(request) {
		f.arrive()
	}
}

// lostLock reports whether the client has lost the lock through no fault of the recipe.
func (c *clientHistory) lostLock() bool {
	return c.lostRecords != "" || c.sessionExpired || c.staleHold || c.wroteStaleTimestamp || c.deletedZnode != ""
}

func (c *clientHistory) endAcquire() {
	c.acquiring = false
	c.requests = 0
}

// seesDeletion reports whether a request could reveal that an operator deleted the client's znode.
func (c *clientHistory) seesDeletion(request *trace.Msg) bool {
	switch {
	case c.deletedZnode == "" || request.Op == trace.Sync:
		return false
	case request.Op == trace.GetChildren && request.Path == path.Dir(c.deletedZnode):
		return true
	}
	return request.Path == c.deletedZnode
}

// sharedHistory holds the facts about the whole run's past that the properties depend on.
type sharedHistory struct {
	account         account.Account
	touches         uint8 // number of writes by an operator; see goal.touches
	replacedParent  bool  // an operator has replaced the lock's parent; see tryReplacedParent
	sawFault        bool  // a fault other than a client crash has occurred
	faultAffectsAll bool  // a fault can explain the errors of any client; see rules.isLocal
	outlivedLease   bool  // a holder has lost a record or its session, or a client wrote an expired timestamp
}
