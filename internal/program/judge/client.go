package judge

import (
	"time"

	"lockstep/trace"
)

// A Client is what the events so far show about one user of the lock. The scheduler reads its exported fields.
type Client struct {
	Index    int
	Phase    trace.ProcPhase // NotStarted while open is in progress
	Fault    Kind            // the latest fault that has affected its process or connection, or 0
	Crashed  bool
	Excused  bool   // a fault has interrupted this acquire or hold, so it may end in an error
	Expired  bool   // one of its sessions has expired
	Told     bool   // it has reconnected since the latest expiry, and so knows of it
	WaitsOn  string // the znode that its last request watches, until a notification is delivered
	HadBurst bool   // it has lost requests in a row, so its library may have given up on a cleanup
	IsCut    bool   // a partition separates it from the servers
	Attempt

	FoundExisting *Reason // why its latest request in this call, a create, was refused, or nil

	isOffline bool // an outage or a partition keeps its requests from the servers, so the record lacks them
	hadOutage bool // an outage has interrupted this acquire, hold or release

	round, session int // numbers of the acquires and sessions so far
	repeats        int // see [Event]
	burstLosses    lossCount
	burst          burstStage // of the call in progress
	closed         bool       // it has closed a session, and has opened none since
	failure        Reason     // the latest call that failed
	partlyExpired  bool       // its latest expiry has spared another of its sessions
	assumedExit    bool       // its crash stands for an exit after that call
	carriedOn      *Reason    // the failed release after which it has called acquire again, or nil
	retried        *Reason    // the failed acquire after which it has tried once more, or nil
	exception      []string   // the output from the first exception in this call

	watches     map[watch]bool // those that have not fired, and whether it still waits for each
	strayNotice bool           // its undelivered notification comes from a watch that it has abandoned
}

// An Attempt holds what is known about a client's latest acquire, and the hold and release that follow it.
type Attempt struct {
	QueueAt int  // the event at which it joined the queue, or 0
	Timed   bool // the call is a Try
	Stale   bool // its session has expired after winning the lock, and no reply has shown that since
	Robbed  bool // another client has deleted its znode

	call      Kind
	isRetry   bool     // see Event.IsRetry
	startedAt int      // the event of the call
	oldClaims []string // its znodes from before the call
	contended bool     // the lock may have been taken at some time during the call
	waited    bool     // it has blocked or slept
	woken     bool     // a notification has ended a wait
	watched   bool     // a notification has reached the call, so a watcher has run

	elapsed     time.Duration // of its acquire, on the program's clock
	idleFor     time.Duration // the most of that time that one stall has taken
	stalledFor  time.Duration // the same, but only for a stall that is noticeable, and that no sleep explains
	stalledBy   *Violation    // the diagnosis of that stall
	sleptFor    time.Duration // its longest stall since a rival's claim was last deleted
	delay       time.Duration // for which Lockstep has kept its acquire waiting for replies
	heldBackFor time.Duration // for which the lock was free, but Lockstep held some client's message back
	restedFor   time.Duration // for which the lock was left alone before the call, if that is a last chance

	recoveryDelay time.Duration // for which Lockstep has kept its call waiting for replies since a fault

	silentFor time.Duration // since its latest request or notification, except while Lockstep holds a message back

	acquireSent bool // its acquire has sent a request, which may have been lost
	lastRequest trace.Msg
	listedLast  bool // its last request, apart from those for its own znodes, has listed children
	mayBeTask   bool // a background task may have sent that request
	polled      bool // that request was one of several retries
	unanswered  bool // a fault has failed that request
	foundNone   bool // that request was to watch a znode, which did not exist
	notified    bool // a notification has reached the call since that request
	lostWatch   bool // since that request, its session has expired while it waited for a notification
	interrupted bool // since that request, it has lost its connection while it waited for a notification

	wait wait

	attemptLosses lossCount // the part of Client.burstLosses that this attempt has lost

	entry         entry    // once its acquire has succeeded
	deletedInHold []Reason // how it has deleted a claim of its own since then, before its release
	removedClaim  string   // the claim that an operator has deleted during its acquire

	connectionLosses int   // during the acquire and the hold
	droppedSession   Cause // how its own code has given up a session during the hold, or ""

	releaseSent   bool // its release has sent a request
	releaseLosses int  // lost requests, lost replies and disconnections during its release
	repeatsDelete bool // the reply to a delete in its release was lost
}

// Busy reports whether a call is in progress.
func (c *Client) Busy() bool {
	return c.In(trace.NotStarted) || c.In(trace.Acquiring) || c.In(trace.Releasing)
}

// In reports whether the client is running and in a phase.
func (c *Client) In(phase trace.ProcPhase) bool { return !c.Crashed && c.Phase == phase }

// Active reports whether the client is using the lock.
func (c *Client) Active() bool { return c.Busy() || c.In(trace.Holding) }

// Holds reports whether the client counts as a holder. No lock can stop a client whose session has expired from
// believing for a while that it still holds the lock.
func (c *Client) Holds() bool { return c.In(trace.Holding) && !c.Stale }

// FailedToAcquire reports whether the client's latest call was an acquire that has ended in an error.
func (c *Client) FailedToAcquire() bool {
	return c.In(trace.Failed) && c.failure.Phase == trace.Acquiring
}

// HasClosedSession reports whether the client has closed a session, and has opened none since.
func (c *Client) HasClosedSession() bool { return c.closed }

// mayFail reports whether the call in progress may end in an error, or give up. A lock need not be usable after an error, so
// that applies to a retry too.
func (c *Client) mayFail() bool {
	retries := c.isRetry && c.Phase == trace.Acquiring
	return c.Excused || retries
}

// mustKeepSession reports whether the client is to blame if its session lapses. A library resumes its session after one
// broken connection, so a holder that does not has given the lock up, and must know that. In an outage, it cannot tell whether
// the session survives.
func (c *Client) mustKeepSession() bool { return c.Holds() && c.connectionLosses <= 1 && !c.hadOutage }

// noteDelay records that Lockstep has kept the client's call waiting for a reply.
func (c *Client) noteDelay(d time.Duration) {
	c.delay += d
	if c.Excused {
		c.recoveryDelay += d
	}
}

// waitedForRival reports whether the client's acquire has blocked, slept or polled, and the lock may have been taken.
func (c *Client) waitedForRival() bool { return c.contended && (c.waited || c.polled) }

// overtakes reports whether other is still in the queue, which it joined before c called acquire.
func (c *Client) overtakes(other *Client) bool {
	isQueued := other.In(trace.Acquiring) && other.QueueAt > 0
	return isQueued && other.QueueAt < c.startedAt
}

func (c *Client) because(cause Cause, path string) Reason {
	return Reason{Cause: cause, Who: c.Index, Phase: c.Phase, Path: path}
}

func (c *Client) becauseOf(cause Cause, other *Client, path string) Reason {
	return Reason{Cause: cause, Who: c.Index, Other: other.Index, Path: path}
}
