package scenarios

import (
	"context"
	"slices"
	"sync"

	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
)

// Live is a run on a [LiveBackend] that proceeds in the background and can be observed while it runs.
type Live struct {
	plan    *Plan
	seed    uint64
	backend LiveBackend
	cancel  context.CancelFunc
	done    chan struct{}

	mu     sync.Mutex // serializes calls to Snapshot, and guards parts and rounds
	latest *Recording // the most recent snapshot
	parts  []Part     // as of the start of the latest one
	rounds []steps.Round
	final  *Recording // the complete run; valid once done is closed
	err    error      // why the run did not complete; valid once done is closed

	// narrating guards questions. The script holds it while it narrates, so that no snapshot has the text of a question
	// without its choices. It is separate from mu, so that the script does not wait for a recording to be built.
	narrating sync.Mutex
	questions []AskedQuestion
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
		result, err := runObserved(ctx, p, b, seed, l)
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

func (l *Live) setRounds(rounds []steps.Round) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.rounds = rounds
}

func (l *Live) beginNarration() { l.narrating.Lock() }

func (l *Live) endNarration(questions []AskedQuestion) {
	l.questions = questions
	l.narrating.Unlock()
}

// snapshot returns the events so far, and the questions that they ask.
func (l *Live) snapshot() (*trace.Trace, []AskedQuestion) {
	l.narrating.Lock()
	defer l.narrating.Unlock()
	return l.backend.Snapshot(), l.questions
}

// questionsSoFar returns the questions of a run in progress. Only those that a "conclude" step has followed have an answer.
func (r *runner) questionsSoFar() []AskedQuestion {
	all := r.questions(&Result{})
	for i, q := range r.questionStates {
		if q.revealedAt > 0 {
			all[i].Answer = q.answer.Answer
			all[i].Withdrawn = all[i].Withdrawn || !q.question.offers(q.answer.Answer)
		}
	}
	return all
}

// withdrawUnanswered returns a copy of the questions of a run that has stopped early, and so answers no more of them.
func withdrawUnanswered(t *trace.Trace, questions []AskedQuestion) []AskedQuestion {
	questions = slices.Clone(questions)
	for i, q := range questions {
		if q.Told == 0 || q.Withdrawn {
			questions[i].Withdrawn = true
			t.Withdraw(q.Event)
		}
	}
	return questions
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
// error. A question whose answer is not known yet has a nil Answer, and no step answers it.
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
	t, questions := l.snapshot()
	if l.latest != nil && l.latest.Trace.Len() == t.Len() && over == (l.latest.Stopped != nil) {
		return l.latest, over, err
	}
	if over {
		questions = withdrawUnanswered(t, questions)
	}
	result := computeResult(l.plan, staticSource{l.backend.Name(), l.backend.Timing(), t}, l.seed)
	result.Parts = l.parts
	result.rounds = roundsUpTo(l.rounds, t.Len())
	result.isLive = true
	l.latest = NewRecording(l.plan, result, t)
	l.latest.Questions = questions
	l.latest.Stopped = err
	return l.latest, over, err
}
