package judge

import (
	"regexp"
	"slices"
	"time"

	"lockstep/trace"
)

// MinRepeats is the number of repeated steps that show that a client is retrying.
const MinRepeats = 3

// A RecordVerdict is what one record shows.
type RecordVerdict struct {
	Violation *Violation // the first one, or nil
	Undecided bool       // a TTL znode is in the way, and would expire in time
	Evidence  Knowledge
	Notes     Notes

	RetriesUsedUp bool // a burst has made its call give up
	GaveUpInHold  bool // the lock's own deadline has ended an acquire while another client held the lock

	// These fields describe the acquires that the lock's own timeout has ended, without a fault.
	IdleBeforeTimeout time.Duration // the longest stall in one of them, however short
	DelayedTimeout    bool          // Lockstep or a busy machine has used up most of one's time
}

// Judge returns the verdict on a record, given what is known about the lock from other records.
func Judge(r *Record, known Knowledge) RecordVerdict {
	s := NewState(r.Layout, known)
	for _, e := range r.Events {
		s.Apply(e)
	}
	return s.RecordVerdict
}

// A State is the result of the events so far. A run keeps one, to choose its steps and to know when to stop.
type State struct {
	RecordVerdict
	Clients   []*Client
	LockedOut *Client // it has given up on a free lock that no client has acquired since, and is due a last chance

	layout   Layout
	known    Knowledge
	znodes   map[string]*znode
	deleters map[string]*Client // of each znode that has been deleted; see noteDeletion
	events   int
	faults   int      // including timed acquires and long holds
	tries    int      // timed acquires
	gaveUp   bool     // some acquire has timed out
	triggers Triggers // of the other faults

	stall             stall
	sinceProgress     time.Duration // except while Lockstep holds a message back
	interruptedWinner bool          // a fault has affected a client that may have won the lock
	hadLastChance     bool
	rest              time.Duration // before the next acquire, if that is a last chance

	acquireSent  bool            // some acquire has sent a request
	repeated     map[request]int // how often each request was sent since something last changed
	theft        []Reason        // the deletion of another client's znode, and where it came from
	robbedHolder bool            // that client held the lock
	overlaps     []overlap       // that the next survey decides
	swept        []Reason        // the containers that the server has deleted
}

type request struct {
	client int
	op     trace.Op
	path   string
}

// NewState returns the state before the first event.
func NewState(l Layout, known Knowledge) *State {
	s := &State{layout: l, known: known, znodes: map[string]*znode{}, deleters: map[string]*Client{}, repeated: map[request]int{}}
	s.endStall()
	return s
}

// Apply advances the state by one event.
func (s *State) Apply(e Event) {
	s.events++
	if e.Kind == Open {
		s.Clients = append(s.Clients, &Client{Index: e.Client, watches: map[watch]bool{}})
	}
	if e.Together {
		s.triggers |= AtJointStart
	}
	var c *Client
	if e.Client >= 0 {
		c = s.Clients[e.Client]
	}
	switch e.Kind {
	case Acquire, Try, TryLong:
		s.startAcquire(c, e)
	case Release:
		c.Timed = false
		c.releaseSent = c.isOffline // the library may have failed its requests
		s.setPhase(c, trace.Releasing)
	case Succeeded, TimedOut, Failed, Unsupported:
		s.answer(c, e)
	case Served:
		s.serve(c, e)
	case Connected:
		s.connect(c, e)
	case Notified:
		s.notify(c, e)
	case Waited:
		c.waited = true
	case Delayed:
		c.noteDelay(e.Took)
	case Printed:
		c.noteOutput(e.Text)
	case Exited:
		s.checkExit(c, e)
	case Created, Changed, Deleted:
		s.changeZnode(c, e)
	case Crash, Expiry, Lapse, Disconnect, LostRequest, LostReply, Outage, Partition:
		s.inject(c, e)
	case Removal:
		s.removeClaim(c, e)
	case Reachable:
		c.isOffline = false
		c.IsCut = false
	case Burst:
		c.HadBurst = true
		c.burst = losing
	case LongHold:
		s.faults++
		s.triggers |= AfterLongHold
	case HighSequence:
		s.triggers |= AfterHighSequence
	case Swept:
		s.triggers |= AfterSweep
		s.swept = append(s.swept, Reason{Cause: ContainerDeleted, Path: e.Path})
	case Surveyed:
		s.checkBeliefs(c, e)
	case Ticked:
		s.tick(e)
	case Rested:
		s.grantLastChance(e)
	case Stalled:
		s.checkStall(e)
	case Finished:
		s.checkTheft()
		s.Notes.Leaked = s.leakedZnodes()
	}
}

