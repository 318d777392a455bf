package program

import (
	"cmp"
	"context"
	"sync"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/zk"
)

// This file runs the schedules of a check inside a Go test, for package locktest.

const (
	suiteClients = 3 // unless a trial asks for another number

	// virtualHold is the length of a long hold in virtual time, where it costs little.
	virtualHold = 2 * time.Minute
)

// VirtualTime runs functions on a virtual clock. Its functions stand for those of testing/synctest, which only a test may link.
type VirtualTime struct {
	Run      func(f func()) error // fails if f cannot finish, which may then still be running
	WaitIdle func()
}

// SuiteOptions specifies the test of a lock.
type SuiteOptions struct {
	Open      Opener
	Path      string // of the lock; a znode there is created if the lock turns out to need one
	HasParent bool   // that znode exists before each run in any case
	Terms     Terms
	TTL       bool // the in-memory servers accept TTL znodes
	Once      bool // no client uses the lock again after it has released it

	Virtual *VirtualTime // nil for real time

	// NewServer returns the server of a run, whose trace begins with a narration. If it is nil, the servers are in memory.
	NewServer func(ctx context.Context, narration string) (*zkserver.Manual, error)
}

// A Suite tests one lock. Unlike the runs of a search, its trials do not learn from each other, so each can be repeated alone.
type Suite struct {
	options SuiteOptions

	// These fields hold what the first runs have shown.
	layout     layout
	learned    learned
	noTimeouts bool
	coverage   coverage
	worksAlone bool
	broken     *Trial // the run of a lock that cannot be tried any further, or nil

	learnMore sync.Once
	excuses   judge.Knowledge // from the runs of learnMore
}

// NewSuite returns a suite, on which [Suite.Learn] must succeed before any trial.
func NewSuite(o SuiteOptions) *Suite {
	s := &Suite{options: o}
	s.layout.likelyParent = o.Path
	if o.HasParent {
		s.layout.parents = []string{o.Path}
	}
	return s
}

// Learn runs the lock without faults, to find its znodes and its sites.
func (s *Suite) Learn(ctx context.Context) error {
	if err := s.learnLayout(ctx); err != nil || s.broken != nil {
		return err
	}
	return s.learnSites(ctx)
}

// newChecker returns a checker for one run, which knows what the suite has learned.
func (s *Suite) newChecker(clients int) *checker {
	ch := &checker{layout: s.layout}
	ch.Options = Options{Clients: clients, Rounds: 2, Hold: DefaultHold, Patience: DefaultPatience, ZooKeeper: zk.V380, TTL: s.options.TTL}
	ch.isolation = newProcesses
	if s.options.Virtual != nil {
		ch.Hold = virtualHold
	}
	if s.options.Once || s.layout.singleUse {
		ch.Rounds = 1
	}
	ch.setLearned(s.learned)
	ch.noTimeouts.Store(s.noTimeouts)
	return ch
}

// pace returns the waiting times of a trial. It has the patience of a confirmation, so its stalls need none in virtual time.
func (s *Suite) pace(ch *checker) pace {
	p := ch.searchPace()
	p.patience = toTicks(ch.Patience)
	p.mayPoll = true
	return p
}

// host runs f with a host for the clients of ch.
func (s *Suite) host(ctx context.Context, ch *checker, f func(context.Context, *host) *run) (*run, error) {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	ch.fail = fail
	local := &localHost{}
	if s.options.NewServer != nil {
		var err error
		if local.server, err = s.options.NewServer(ctx, english.T("run.start")); err != nil {
			return nil, err
		}
	}
	var r *run
	execute := func() {
		h := newLocalHost(ctx, local, s.options.Open, ch.Clients, fail)
		defer h.stopLocal()
		r = f(ctx, h)
	}
	if virtual := s.options.Virtual; virtual != nil {
		local.waitIdle = virtual.WaitIdle
		if err := virtual.Run(execute); err != nil {
			return nil, err
		}
	} else {
		execute()
	}
	return r, cmp.Or(context.Cause(ctx), r.closeErr)
}

