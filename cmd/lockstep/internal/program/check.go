// Package program checks a lock that is written with a real ZooKeeper client library. It is intended for Lockstep's own
// use.
//
// The user's program hosts clients and takes calls on its standard input; docs/programs.md defines the protocol. Each
// run gives a few clients their own server, holds their requests and notifications, and releases them in an order that a
// strategy chooses. The search overlaps many runs in one process, which is fast but can raise false alarms. A violation
// is therefore shrunk, and reported only if it recurs with a new process for each client.
package program

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"lockstep/check"
	"lockstep/internal/real/supervise"
)

const (
	defaultRuns = 200
	maxOverlap  = 100 // runs at a time in a shared process
	runsPerHost = 400 // limits the clients that a process has abandoned
	numReplays  = 3

	// A search that is slow by nature ends after slowSearchTime and minRuns, unless the user has chosen the runs.
	slowSearchTime = 10 * time.Second
	minRuns        = 36

	maxRejections = 4 // violations that may fail to recur before the search gives up
)

// Options specifies a check.
type Options struct {
	Command         []string
	Clients, Rounds int
	Again           int           // number of times that a client repeats a failed acquire
	Budget          *check.Budget // faults of each run; nil tries each kind in turn
	GiveUp          time.Duration // timeout of every acquire, or 0
	Runs            int           // 0 selects a default
	Time            time.Duration // limit on the search, or 0
	Patience        time.Duration
	Listen          string   // address that all clients use, or "" to give each its own
	Isolate         bool     // give each client its own process during the search
	Schedule        Schedule // if set, replay it instead of searching
	Progress        func(status string)
}

// isolation is how well the search separates clients, which matters if the lock has static state.
type isolation int

const (
	sharedProcess    isolation = iota
	processPerClient           // and one run at a time
	newProcesses               // for each client of each run
)

type checker struct {
	Options
	guard     *supervise.Guard
	fixedPort *port       // nil without Options.Listen
	fail      func(error) // aborts the check

	// These fields change only while no run is in progress.
	layout      layout
	isolation   isolation
	patient     bool // the search waits as long as a confirmation does
	host        *host
	hostRuns    int // runs that host has executed
	startupTime time.Duration
	searchEnd   time.Time // zero without Options.Time

	usesWatches, noTimeouts atomic.Bool
	longestSleep            atomic.Int64 // in ticks
	status                  atomic.Pointer[string]
}

// Check runs the program and checks its lock. It returns an error if the program does not follow the protocol.
func Check(ctx context.Context, o Options) (*Outcome, error) {
	if _, err := exec.LookPath(o.Command[0]); err != nil {
		return nil, fmt.Errorf("cannot run %s: %w", o.Command[0], errors.Unwrap(err))
	}
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	ch := &checker{Options: o, fail: fail}
	var err error
	if o.Listen != "" {
		if ch.fixedPort, err = listenFixed(o.Listen); err != nil {
			return nil, err
		}
		defer ch.fixedPort.close()
	}
	if ch.guard, err = supervise.NewGuard(""); err != nil {
		return nil, err
	}
	defer ch.guard.Close()
	defer ch.stopHost()
	defer ch.showProgress()()

	start := time.Now()
	if ch.host, err = ch.startHost(ctx, 1); err != nil {
		return nil, err
	}
	ch.startupTime = time.Since(start)
	if err := ch.learnLayout(ctx, ch.host); err != nil {
		return nil, err
	}
	out := &Outcome{options: ch.Options, layout: ch.layout}
	if o.Schedule != nil {
		ch.stopHost()
		ch.confirm(ctx, out, o.Schedule, "")
	} else {
		ch.searchAndConfirm(ctx, out)
	}
	out.isolated, out.noTimeouts = ch.isolation > sharedProcess, ch.noTimeouts.Load()
	return out, context.Cause(ctx)
}

func (ch *checker) setStatus(status string) { ch.status.Store(&status) }

// showProgress reports the status regularly, until stop is called.
func (ch *checker) showProgress() (stop func()) {
	ch.setStatus(msg.T("progress.start"))
	done := make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		for ch.Progress != nil {
			select {
			case <-done:
				return
			case <-time.After(time.Second / 4):
				ch.Progress(*ch.status.Load())
			}
		}
	})
	return func() { close(done); wg.Wait() }
}

func (ch *checker) stopHost() {
	if ch.host != nil {
		ch.host.stop()
	}
	ch.host, ch.hostRuns = nil, 0
}

// searchAndConfirm searches until a violation is confirmed or the schedules are used up. If a violation does not recur,
// the search itself may have caused it, so it starts again with more patience or more isolation.
func (ch *checker) searchAndConfirm(ctx context.Context, out *Outcome) {
	if ch.Time > 0 {
		ch.searchEnd = time.Now().Add(ch.Time)
	}
	if ch.Isolate {
		ch.isolation = processPerClient
		ch.stopHost()
	}
	for len(out.rejected) < maxRejections {
		suspect := ch.search(ctx, out)
		if suspect == nil {
			return
		}
		if ch.isolation < newProcesses && slices.ContainsFunc(suspect.clients, (*client).usesOldConnection) {
			ch.isolation = newProcesses
			continue
		}
		v := suspect.violation
		small := ch.shrink(ctx, suspect)
		ch.stopHost()
		if ch.confirm(ctx, out, small, v.property) || small.simplerThan(suspect.steps) && v.waited == 0 && ch.confirm(ctx, out, suspect.steps, v.property) {
			return
		}
		out.rejected = append(out.rejected, v.property)
		out.raced = out.raced || v.lostWakeup && ch.isolation > sharedProcess
		// A stall is probably a slow client if the lock sleeps, or if it did not even recur during shrinking.
		slow := ticks(ch.longestSleep.Load()) > suspect.patience || !small.simplerThan(suspect.steps)
		if v.waited == 0 || ch.patient || !slow {
			ch.isolation = min(ch.isolation+1, newProcesses)
		}
		ch.patient = ch.patient || v.waited > 0
	}
}