// exceptionLine matches the first line of an exception that a program or its client library prints.
var exceptionLine = regexp.MustCompile(`^Traceback \(|^Exception in |^[\w.$]+(Exception|Error)(: |$)`)

// noteOutput keeps the lines that the client prints during a call, from the first exception on.
func (c *Client) noteOutput(line string) {
	if c.exception != nil || exceptionLine.MatchString(line) {
		c.exception = append(c.exception, line)
	}
}

func (s *State) setPhase(c *Client, phase trace.ProcPhase) {
	c.Phase = phase
	c.WaitsOn = ""
	c.exception = nil
	c.FoundExisting = nil
	c.recoveryDelay = 0
	s.noteProgress()
}

func (s *State) noteProgress() {
	s.sinceProgress = 0
	for _, c := range s.Clients {
		c.repeats = 0
	}
}

func (s *State) startAcquire(c *Client, e Event) {
	c.round++
	c.abandonWatches()
	if c.In(trace.Failed) && c.failure.Phase == trace.Releasing {
		c.carriedOn = &Reason{Cause: CarriedOn, Who: c.Index, Text: c.failure.Text}
	}
	if e.IsRetry {
		c.retried = &Reason{Cause: Retried, Who: c.Index, Text: c.failure.Text}
	}
	c.Attempt = Attempt{call: e.Kind, Timed: e.Kind == Try, startedAt: s.events, oldClaims: s.ClaimsOf(c), restedFor: s.rest}
	c.isRetry = e.IsRetry
	c.wait.metHolder = s.isTaken()
	s.rest = 0
	delete(s.stall.spent, c)
	delete(s.stall.looked, c)
	if e.Recovered {
		c.Excused = false // the call starts on a working connection, so an earlier fault cannot explain its failure
		c.hadOutage = false
	}
	if c.isOffline { // the library may fail its requests
		c.acquireSent = true
		c.unanswered = true
	}
	if c.Timed {
		s.faults++
		s.tries++
	}
	for _, o := range s.Clients {
		if o.In(trace.Acquiring) {
			o.contended = true // c may take the lock before o does
		}
	}
	c.contended = len(c.oldClaims) > 0 || s.hasRivals(c)
	clear(s.repeated)
	s.setPhase(c, trace.Acquiring)
}

// hasRivals reports whether a client other than c may hold or want the lock.
func (s *State) hasRivals(c *Client) bool {
	return slices.ContainsFunc(s.Clients, func(o *Client) bool { return o != c && s.mayHoldOrWant(o) })
}

// mayHoldOrWant reports whether c can be in another client's way. Any client that has had a fault can, because a lock with
// leases may outlive the fault.
func (s *State) mayHoldOrWant(c *Client) bool {
	return c.Active() || c.Fault != 0 || s.HasClaim(c)
}

func (s *State) serve(c *Client, e Event) {
	if e.Repeats == 0 {
		s.noteProgress()
	}
	c.repeats = e.Repeats
	c.WaitsOn = ""
	s.noteRequest(c, e.Msg)
	c.noteWatch(e.Msg)
	if c.Phase == trace.Releasing && s.faults == 0 {
		s.noteWakeups(e.Woken)
	}
	if e.Msg.Class == trace.Close {
		c.closed = true
		c.noteDroppedSession(ClosedInHold)
	}
	if e.Msg.Class == trace.Request && c.Phase == trace.Acquiring {
		s.serveAcquire(c, e)
	}
	if e.Msg.Op == trace.Delete && c.Holds() && slices.Contains(c.entry.claims, e.Msg.Path) {
		c.deletedInHold = withPosition(c.because(DeletedOwn, e.Msg.Path), DeletePosition, e.Text)
	}
	if e.Msg.Class == trace.Request {
		c.FoundExisting = s.existingParent(c, e.Msg)
	}
	c.advanceBurst(e.Msg)
}

