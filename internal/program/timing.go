package program

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/internal/text/termtext"
	"lockstep/trace"
)

// Lockstep cannot see whether a silent client is blocked, asleep or short of CPU time. This file holds the two kinds of
// guess that follow from that. Guessing when to take the next step is harmless, because a wrong guess only selects
// another legal schedule. Guessing that a run has stalled is not, so it needs much longer, and a confirmation.

const (
	// DefaultPatience is how long a run must make no progress to count as stuck.
	DefaultPatience = 12 * time.Second

	// DefaultHold is the length of a long hold. It exceeds the timeouts that locks commonly set for themselves.
	DefaultHold = 6 * time.Second

	defaultTimeout = 200 * time.Millisecond // of a timed acquire
	shortestWait   = 60 * time.Millisecond  // a shorter silence may be ordinary work
	longTimeout    = time.Minute
	reconnectTime  = 4 * time.Second // libraries pause for up to 2 s before they reconnect

	briefQuiet ticks = 6 // see pace.quiet

	longWait    = 5 // multiple of the patience for a program that is starting, or may be in its first long sleep
	openWait    = 3 // multiple of the patience for a client that is connecting
	sleepFactor = 3 // the patience is at least this multiple of the longest sleep that has been seen
)

// A pace holds the waiting times of a run.
type pace struct {
	grace          time.Duration // silence after which a client that has set a watch is assumed to wait
	quiet          ticks         // silence after which the run continues without any other client
	patience       ticks         // time without progress after which the run has stalled
	mayPoll        bool          // allow for a lock that polls at an unknown interval
	racing         bool          // the schedule ends a call with a timeout, whose time Lockstep must not use up
	alone          bool          // there is only one client
	firstCall      time.Duration // for which that client waits before it acquires the lock
	sessionTimeout time.Duration // that the clients are told, or 0 for that of the server
	showOutput     bool          // each client has its own process, whose output belongs in the trace
}

func (ch *checker) searchPace() pace {
	p := pace{grace: 3 * time.Millisecond, quiet: briefQuiet, patience: toTicks(ch.Patience), mayPoll: ch.patient}
	if !ch.patient {
		p.patience /= 4
	}
	return p
}

func (ch *checker) shrinkPace() pace {
	return pace{grace: tick / 2, quiet: briefQuiet, patience: toTicks(ch.Patience) / 8}
}

func (ch *checker) confirmPace() pace {
	return pace{grace: 2 * tick, quiet: 40, patience: toTicks(ch.Patience), mayPoll: true, showOutput: true}
}

func (o *Options) timeout() time.Duration { return cmp.Or(o.GiveUp, defaultTimeout) }

// observeSilence records that a client has sent a request after a silence. The backoffs that failed retries cause say nothing about
// the lock's usual sleeps, and would slow down every other run.
func (r *run) observeSilence(t ticks) {
	if r.mayBackOff {
		r.longestBackoff = max(r.longestBackoff, t)
	} else {
		r.observeSleep(t)
	}
}

// observeSleep raises the longest sleep of the lock to t.
func (ch *checker) observeSleep(t ticks) {
	for {
		old := ch.longestSleep.Load()
		if int64(t) <= old || ch.longestSleep.CompareAndSwap(old, int64(t)) {
			return
		}
	}
}

// observeWait records that a client has been silent although it was not waiting for a reply. It uses real time, as a
// lock's own timeouts do.
func (r *run) observeWait(c *client) {
	if c.In(trace.Acquiring) && !c.awaitsReply() && time.Since(c.activeTime) > shortestWait {
		r.observe(c, judge.Event{Kind: judge.Waited})
	}
}

// observeDelay records that Lockstep is about to deliver a reply for which a call has had to wait. It uses real time too.
// A client that repeats a request has already had its answer.
func (r *run) observeDelay(c *client) {
	isFirstAnswer := c.held(trace.Reply) > 0 && c.repeats == 0
	isInCall := c.In(trace.Acquiring) || c.In(trace.Releasing)
	if delay := time.Since(c.activeTime); isInCall && isFirstAnswer && delay > shortestWait {
		r.observe(c, judge.Event{Kind: judge.Delayed, Took: delay})
	}
}

