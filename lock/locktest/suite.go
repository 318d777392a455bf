package locktest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"lockstep/internal/program"
	"lockstep/lock"
	"lockstep/zk"
)

const (
	defaultClients = 4

	// maxOverlap is the number of runs at a time in real time. A server accepts 60 connections from one host by default.
	maxOverlap = 10

	// repeatsOfSeed is how often [Seed] tries its run on the fake. The random names of a lock differ each time, and may hide its bug.
	repeatsOfSeed = 12
)

// A reporter is the part of [testing.T] that a suite uses. The package's own tests replace it to read the failures.
type reporter interface {
	Context() context.Context
	Error(args ...any)
	Failed() bool
	Helper()
	Log(args ...any)
	Name() string
	Skip(args ...any)
}

// A subject is the lock under test.
type subject struct {
	open       program.Opener
	terms      program.Terms
	newEnvLock func(lock.Env, zk.Client, string) Lock // nil for a lock that uses go-zookeeper
}

// A suite runs the cases of one lock on one backend.
type suite struct {
	settings
	subject
	servers
	trials    *program.Suite
	isVirtual bool

	hasLearned bool
	stopReason string // why no further case runs, or ""
	untried    untried
	reported   map[string]string // the name of the first test that has failed with each [program.Trial.Signature]
}

func newSuite(t *testing.T, on Backend, l subject, options []Option) *suite {
	t.Helper()
	s := &suite{clients: defaultClients, subject: l, reported: map[string]string{}}
	for _, option := range options {
		option(&s.settings)
	}
	switch {
	case on.open == nil:
		t.Fatal("locktest: the backend must come from Fake, Ensemble or Servers")
	case isInBubble() && !on.isFake:
		t.Fatal("locktest: real servers need real time, so call this outside synctest.Test")
	case s.clients < 2:
		t.Fatalf("locktest: Clients(%d): a lock needs at least 2 clients", s.clients)
	case s.seeds < 0:
		t.Fatalf("locktest: Seeds(%d): the number must not be negative", s.seeds)
	}
	var err error
	if s.servers, err = on.open(t, s.ttl); err != nil {
		t.Fatal("locktest:", err)
	}
	s.isVirtual = s.virtual != nil
	s.untried.hasContext = l.newEnvLock == nil
	s.trials = program.NewSuite(program.SuiteOptions{
		Open:      l.open,
		Path:      lockPath,
		HasParent: l.newEnvLock != nil,
		Terms:     l.terms,
		TTL:       s.ttl,
		Once:      slices.Contains(s.skipped, SecondRound),
		Virtual:   s.virtual,
		NewServer: s.newServer,
	})
	return s
}

// runCases runs each case as a subtest.
func (s *suite) runCases(t *testing.T) {
	t.Helper()
	if isInBubble() {
		t.Fatal("locktest: call this outside synctest.Test, which allows no subtests; the cases have their own virtual time")
	}
	for _, c := range cases {
		t.Run(string(c.name), func(t *testing.T) {
			t.Helper()
			s.runCase(t, c)
		})
	}
	if !t.Failed() {
		t.Log(s.untried.String())
	}
}

// runCase runs the seeds of a case until one fails.
func (s *suite) runCase(t reporter, c builtinCase) {
	t.Helper()
	switch {
	case slices.Contains(s.skipped, c.name):
		s.skip(t, c.name, "left out with locktest.Skip")
		return
	case !s.prepare(t):
		return
	}
	seeds, clients := s.trials.Seeds(c.situation), 0
	if seeds == 0 {
		s.skip(t, c.name, s.whyNotStaged(c.name))
		return
	}
	if s.isVirtual {
		seeds = max(seeds, c.fakeSeeds)
	}
	if c.name == Contention {
		clients = s.clients
	}
	var isStaged atomic.Bool
	passed, doubt := s.runSeeds(t, s.seedList(seeds), maxOverlap, func(seed uint64) (*program.Trial, error) {
		trial, err := s.trials.Try(t.Context(), c.situation, clients, seed)
		if err == nil && trial.IsStaged {
			isStaged.Store(true)
		}
		return trial, err
	})
	switch {
	case !passed && (c.name == Contention || c.name == SecondRound):
		s.stopReason = cmp.Or(s.stopReason, "the lock fails without a fault")
	case !passed:
	case doubt != "":
		s.skip(t, c.name, doubt)
	case !isStaged.Load():
		s.skip(t, c.name, s.whyNotStaged(c.name))
	case c.name == Contention:
		s.reportCost(t)
	}
}

