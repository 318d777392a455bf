// Package locktest tests a ZooKeeper lock that is written in Go. One call puts it through a fault at each of its requests, in
// virtual time:
//
//	func TestMutex(t *testing.T) {
//		locktest.TestConn(t, locktest.Fake(), New)
//	}
//
// To run the same test on real servers, replace [Fake] with [Ensemble] or [Servers]. The constructor is called once for each
// client, and its form chooses the function:
//
//	func(conn *zk.Conn, path string) L                           // TestConn: a lock on a go-zookeeper connection
//	func(addrs []string, dial zk.Dialer, path string) (L, error) // TestDial: one that opens its own connections
//	func(env lock.Env, client zk.Client, path string) L          // Test: one that uses Lockstep's interfaces
//
// To write a case of your own, use [ScriptConn], [ScriptDial] or [Script].
//
// # Failures
//
// The cases and the rules are those of "lockstep check -- COMMAND". A test fails if:
//
//   - two clients hold the lock, and no expiry excuses that;
//   - a call does not return, or gives up on a free lock;
//   - a znode is left behind, or a client deletes that of the holder; or
//   - the lock panics, or returns an error that neither a fault nor its own deadline explains.
//
// The message states the cause, the lock's lines, a fix if one is known, and the seed. The run is saved in [os.TempDir], and the
// message ends with the command that steps through it.
//
// # Virtual time
//
// Each run on the fake takes place in a [testing/synctest] bubble. If a goroutine waits for a mutex that another holds across a
// request, or for I/O, the bubble's clock stops. The test then logs the line, and goes on in real time.
//
// The lock of a [Test] must block only in calls of its [lockstep/zk.Client] and its [lockstep/lock.Env]. Use
// env.Wait(env.After(d)) instead of time.Sleep, and env.Go instead of a go statement. A crash unwinds the client with a panic, which
// the lock must not recover.
package locktest
