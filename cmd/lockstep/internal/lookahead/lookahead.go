// Package lookahead runs a sequence of tasks on several cores, with the results of running them one after another.
//
// A task may depend on the results of earlier ones, but only through its premise. While it is not yet next, it runs on a
// guess at that premise. If an earlier result proves the guess wrong, the attempt is canceled and the task starts again.
package lookahead

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// A Sequence describes tasks that are numbered from 0. Premise and Accept are called by the goroutine that calls
// [Sequence.Run], and Try by others.
type Sequence[P comparable, R any] struct {
	Tasks   int
	Workers int // number of tasks that run at once
	Memory  int // limit on the sum of what running attempts report to [Attempt.Uses]; 0 means no limit

	// Premise returns all that a task needs to know of earlier results. It must be exact for the next task, which is the first
	// whose result has not been accepted. For a later one, it guesses.
	Premise func(task int) P
	// Try performs a task. It must have no effect besides its result, unless the attempt is next.
	Try func(ctx context.Context, task int, premise P, a *Attempt) (R, error)
	// Accept receives the result of each task, in order.
	Accept func(task int, result R)
}

// An Attempt is one call of [Sequence.Try].
type Attempt struct {
	ledger *ledger
	task   int
	cancel context.CancelFunc
	isNext atomic.Bool

	bytes     int  // guarded by ledger.mu
	isEvicted bool // likewise; the attempt was canceled to free memory
}

// IsNext reports whether all earlier tasks have been accepted, and the result of this attempt will be.
func (a *Attempt) IsNext() bool { return a.isNext.Load() }

// Uses reports how much memory the attempt has now. If all attempts together exceed the limit, those for the latest tasks
// are canceled, and wait until they are next. The next task is never canceled, so it has as much memory as it would alone.
func (a *Attempt) Uses(bytes int) {
	l := a.ledger
	l.mu.Lock()
	defer l.mu.Unlock()
	a.bytes = bytes
	for l.limit > 0 && l.total() > l.limit {
		latest := slices.MaxFunc(l.running, func(a, b *Attempt) int { return a.task - b.task })
		if latest.IsNext() {
			return
		}
		latest.isEvicted = true
		latest.cancel()
		l.remove(latest)
	}
}

// A ledger holds the attempts that share the memory.
type ledger struct {
	mu      sync.Mutex
	limit   int
	running []*Attempt
}

func (l *ledger) total() (bytes int) {
	for _, a := range l.running {
		bytes += a.bytes
	}
	return bytes
}

func (l *ledger) remove(a *Attempt) {
	l.running = slices.DeleteFunc(l.running, func(other *Attempt) bool { return other == a })
}

func (l *ledger) enter(a *Attempt) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.running = append(l.running, a)
}

func (l *ledger) leave(a *Attempt) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.remove(a)
}

// promote makes a the next attempt unless it has been evicted, and reports whether it did.
func (l *ledger) promote(a *Attempt) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	a.isNext.Store(!a.isEvicted)
	return !a.isEvicted
}

// A job is an attempt with its premise and, once it is done, its result.
type job[P comparable, R any] struct {
	Attempt
	premise P
	isDone  bool
	result  R
	err     error
}

// A scheduler holds the state of [Sequence.Run].
type scheduler[P comparable, R any] struct {
	*Sequence[P, R]
	ledger   ledger
	jobs     []*job[P, R] // by task; nil if the task has yet to start on its current premise
	running  int          // number of calls of Try that have not returned, including canceled ones
	finished chan *job[P, R]
}

// Run performs the tasks until one fails, and returns that task's error. All calls of Try have ended when it returns.
func (s *Sequence[P, R]) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	r := &scheduler[P, R]{Sequence: s, jobs: make([]*job[P, R], s.Tasks), finished: make(chan *job[P, R])}
	r.ledger.limit = s.Memory
	defer r.awaitAll()
	defer cancel()
	for next := range s.Tasks {
		j := r.complete(ctx, next)
		if j.err != nil {
			return j.err
		}
		s.Accept(next, j.result)
	}
	return nil
}

// complete returns the finished job of the next task. Meanwhile, it gives later tasks to idle workers.
func (r *scheduler[P, R]) complete(ctx context.Context, next int) *job[P, R] {
	r.dropWrongGuesses(next)
	if j := r.jobs[next]; j == nil || !r.ledger.promote(&j.Attempt) {
		r.start(ctx, next, true)
	}
	for !r.jobs[next].isDone {
		for task := next + 1; task < r.Tasks && r.running < r.Workers; task++ {
			if r.jobs[task] == nil {
				r.start(ctx, task, false)
			}
		}
		r.awaitOne()
	}
	return r.jobs[next]
}

func (r *scheduler[P, R]) dropWrongGuesses(next int) {
	for task := next; task < r.Tasks; task++ {
		if j := r.jobs[task]; j != nil && j.premise != r.Premise(task) {
			j.cancel()
			r.ledger.leave(&j.Attempt)
			r.jobs[task] = nil
		}
	}
}

func (r *scheduler[P, R]) start(ctx context.Context, task int, isNext bool) {
	j := &job[P, R]{premise: r.Premise(task)}
	j.ledger = &r.ledger
	j.task = task
	j.isNext.Store(isNext)
	ctx, j.cancel = context.WithCancel(ctx)
	r.jobs[task] = j
	r.running++
	r.ledger.enter(&j.Attempt)
	go func() {
		j.result, j.err = r.Try(ctx, task, j.premise, &j.Attempt)
		r.ledger.leave(&j.Attempt)
		j.cancel()
		r.finished <- j
	}()
}

func (r *scheduler[P, R]) awaitOne() {
	j := <-r.finished
	j.isDone = true
	r.running--
}

func (r *scheduler[P, R]) awaitAll() {
	for r.running > 0 {
		r.awaitOne()
	}
}
