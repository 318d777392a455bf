package main

import (
	"context"
	"errors"
	"slices"
	"sync"

	"lockstep/internal/backend"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/releasecost"
	"lockstep/scenarios"
)

// comparisonServers shares real servers among the runs of a comparison on the screen. The runs take turns, because together
// they could exceed a limit on connections, and one run's faults would reach the other.
type comparisonServers struct {
	target *backend.Target
	seed   uint64
	log    func(string) // the target's own log, which would write over the screen

	turn sync.Mutex // held during a run

	mu     sync.Mutex // guards logged
	logged []string   // passed to log by close
}

// use calls run once no other run uses the servers, unless ctx has ended by then. It passes their progress to report.
func (s *comparisonServers) use(ctx context.Context, report func(string), run func() error) error {
	s.turn.Lock()
	defer s.turn.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	s.target.Progress = report
	s.target.Log = func(text string) {
		s.logLater(text)
		report(text)
	}
	err := run()
	if backend.IsConnectionLimit(err) {
		return chart.RefusedError{Err: err}
	}
	return err
}

func (s *comparisonServers) logLater(text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.logged, text) {
		s.logged = append(s.logged, text)
	}
}

// record runs a plan to its end.
func (s *comparisonServers) record(ctx context.Context, p *scenarios.Plan, report func(string)) (rec *scenarios.Recording, err error) {
	err = s.use(ctx, report, func() error {
		run, stop, err := s.target.Follow(ctx, p, s.seed)
		if err != nil {
			return err
		}
		defer stop()
		report("")
		<-run.Done()
		rec, _, err = run.Look()
		return err
	})
	return rec, err
}

// inTurn returns an entrant whose runs wait for their turn. It logs a failure of the servers, which the chart has no room to
// explain.
func (s *comparisonServers) inTurn(e chart.Entrant) chart.Entrant {
	return chart.Entrant{Name: e.Name, Measure: func(ctx context.Context, n int) (cost releasecost.Cost, err error) {
		err = s.use(ctx, func(string) {}, func() (err error) {
			cost, err = e.Measure(ctx, n)
			if backend.IsLimit(err) || errors.As(err, new(backend.UnavailableError)) {
				s.logLater(err.Error())
			}
			return err
		})
		return cost, err
	}}
}

// close waits for the last run to clean up, and prints what the runs have logged. Their contexts must have ended.
func (s *comparisonServers) close() {
	s.turn.Lock()
	defer s.turn.Unlock()
	s.target.Log = s.log
	for _, text := range s.logged {
		s.log(text)
	}
}
