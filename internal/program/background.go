package program

import (
	"slices"
	"time"

	"lockstep/trace"
)

// This file separates the requests of a background task, such as a health check, from those of the lock. Otherwise, a waiter
// would never fall silent, its last request would not show what it waits for, and a schedule would depend on the task's timer.
//
// A background request is no step of the schedule, and the judge does not see it. Lockstep answers it as soon as the order of
// the client's messages allows. A real server may do the same, so a wrong guess still gives a legal run.

const (
	// taskStartTime is how long the client that runs alone waits before it acquires the lock. A second run waits for
	// lateTaskStartTime, so that a task's timer is unlikely to fire during acquire in both.
	taskStartTime     = 100 * time.Millisecond
	lateTaskStartTime = 650 * time.Millisecond

	// taskSurveyTime is how long the client that runs alone holds the lock, so that its frequent tasks are known before the
	// search. The search itself reveals the others.
	taskSurveyTime = 500 * time.Millisecond

	// taskWaitTime is how long Lockstep waits for more requests of a task that it has seen.
	taskWaitTime = 2 * time.Second
)

// A background holds the state of one client's background tasks.
type background struct {
	requests []request // that have arrived after all of the client's other requests
	due      ticks     // when they may be served; one turn for each tick keeps a task without pauses from using up the CPU

	// exposes, unless it is nil, selects a request that counts as the lock's, so that a fault can hit it.
	exposes func(trace.Op) bool

	// unprompted counts the requests since the client became passive. It is nil while a call is at work.
	unprompted requestCounts

	lastServed trace.Msg // the lock's latest request since it last had a new reason to send one
	promptedAt time.Time // of the latest notification, or the latest reply that cannot have been for a task
}

// isPassive reports whether the lock has no reason to send a request, because it has no call or waits for a notification.
func (c *client) isPassive() bool {
	if c.asked || c.awaitsReply() {
		return false
	}
	return !c.Busy() || c.WaitsOn != ""
}

// learnTask counts a request, and attributes its kind to a task once a passive client has kept sending it.
func (r *run) learnTask(c *client, m trace.Msg) {
	b := &c.background
	mayBeRetry := c.Fault != 0
	mayBeRecheck := c.Busy() && r.layout.Concerns(m) // a waiter may look at the lock again without a notification
	if mayBeRetry || mayBeRecheck || c.asked {
		b.unprompted = nil
		return
	}
	if b.unprompted == nil {
		if c.Busy() && c.WaitsOn == "" {
			return
		}
		b.unprompted = requestCounts{}
	}
	if kind, recurs := b.unprompted.add(kindOf(m)); recurs {
		r.tasks.add(kind)
	}
}

// isBackground reports whether a request that c has just sent stays out of the schedule.
func (r *run) isBackground(c *client, m trace.Msg) bool {
	isExposed := c.background.exposes != nil && c.background.exposes(m.Op)
	switch {
	case !r.tasks.has(m), isExposed:
		return false
	case !r.layout.Concerns(m):
		return true
	}
	if !r.leavesQueueAlone(c, m) { // its order matters, whoever has sent it
		return false
	}
	// A call may send the same request as the task, but only if it is not blocked.
	isBlocked := c.isPassive() && !r.hasJustWatchedOwnClaim(c)
	return isBlocked || c.awaitsReply() || r.waitsWithoutWatch(c, m)
}

// hasJustWatchedOwnClaim reports whether the acquire of c has set the watch that guards a hold, and so goes on without waiting.
func (r *run) hasJustWatchedOwnClaim(c *client) bool {
	return r.seen.IsClaimOf(c.WaitsOn, c.Client) && time.Since(c.background.promptedAt) <= shortestWait
}

// waitsWithoutWatch reports whether the call of c seems to have been blocked when m arrived, although its lock uses watches
// and no znode that it watches exists. That is how a lock looks that has missed a deletion or a notification.
func (r *run) waitsWithoutWatch(c *client, m trace.Msg) bool {
	last := c.background.lastServed
	followsWatchOrItself := last.Watch || kindOf(last) == kindOf(m)
	return r.usesWatches.Load() && followsWatchOrItself && time.Since(c.background.promptedAt) > shortestWait
}

