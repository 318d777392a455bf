package scenarios

import (
	"context"
	"slices"
	"sync"

	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
)

// A BackgroundRun is a run on a [LiveBackend] that proceeds in the background and can be observed while it runs.
type BackgroundRun struct {
	plan    *Plan
	seed    uint64
	backend LiveBackend
	cancel  context.CancelFunc
	done    chan struct{}

	mu     sync.Mutex   // serializes calls to Snapshot, and guards parts and rounds
	latest *Recording   // the most recent snapshot
	parts  []PartResult // as of the start of the latest one
	rounds []steps.Round
	final  *Recording // the complete run; valid once done is closed
	err    error      // why the run did not complete; valid once done is closed

	// narrating guards questions. The script holds it while it narrates, so that no snapshot has the text of a question
	// without its choices. It is separate from mu, so that the script does not wait for a recording to be built.
	narrating sync.Mutex
	questions []AskedQuestion
}

// RunInBackground starts running a plan in the background. The caller must not use the backend until the run is over, and
// remains responsible for closing it. On an existing ensemble, the run's recordings have a plan of their own, whose text
// and questions describe the timing of that ensemble.
func RunInBackground(ctx context.Context, p *Plan, b LiveBackend, seed uint64) *BackgroundRun {
	r := &BackgroundRun{plan: p, seed: p.seed(seed), backend: b, done: make(chan struct{}), parts: p.withUnreachedParts(nil)}
	ctx, r.cancel = context.WithCancel(ctx)
	p, r.err = p.fittedTo(b)
	if r.err != nil {
		r.cancel()
		close(r.done)
		return r
	}
	r.plan = p
	go func() {
		defer close(r.done)
		defer r.cancel()
		result, err := r.run(ctx)
		switch {
		case err != nil && ctx.Err() != nil:
			r.err = &interruptedError{err}
		case err != nil:
			r.err = err
		default:
			r.final = NewRecording(p, result, b.Trace())
		}
	}()
	return r
}

func (r *BackgroundRun) run(ctx context.Context) (*Result, error) {
	e, err := newExecution(r.plan, r.backend, r.seed)
	if err != nil {
		return nil, err
	}
	e.runner.observer = r
	return e.runAndJudge(ctx)
}

func (r *BackgroundRun) setParts(parts []PartResult) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.parts, r.latest = parts, nil
}

func (r *BackgroundRun) setRounds(rounds []steps.Round) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.rounds = rounds
}

func (r *BackgroundRun) beginNarration() { r.narrating.Lock() }

func (r *BackgroundRun) endNarration(questions []AskedQuestion) {
	r.questions = questions
	r.narrating.Unlock()
}

// snapshot returns the events so far, and the questions that they ask.
func (r *BackgroundRun) snapshot() (*trace.Trace, []AskedQuestion) {
	r.narrating.Lock()
	defer r.narrating.Unlock()
	return r.backend.Snapshot(), r.questions
}

// questionsSoFar returns the questions of a run in progress. Only those that a "conclude" step has followed have an answer.
func (r *scriptRunner) questionsSoFar() []AskedQuestion {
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
		if q.RevealedAt == 0 || q.Withdrawn {
			questions[i].Withdrawn = true
			t.Withdraw(q.Event)
		}
	}
	return questions
}

// An interruptedError reports that a run was stopped or its context was canceled.
type interruptedError struct{ err error }

func (*interruptedError) Error() string   { return "the run was interrupted" }
func (e *interruptedError) Unwrap() error { return e.err }

// Done returns a channel that is closed when the run is over.
func (r *BackgroundRun) Done() <-chan struct{} { return r.done }

// Stop interrupts the run and waits until it is over.
func (r *BackgroundRun) Stop() {
	r.cancel()
	<-r.done
}

// Look returns the run so far and reports whether it is over. If no event has occurred since the previous call, it
// returns the same recording. If the run failed or was interrupted, it returns the partial recording along with the
// error. A question whose answer is not known yet has a nil Answer, and no step answers it.
func (r *BackgroundRun) Look() (rec *Recording, over bool, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	select {
	case <-r.done:
		if r.final != nil {
			return r.final, true, nil
		}
		over, err = true, r.err
	default:
	}
	t, questions := r.snapshot()
	if r.latest != nil && r.latest.Trace.Len() == t.Len() && over == (r.latest.Stopped != nil) {
		return r.latest, over, err
	}
	if over {
		questions = withdrawUnanswered(t, questions)
	}
	result := computeResult(r.plan, staticSource{r.backend.Name(), r.backend.Timing(), t}, r.seed)
	result.ServerVersion = serverVersionOf(r.backend)
	result.Parts = r.parts
	result.rounds = roundsUpTo(r.rounds, t.Len())
	result.isLive = true
	r.latest = NewRecording(r.plan, result, t)
	r.latest.Questions = questions
	r.latest.Stopped = err
	return r.latest, over, err
}
