package program

import (
	"context"
	"fmt"
	"net"
	"regexp"
	"slices"
	"time"

	"lockstep/internal/zkserver"
	"lockstep/trace"
	"lockstep/trace/fault"
)

const (
	maxPrinted       = 40  // lines of each client's output in a trace
	maxStepsPerRound = 100 // steps that make progress, for each client and round
)

// A run executes one schedule against its own server. Its state belongs to the goroutine that calls execute; other
// goroutines use post.
type run struct {
	*checker
	pace
	result
	ctx      context.Context
	host     *host
	server   *zkserver.Manual
	clients  []*client
	events   chan func()
	done     chan struct{}
	stall    stall
	injected triggers // the faults that inject has applied

	acquireSent bool // some acquire has sent a request

	theft, theftLine string // describe the deletion of another client's znode, and where it came from
	robbedHolder     bool   // that client held the lock
}

// A result is the outcome of a run. The run was clean if it has neither a violation nor a reason for being abandoned.
type result struct {
	steps     Schedule
	violation *violation
	abandoned string
	exit      error // describes a process that has exited, even if that was allowed
	trace     *trace.Trace
	locations locations
	acquired  bool // some client has held the lock
	unfair    bool
	polls     bool
	wakeups   int // most waiters that one release has notified

	allowedExit error  // the exit, if it followed an expiry
	ownTimeout  string // an error that was accepted as a timeout of the lock
}

// execute replays script, and then lets s choose the steps until all clients have finished.
func (ch *checker) execute(ctx context.Context, h *host, p pace, script Schedule, s *strategy) *run {
	r := &run{checker: ch, pace: p, ctx: ctx, host: h, events: make(chan func(), 64), done: make(chan struct{})}
	r.server = zkserver.NewManual(msg.English().T("run.start"))
	r.trace = r.server.Trace()
	defer r.close()
	for _, path := range ch.layout.parents {
		r.server.Mkdir(path)
	}
	r.resetStall()
	for _, st := range script {
		r.replay(st)
	}
	for i, rounds := range s.rounds {
		if i >= len(r.clients) {
			r.replay(step{client: i, action: open})
		}
		if !r.over() {
			r.clients[i].rounds, r.clients[i].retries = rounds, r.Again
		}
	}
	for r.settle(); !r.over(); r.settle() {
		r.wait(func() bool { return len(r.enabled()) > 0 || r.finished() || r.stalled() })
		switch {
		case r.over():
		case r.finished():
			r.checkTheft()
			return r
		case r.stalled():
			r.reportStall()
		case r.stall.progress > maxStepsPerRound*len(r.clients)*(r.Rounds+r.Again)+len(script):
			r.abandon(msg.T("abandoned.long"))
		case len(r.enabled()) > 0:
			s.advance(r)
		}
	}
	if ctx.Err() != nil {
		r.abandon(msg.T("abandoned.stopped"))
	}
	return r
}

func (r *run) close() {
	r.locateViolation()
	close(r.done)
	for _, c := range r.clients {
		c.process.subscribe(c.id, nil, nil)
		c.process.call(c.id, "close")
	}
	r.server.Close()
}

// post queues f for the run's goroutine. It reports whether the run is still in progress.
func (r *run) post(f func()) bool {
	select {
	case <-r.done:
		return false
	default:
	}
	select {
	case r.events <- f:
		return true
	case <-r.done:
		return false
	}
}

func (r *run) over() bool { return r.violation != nil || r.abandoned != "" || r.ctx.Err() != nil }

func (r *run) abandon(reason string) {
	if r.violation == nil && r.abandoned == "" {
		r.abandoned = reason
	}
}

func (r *run) state() *trace.State { return r.server.Trace().Head() }

func (r *run) filter(match func(*client) bool) []*client {
	return slices.DeleteFunc(slices.Clone(r.clients), func(c *client) bool { return !match(c) })
}

func (r *run) waiters() []*client {
	return r.filter(func(c *client) bool { return c.in(trace.Acquiring) })
}

// clientAt returns the client that has the given trace node, or nil.
func (r *run) clientAt(n trace.Node) *client {
	if i := slices.IndexFunc(r.clients, func(c *client) bool { return c.node == n }); i >= 0 {
		return r.clients[i]
	}
	return nil
}

// enabled returns the next fault-free step of each client that has one.
func (r *run) enabled() (steps []step) {
	for _, c := range r.clients {
		for _, a := range []action{serve, deliver, release, acquire} {
			if st := (step{client: c.index, action: a}); r.can(st) && (a != acquire || c.rounds > 0) {
				steps = append(steps, st)
				break
			}
		}
	}
	return steps
}

// can reports whether a step other than open is possible now.
func (r *run) can(st step) bool {
	c := r.clients[st.client]
	switch st.action {
	case acquire, try, tryLong:
		return c.in(trace.Idle) || c.in(trace.Failed)
	case awaitTimeout:
		return !c.in(trace.Acquiring) || !c.timed
	case release, longHold:
		return c.in(trace.Holding)
	case serve, serveLate:
		return len(c.requests) > 0
	case loseRequest, loseReply:
		return c.next().Class == trace.Request && c.next().Op == st.op
	case deliver:
		return !c.crashed && c.held(trace.Notice)+c.held(trace.Reply) > 0
	}
	return c.active() && c.connected()
}

