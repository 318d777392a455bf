package locktest

import (
	"slices"
	"testing"

	"lockstep/lock"
	"lockstep/zk"
)

// A Lock is one client's handle on an exclusive lock.
type Lock interface {
	// Acquire blocks until the client holds the lock. After a lost reply or an expiry, it may return an error instead, but must not
	// leave a znode behind. Release is not called after an error.
	Acquire() error
	// Release releases the lock, which the client may then acquire again. It is also called if the holder's session has expired.
	Release() error
}

// Test runs a lock through each [Case], as a subtest. It calls newLock once for each client of each run.
//
// Each case has several runs, and ends at the first that fails. With go test -v, [Contention] reports the requests and
// notifications that one release causes. A case is skipped, with the reason, if slow servers keep it from testing what it should.
func Test[L Lock](t *testing.T, on Backend, newLock func(env lock.Env, client zk.Client, path string) L, options ...Option) {
	t.Helper()
	s := newSuite(t, on, newLock, options)
	for _, c := range cases {
		t.Run(string(c.name), func(t *testing.T) {
			t.Helper()
			if slices.Contains(s.skipped, c.name) {
				t.Skip("left out with locktest.Skip")
			}
			s.runCase(t, c.clients(s.clients), c.variants)
		})
	}
}

// Script tests a lock with a case of your own. On the fake, it calls script once for each seed, and on real servers once.
//
// When script returns, the partitions and pauses end, crashed servers restart, and each holder releases the lock until no client
// waits. The run is judged like those of [Test]. It is also saved if script itself fails the test.
func Script[L Lock](t *testing.T, on Backend, newLock func(env lock.Env, client zk.Client, path string) L, script func(r *Run), options ...Option) {
	t.Helper()
	s := newSuite(t, on, newLock, options)
	s.runCase(t, s.clients, []variant{{script: script}})
}

// An Option changes a default of [Test] or [Script].
type Option func(*settings)

type settings struct {
	skipped []Case
	seeds   int    // 0 for the backend's default
	seed    uint64 // the only seed to run, or 0
	clients int
}

// Skip leaves cases out of [Test].
func Skip(cases ...Case) Option {
	return func(s *settings) { s.skipped = append(s.skipped, cases...) }
}

// Seeds runs each case with the seeds 1 to n. A seed selects a variant of the case, such as which reply is lost. On the fake, it also
// determines the delay of every message. The default is 40 on the fake, and one seed for each variant on real servers.
func Seeds(n int) Option { return func(s *settings) { s.seeds = n } }

// Seed runs only the given seed, which a failure has named. On the fake, that repeats the run exactly.
func Seed(seed uint64) Option { return func(s *settings) { s.seed = seed } }

// Clients sets the number of clients in [Contention] and in a [Script]. They are named c1, c2 and so on. The default is 4, and the
// minimum is 2.
func Clients(n int) Option { return func(s *settings) { s.clients = n } }
