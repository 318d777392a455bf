package judge

import (
	"strings"
	"time"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// A Record lists what happened in one run.
type Record struct {
	Schedule string // identifies the run
	Layout   Layout
	Events   []Event
}

// A Layout describes the lock. It is learned from a client that runs alone.
type Layout struct {
	Lock  string // the lock's path
	Holds bool   // the program answers the call "holds"

	// Claims holds the [ClaimKey] of each znode that acquire creates and that is deleted by the end of release. Other
	// znodes, such as parents and counters, are meant to stay.
	Claims map[string]bool

	// HasUniqueNames is set if each acquire gives its claim a name of its own, without a sequence number. Every child of Lock is
	// then a claim.
	HasUniqueNames bool
}

// PathPattern returns a path without the names that vary, such as those with an ID or a sequence number.
func PathPattern(path string) string { return variablePart.ReplaceAllString(path, "*") }

// ClaimKey returns the same string for all sequential znodes of one parent, and otherwise the path.
func ClaimKey(path string) string {
	if lockname.IsSequential(path) {
		return zk.Parent(path) + "/"
	}
	return path
}

// Concerns reports whether a request may read or change the state of the lock. Every request does until the layout is known.
func (l *Layout) Concerns(m trace.Msg) bool {
	if m.Op == trace.Multi || m.Op == trace.Other { // the message does not list their paths
		return true
	}
	listsLock := m.Op == trace.GetChildren && isWithin(l.Lock, m.Path) && !l.Claims[l.Lock+"/"]
	return listsLock || l.contains(m.Path)
}

// contains reports whether a path is that of the lock, of a claim or of a queue, or lies below one.
func (l *Layout) contains(path string) bool {
	for key := range l.Claims {
		if isWithin(path, key) {
			return true
		}
	}
	return isWithin(path, l.Lock)
}

// isWithin reports whether path is dir or lies below it.
func isWithin(path, dir string) bool {
	return strings.HasPrefix(path+"/", strings.TrimSuffix(dir, "/")+"/")
}

// revealsLock reports whether the reply to a request can show who holds the lock.
func (l *Layout) revealsLock(m trace.Msg) bool {
	mayRemoveWatch := m.Op == trace.RemoveWatches || m.Op == trace.Other // the removal of a single watcher has no Op
	if m.Op == trace.Delete || m.Op == trace.Set || mayRemoveWatch || !l.Concerns(m) {
		return false
	}
	return strings.HasPrefix(m.Path, l.Lock) || strings.HasPrefix(l.Lock, m.Path)
}

// An Event is one entry of a record. Its kind determines which of the fields after Client are set.
type Event struct {
	Kind   Kind
	Client int // counted from 0

	Msg       trace.Msg       // the request that is served, or that a fault finds waiting
	Queued    bool            // the client has a request that has not been served
	Recovered bool            // the client has a working connection
	Repeats   int             // steps that the client has repeated since the run last made progress
	MayBeTask bool            // a background task sends such requests, or deletes such znodes
	Woken     []int           // waiters that the request has notified
	Path      string          // of a znode
	Mode      trace.ZnodeMode // of that znode
	Text      string          // an error with its causes, a line of output, an exit status or a position in the program
	Output    []string        // the last lines that a process printed
	Took      time.Duration   // the length of a call, or of a time without progress
	Silence   time.Duration   // the time since the client last sent or received something
	Churn     bool            // the lock's znodes have changed since the run last made progress
	Beliefs   []Belief        // by client

	IsRetry  bool // the acquire follows one that has failed, and the user has not required it to succeed
	Together bool // the requests of open are interleaved with those of the other clients

	Partial    bool // an expiry ends only one of the client's sessions
	KeepsWatch bool // that is not the session of its last request
}

// A Kind is a type of event.
type Kind uint8

// The kinds of event.
const (
	// Lockstep makes a call.
	Open Kind = iota + 1
	Acquire
	Try     // acquire with a timeout that can run out on any lock
	TryLong // acquire with a timeout that is no reason to give up
	Release

	// The call returns after Took.
	Succeeded
	TimedOut
	Failed
	Unsupported // Lockstep calls acquire instead of try

	// The client and the server act.
	Served    // the server executes a request of the lock and replies
	Connected // the server answers a request to open or resume a session
	Notified  // a notification is delivered
	Waited    // the client has been silent although it was not waiting for a reply
	Delayed   // Lockstep has kept the client waiting for a reply for Took
	Printed
	Exited
	Created // Client is -1 for a znode that no client has created
	Changed
	Deleted // Client has sent the request, or has lost its session

	// Lockstep injects a fault, or takes a step that counts as one.
	Crash
	Expiry
	Lapse // a session expires because its client has not reconnected
	Disconnect
	LostRequest
	LostReply
	Burst     // the LostRequest events that follow in this call are meant to use up its retries
	Outage    // no server can be reached, but the sessions survive; each client gets this event
	Partition // nothing passes between the client and the servers, and its connection does not show that
	Removal   // an operator is about to delete the claim at Path, with which the client waits
	LongHold
	Swept        // the server deletes the empty container at Path; Client is -1
	HighSequence // sequence numbers start just below 10

	// The outage or the partition of a client ends.
	Reachable

	// Lockstep observes the whole run.
	Surveyed // the holders have answered "holds"; if Took is not 0, Client has had that long to step down
	Ticked   // the program's clock has advanced by Took; if Queued is set, Lockstep is holding a message back
	Rested   // no call has been made for Took, so that a client that is locked out gets its last chance
	Stalled
	Finished
)

// countsAsFault reports whether the kind is a fault or a step that counts as one. Try does, although it is listed as a call.
func (k Kind) countsAsFault() bool {
	injected := Crash <= k && k <= HighSequence
	return injected || k == Try
}

// isConnectionLoss reports whether the kind is a fault that ends a connection, but not its session.
func (k Kind) isConnectionLoss() bool {
	return k == Disconnect || k == LostRequest || k == LostReply || k == Partition
}

// A Belief is a client's answer to the call "holds".
type Belief uint8

// The beliefs.
const (
	NotAsked Belief = iota
	Yes
	No
	Unknown // the call is unsupported, or has failed
)
