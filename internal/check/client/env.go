package client

import (
	"fmt"
	"math/bits"
	"slices"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/recipe/locktarget"
	"lockstep/internal/redis"
	"lockstep/internal/service/account"
	"lockstep/internal/service/simenv"
	"lockstep/lock"
	"lockstep/trace"
	"lockstep/zk"
)

type sourceKind uint8

const (
	latch sourceKind = iota
	jobTimer
	pauseTimer
	serverTimer
	deadline
	dataWatch
	existWatch
	childWatch
	queue // a counting source: each wait consumes one signal
)

// source is an event source that a task can wait for, such as a timer or a watch.
type source struct {
	kind    sourceKind
	name    string
	delay   time.Duration
	signals int
	missed  bool // the watch was triggered, but the client has not been notified yet
	ended   bool // the watch's session or the subscription's connection has ended

	event  zk.EventType // type of the watch event; set only if Visibility.EventTypes is true
	states []zk.State   // connection states that trigger a state watch
}

func (s *source) String() string { return s.name }
func (s *source) base() *source  { return s }

func (s *source) Event() zk.Event {
	if s.ended {
		return zk.Event{Type: zk.EventSession}
	}
	return zk.Event{Type: s.event, Path: s.name}
}

func baseOf(s zk.Source) *source {
	if s == nil {
		return nil
	}
	return s.(interface{ base() *source }).base()
}

// take polls the source without blocking, and reports whether it has a signal. If the source is a queue, take consumes
// that signal.
func (s *source) take() bool {
	if s == nil || s.signals == 0 {
		return false
	}
	if s.kind == queue {
		s.signals--
	}
	return true
}

func (p *process) fire(s *source) {
	if s.kind == queue || s.signals == 0 {
		s.signals++
	}
	for _, t := range p.tasks {
		if slices.Contains(t.waits, s) && s.take() {
			t.waits = nil
			t.wokenBy = s
			p.ready = append(p.ready, t)
			if t.isMain && s.kind != pauseTimer {
				p.proc.Waiting = false
			}
		}
	}
}

func (p *process) newTimer(kind sourceKind, d time.Duration) *source {
	p.countOp()
	s := &source{kind: kind, delay: d}
	p.timers = append(p.timers, s)
	return s
}

func (p *process) cancelTimer(timer *source) {
	p.timers = slices.DeleteFunc(p.timers, func(s *source) bool { return s == timer })
}

// env implements scenarios.Process and recipe.Probe.
type env struct{ *process }

func (e env) Wait(sources ...zk.Source) zk.Source {
	e.countOp()
	t := e.current
	waits := make([]*source, len(sources))
	for i, s := range sources {
		waits[i] = baseOf(s)
	}
	i := slices.IndexFunc(waits, (*source).take)
	if i < 0 {
		startsWaiting := t.isMain && e.proc.CanWait()
		e.proc.Waiting = e.proc.Waiting || startsWaiting
		t.waits = waits
		e.block()
		i = slices.Index(waits, t.wokenBy)
	}
	if t.isMain && e.tracker.Function == "" {
		e.appendJournal("woken", i)
	}
	return sources[i]
}

func (e env) After(d time.Duration) zk.Source {
	e.jobTimer = e.newTimer(jobTimer, d)
	return e.jobTimer
}

func (e env) Pause(d time.Duration) zk.Source { return e.newTimer(pauseTimer, d) }
func (e env) Stop(timer zk.Source)            { e.cancelTimer(baseOf(timer)) }
func (e env) Order(string) zk.Source          { return &e.orders }
func (e env) Name() string                    { return e.Config.Name }

func (e env) Mark() lock.Mark {
	e.marks = append(e.marks, e.newTimer(deadline, 0))
	return lock.Mark(len(e.marks) - 1)
}

func (e env) Passed(since lock.Mark, d time.Duration) bool {
	passed := d <= 0 || e.marks[since].signals > 0
	if passed {
		e.noticed = append(e.noticed, timerID{deadline: d})
	}
	return passed
}

func (e env) Unique() string {
	n := bits.TrailingZeros64(^(e.tokens | 1))
	if n == 64 {
		e.OnUnmodelled("unique() with more than 63 tokens in use", e.current.pos)
	}
	e.tokens |= 1 << n
	return fmt.Sprintf("%s#%d", e.Name(), n)
}

func (e env) Now() time.Time {
	e.OnUnmodelled("clock()", e.current.pos)
	return simenv.Epoch
}

func (e env) Go(_ string, fn func()) {
	e.countOp()
	t := e.spawn(fn)
	t.pos = e.current.pos
	t.origin = e.current.pos
}

func (e env) Stand(file string, line int) {
	e.current.pos = trace.SourcePos{File: file, Line: int32(line)}
}

func (e env) Halt(err error) {
	e.haltErr = err
	e.block()
}

func (e env) Phase(phase trace.ProcPhase, part trace.Hold, _ string) {
	e.proc = e.proc.Enter(phase, part, 0)
	e.jobTimer = nil
	e.appendJournal(phase, part)
}

// Reduction: account without a balance.
//
// Invariant: the balance is always 0. In its place, the checker records which clients have seen the latest write.
//
// Soundness: no recipe can read the balance, and a job only adds to it. An update is lost exactly when the account
// accepts a write from a client that has not seen the previous one.
//
// Tests: TestFencingPreventsLostUpdates.

func (e env) Use(a account.Access) (int64, error) {
	a.Sum = 0 // the balance does not affect what clients do
	e.access = &a
	e.block()
	e.appendJournal("account", e.accessRefused)
	return 0, account.Reply{Refused: e.accessRefused}.Err()
}

func (e env) Target() locktarget.Target { return e.Connect(Factory{e.process}) }

// Factory creates a process's client for each service.
type Factory struct{ process *process }

func (f Factory) ZooKeeper() locktarget.Target {
	return locktarget.Target{ZK: zkClient{process: f.process}}
}

func (f Factory) Database() locktarget.Target { return locktarget.Target{Database: sqlClient(f)} }

func (f Factory) Redis() locktarget.Target {
	c := &redisClient{process: f.process}
	return locktarget.Target{Redis: []redis.Client{c}}
}

func (e env) Enter(l *recipe.Lock, _ string) {
	if !slices.Contains(e.locks, l) {
		e.locks = append(e.locks, l)
	}
}

func (e env) Leave(_ *recipe.Lock, r recipe.Return) {
	e.appendJournal(r.Function, r.Result, r.Err != nil && r.Function != "give_up", r.TimedOut)
}

func (env) Waiting()                 {}
func (env) TaskFailed(recipe.Return) {}

// WallClock implements recipe.WallClock.
func (t *Tracker) WallClock() time.Time {
	if c, ok := t.Process.(recipe.WallClock); ok {
		return c.WallClock()
	}
	return t.Now()
}

func (e env) WallClock() time.Time {
	if e.clockRead == nil {
		e.clockRead = new(e.current.pos)
	}
	return time.UnixMilli(e.now)
}
