package program

import (
	"cmp"
	"context"
	"time"

	"lockstep/internal/program/judge"
)

// This file runs one schedule of a Go test, and investigates its violation.

// virtualReplays limits the replays of a schedule in virtual time. A lock's random names can hide its bug in most runs, and a
// fault that stays in a schedule for that reason would be blamed.
const virtualReplays = 20

// Try runs one schedule of a case. clients may be 0 for the default.
func (s *Suite) Try(ctx context.Context, c Situation, clients int, seed uint64) (*Trial, error) {
	if s.broken != nil {
		return s.broken, nil
	}
	ch := s.newChecker(cmp.Or(clients, suiteClients))
	script, st := s.plan(ch, c, seed)
	r, err := s.execute(ctx, ch, s.pace(ch), script, st)
	if err != nil {
		return nil, err
	}
	v, err := s.violationOf(ctx, r)
	if err != nil {
		return nil, err
	}
	if v == nil && r.halted == nil {
		trial := s.describe(r, nil)
		trial.IsStaged = r.steps.has(stagingActions[c])
		s.noteProbe(trial, st.tour, r)
		return trial, nil
	}
	if err := s.checkIndependence(ctx); err != nil {
		return nil, err
	}
	if r.halted != nil {
		return s.describe(r, nil), nil
	}
	return s.confirm(ctx, r, v, st.tour == nil)
}

// violationOf returns the violation of a run, unless the lock's runs without faults excuse it.
func (s *Suite) violationOf(ctx context.Context, r *run) (v *judge.Violation, err error) {
	if r.verdict.Violation == nil || !judge.MayBeExcused(r.record) {
		return r.verdict.Violation, nil
	}
	s.learnMore.Do(func() {
		const runs = 6 // each kind of delay, with and without a timeout
		s.excuses = s.learned.known
		for seed := uint64(1); seed <= runs && err == nil; seed++ {
			ch := s.newChecker(suiteClients)
			script, st := s.plan(ch, Contention, seed)
			var other *run
			if other, err = s.execute(ctx, ch, s.pace(ch), script, st); err == nil {
				s.excuses = judge.Learn(s.excuses, other.record)
			}
		}
	})
	return judge.Judge(r.record, judge.Learn(s.excuses, r.record)).Violation, err
}

// confirm replays a suspect to find the line of each request. In real time, its violation counts only if it recurs. A random
// schedule is shrunk first; that of a probe is already plain.
func (s *Suite) confirm(ctx context.Context, suspect *run, v *judge.Violation, isRandom bool) (*Trial, error) {
	replays, shrinkReplays := numReplays, 1
	if s.options.Virtual != nil {
		replays, shrinkReplays = virtualReplays, virtualReplays
	}
	var err error
	// recur returns the first of n replays that has the violation, or nil.
	recur := func(schedule Schedule, paceOf func(*checker) pace, n int) *run {
		for i := 0; i < n && err == nil; i++ {
			ch := s.newChecker(len(suspect.clients))
			ch.Rounds = suspect.Rounds
			ch.layout = suspect.layout
			var r *run
			r, err = s.execute(ctx, ch, paceOf(ch), schedule, plainStrategy())
			if err == nil && r.verdict.Violation != nil && v.RecursIn(r.verdict.Violation) {
				return r
			}
		}
		return nil
	}
	schedules := []Schedule{suspect.steps}
	if isRandom {
		small := shrinkInTurn(suspect.steps, func(other Schedule) *run { return recur(other, (*checker).shrinkPace, shrinkReplays) })
		schedules = []Schedule{small, suspect.steps}
	}
	for _, schedule := range schedules {
		if r := recur(schedule, (*checker).confirmPace, replays); r != nil {
			return s.describe(r, r.verdict.Violation), nil
		}
	}
	if err != nil {
		return nil, err
	}
	if s.options.Virtual != nil {
		return s.describe(suspect, v), nil
	}
	trial := s.describe(suspect, nil)
	trial.Doubt = "a possible violation did not recur: " + s.options.Terms.apply(englishTitle(v))
	return trial, nil
}

// shrinkInTurn is like [checker.shrink], but tries one schedule at a time. recur returns a run of a schedule that has the
// violation, or nil.
func shrinkInTurn(best Schedule, recur func(Schedule) *run) Schedule {
	start := time.Now()
	candidates := best.simplifications()
	for len(candidates) > 0 && time.Since(start) < shrinkTime {
		r := recur(candidates[0])
		candidates = candidates[1:]
		if r != nil && r.steps.compare(best) < 0 {
			best = r.steps
			candidates = best.simplifications()
		}
	}
	return best
}