// observeTick records that the program's clock has advanced while some client is acquiring the lock. It omits the ticks that
// the run has missed, because nothing is known about them.
func (r *run) observeTick() {
	now := r.host.now()
	if now == r.lastTick || len(r.waiters()) == 0 {
		return
	}
	r.lastTick = now
	r.add(judge.Event{Kind: judge.Ticked, Client: -1, Took: tick, Queued: slices.ContainsFunc(r.clients, r.holdsBack)})
}

// holdsBack reports whether Lockstep has yet to pass on a message that may let c get further. A client that spins always
// has a message waiting, but has had the same one before.
func (r *run) holdsBack(c *client) bool {
	spins := c.repeats >= judge.MinRepeats
	for _, a := range []action{serve, deliver} {
		st := step{client: c.Index, action: a}
		isNews := !spins || !r.isRepeat(st)
		if r.can(st) && isNews {
			return true
		}
	}
	return false
}

// touch ends a client's silence.
func (r *run) touch(c *client) {
	c.activeAt = r.host.now()
	c.activeTime = time.Now()
}

func (r *run) silence(c *client) ticks { return r.host.now() - c.activeAt }

func (r *run) sinceProgress() ticks { return r.host.now() - r.stall.since }

// settle waits until every client has probably reacted to the latest step.
func (r *run) settle() {
	r.wait(func() bool { return !slices.ContainsFunc(r.clients, r.reacting) })
	for _, c := range r.clients {
		waitsOnWatch := c.In(trace.Acquiring) && c.WaitsOn != "" && !c.awaitsReply()
		if !r.over() && waitsOnWatch && !r.isShownWaiting(c) {
			r.server.Record(trace.Event{Kind: trace.Wait, Node: c.node})
			r.server.Trace().SetWaiting(c.node, true, termtext.Escape(displayLine(c.WaitsOn)))
		}
	}
}

// isShownWaiting reports whether the trace shows that c waits.
func (r *run) isShownWaiting(c *client) bool { return r.state().Procs[c.node].Waiting }

func (r *run) stopWaiting(c *client) {
	if r.isShownWaiting(c) {
		r.server.Trace().SetWaiting(c.node, false, "")
	}
}

// reacting reports whether a client is likely to send a request or an answer soon.
func (r *run) reacting(c *client) bool {
	usesLock := c.Busy() || c.In(trace.Holding) // a holder's release can do harm only once it has its new session
	mayOpenSession := usesLock && c.Expired && !c.connected()
	idleAfterFault := c.Excused && !c.Active() && !c.Crashed
	holdsAfterFault := c.Excused && c.In(trace.Holding)
	switch {
	case r.isOffline(c):
		return time.Since(c.activeTime) < noticeTime
	case c.awaitsReply():
		return false
	case c.reconnecting, mayOpenSession:
		return r.silence(c) <= toTicks(reconnectTime)
	case usesLock && r.mayReplaceSession(c): // it is connected, but only in another session
		return true
	case idleAfterFault: // the library must notice its new connection before the next acquire
		return r.silence(c) <= r.quiet
	case holdsAfterFault && r.tasks.any(): // a background task must get to handle the fault before the release
		return r.silence(c) <= r.quiet
	case !c.Busy():
		return false
	case r.stall.churn && c.repeats > 0: // waiting for a client that backs off would make it collide again
		return false
	case c.WaitsOn != "", r.racing && c.repeats > 0:
		return time.Since(c.activeTime) < r.grace
	case r.racing:
		return r.silence(c) <= briefQuiet
	}
	return r.silence(c) <= r.quiet
}

// replayWait returns the silence after which a replay stops expecting a client to act.
func (r *run) replayWait(c *client) ticks {
	needsNotification := c.WaitsOn != "" && !c.Timed
	callGoesOnAlone := c.Busy() && !needsNotification
	switch {
	case c.Crashed:
		return -1
	case c.reconnecting, callGoesOnAlone:
		return r.patienceFor(c)
	}
	return r.quiet
}

// A stall tracks how long a run has made no progress. A step makes progress unless it repeats one that was taken since
// a call last began or returned. Creating or deleting znodes is not progress in itself.
type stall struct {
	since    ticks
	seen     map[string]bool
	progress int  // number of steps that have made progress
	churn    bool // the lock's znodes have changed since then

	// Once the repetition is evident, it is cut from the counterexample at this point.
	trace *trace.Trace
	steps int
}