// execute is like [checker.execute].
func (s *Suite) execute(ctx context.Context, ch *checker, p pace, script Schedule, st *strategy) (*run, error) {
	if script.has(expire) || st.mayExpire() {
		p.sessionTimeout = s.gapTimeout()
	}
	return s.host(ctx, ch, func(ctx context.Context, h *host) *run { return ch.execute(ctx, h, p, script, st) })
}

// gapTimeout returns a session timeout under which a heartbeat comes soon; see [run.stopWriters]. In real time, it must not be
// so short that a busy machine breaks the connection.
func (s *Suite) gapTimeout() time.Duration {
	if s.options.Virtual != nil {
		return 300 * time.Millisecond
	}
	return 6 * time.Second
}

// learnLayout runs one client alone.
func (s *Suite) learnLayout(ctx context.Context) error {
	ch := s.newChecker(1)
	last, err := ch.learnLayout(func(p pace, st *strategy, _ bool) (*run, error) { return s.execute(ctx, ch, p, nil, st) })
	switch {
	case last == nil:
		return err
	case err != nil && (last.hasFailed() || len(last.clients[0].links) == 0):
		s.broken = s.describe(last, last.verdict.Violation)
		if last.halted == nil && len(last.clients[0].links) == 0 {
			const advice = "The lock has not connected through its dialer. Pass that to zk.Connect with zk.WithDialer."
			s.broken.Failure = append(s.broken.Failure, advice)
		}
		return nil
	case err != nil:
		return err
	}
	s.worksAlone = !last.hasFailed()
	s.layout = ch.layout
	s.learned = ch.copyLearned()
	return nil
}

// learnSites finds the sites, and learns how the lock waits.
func (s *Suite) learnSites(ctx context.Context) (err error) {
	learnFrom := func(script Schedule, st *strategy) *run {
		if err != nil {
			return nil
		}
		ch := s.newChecker(suiteClients)
		var r *run
		if r, err = s.execute(ctx, ch, s.pace(ch), script, st); err != nil {
			return nil
		}
		if r.steps.has(awaitGiveUp) { // a waiter that looks again after 30 s would make every run wait longer than that
			ch.longestSleep.Store(s.learned.longestSleep)
		}
		s.learned = ch.copyLearned()
		s.noTimeouts = ch.noTimeouts.Load()
		return r
	}
	learnFrom(Schedule{{action: open}, {action: tryLong}}, plainStrategy())
	ch := s.newChecker(suiteClients)
	s.coverage = ch.findSites(func(st *strategy) *run { return learnFrom(nil, st) })
	s.layout = ch.layout
	return err
}

// hasFailed reports whether a run has a violation, or a client has halted.
func (r *run) hasFailed() bool { return r.verdict.Violation != nil || r.halted != nil }

// UseRealTime makes the remaining trials run in real time, after virtual time has stopped. It fails if the abandoned run has
// left something behind that blocks new clients.
func (s *Suite) UseRealTime(ctx context.Context) error {
	s.options.Virtual = nil
	return s.checkIndependence(ctx)
}

// A SharedStateError reports that the clients of an earlier run affect a new one, so that no run is evidence.
type SharedStateError struct {
	Symptom []string // what has happened to a client that ran alone
}

func (*SharedStateError) Error() string { return "the clients share state inside this process" }

// checkIndependence runs one client alone again. If that now fails, an earlier client has kept something like a global mutex.
func (s *Suite) checkIndependence(ctx context.Context) error {
	if !s.worksAlone {
		return nil
	}
	ch := s.newChecker(1)
	p := s.pace(ch)
	p.mayPoll = false
	r, err := s.execute(ctx, ch, p, nil, plainStrategy(1))
	if err == nil && r.hasFailed() {
		return &SharedStateError{s.describe(r, r.verdict.Violation).Failure}
	}
	return err
}
