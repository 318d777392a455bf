// Package program checks a lock that is written with a real ZooKeeper client library.
//
// The user's program hosts clients and takes calls on its standard input; docs/programs.md defines the protocol. Each
// run gives a few clients their own server, holds their requests and notifications, and releases them in an order that a
// strategy chooses. It writes a record, on which package judge decides.
//
// The search overlaps many runs in one process and is quick to call a client stuck, so it can raise false alarms. Each
// new kind of violation therefore starts an inquiry, which shrinks it and reports it only if it recurs with a new process
// for each client. The search continues meanwhile.
package program

import (
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/realio/supervise"
	"lockstep/zk"
)

// Options specifies a check.
type Options struct {
	Command         []string
	Clients, Rounds int
	KeepRounds      bool                // the user has chosen Rounds, so it also applies to a lock that seems to allow only one use
	Again           int                 // number of times that a client repeats a failed acquire
	Budget          *faultbudget.Budget // faults of each run; nil tries each kind in turn
	AllFaults       bool                // report the result of each kind of fault
	GiveUp          time.Duration       // timeout of every acquire, or 0
	Hold            time.Duration       // length of a long hold, or 0 for none
	Runs            int                 // 0 selects a default
	Seed            uint64
	Time            time.Duration // limit on the search, or 0
	Patience        time.Duration
	Listen          string   // address that all clients use, or "" to give each its own
	Isolate         bool     // give each client its own process during the search
	Schedule        Schedule // if set, replay it, and search only near it

	ZooKeeper zk.Version // that the servers follow
	TTL       bool       // the servers accept TTL znodes

	// These functions may be nil. They are never called concurrently.
	Progress     func(status string)
	FirstFinding func(*ConfirmedViolation) // called as soon as a violation is certain, possibly before it is shrunk
}

type checker struct {
	Options
	guard     *supervise.Guard
	fixedPort *port       // nil without Options.Listen
	fail      func(error) // aborts the check

	// These fields change only while no run is in progress.
	mode
	layout       layout
	startupTime  time.Duration
	learnedAlone learned // before the search

	// The runs share what they learn about the program. It affects their timing and their calls, but no verdict.
	usesWatches, noTimeouts atomic.Bool
	longestSleep            atomic.Int64 // in ticks

	rejectedTTL atomic.Bool // the server of some run has rejected a TTL znode

	tasks taskRequests // shared too; a record notes what was known about them at each event

	mu        sync.Mutex
	known     judge.Knowledge
	out       CheckResult
	status    string
	inquiries []*inquiry
	hasFound  bool // FirstFinding has been called
}

// Check runs the program and checks its lock. It returns an error if the program does not follow the protocol. If ctx
// ends during the search, Check returns both an error and what is known so far.
func Check(ctx context.Context, o Options) (*CheckResult, error) {
	if err := checkRunnable(o.Command[0]); err != nil {
		return nil, err
	}
	running, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	ch := &checker{Options: o, fail: fail, status: msg.T("progress.start")}
	ch.out.rejected = map[judge.Property]Schedule{}
	if err := ch.check(running); err != nil {
		return nil, err
	}
	out := ch.outcome()
	switch err := context.Cause(running); {
	case ctx.Err() != nil:
		out.interrupted = true
		return out, err
	case out.Finding != nil:
		out.aborted = err // a later error does not undo a finding
	case err != nil:
		return nil, err
	}
	return out, nil
}

func checkRunnable(program string) error {
	_, err := exec.LookPath(program)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, exec.ErrDot): // cmd.exe searches the current directory, so its users leave that out
		return fmt.Errorf("cannot run %s: to run a program in the current directory, write .%c%[1]s", program, filepath.Separator)
	}
	return fmt.Errorf("cannot run %s: %w", program, errors.Unwrap(err))
}

// check returns an error if the search cannot start. A later error cancels ctx.
func (ch *checker) check(ctx context.Context) (err error) {
	if ch.Listen != "" {
		if ch.fixedPort, err = listenFixed(ch.Listen); err != nil {
			return err
		}
		defer ch.fixedPort.close()
	}
	if ch.guard, err = supervise.NewGuard(""); err != nil {
		return err
	}
	defer ch.guard.Close()
	defer ch.showProgress()()

	start := time.Now()
	hosts := &pool{checker: ch}
	if hosts.host, err = ch.startHost(ctx, 1); err != nil {
		return err
	}
	defer hosts.stop()
	ch.startupTime = time.Since(start)
	if _, err := ch.learnLayout(ch.soloRunnerIn(ctx, hosts.host)); err != nil {
		return err
	}
	ch.learnedAlone = ch.copyLearned()
	if ch.Schedule != nil {
		hosts.stop()
		if ch.replayGiven(ctx) {
			return nil
		}
		ch.Clients = ch.Schedule.clients()
	}
	ch.searchAll(ctx, hosts)
	return nil
}

// replayGiven replays the user's schedule and reports whether it has a violation.
func (ch *checker) replayGiven(ctx context.Context) bool {
	ch.mu.Lock()
	ch.status = msg.T("progress.confirm")
	ch.mu.Unlock()
	f := ch.confirm(ctx, ch.Schedule, numReplays, func(*judge.Violation) bool { return true })
	ch.mu.Lock()
	defer ch.mu.Unlock()
	if f != nil {
		ch.inquiries = append(ch.inquiries, &inquiry{result: f})
	}
	ch.out.replayPassed = f == nil && ctx.Err() == nil
	return f != nil
}

// showProgress reports the status regularly, until stop is called.
func (ch *checker) showProgress() (stop func()) {
	done := make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		for ch.Progress != nil {
			select {
			case <-done:
				return
			case <-time.After(time.Second / 4):
				ch.reportProgress()
			}
		}
	})
	return func() { close(done); wg.Wait() }
}

func (ch *checker) reportProgress() {
	ch.mu.Lock()
	defer ch.mu.Unlock()
	if n := len(ch.unconfirmed()); n > 0 {
		ch.Progress(msg.N("progress.inquiries", n, "status", ch.status))
	} else {
		ch.Progress(ch.status)
	}
}

// outcome completes the outcome once all runs have ended.
func (ch *checker) outcome() *CheckResult {
	out := &ch.out
	out.options = ch.Options
	out.layout = ch.layout
	out.isolated = ch.isolation > sharedProcess
	out.noTimeouts = ch.noTimeouts.Load()
	out.rejectedTTL = ch.rejectedTTL.Load()
	out.tasks = ch.tasks.describe()
	out.unconfirmed = ch.unconfirmed()
	for _, f := range ch.judged() {
		i := slices.IndexFunc(ch.inquiries, func(q *inquiry) bool { return q.result != nil && q.result.record == f.Record })
		out.Findings = append(out.Findings, newFinding(ch.inquiries[i].result, f.Violation))
	}
	out.inquiries = ch.inquiries
	faultless := out.findingsWithoutFaults()
	out.Findings = append(faultless, slices.DeleteFunc(out.Findings, func(f *ConfirmedViolation) bool { return slices.Contains(faultless, f) })...)
	if len(out.Findings) > 0 {
		out.Finding = out.Findings[0]
	}
	return out
}
