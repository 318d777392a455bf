package locktest

import (
	"cmp"
	"context"
	"fmt"
	"testing"

	"lockstep/lock"
	"lockstep/zk"
)

const (
	defaultClients = 4
	fakeSeeds      = 40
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

// A suite runs the cases of one lock on one backend.
type suite struct {
	settings
	newWorld worldMaker
	isReal   bool
	newLock  func(lock.Env, zk.Client, string) Lock
	isStuck  bool // the lock has blocked the simulator, and would make every further case wait as long
}

func newSuite[L Lock](t *testing.T, on Backend, newLock func(lock.Env, zk.Client, string) L, options []Option) *suite {
	t.Helper()
	s := &suite{clients: defaultClients, isReal: on.isReal}
	s.newLock = func(env lock.Env, client zk.Client, path string) Lock { return newLock(env, client, path) }
	for _, option := range options {
		option(&s.settings)
	}
	switch {
	case on.open == nil:
		t.Fatal("locktest: the backend must come from Fake, Ensemble or Servers")
	case s.clients < 2:
		t.Fatalf("locktest: Clients(%d): a lock needs at least 2 clients", s.clients)
	case s.seeds < 0:
		t.Fatalf("locktest: Seeds(%d): the number must not be negative", s.seeds)
	}
	var err error
	if s.newWorld, err = on.open(t); err != nil {
		t.Fatal("locktest:", err)
	}
	return s
}

// seedRange returns the first and the last seed for a case with the given number of variants.
func (s *suite) seedRange(variants int) (first, last uint64) {
	switch {
	case s.seed != 0:
		return s.seed, s.seed
	case s.isReal:
		return 1, uint64(cmp.Or(s.seeds, variants))
	}
	return 1, uint64(cmp.Or(s.seeds, fakeSeeds))
}

// runCase runs the variants in turn, one for each seed, until a run fails.
func (s *suite) runCase(t reporter, clients int, variants []variant) {
	t.Helper()
	if s.isStuck {
		t.Skip("not run, because the lock has blocked the simulator in an earlier case")
		return
	}
	var doubt string
	first, last := s.seedRange(len(variants))
	for i := range last - first + 1 {
		seed := first + i
		r, err := newRun(t.Context(), s, clients, seed, variants[(seed-1)%uint64(len(variants))])
		if err != nil {
			t.Error("locktest: cannot start the run:", err)
			return
		}
		if !s.perform(t, r) {
			return
		}
		if i == 0 && r.costReport != "" {
			t.Log(r.costReport)
		}
		if reason := r.doubt(); reason != "" {
			doubt = fmt.Sprintf("cannot tell whether the lock passes with seed %d: %s", seed, reason)
		}
	}
	if doubt != "" {
		t.Skip(doubt)
	}
}

// perform plays a run, reports its failure, and closes its world. It returns whether the run has passed.
func (s *suite) perform(t reporter, r *Run) (passed bool) {
	t.Helper()
	hadFailed := t.Failed()
	defer func() { // deferred, because a script may call t.Fatal
		t.Helper()
		problems := r.problems()
		if len(problems) == 0 && t.Failed() && !hadFailed {
			problems = []string{"The script has failed the test."}
		}
		if len(problems) > 0 {
			t.Error(r.describeFailure(t.Name(), problems))
		}
		s.isStuck = r.isStuck()
		err := r.world.Close()
		if err != nil {
			t.Error("locktest: closing the run:", err)
		}
		passed = len(problems) == 0 && err == nil
	}()
	r.play()
	return
}