// apply executes a step that is possible.
func (r *run) apply(st step) {
	if st.action == awaitTimeout {
		return // handleAnswer has recorded it
	}
	r.steps = append(r.steps, st)
	r.perform(st)
}

// perform is like apply, but does not add the step to the schedule.
func (r *run) perform(st step) {
	c := r.clients[st.client]
	r.countStep(st)
	switch st.action {
	case acquire, try, tryLong:
		r.startAcquire(c, st.action)
	case longHold:
		r.holdLong(c)
	case release:
		c.timed = false
		r.setPhase(c, trace.Releasing, "")
		c.process.call(c.id, "release")
	case serveLate:
		r.serve(c, 0)
	case serve:
		r.serve(c, 0)
		r.flush(c)
	case deliver:
		r.flush(c)
	default:
		r.inject(c, st.action)
	}
	r.serveRoutine(c)
}

func (r *run) startAcquire(c *client, a action) {
	c.rounds--
	c.attempt = attempt{timed: a == try, startedAt: len(r.steps), oldClaims: r.claimsOf(c)}
	c.excused = c.excused && !c.recovered()
	for _, o := range r.waiters() {
		o.contended = true
	}
	c.contended = len(c.oldClaims) > 0 || r.hasRivals(c)
	r.setPhase(c, trace.Acquiring, "")
	switch a {
	case try:
		c.process.call(c.id, fmt.Sprint("try ", max(1, r.timeout().Milliseconds())))
	case tryLong:
		c.process.call(c.id, fmt.Sprint("try ", longTimeout.Milliseconds()))
	default:
		c.process.call(c.id, "acquire")
	}
}

// holdLong serves the other clients while holder keeps the lock. Their steps are not part of the schedule, because their
// number depends on timing. The hold is measured in real time, as a lock's own timeouts are.
func (r *run) holdLong(holder *client) {
	r.say(msg.English().T("run.holds", "who", holder.name, "time", r.Hold))
	start := time.Now()
	for turn := 0; ; turn++ {
		var next []step
		r.wait(func() bool {
			next = slices.DeleteFunc(r.enabled(), func(st step) bool { return st.action != serve && st.action != deliver })
			return len(next) > 0 || time.Since(start) >= r.Hold
		})
		if r.over() || time.Since(start) >= r.Hold {
			return
		}
		st := next[turn%len(next)]
		if !r.isRepeat(st) && r.clients[st.client].waitsOn == "" {
			start = time.Now() // the client had not yet begun to wait
		}
		r.perform(st)
		r.throttle()
	}
}

// inject applies a fault to a client.
func (r *run) inject(c *client, a action) {
	r.injected |= triggerOf(c, a)
	c.fault, c.reconnecting = a, a != crash
	c.excused = true
	if c.in(trace.Acquiring) && c.next().Class == trace.Request {
		c.unanswered = true
	}
	c.lastRequest = trace.Msg{}
	c.discard()
	switch a {
	case crash:
		c.crashed, c.requests = true, nil
		r.server.Inject(c.node, fault.Crash)
		c.discard()
		return // its connections stay open and silent
	case expire:
		c.expired, c.stale = true, r.mayHaveWon(c)
		c.lostWatch = c.waitsOn != "" && len(c.requests) == 0
		r.server.Inject(c.node, fault.Expire)
	case disconnect:
		r.server.Inject(c.node, fault.Disconnect)
	case loseRequest:
		r.serve(c, fault.DropRequest)
	case loseReply:
		c.repeatsDelete = c.in(trace.Releasing) && c.next().Op == trace.Delete
		r.serve(c, fault.DropReply)
	}
	c.discard()
	r.flush(c)
	r.stopWaiting(c)
}

// triggerOf classifies a fault that is about to be injected.
func triggerOf(c *client, a action) triggers {
	switch {
	case a == crash:
		return afterCrash
	case a == expire:
		return afterExpiry
	case c.phase != trace.Acquiring:
		return afterLossInRelease
	case a == loseReply && c.next().Op == trace.Create:
		return afterLostCreate
	}
	return afterLossInAcquire
}

