package client

import (
	"fmt"
	"slices"
	"time"

	"lockstep/internal/check/store"
	"lockstep/internal/recipe"
	"lockstep/lock"
	"lockstep/zk"
)

// maxTimers is the maximum number of pending timers per client. It equals the number of bits in Transition.KeptTimers.
const maxTimers = 64

// longPause is the length above which pauses are alike if delays are ignored. Without that limit, a backoff that doubles
// would keep making new states.
const longPause = 5 * time.Second

// Reduction: dead variables.
//
// Invariant: a state's key holds everything that can affect the client's future: its position in the job, its call
// stacks and operands, its pending requests and timers, and the values that it may still read. [recipe.Snapshot] omits a
// variable that is dead or feeds only messages, and caps a counter above the greatest constant that it is compared
// with. Watches and deadlines that no such value refers to are dropped.
//
// Soundness: clients with equal keys respond alike to every input, so the first one can stand for all. The analyses in
// internal/recipe/instrument keep a value unless they prove it irrelevant. A value that cannot be encoded makes the check
// inconclusive.
//
// Tests: TestSearchWithoutRandomRuns, TestSearchSeesContainersThatDecide, TestStealAfterRetriesIsDetected.

// snapshot returns the state of a process whose tasks are all blocked. It also removes from p the watches and deadlines
// that the recipe can no longer reach.
func (p *process) snapshot() *State {
	if p.haltErr != nil {
		return &State{Key: "halted " + p.haltErr.Error(), HaltErr: p.haltErr}
	}
	sessionEnded := p.sessionError() != nil
	stateless := !p.Service.Sessions && !p.Service.Transactions
	leavesNothingOpen := sessionEnded || stateless
	if len(p.tasks) == 0 && leavesNothingOpen {
		return p.finishedState(p.proc)
	}
	s := &State{
		Proc:       p.proc,
		Access:     p.access,
		Busy:       p.tracker.Busy(),
		CanReceive: len(p.inbox) > 0 || p.hungUp,
		Offline:    p.isOffline(),
		Renews:     p.renews,
		Connected:  p.connected,
	}
	if !sessionEnded {
		s.Holds = p.tracker.Holds
	}

	e := newEncoder(p)
	e.add(p.proc.Phase, p.proc.ConnState, p.proc.Waiting && p.DelayedDelivery, p.connected, p.lostWhileIdle, p.tracker.Time, p.access)
	if len(p.tasks) > 0 {
		e.add(string(p.journal), p.tracker.Function)
		for _, l := range p.locks {
			e.add(l.Resources())
			e.Add(l)
		}
	}
	for _, h := range s.Holds {
		e.add(h.Resources)
	}
	for _, t := range p.tasks {
		if !t.isMain {
			s.Background = true
			s.Tasks++
			s.NewestTask = t.origin
		}
		s.CanProceed = s.CanProceed || slices.Contains(t.waits, &p.orders)
		e.add("task")
		for _, c := range t.cancels {
			e.add("cancel", e.source(c))
		}
		for _, w := range t.waits {
			e.add(e.source(w))
		}
		if t.isMain {
			s.At = t.pos
			awaitsNotification := p.connected && slices.ContainsFunc(t.waits, p.firedByServer)
			s.MainHasRequest = p.pop == nil && slices.ContainsFunc(p.calls, func(c *call) bool { return c.task == t })
			s.Listening = p.pop != nil || awaitsNotification
		}
	}
	p.encodeConnection(s, e)
	p.timers = slices.DeleteFunc(p.timers, func(t *source) bool { return t.kind == deadline && !slices.Contains(e.sources, t) })
	for _, t := range p.timers {
		e.add("timer", e.source(t))
		s.Timers = append(s.Timers, Timer{
			After:    t.delay,
			Deadline: t.kind == deadline,
			OfJob:    t.kind == jobTimer,
			OfTask:   p.endsBackgroundWait(t),
			OnServer: t.kind == serverTimer,
		})
	}
	s.UsedTime = s.Busy && p.hasUsedTime(e.sources)
	if len(s.Timers) > maxTimers {
		e.Opaque = "more than 64 pending timers"
	}
	if e.Opaque != "" {
		s.isOpaque = true
		p.OnUnmodelled(e.Opaque, p.current.pos)
	}
	s.Key = string(e.Key)
	p.keyBuffer = e.Key
	s.Variables = append(e.Variables, recipe.Variable{Name: "background()", Value: fmt.Sprint(len(p.tasks))})
	return s
}