// serveAcquire records that the server has answered a request of c's acquire.
func (s *State) serveAcquire(c *Client, e Event) {
	m := e.Msg
	s.acquireSent = true
	s.noteRecheck(c, m)
	c.lastRequest = m
	if !s.IsClaimOf(m.Path, c) { // a task that watches the holder's znode can start before acquire returns
		c.listedLast = m.Op == trace.GetChildren
	}
	c.silentFor = 0
	c.mayBeTask = e.MayBeTask
	c.foundNone = m.Watch && s.znodes[m.Path] == nil
	c.polled = e.Repeats >= MinRepeats
	c.notified = false
	c.unanswered = false
	c.lostWatch = false
	c.interrupted = false
	if s.layout.revealsLock(m) {
		c.Stale = false
	}
	if !e.MayBeTask {
		s.notePolling(c, m)
	}
	if m.Watch && s.znodes[m.Path] != nil {
		c.WaitsOn = m.Path
	}
	if !e.MayBeTask {
		s.advanceWait(c, m)
	}
	if c.QueueAt == 0 && s.joinsQueue(c, m) {
		c.QueueAt = s.events
	}
}

// notePolling counts a request of an acquire. Repeating it is polling only if there is no fault to make the client retry.
func (s *State) notePolling(c *Client, m trace.Msg) {
	if !s.layout.revealsLock(m) {
		return
	}
	q := request{c.Index, m.Op, m.Path}
	s.repeated[q]++
	if s.repeated[q] > 1 {
		s.stall.looked[c] = true
	}
	if s.repeated[q] > MinRepeats && s.faults == 0 {
		s.Notes.Polls = true
	}
}

// joinsQueue reports whether m, which has just been served, has given c a sequential znode or made it wait for a znode.
func (s *State) joinsQueue(c *Client, m trace.Msg) bool {
	hasNumber := m.Append && s.HasClaim(c)
	return hasNumber || c.WaitsOn != ""
}

// noteRequest records that c has sent a request, whether or not it is lost.
func (s *State) noteRequest(c *Client, m trace.Msg) {
	if c.Phase == trace.Acquiring && m.Class == trace.Request {
		c.acquireSent = true
	}
	if c.Phase == trace.Releasing && m.Class != trace.Hangup {
		c.releaseSent = true
	}
	if z := s.znodes[m.Path]; z != nil && m.Op == trace.Delete {
		z.unreleased = false
	}
}

func (s *State) connect(c *Client, e Event) {
	if e.Msg.New {
		c.session++
		c.closed = false
	}
	c.Told = c.Expired
	if c.Fault == Expiry && c.In(trace.Acquiring) {
		c.unanswered = false // the call has outlasted the connection loss, and now learns of the expiry
	}
}

// notify delivers a notification.
func (s *State) notify(c *Client, e Event) {
	wakes := c.awaitsNotification(e)
	c.strayNotice = false
	c.WaitsOn = ""
	clear(s.repeated)
	if !c.In(trace.Acquiring) {
		return
	}
	c.notified = true
	c.silentFor = 0
	c.watched = true
	if !wakes {
		return
	}
	c.woken = true
	c.wait.notified = true
	s.noteWait(e.Silence)
	if s.mustAcquireWhenWoken(c) {
		c.contended = false
	}
}

// awaitsNotification reports whether, at the time of e, the client has set a watch and has sent nothing since.
func (c *Client) awaitsNotification(e Event) bool { return c.WaitsOn != "" && !e.Queued }

// mustAcquireWhenWoken reports whether the lock is free for c, so that earlier contention is no longer a reason to give up.
// The lock's own timeout may run out at that very moment, so the rule applies only to a call that has never been seen to
// succeed after a notification.
func (s *State) mustAcquireWhenWoken(c *Client) bool {
	knownToWake := *s.known.wakes(c.call)
	isFree := !s.hasRivals(c) && !s.anyClaim(s.isLeftover)
	return s.faults == 0 && !knownToWake && isFree
}

// missedDeletion reports whether a client's last request tried to watch a znode that was already deleted.
func (s *State) missedDeletion(c *Client) bool {
	watchFailed := c.lastRequest.Watch && c.WaitsOn == "" && !c.notified
	return watchFailed && s.znodes[c.lastRequest.Path] == nil
}
