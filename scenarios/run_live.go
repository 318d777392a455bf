package scenarios

import (
	"context"
	"sync"
)

// Live is a run on a [LiveBackend] that proceeds in the background and can be observed while it runs.
type Live struct {
	plan    *Plan
	seed    uint64
	backend LiveBackend
	cancel  context.CancelFunc
	done    chan struct{}

	mu     sync.Mutex // serializes calls to Snapshot, and guards parts
	latest *Recording // the most recent snapshot
	parts  []Part     // as of the start of the latest one
	final  *Recording // the complete run; valid once done is closed
	err    error      // why the run did not complete; valid once done is closed
}

// Follow starts running a plan in the background. The caller must not use the backend until the run is over, and
// remains responsible for closing it. On an existing ensemble, the run's recordings have a plan of their own, whose text
// and questions describe the timing of that ensemble.
func Follow(ctx context.Context, p *Plan, b LiveBackend, seed uint64) *Live {
	l := &Live{plan: p, seed: p.seed(seed), backend: b, done: make(chan struct{}), parts: p.withUnreachedParts(nil)}
	ctx, l.cancel = context.WithCancel(ctx)
	p, l.err = p.fittedTo(b)
	if l.err != nil {
		l.cancel()
		close(l.done)
		return l
	}
	l.plan = p
	go func() {
		defer close(l.done)
		defer l.cancel()
		result, err := runReportingParts(ctx, p, b, seed, l.setParts)
		switch {
		case err != nil && ctx.Err() != nil:
			l.err = &interruptedError{err}
		case err != nil:
			l.err = err
		default:
			l.final = NewRecording(p, result, b.Trace())
		}
	}()
	return l
}

func (l *Live) setParts(parts []Part) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.parts, l.latest = parts, nil
}

// An interruptedError reports that a run was stopped or its context was canceled.
type interruptedError struct{ error }

func (*interruptedError) Error() string   { return "the run was interrupted" }
func (e *interruptedError) Unwrap() error { return e.error }

// Done returns a channel that is closed when the run is over.
func (l *Live) Done() <-chan struct{} { return l.done }

// Stop interrupts the run and waits until it is over.
func (l *Live) Stop() {
	l.cancel()
	<-l.done
}

// Look returns the run so far and reports whether it is over. If no event has occurred since the previous call, it
// returns the same recording. If the run failed or was interrupted, it returns the partial recording along with the
// error.
func (l *Live) Look() (rec *Recording, over bool, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-l.done:
		if l.final != nil {
			return l.final, true, nil
		}
		over, err = true, l.err
	default:
	}
	t := l.backend.Snapshot()
	if l.latest == nil || l.latest.Trace.Len() < t.Len() {
		l.latest = NewRecording(l.plan, computeResult(l.plan, staticSource{l.backend.Name(), l.backend.Timing(), t}, l.seed), t)
		l.latest.Result.Parts = l.parts
		l.latest.Result.isLive = true
	}
	if err != nil && l.latest.Stopped == nil {
		stopped := *l.latest
		stopped.Stopped = err
		stopped.judged = judgment{}
		l.latest = &stopped
	}
	return l.latest, over, err
}
