package check

import (
	"context"
	"errors"
	"math"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// A countdown is a context that is canceled once its error has been read a number of times.
type countdown struct {
	context.Context
	cancel context.CancelFunc
	reads  int
	limit  int
}

func newCountdown(parent context.Context, limit int) *countdown {
	ctx, cancel := context.WithCancel(parent)
	return &countdown{Context: ctx, cancel: cancel, limit: limit}
}

func (c *countdown) Err() error {
	c.reads++
	if c.reads > c.limit {
		c.cancel()
	}
	return c.Context.Err()
}

// runWholeSurvey runs each case of a survey, with its trials, and then each extra case.
func runWholeSurvey(ctx context.Context, p *scenarios.Plan) error {
	o := Options{Runs: 2, Open: Open{Jobs: true, Retries: true}}
	var survived Survivals
	for _, c := range Survey(p) {
		sizes, err := PlansBySize(p, c.Workload, 0, true)
		if err != nil {
			return err
		}
		out, err := Run(ctx, sizes, c.Options(o))
		if err == nil {
			out, err = c.TryCourse(ctx, out, p, c.Workload, o)
		}
		if err != nil {
			return err
		}
		survived.Add(c.Name, out)
	}
	for _, name := range ExtraCases(p, Workload{}, o.Open) {
		if _, err := RunExtraCase(ctx, name, p, Workload{}, 0, o, survived); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// The command cancels a case that it has started on a wrong guess, so an ordinary check is canceled at any moment.
func TestSurveyCanBeCanceledAtAnyMoment(t *testing.T) {
	tier.Slow(t)
	const moments = 100
	for _, name := range tier.FirstAndSample(t, 0, []string{"queue", "herd", "queue-marked", "redis-takeover", "table-lease"}, "") {
		s, err := scenarios.ForLock(name)
		if err != nil {
			t.Fatal(err)
		}
		p, err := s.Bind(map[string]string{"n": "2"})
		if err != nil {
			t.Fatal(err)
		}
		whole := newCountdown(t.Context(), math.MaxInt)
		if err := runWholeSurvey(whole, p); err != nil {
			t.Fatal(err)
		}
		for _, moment := range tier.Sample(t, 10, tier.Range(0, moments-1), name) {
			limit := whole.reads * moment / moments
			if err := runWholeSurvey(newCountdown(t.Context(), limit), p); !errors.Is(err, context.Canceled) {
				t.Errorf("%s, canceled after %d of %d reads: got %v, want context.Canceled", name, limit, whole.reads, err)
			}
		}
	}
}
