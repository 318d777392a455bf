package check

import (
	"strings"

	"lockstep/internal/check/store"
	"lockstep/trace"
	"lockstep/zk"
)

// noteRequest records that the server executed a request from client i. request may be nil unless
// an operator has deleted the client's znode.
func (pc *propertyChecker) noteRequest(i int, request *trace.Msg, changes []store.Change) {
	if pc.operatorSet&(1<<i) != 0 {
		pc.noteOperatorFault()
		pc.noteRemovals(changes, byOperator)
		return
	}
	c := &pc.history[i]
	isWaiter := c.acquiring && len(pc.holds[i]) == 0
	if isWaiter && c.seesDeletion(request) {
		c.deletedZnode = ""
	}
	if isWaiter && !pc.sawFault {
		c.lostRecords = "" // a waiter's records may expire normally, and the recipe must cope with that
	}
	if c.acquiring && pc.maxRequests > 0 {
		c.requests = min(c.requests, int32(pc.maxRequests)) + 1 // the count is part of the state, so it must stay bounded
		if int(c.requests) > pc.maxRequests {
			pc.report(violation{kind: TooManyRequests, client: i})
		}
	}
	if c.permits > 0 && !c.hasRequested {
		for k := range pc.history {
			if pc.history[k].hasArrived {
				c.ahead |= 1 << k
			}
		}
		c.hasRequested = true
	}
	pc.noteChanges(i, changes)
}

// noteChanges records the writes and removals that a request from client i caused.
func (pc *propertyChecker) noteChanges(i int, changes []store.Change) {
	pc.checkUnrelated(i, changes)
	c := &pc.history[i]
	for _, change := range changes {
		if change.Type == store.Removed {
			pc.forget(change.Name, nil)
			continue
		}
		if change.Foreign {
			continue // writing to another client's znode does not make its loss an excuse
		}
		pc.noteLifetime(i, &change)
		c.writtenRecords = c.writtenRecords.with(change.Name)
		if change.Type == store.Written && c.lostRecords.has(change.Name) && !pc.overwritesSuccessor(i, change.Name) {
			c.lostRecords = ""
		}
		if c.acquiring && change.Name == c.deletedZnode {
			c.deletedZnode = "" // a multi has recreated the znode
		}
		if change.Kind == store.Timestamp || change.Type == store.Outdated {
			c.wroteStaleTimestamp = change.Type == store.Outdated
			pc.outlivedLease = pc.outlivedLease || c.wroteStaleTimestamp
		}
		if c.isArriving() && isSequential(change.Name) {
			c.arrive()
		}
	}
}

// overwritesSuccessor reports whether client i holds the lock, and writes a record with which another client is acquiring
// it. If i has lost that record, the write does not make it a valid holder again.
func (pc *propertyChecker) overwritesSuccessor(i int, name string) bool {
	for k := range pc.history {
		if other := &pc.history[k]; k != i && other.acquiring && other.writtenRecords.has(name) {
			return len(pc.holds[i]) > 0
		}
	}
	return false
}

// noteLifetime records whether client i's write cuts short a lease that other clients rely on.
func (pc *propertyChecker) noteLifetime(i int, change *store.Change) {
	pc.history[i].shortenedRecords = pc.history[i].shortenedRecords.without(change.Name)
	for k := range pc.history {
		isOtherHolder := k != i && len(pc.holds[k]) > 0
		if c := &pc.history[k]; change.Shortened && isOtherHolder && c.writtenRecords.has(change.Name) {
			c.shortenedRecords = c.shortenedRecords.with(change.Name)
		}
	}
}

// noteStall records that an Expiry fault lets leases run out. It excuses a holder even if its lease was cut short.
func (pc *propertyChecker) noteStall() {
	for i := range pc.history {
		pc.history[i].shortenedRecords = ""
	}
}

func isSequential(name string) bool {
	return strings.HasPrefix(name, "/") && zk.SequenceNumber(name) != ""
}

// An agent is what changes the server's records when no client has asked for it.
type agent uint8

const (
	byServer   agent = iota // an expiry or a failover, which every lock must expect
	byOperator              // a person who edits the records
)

// noteRemovals records the removals in changes, which were caused by an expiry, a fault or an operator. The removal of
// a container does not count as a loss for the clients that wrote it.
func (pc *propertyChecker) noteRemovals(changes []store.Change, by agent) {
	for _, change := range changes {
		if change.Type != store.Removed {
			continue
		}
		pc.forget(change.Name, func(i int) {
			switch c := &pc.history[i]; {
			case change.Kind == store.Container, c.shortenedRecords.has(change.Name):
				return
			case by == byOperator:
				c.deletedZnode = change.Name
			default:
				c.lostRecords = c.lostRecords.with(change.Name)
			}
			pc.history[i].struck = pc.history[i].struck || pc.faultAffectsAll
			pc.outlivedLease = pc.outlivedLease || !pc.history[i].acquiring || len(pc.holds[i]) > 0
			pc.dequeue(i)
		})
	}
}

// forget removes a record that no longer exists from every client's history. If onWriter is not nil, forget calls it
// for each client that wrote the record.
func (pc *propertyChecker) forget(name string, onWriter func(client int)) {
	for i := range pc.history {
		if c := &pc.history[i]; c.writtenRecords.has(name) {
			c.writtenRecords = c.writtenRecords.without(name)
			if onWriter != nil {
				onWriter(i)
			}
		}
		pc.history[i].shortenedRecords = pc.history[i].shortenedRecords.without(name)
	}
}

// noteFault records that client i was affected by a fault and is still running. A local fault does not explain
// the errors of other clients.
func (pc *propertyChecker) noteFault(i int, isLocal bool) {
	pc.history[i].struck = true
	pc.faultAffectsAll = pc.faultAffectsAll || !isLocal
	pc.sawFault = true
	pc.history[i].shortenedRecords = ""
	pc.dequeue(i)
}

// noteOperatorFault records that an operator deletes a znode, which can explain the errors of any client.
func (pc *propertyChecker) noteOperatorFault() {
	pc.sawFault = true
	pc.faultAffectsAll = true
}

// noteStop records that client i has crashed or finished. Its last write to the account may still arrive.
func (pc *propertyChecker) noteStop(i int) {
	pc.dequeue(i)
	pc.history[i] = clientHistory{upToDate: pc.history[i].upToDate}
	pc.holds[i] = nil
}
