package program

import (
	"context"
	"slices"
	"sync"

	"lockstep/internal/program/judge"
)

// This file discards what a search has learned in a shared process, once it turns out that clients may affect each other
// there. A client that sends its requests through another one's connection, for example, looks like a background task of
// that client, and the runs that follow would then leave the lock's own requests out of their schedules.

// learned is a copy of what the runs share about the program.
type learned struct {
	tasks        []requestKind
	usesWatches  bool
	longestSleep int64
	known        judge.Knowledge
}

// copyLearned must not be called while a run is in progress.
func (ch *checker) copyLearned() learned {
	return learned{
		tasks:        ch.tasks.all(),
		usesWatches:  ch.usesWatches.Load(),
		longestSleep: ch.longestSleep.Load(),
		known:        ch.known,
	}
}

// setLearned replaces what the runs share about the program.
func (ch *checker) setLearned(l learned) {
	ch.tasks.set(l.tasks)
	ch.usesWatches.Store(l.usesWatches)
	ch.longestSleep.Store(l.longestSleep)
	ch.mu.Lock()
	defer ch.mu.Unlock()
	ch.known = l.known
}

// hasNewTasks reports whether the search has attributed requests to a background task that the client that ran alone did not.
func (ch *checker) hasNewTasks() bool { return len(ch.tasks.all()) > len(ch.learnedAlone.tasks) }

// forgetSharedSearch returns to what the client that ran alone has shown. It keeps the confirmed violations, whose replays had
// separate processes, but repeats those replays if they have relied on a task that may not exist.
func (ch *checker) forgetSharedSearch(ctx context.Context) {
	mustReplay := ch.hasNewTasks()
	ch.setLearned(ch.learnedAlone)

	ch.mu.Lock()
	ch.inquiries = slices.DeleteFunc(ch.inquiries, func(q *inquiry) bool { return q.result == nil })
	for _, q := range ch.inquiries {
		q.suspect = nil // it would cover other violations
		ch.known = judge.Learn(ch.known, q.result.record)
	}
	confirmed := slices.Clone(ch.inquiries)
	ch.mu.Unlock()

	for i := 0; mustReplay && i < len(confirmed); i += maxInquiries {
		var wg sync.WaitGroup
		for _, q := range confirmed[i:min(i+maxInquiries, len(confirmed))] {
			ch.spawn(&wg, func() { ch.confirmAgain(ctx, q) })
		}
		wg.Wait()
	}
}

// confirmAgain replaces the confirmation of an inquiry, or rejects it if its violation no longer recurs.
func (ch *checker) confirmAgain(ctx context.Context, q *inquiry) {
	old := q.result
	c := ch.confirm(ctx, old.schedule, numReplays, func(*judge.Violation) bool { return true })
	ch.mu.Lock()
	defer ch.mu.Unlock()
	switch {
	case c != nil:
		q.result = c
	case ctx.Err() == nil:
		q.result = nil
		q.dropped = true
		ch.out.rejected[old.verdict.Violation.Property] = old.schedule
	}
}