// leavesQueueAlone reports whether a request only reads the lock, or renews a claim of c.
func (r *run) leavesQueueAlone(c *client, m trace.Msg) bool {
	if m.Op != trace.Set {
		return isPlainRead(m)
	}
	_, exists := r.znodes[m.Path]
	return !exists || r.seen.IsClaimOf(m.Path, c.Client)
}

// isPlainRead reports whether a request changes neither a znode nor a watch.
func isPlainRead(m trace.Msg) bool {
	reads := []trace.Op{trace.Exists, trace.Get, trace.GetChildren, trace.GetACL, trace.Sync}
	return slices.Contains(reads, m.Op) && !m.Watch
}

// divertBackground queues q as a background request, if it is one, and reports whether it has.
func (r *run) divertBackground(c *client, q request) bool {
	if q.msg.Class != trace.Request || isRoutine(q.msg) {
		return false
	}
	if !r.tasks.has(q.msg) {
		r.learnTask(c, q.msg)
	}
	if r.isBackground(c, q.msg) {
		c.background.requests = append(c.background.requests, q)
		return true
	}
	c.background.exposes = nil
	if !r.tasks.has(q.msg) {
		r.divertQueued(c)
	}
	return false
}

// divertQueued corrects a guess when another request of the lock arrives. The call cannot have been waiting for the
// reply to the queued request, so that one was the task's.
func (r *run) divertQueued(c *client) {
	if len(c.requests) != 1 {
		return
	}
	if q := c.requests[0]; r.tasks.has(q.msg) && r.leavesQueueAlone(c, q.msg) {
		c.background.requests = slices.Concat(q.preceding, []request{q}, c.background.requests)
		c.requests = nil
	}
}

// notePrompt records that the lock has a new reason to send requests: a call, a notification or a fault.
func (b *background) notePrompt() {
	b.unprompted = nil
	b.lastServed = trace.Msg{}
}

// take removes and returns the queued requests.
func (b *background) take() []request {
	requests := b.requests
	b.requests = nil
	return requests
}

// serveBackground answers the background requests that are due, unless a reply would overtake another message.
func (r *run) serveBackground() {
	now := r.host.now()
	for _, c := range r.clients {
		isDue := len(c.background.requests) > 0 && now >= c.background.due
		if !isDue || c.Crashed || c.IsCut || c.awaitsReply() || c.held(trace.Notice) > 0 {
			continue
		}
		c.background.due = now + 1
		r.processBackground(c, c.background.take())
		if c.held(trace.Notice) == 0 { // otherwise the task has fired its own client's watch, whose delivery is a step
			r.send(c)
		}
	}
}

// processBackground passes background requests to the server.
func (r *run) processBackground(c *client, requests []request) {
	for _, q := range requests {
		if q.link.Closed() {
			continue
		}
		if kind, _ := r.tasks.match(q.msg); !slices.Contains(r.announced, kind) {
			r.announced = append(r.announced, kind)
			r.say(english.T("run.background", "request", kind.String()))
		}
		r.locations.add(servedRequest{client: c, msg: q.msg, event: r.server.Trace().Len(), background: true})
		q.link.ReceiveRepeat(q.frame)
		if !isPlainRead(q.msg) {
			r.observeZnodes(c)
		}
	}
}

// awaitTaskStart lets the tasks that open has started take their first turn, which would otherwise look like part of acquire.
func (r *run) awaitTaskStart() {
	start := r.host.now()
	r.serveUntil(nil, func() bool { return r.host.now()-start >= toTicks(r.firstCall) }, nil)
}

// surveyTasks lets c, which runs alone, hold the lock while its background tasks show themselves.
func (r *run) surveyTasks(c *client) {
	start := r.host.now()
	r.serveUntil(nil, func() bool {
		limit := taskSurveyTime
		if len(c.background.unprompted) > 0 {
			limit = taskWaitTime
		}
		return r.host.now()-start >= toTicks(limit)
	}, nil)
}

// exposeTask waits for the next background request of a passive client, and queues it as one of the lock's, so that a fault
// can hit it. A task that mishandles a connection loss can break the lock. op may be NoOp, for any operation.
func (r *run) exposeTask(c *client, op trace.Op) {
	if !c.isPassive() || c.Crashed {
		return
	}
	c.background.exposes = func(sent trace.Op) bool { return op == trace.NoOp || sent == op }
	start := r.host.now()
	r.wait(func() bool { return len(c.requests) > 0 || r.host.now()-start > toTicks(taskWaitTime) })
	c.background.exposes = nil
}
