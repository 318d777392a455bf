package conformance

import "errors"

// A retryingRun is a sequence that restarts and replays its steps if the machine stalls.
type retryingRun struct {
	*sequence
	newSequence func() (*sequence, error)
	steps       []testStep
}

// newRun starts a run on the target. The caller must close it.
func (tg *target) newRun() (*retryingRun, error) { return newRetryingRun(tg.newSequence) }

func newRetryingRun(start func() (*sequence, error)) (*retryingRun, error) {
	s, err := start()
	if err != nil {
		return nil, err
	}
	return &retryingRun{sequence: s, newSequence: start}, nil
}

// maxRetries limits the number of consecutive restarts.
const maxRetries = 10

// apply is like sequence.apply, but retries after a stall.
func (r *retryingRun) apply(step testStep) error {
	r.steps = append(r.steps, step)
	err := r.sequence.apply(step)
	for try := 0; errors.Is(err, errStalled) && try < maxRetries; try++ {
		err = r.restart()
	}
	return err
}

// appliedSteps returns the steps applied so far. The last one may have failed.
func (r *retryingRun) appliedSteps() []testStep { return r.steps }

func (r *retryingRun) restart() error {
	if err := r.Close(); err != nil {
		return err
	}
	var err error
	if r.sequence, err = r.newSequence(); err != nil {
		return err
	}
	for _, step := range r.steps {
		if err := r.sequence.apply(step); err != nil {
			return err
		}
	}
	return nil
}