func (ch *checker) overlap() int {
	if ch.fixedPort != nil || ch.isolation > sharedProcess {
		return 1
	}
	return maxOverlap
}

// runAll calls job for each number below n, with a host that has the search's isolation. It stops early if ctx ends or
// more returns false. Jobs run concurrently if they can.
func (ch *checker) runAll(ctx, hostCtx context.Context, n int, more func(i int) bool, job func(i int, h *host)) {
	var wg sync.WaitGroup
	defer wg.Wait()
	slots := make(chan struct{}, ch.overlap())
	for i := range n {
		slots <- struct{}{}
		if ctx.Err() != nil || !more(i) {
			return
		}
		if ch.hostRuns >= runsPerHost || ch.isolation == newProcesses {
			wg.Wait()
			ch.stopHost()
		}
		if ch.host == nil {
			processes := ch.Clients
			if ch.isolation == sharedProcess {
				processes = 1
			}
			var err error
			if ch.host, err = ch.startHost(hostCtx, processes); err != nil {
				ch.fail(err)
				return
			}
		}
		ch.hostRuns++
		h := ch.host
		wg.Go(func() { job(i, h); <-slots })
	}
}

// search runs random schedules and sets the totals of out. It returns the first run that has a violation, or nil.
func (ch *checker) search(hostCtx context.Context, out *Outcome) (suspect *run) {
	ctx, stop := context.WithCancel(hostCtx)
	defer stop()
	if !ch.searchEnd.IsZero() {
		defer time.AfterFunc(time.Until(ch.searchEnd), stop).Stop()
	}
	var mu sync.Mutex
	total, start := cmp.Or(ch.Runs, defaultRuns), time.Now()
	out.totals = totals{}
	more := func(i int) bool {
		slow := ch.overlap() == 1 || !ch.usesWatches.Load()
		return ch.Runs > 0 || !slow || i < minRuns || time.Since(start) < slowSearchTime
	}
	ch.setStatus(msg.T("progress.search", "done", 0, "total", total))
	ch.runAll(ctx, hostCtx, total, more, func(i int, h *host) {
		r := ch.execute(ctx, h, ch.searchPace(), nil, ch.newStrategy(i))
		mu.Lock()
		defer mu.Unlock()
		out.add(&r.result)
		if r.violation != nil && suspect == nil {
			suspect = r
			stop()
		}
		ch.setStatus(msg.T("progress.search", "done", out.clean, "total", total))
	})
	return suspect
}

// shrink returns the simplest schedule that it finds to violate the same property as suspect.
func (ch *checker) shrink(ctx context.Context, suspect *run) Schedule {
	ch.setStatus(msg.T("progress.shrink"))
	p := ch.searchPace()
	p.grace, p.patience = tick/2, toTicks(ch.Patience)/8
	var mu sync.Mutex
	best := suspect.steps
	for improved, tries := true, 0; improved && tries < 20*ch.overlap(); {
		candidates := best.simplifications()
		improved = false
		more := func(int) bool {
			mu.Lock()
			defer mu.Unlock()
			tries++
			return !improved || ch.overlap() > 1
		}
		ch.runAll(ctx, ctx, len(candidates), more, func(i int, h *host) {
			r := ch.execute(ctx, h, p, candidates[i], plainStrategy())
			mu.Lock()
			defer mu.Unlock()
			if r.violation != nil && r.violation.property == suspect.violation.property && r.steps.simplerThan(best) {
				best, improved = r.steps, true
			}
		})
	}
	return best
}

// confirm replays a schedule several times, each time with a new process for each client. If a replay violates the
// property, or any property if want is "", confirm stores the finding in out and returns true.
func (ch *checker) confirm(ctx context.Context, out *Outcome, s Schedule, want property) bool {
	ch.setStatus(msg.T("progress.confirm"))
	var g errgroup.Group
	if ch.fixedPort != nil {
		g.SetLimit(1)
	}
	runs := make([]*run, numReplays)
	for i := range runs {
		g.Go(func() error {
			h, err := ch.startHost(ctx, s.clients())
			if err == nil {
				defer h.stop()
				runs[i] = ch.execute(ctx, h, ch.confirmPace(), s, plainStrategy())
			}
			return err
		})
	}
	if err := g.Wait(); err != nil {
		ch.fail(err)
		return false
	}
	for _, r := range runs {
		if ch.Schedule != nil {
			out.add(&r.result)
		}
		if r.violation == nil || r.violation.property != cmp.Or(want, r.violation.property) {
			continue
		}
		if out.Finding == nil {
			want, out.Finding = r.violation.property, newFinding(&r.result, s)
		}
		out.Finding.reproduced++
	}
	return out.Finding != nil
}