// skip skips a case, and remembers that it was not tried.
func (s *suite) skip(t reporter, name Case, reason string) {
	t.Helper()
	s.untried.cases = append(s.untried.cases, name)
	t.Skip(reason)
}

// prepare reports whether trials can run. Otherwise it fails or skips the test.
func (s *suite) prepare(t reporter) bool {
	t.Helper()
	if s.stopReason != "" {
		t.Skip("not run, because " + s.stopReason)
		return false
	}
	if !s.hasLearned && s.isVirtual && s.newEnvLock == nil {
		s.trials.WarmUp(t.Context())
	}
	for !s.hasLearned {
		err := s.trials.Learn(t.Context())
		if err != nil && !s.recoverFrom(t, err) {
			return false
		}
		s.hasLearned = err == nil
	}
	return true
}

// seedList returns the seeds to run, given their default number.
func (s *suite) seedList(n int) (seeds []uint64) {
	switch {
	case s.seed != 0 && s.isVirtual && s.newEnvLock == nil:
		return slices.Repeat([]uint64{s.seed}, repeatsOfSeed)
	case s.seed != 0:
		return []uint64{s.seed}
	}
	for i := range cmp.Or(s.seeds, n) {
		seeds = append(seeds, uint64(i+1))
	}
	return seeds
}

// runSeeds calls try for each seed, and reports the first failure. In real time, up to overlap calls are concurrent. doubt says why
// some run has not shown that the lock passes.
func (s *suite) runSeeds(t reporter, seeds []uint64, overlap int, try func(seed uint64) (*program.Trial, error)) (passed bool, doubt string) {
	t.Helper()
	for len(seeds) > 0 {
		batch := seeds[:min(len(seeds), overlap)]
		if s.isVirtual {
			batch = seeds[:1]
		}
		trials, err := tryAll(batch, try)
		if err != nil {
			if !s.recoverFrom(t, err) {
				return false, ""
			}
			continue
		}
		for i, trial := range trials {
			if problems := s.problemsOf(t.Name(), trial); problems != nil {
				t.Error(s.describeFailure(t.Name(), failure{lines: problems, seed: batch[i], trace: trial.Trace, timing: trialTiming}))
				return false, ""
			}
			s.untried.add(trial)
			if trial.Doubt != "" {
				doubt = fmt.Sprintf("cannot tell whether the lock passes with seed %d: %s", batch[i], trial.Doubt)
			}
		}
		seeds = seeds[len(batch):]
	}
	return true, doubt
}

// tryAll calls try for all seeds at once, and returns the trials or the first error.
func tryAll(seeds []uint64, try func(seed uint64) (*program.Trial, error)) ([]*program.Trial, error) {
	trials, errs := make([]*program.Trial, len(seeds)), make([]error, len(seeds))
	var wg sync.WaitGroup
	for i, seed := range seeds {
		wg.Go(func() { trials[i], errs[i] = try(seed) })
	}
	wg.Wait()
	return trials, cmp.Or(errs...)
}

// recoverFrom reports whether the test can go on after an error, as it can in real time after virtual time has stopped. Otherwise
// it fails the test.
func (s *suite) recoverFrom(t reporter, err error) bool {
	t.Helper()
	if err == errScriptExited {
		return false
	}
	if _, hasStopped := errors.AsType[*clockStop](err); hasStopped {
		t.Log(err.Error() + "\nThe test goes on in real time, which is slower, and cannot be repeated exactly.")
		s.isVirtual = false
		if err = s.trials.UseRealTime(t.Context()); err == nil {
			return true
		}
	}
	s.stopReason = "an earlier case could not run"
	t.Error(explainError(err))
	return false
}

// explainError describes what has kept a test from running the lock.
func explainError(err error) string {
	if shared, ok := errors.AsType[*program.SharedStateError](err); ok {
		return strings.Join(slices.Concat([]string{
			"The test cannot tell whether the lock is correct, because its clients share something in this process, such as a " +
				"package-level mutex. Go cannot end the goroutines of a crashed or abandoned client, so a new one now fails alone:",
		}, shared.Symptom, []string{
			"Keep that state in the lock's value, or give each client a process with: lockstep check --isolate -- COMMAND",
		}), "\n")
	}
	if _, isStuck := errors.AsType[*stuckError](err); isStuck {
		return err.Error()
	}
	return "locktest: " + err.Error()
}
