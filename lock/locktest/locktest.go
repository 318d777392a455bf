package locktest

import (
	"testing"

	"lockstep/lock"
	"lockstep/zk"
)

// A Lock is one client's handle on an exclusive lock that is written against [lock.Env] and [zk.Client]. Like a [Mutex], it may
// have the method Holds.
type Lock interface {
	// Acquire blocks until the client holds the lock. After a fault or its own deadline, it may return an error instead, but must not
	// leave a znode behind. Release is not called after an error.
	Acquire() error
	// Release releases the lock, which the client may then acquire again. It is also called if the holder's session has expired.
	Release() error
}

// Test runs a lock through each [Case], as a subtest. It calls newLock once for each session of each client of each run.
//
// Each case has several runs, and ends at the first that fails. With go test -v, [Contention] reports the requests and
// notifications that one release causes, and a pass says what was not tried. A case is skipped, with the reason, if one of its runs
// cannot test what it should.
func Test[L Lock](t *testing.T, on Backend, newLock func(env lock.Env, client zk.Client, path string) L, options ...Option) {
	t.Helper()
	newSuite(t, on, envSubject(newLock), options).runCases(t)
}

// Script tests a lock with a case of your own. On the fake, it calls script once for each of 40 seeds, and on real servers once.
//
// When script returns, the partitions and pauses end, crashed servers restart, and each holder releases the lock until no client
// waits. The run is saved if the lock fails, or if script itself fails the test.
func Script[L Lock](t *testing.T, on Backend, newLock func(env lock.Env, client zk.Client, path string) L, script func(r *Run), options ...Option) {
	t.Helper()
	newSuite(t, on, envSubject(newLock), options).runScript(t, script)
}

// An Option changes a default of a test or a script.
type Option func(*settings)

type settings struct {
	skipped []Case
	seeds   int    // 0 for the backend's default
	seed    uint64 // the only seed to run, or 0
	clients int
	ttl     bool
}

// Skip leaves cases out of a test. Without [SecondRound], no case uses a lock again after its release.
func Skip(cases ...Case) Option {
	return func(s *settings) { s.skipped = append(s.skipped, cases...) }
}

// Seeds runs each case with the seeds 1 to n. The first seeds put the case's fault at each request in turn, and the others choose
// random schedules. By default, a case has enough seeds for every request and for a few random schedules.
func Seeds(n int) Option { return func(s *settings) { s.seeds = n } }

// Seed runs only the given seed, which a failure has named. On the fake, that repeats the run exactly, unless the lock makes
// random choices.
func Seed(seed uint64) Option { return func(s *settings) { s.seed = seed } }

// Clients sets the number of clients in [Contention] and in a [Script]. They are named c1, c2 and so on. The default is 4, and the
// minimum is 2.
func Clients(n int) Option { return func(s *settings) { s.clients = n } }

// TTL makes the servers of [Fake] and [Ensemble] accept TTL znodes, as extendedTypesEnabled does. ZooKeeper rejects them by default.
func TTL() Option { return func(s *settings) { s.ttl = true } }
