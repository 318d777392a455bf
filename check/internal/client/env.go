package client

import (
	"fmt"
	"math/bits"
	"slices"
	"time"

	"lockstep/lock"
	"lockstep/lock/resource"
	"lockstep/lock/simenv"
	"lockstep/redis"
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
	queue // each wait consumes one signal
)

// source is something that a task can wait for.
type source struct {
	kind    sourceKind
	name    string
	after   time.Duration
	signals int
	missed  bool // a watch was triggered while the client was offline
	ended   bool // a watch was ended by its session, or a subscription by its connection

	event  zk.EventType // see Visible.EventTypes
	states []zk.State   // that a watch on the connection state waits for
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

// take reports whether a wait for the source returns now.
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
			t.waits, t.woken = nil, s
			p.ready = append(p.ready, t)
			if t.main && s.kind != pauseTimer {
				p.proc.Waiting = false
			}
		}
	}
}

func (p *process) timer(kind sourceKind, d time.Duration) *source {
	p.spend()
	s := &source{kind: kind, after: d}
	p.timers = append(p.timers, s)
	return s
}

func (p *process) cancel(timer *source) {
	p.timers = slices.DeleteFunc(p.timers, func(s *source) bool { return s == timer })
}

// env implements scenarios.Process and lock.Probe.
type env struct{ *process }

func (e env) Wait(sources ...zk.Source) zk.Source {
	e.spend()
	t, waits := e.current, make([]*source, len(sources))
	for i, s := range sources {
		waits[i] = baseOf(s)
	}
	i := slices.IndexFunc(waits, (*source).take)
	if i < 0 {
		e.proc.Waiting = e.proc.Waiting || t.main && e.proc.CanWait()
		t.waits = waits
		e.block()
		i = slices.Index(waits, t.woken)
	}
	if t.main && e.tracker.Function == "" {
		e.note("woken", i)
	}
	return sources[i]
}

func (e env) After(d time.Duration) zk.Source { return e.timer(jobTimer, d) }
func (e env) Pause(d time.Duration) zk.Source { return e.timer(pauseTimer, d) }
func (e env) Stop(timer zk.Source)            { e.cancel(baseOf(timer)) }
func (e env) Order(string) zk.Source          { return &e.order }
func (e env) Name() string                    { return e.Config.Name }

func (e env) Mark() lock.Mark {
	e.marks = append(e.marks, e.timer(deadline, 0))
	return lock.Mark(len(e.marks) - 1)
}

func (e env) Passed(since lock.Mark, d time.Duration) bool {
	return d <= 0 || e.marks[since].signals > 0
}

func (e env) Unique() string {
	n := bits.TrailingZeros64(^(e.tokens | 1))
	if n == 64 {
		e.Unmodelled("unique() with more than 63 tokens in use", e.current.at)
	}
	e.tokens |= 1 << n
	return fmt.Sprintf("%s#%d", e.Name(), n)
}

func (e env) Now() time.Time {
	e.Unmodelled("clock()", e.current.at)
	return simenv.Epoch
}

func (e env) Go(_ string, code func()) {
	e.spend()
	e.spawn(code).at = e.current.at
}

func (e env) Stand(file string, line int) { e.current.at = trace.Spot{File: file, Line: int32(line)} }

func (e env) Halt(why error) {
	e.halted = why
	e.block()
}

func (e env) Phase(phase trace.ProcPhase, part trace.Hold, _ string) {
	e.proc = e.proc.Enter(phase, part, 0)
	e.note(phase, part)
}

func (e env) Use(a resource.Access) (int64, error) {
	a.Sum = 0 // the balance does not affect what clients do
	e.access = &a
	e.block()
	e.note("account", e.refused)
	return 0, resource.Verdict{Refused: e.refused}.Err()
}

func (e env) Place() lock.Place { return e.Connect(Libraries{e.process}) }

// Libraries creates a process's client for each service.
type Libraries struct{ p *process }

func (l Libraries) ZooKeeper() lock.Place { return lock.Place{ZK: zkClient{p: l.p}} }

func (l Libraries) Database() lock.Place { return lock.Place{Database: sqlClient(l)} }

func (l Libraries) Redis() lock.Place {
	c := &redisClient{p: l.p}
	c.Commands = redis.Commands{Doer: c}
	return lock.Place{Redis: []redis.Client{c}}
}

func (e env) Enter(l *lock.Lock, _ string) {
	if !slices.Contains(e.locks, l) {
		e.locks = append(e.locks, l)
	}
}

func (e env) Leave(_ *lock.Lock, r lock.Return) {
	e.note(r.Function, r.Result, r.Err != nil && r.Function != "give_up", r.TimedOut)
}

func (env) Waiting()               {}
func (env) TaskFailed(lock.Return) {}
