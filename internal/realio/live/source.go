package live

import (
	"fmt"
	"slices"
	"time"

	"lockstep/trace"
)

// Source is an event source that a task can wait for. Other types may embed it.
type Source struct {
	Process *Process
	Text    string // description of the awaited event
	Path    string // the awaited znode or Redis channel, if any
	Counted bool   // each Fire ends one wait; otherwise the source stays fired until Reset

	kind      sourceKind
	fireCount int
	periodic  bool // the source is a retry or renewal timer, which does not keep the run from ending
}

// A sourceKind tells what fires a source, which determines how the trace records the end of a wait.
type sourceKind uint8

const (
	firedByEvent sourceKind = iota // the latest event of the trace, such as a notification
	firedByTimer                   // no event; the cause is the event during which the timer was started
	firedByOrder                   // no event, and no cause either, which is how narration tells it from a timeout
)

func (s *Source) String() string  { return s.Text }
func (s *Source) source() *Source { return s }

// Fire wakes the tasks that are waiting for the source, or only one if the source is counted. The cause is the number
// of the triggering trace event, or -1.
func (s *Source) Fire(cause int) {
	s.fireCount++
	p := s.Process
	for _, t := range p.tasks {
		if slices.Contains(t.waits, s) && s.consume() {
			t.wakeSource = s
			if t == p.main && !s.periodic { // a client that polls is still waiting
				p.Node.endWait(s.kind)
			}
			t.Wake(cause)
		}
	}
	p.world.Notify()
}

// Reset discards all earlier firings, so that waiting for the source blocks again.
func (s *Source) Reset() { s.fireCount = 0 }

// Pending returns the number of firings of a counted source that no wait has consumed yet.
func (s *Source) Pending() int { return s.fireCount }

// consume reports whether the source has fired. For a counted source, it also uses up one firing.
func (s *Source) consume() bool {
	if s == nil || s.fireCount == 0 {
		return false
	}
	if s.Counted {
		s.fireCount--
	}
	return true
}

func (p *Process) order(name string) *Source {
	if p.orders[name] == nil {
		p.orders[name] = &Source{Process: p, Counted: true, kind: firedByOrder, Text: "the order to " + name}
	}
	return p.orders[name]
}

// giveOrder delivers an order. During a pause it becomes overdue like a timer, so that it keeps its place in the backlog.
func (p *Process) giveOrder(name string) {
	if p.Node.Life == trace.Paused {
		p.overdue = append(p.overdue, &timer{source: p.order(name), due: time.Now(), cause: -1})
		return
	}
	p.order(name).Fire(-1)
}

type timer struct {
	source    *Source
	handle    *time.Timer
	due       time.Time
	cause     int
	startTime trace.Time
}

func (p *Process) startTimer(d time.Duration, periodic bool) *Source {
	task := p.Enter()
	defer p.Leave()
	s := &Source{Process: p, Text: fmt.Sprintf("%v to pass", d), kind: firedByTimer, periodic: periodic}
	t := &timer{source: s, due: time.Now().Add(d), cause: p.Cause, startTime: p.world.Now()}
	if periodic {
		task.retryTimer = t
	}
	p.timers[s] = t
	t.handle = time.AfterFunc(d, func() {
		p.world.Mu.Lock()
		defer p.world.Mu.Unlock()
		switch {
		case p.timers[s] == nil:
		case p.Node.Life == trace.Paused:
			p.overdue = append(p.overdue, t)
		default:
			s.Fire(t.cause)
		}
		delete(p.timers, s)
	})
	return s
}

func (p *Process) stopTimer(s *Source) {
	if t := p.timers[s]; t != nil {
		t.handle.Stop()
		delete(p.timers, s)
	}
	p.overdue = slices.DeleteFunc(p.overdue, func(t *timer) bool { return t.source == s })
}

// FireOverdue fires the timers that expired while the process was paused. If the given time is not zero, timers that
// were due after it remain pending. After a pause, the backend must interleave calls to FireOverdue with the delivery
// of held messages, so that both happen in their original order.
func (p *Process) FireOverdue(until time.Time) {
	for p.FireNextOverdue(until) {
	}
}

// FireNextOverdue is like [Process.FireOverdue], but fires at most one timer. It reports whether it did.
func (p *Process) FireNextOverdue(until time.Time) bool {
	if len(p.overdue) == 0 {
		return false
	}
	t := p.overdue[0]
	if !until.IsZero() && t.due.After(until) {
		return false
	}
	p.overdue = p.overdue[1:]
	t.source.Fire(t.cause)
	return true
}

// Sleeping reports whether the process has a pending timer other than a retry or renewal timer. Such a timer keeps the
// run from ending.
func (p *Process) Sleeping() bool {
	for _, t := range p.timers {
		if !t.source.periodic {
			return true
		}
	}
	return false
}

// WillRetry records that the task is about to wait on the server for at most the given timeout. LastRetry treats that
// wait like an Env.Pause timer.
func (t *Task) WillRetry(timeout time.Duration) {
	t.retryTimer = &timer{startTime: t.process.world.Now(), due: time.Now().Add(timeout)}
}

// LastRetry returns the time at which the last retry or renewal timer of a running client is due. It considers only
// timers that were started before the given time, and returns 0 if there are none.
func (w *World) LastRetry(before trace.Time) (due trace.Time) {
	w.AnyProcess(func(p *Process) bool {
		for _, t := range p.tasks {
			if t.retryTimer != nil && t.retryTimer.startTime < before {
				due = max(due, trace.Time(t.retryTimer.due.Sub(w.Epoch)))
			}
		}
		return false
	})
	return due
}
