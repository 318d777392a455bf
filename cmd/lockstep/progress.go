package main

import (
	"context"
	"fmt"
	"math"
	"os"
	"sync"
	"time"

	"github.com/charmbracelet/x/term"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/text/cells"
	"lockstep/internal/text/reflow"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
)

// record runs a plan in the simulator and keeps all of its events.
func record(ctx context.Context, plan *scenarios.Plan, seed uint64) (*scenarios.Recording, error) {
	report, done := recordingProgress(plan, seed)
	defer done()
	return scenarios.Record(ctx, plan, seed, nil, report)
}

// eventProgress uses [terminalProgress] to show the number of events so far, once an operation has taken more than a
// second.
func eventProgress() (report func(events int), done func()) {
	return terminalProgress(time.Second, func(events int) string { return runText.T("progress.events", "events", story.Thousands(events)) })
}

// recordingProgress is like [eventProgress], for a run that keeps its events. It also warns once, even without a terminal, if the
// run turns out to be large. Its arguments are those of [caveat.LargeRunWarning].
func recordingProgress(plan *scenarios.Plan, seed uint64) (report func(events int), done func()) {
	show, erase := eventProgress()
	warn := sync.OnceFunc(func() {
		erase()
		text, command := caveat.LargeRunWarning(plan, seed)
		fmt.Fprintln(reflow.Stderr, "lockstep:", text)
		if command != "" {
			fmt.Fprintln(termtext.Stderr, "  "+termtext.EscapeLine(command)) // not wrapped, so that it can be copied
		}
	})
	report = func(events int) {
		if events >= caveat.LargeRunEvents {
			warn()
		}
		show(events)
	}
	return report, erase
}

// runProgress reports the progress of a plan on a backend.
func (f *runFlags) runProgress(p *scenarios.Plan, b scenarios.Backend) (report func(events int), done func()) {
	switch {
	case !b.Trace().Kept():
		return eventProgress()
	case f.target.Real(): // it keeps its events even with --quiet
		return recordingProgress(nil, 0)
	}
	return recordingProgress(p, f.seed)
}

// elapsedProgress uses [terminalProgress] to show the time so far, once an operation has taken more than a second. It
// suits work whose parts differ too much in size to be counted.
func elapsedProgress(label string) (done func()) {
	report, erase := terminalProgress(time.Second, func(elapsed time.Duration) string {
		return fmt.Sprintf("%s (%s)", label, elapsed.Truncate(time.Second))
	})
	start := time.Now()
	stop := make(chan struct{})
	var reporter sync.WaitGroup
	reporter.Go(func() {
		for {
			select {
			case <-time.After(time.Second / 4):
				report(time.Since(start))
			case <-stop:
				return
			}
		}
	})
	return func() {
		close(stop)
		reporter.Wait()
		erase()
	}
}

// terminalProgress shows a progress line on standard error, if that is a terminal, once an operation has taken longer
// than delay. Calling report updates the line, and done erases it. Standard output is not affected.
func terminalProgress[T any](delay time.Duration, format func(T) string) (report func(T), done func()) {
	if !term.IsTerminal(os.Stderr.Fd()) {
		return func(T) {}, func() {}
	}
	clear := termtext.Sequence("G") + termtext.Sequence("K") // go to the first column, and erase the line
	next, shown := time.Now().Add(delay), false
	report = func(value T) {
		if time.Now().After(next) {
			next, shown = time.Now().Add(time.Second/4), true
			line := termtext.EscapeLine(format(value))
			fmt.Fprint(termtext.Stderr, clear+cells.Truncate(line, reflow.Stderr.Width(math.MaxInt)-1, "…")) // clear erases only one row
		}
	}
	return report, func() {
		if shown {
			fmt.Fprint(termtext.Stderr, clear)
		}
	}
}
