// Package wireclient provides a [lockstep/lock.Env] and a [lockstep/zk.Client] on connections that speak ZooKeeper's protocol.
//
// A [Client] is the simulator's own client, in a private world whose clock follows [time.Now]. It blocks only on channels, timers
// and its connections, so it also runs in a [testing/synctest] bubble. There it is deterministic, provided that the caller lets it
// become idle between a call of [Client.Do] and a frame that arrive at the same instant.
//
// [Guard] detects a lock that uses its Env or its client from a go statement, in any kind of world.
package wireclient