func (r *run) resetStall() {
	r.stall.seen = map[string]bool{}
	r.noteProgress()
}

func (r *run) noteProgress() {
	r.stall.since = r.host.now()
	r.stall.trace = nil
	r.stall.churn = false
	for _, c := range r.clients {
		c.repeats = 0
	}
}

func (r *run) stepKey(st step) string {
	m := r.clients[st.client].next()
	path := m.Path
	if parent := path[:strings.LastIndex(path, "/")+1]; m.Append || r.layout.Claims[parent] {
		path = parent // each attempt may use a new name
	}
	return fmt.Sprint(st, m.Class, m.Op, judge.ClaimKey(path))
}

func (r *run) isRepeat(st step) bool { return r.stall.seen[r.stepKey(st)] }

// countStep must be called before a step is executed.
func (r *run) countStep(st step) {
	if !r.isRepeat(st) {
		r.stall.seen[r.stepKey(st)] = true
		r.stall.progress++
		r.noteProgress()
		return
	}
	c := r.clients[st.client]
	c.repeats++
	if c.repeats > 2*judge.MinRepeats && r.stall.trace == nil {
		r.stall.trace = r.server.Trace().Clone()
		r.stall.steps = len(r.steps) - 1
	}
}

// throttle slows down a client that spins.
func (r *run) throttle() {
	if r.stall.trace != nil {
		start := r.host.now()
		r.wait(func() bool { return r.host.now() > start })
	}
}

// patienceFor returns how long a client may take to make progress.
func (r *run) patienceFor(c *client) ticks {
	limit := r.patience
	full := toTicks(r.Patience)
	idle := !c.Busy() && !c.reconnecting
	connecting := c.Phase == trace.NotStarted || len(c.links) == 0
	mayBeInFirstSleeps := r.mayPoll && !r.usesWatches.Load() && c.repeats < judge.MinRepeats
	switch {
	case idle:
	case connecting:
		limit *= openWait
	case mayBeInFirstSleeps: // the lock may poll, and its interval is not known yet
		limit = longWait * full
	case c.reconnecting:
		limit = full
	}
	if r.mayBackOff { // the next backoff may be longer than any so far, also for a cleanup in the background
		limit = max(limit, full+sleepFactor*r.longestBackoff)
	}
	if r.mayBackOff && c.reconnecting { // a library doubles its pause after each attempt that fails
		limit = max(limit, toTicks(2*outageTime))
	}
	if c.Timed {
		limit += toTicks(r.timeout())
	}
	return max(limit, sleepFactor*ticks(r.longestSleep.Load()))
}

// canProgress reports whether c has a step that is no repeat. It looks beyond the client's next request, because the renewal
// of a lease may be waiting when a release is due.
func (r *run) canProgress(c *client) bool {
	return slices.ContainsFunc(r.possibleSteps(c), func(st step) bool { return !r.isRepeat(st) })
}

// stalled reports whether the run has made no progress for too long, although no client holds the lock.
func (r *run) stalled() bool {
	if r.recovery.isHeldBack || r.downtime.isOn {
		return false
	}
	opening := r.clients[len(r.clients)-1].opensAlone()
	if !opening && slices.ContainsFunc(r.clients, r.canProgress) {
		return false
	}
	hasTimeLeft := func(c *client) bool { return r.sinceProgress() <= r.patienceFor(c) }
	return !slices.ContainsFunc(r.clients, hasTimeLeft)
}

// finished reports whether the run is done, and no client is due a last chance.
func (r *run) finished() bool {
	isDue := r.seen.LockedOut != nil && !r.layout.singleUse
	return r.isDone() && !isDue
}

// isDone reports whether all clients have made their calls and have cleaned up.
func (r *run) isDone() bool {
	hasWork := func(c *client) bool {
		willAcquire := !c.Crashed && c.rounds > 0
		return c.Active() || willAcquire || r.mayRetry(c)
	}
	if slices.ContainsFunc(r.clients, hasWork) || r.recovery.isHeldBack || r.downtime.isOn {
		return false
	}
	if len(r.layout.Claims) == 0 { // the claims are guesses, so they may be meant to stay
		return true
	}
	mustCleanUp := func(c *client) bool { return !c.HadBurst && r.seen.HasClaim(c.Client) }
	return !slices.ContainsFunc(r.clients, mustCleanUp)
}