// open adds a client and waits until it is ready.
func (r *run) open() {
	c := &client{index: len(r.clients), id: r.host.newClientID(), node: r.server.AddClient()}
	c.name, c.process = r.trace.Name(c.node), r.host.processes[c.index%len(r.host.processes)]
	port, owner := r.fixedPort, (*client)(nil)
	if port == nil {
		var err error
		if port, err = r.host.newPort(); err != nil {
			r.fail(err)
			return
		}
		owner = c
	}
	port.handler.Store(new(func(nc net.Conn) { r.readConn(owner, nc) }))
	r.clients, r.steps = append(r.clients, c), append(r.steps, step{client: c.index, action: open})
	var onOutput func(string)
	if r.showOutput {
		onOutput = func(line string) { r.post(func() { r.recordOutput(c, line) }) }
	}
	c.process.subscribe(c.id, func(a answer) { r.post(func() { r.handleAnswer(c, a) }) }, onOutput)
	c.process.call(c.id, "open "+port.address())
	r.resetStall()
	r.wait(func() bool { return !c.busy() || r.stalled() })
	if c.busy() && !r.over() {
		r.reportStall()
	}
	// Libraries connect in the background. On a shared port, only the order of connections shows whose they are.
	if r.fixedPort != nil && r.alone {
		r.wait(func() bool { return r.silence(c) > r.quiet || len(c.links) > 0 && r.silence(c) > r.quiet/4 })
		r.layout.linksInOpen = len(c.links)
	} else {
		r.wait(func() bool { return len(c.links) >= r.layout.linksInOpen || r.silence(c) > r.patience })
	}
}

func (r *run) recordOutput(c *client, line string) {
	if c.phase != trace.NotStarted && !c.crashed && c.printed < maxPrinted && !libraryLog.MatchString(line) {
		c.printed++
		r.say(msg.English().T("run.prints", "who", c.name, "line", line))
	}
}

func (r *run) say(text string) {
	r.server.Record(trace.Event{Kind: trace.Say, Node: trace.NoNode, Text: text})
}

func (r *run) setPhase(c *client, phase trace.ProcPhase, reason string) {
	c.phase, c.waitsOn = phase, ""
	r.server.SetPhase(c.node, phase, r.layout.lock, reason)
	r.touch(c)
	r.resetStall()
}

// handleAnswer ends a client's call.
func (r *run) handleAnswer(c *client, a answer) {
	acquiring := c.phase == trace.Acquiring
	r.observeWait(c)
	switch {
	case !c.busy():
	case a.result == "error" && acquiring && c.mayHaveTimedOut() && timeoutWords.MatchString(a.text):
		r.ownTimeout = displayLine(a.text)
		r.handleTimeout(c)
	case a.result == "error":
		r.handleError(c, displayLine(a.text))
	case a.result == "ok" && acquiring:
		r.setPhase(c, trace.Holding, msg.English().T("run.acquired"))
		r.acquired = true
		r.checkAcquire(c)
	case a.result == "ok":
		r.setPhase(c, trace.Idle, "")
	case a.result == "timeout" && acquiring:
		r.handleTimeout(c)
	case a.result == "unsupported" && acquiring && r.steps[c.startedAt-1].action != acquire:
		r.noTimeouts.Store(true)
		r.steps[c.startedAt-1].action, c.timed = acquire, false
		c.process.call(c.id, "acquire")
	default:
		c.process.abort("the program answered %q to %s; expected ok or error TEXT", a.result, callNames[c.phase])
	}
}

// timeoutWords matches the errors with which locks report their own timeouts.
var timeoutWords = regexp.MustCompile(`(?i)timed?[ _-]?out|deadline|within \d|超时`)

func (r *run) handleTimeout(c *client) {
	r.steps = append(r.steps, step{client: c.index, action: awaitTimeout})
	r.setPhase(c, trace.Idle, msg.English().T("run.timeout"))
	r.checkTimeout(c)
}

var callNames = map[trace.ProcPhase]string{trace.NotStarted: "open", trace.Acquiring: "acquire", trace.Releasing: "release"}

// handleError ends a call that has failed. As in the model checker, the client keeps its session after a failed acquire.
// After a failed release, the application knows that it may still hold the lock, so it is assumed to exit.
func (r *run) handleError(c *client, text string) {
	phase := c.phase
	r.setPhase(c, trace.Failed, text)
	c.errorKey = errorKey(callNames[phase], text)
	c.errorText = english.T("because.error", "call", callNames[phase], "who", c.name, "error", text)
	switch {
	case !c.excused:
		r.reportError(c, callNames[phase])
	case phase == trace.Releasing:
		r.say(english.T("run.assumed-exit", "who", c.name))
		r.inject(c, crash)
	case c.retries > 0:
		c.retries--
		c.rounds++
	default:
		c.rounds = 0
	}
}

// replay executes a step of a script. The program may behave differently this time, so replay first lets the client
// catch up, and skips a step that does not become possible.
func (r *run) replay(st step) {
	if r.over() {
		return
	}
	if st.action == open {
		r.open()
		return
	}
	c := r.clients[st.client]
	for range maxStepsPerRound / 10 {
		r.settle()
		catchUp := func() int {
			return slices.IndexFunc(r.enabled(), func(e step) bool { return e.client == c.index && (e.action == serve || e.action == deliver) })
		}
		r.wait(func() bool {
			return r.can(st) || st.action == deliver || catchUp() >= 0 || r.silence(c) > r.replayWait(c)
		})
		switch i := catchUp(); {
		case r.over():
			return
		case r.can(st):
			r.apply(st)
			return
		case i < 0 || st.action == deliver:
			return
		default:
			r.apply(r.enabled()[i])
		}
	}
}