func (p *process) endsBackgroundWait(timer *source) bool {
	return slices.ContainsFunc(p.tasks, func(t *task) bool { return !t.isMain && slices.Contains(t.waits, timer) })
}

// hasUsedTime reports whether the current call has used time, even if the recipe has yet to notice. reachable holds the
// sources that the recipe can still read.
func (p *process) hasUsedTime(reachable []*source) bool {
	isPassedDeadline := func(s *source) bool { return s.kind == deadline && s.fired() }
	isPopTimeout := func(in Input) bool { return in.Message.Topic == store.Wakeup && in.Message.TimedOut() }
	switch {
	case p.tracker.Time != NoTimeUsed, slices.ContainsFunc(reachable, isPassedDeadline):
		return true
	case p.jobTimer != nil && p.jobTimer.fired():
		return true
	}
	return slices.ContainsFunc(p.inbox, isPopTimeout)
}

// firedByServer reports whether s is a watch or a subscription.
func (p *process) firedByServer(s *source) bool {
	return slices.Contains(p.watches, s) || slices.ContainsFunc(p.subscriptions, func(sub *subscription) bool { return sub.source == s })
}

func (p *process) encodeConnection(s *State, e *encoder) {
	e.add(p.session, p.reconnected, p.hungUp)
	if p.renews {
		e.add("renews", p.inDoubt)
	}
	answered := 0
	for _, in := range p.inbox {
		e.add("inbox", fmt.Sprintf("%p %v %s", in.Message, *in.Message, in.Message.ZK))
		if in.Kind == Reply {
			answered++
			s.ReplyInFlight = true
		}
	}
	for i, c := range p.calls {
		e.add("call", slices.Index(p.tasks, c.task), c.key, c.watch != nil, c.hasTimestamp)
		switch {
		case p.hungUp: // the request never reaches the server
		case i >= answered && p.pop != nil:
			e.add("blocked")
			s.topics = append(s.topics, store.Wakeup)
		case i >= answered:
			s.Calls = append(s.Calls, Call{c.request, c.task.pos, slices.ContainsFunc(c.task.cancels, (*source).fired)})
			s.SendsTimestamp = s.SendsTimestamp || c.hasTimestamp
		case c.watch != nil:
			s.topics = append(s.topics, c.watch.name)
		case len(c.request.Command) == 2 && c.request.Command[0] == "SUBSCRIBE":
			s.topics = append(s.topics, c.request.Command[1])
		}
	}
	for _, sub := range p.subscriptions {
		e.add("subscription", e.source(sub.source))
		s.topics = append(s.topics, sub.name)
	}
	p.stateWatches = slices.DeleteFunc(p.stateWatches, func(w *source) bool { return !slices.Contains(e.sources, w) })
	for _, w := range p.stateWatches {
		e.add("state watch", e.source(w))
	}
	p.watches = slices.DeleteFunc(p.watches, func(w *source) bool { return !slices.Contains(e.sources, w) })
	for _, w := range p.watches {
		s.topics = append(s.topics, w.name)
	}
}

// encoder builds the key of a state. It numbers sources in order of first appearance.
type encoder struct {
	recipe.Snapshot
	sources       []*source
	ignoresDelays bool // see [Config.IgnoresDelays]
}

func newEncoder(p *process) *encoder {
	e := &encoder{ignoresDelays: p.IgnoresDelays}
	e.Key = p.keyBuffer[:0]
	e.Source = func(s zk.Source) string { return e.source(baseOf(s)) }
	e.Deadline = func(since lock.Mark, d time.Duration) string {
		p.marks[since].delay = d
		return e.source(p.marks[since])
	}
	return e
}

func (e *encoder) add(values ...any) { e.Key = fmt.Appendln(e.Key, values...) }

func (e *encoder) source(s *source) string {
	if s == nil {
		return "none"
	}
	if i := slices.Index(e.sources, s); i >= 0 {
		return fmt.Sprint("source ", i)
	}
	e.sources = append(e.sources, s)
	encoded := *s
	if s.kind == pauseTimer && e.ignoresDelays {
		encoded.delay = min(s.delay, longPause)
	}
	return fmt.Sprint(encoded)
}
