// Package locktest tests a ZooKeeper lock that is written in Go. One call of [Test] runs it through contention, crashes, lost
// replies and session expiries:
//
//	func TestQueue(t *testing.T) {
//		locktest.Test(t, locktest.Fake(), NewQueue)
//	}
//
// To run the same test on real servers, replace [Fake] with [Ensemble] or [Servers]. To write a case of your own, use [Script].
//
// # The lock
//
// NewQueue stands for your constructor, which is called once for each client:
//
//	func NewQueue(env lock.Env, client zk.Client, path string) *Queue
//
// Its result implements [Lock]. The znode at path exists and has no children, and the lock keeps its znodes below it.
//
// The lock must block only in calls of its [lockstep/zk.Client] and its [lockstep/lock.Env], because the fake runs in virtual time.
// Use env.Wait(env.After(d)) instead of time.Sleep, and env.Go instead of a go statement. A crash unwinds the client with a panic,
// which the lock must not recover.
//
// # Failures
//
// A test fails if:
//
//   - the lock panics, or returns an error that no fault explains;
//   - two clients hold the lock, and no expiry excuses that;
//   - Acquire returns nil although the client knows that its session has expired;
//   - Acquire or Release does not return; or
//   - a znode is left behind.
//
// The message states the problem, what each client is doing, and the seed. The run is saved in [os.TempDir], and the message ends
// with the command that steps through it.
package locktest
