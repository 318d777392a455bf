// Package histories tests locks under random faults. It checks mutual exclusion, FIFO fairness, and
// that a counter protected by the lock never loses an increment. All of its code is in test files.
//
// In a [Workload], clients take turns incrementing a [Register], a store that is separate from the
// lock service. A [Schedule] injects and clears faults. [Run] combines the two on any backend and
// produces a trace. [Read] extracts the history of calls and returns, and [Check] uses porcupine to
// test whether it is linearizable.
//
// # Properties
//
//   - Mutual exclusion: no client acquires the lock until the previous holder releases it or loses its session.
//   - FIFO order: with the locks queue and children, clients acquire the lock in order of arrival.
//   - Fencing: the register rejects outdated tokens.
//   - No lost updates: the increments are linearizable.
//   - Progress: all work completes once the faults are cleared, unless a holder of the lock persistent crashed.
//
// # Stale holders
//
// A paused or partitioned client can learn too late that its session has expired, so it may think it holds the lock
// after another client acquires it. No recipe can prevent this. Stale holders are therefore counted but are not
// violations, and the register must reject their writes with fencing tokens. A violation occurs when a client acquires
// the lock while the previous holder has a live session and has not released it.
//
// # Expiry times
//
// The simulator records a session expiry as an event. On real servers the expiry is inferred, often
// after other clients have reacted to it. The check then assumes the earliest possible time: one
// session timeout after the servers last heard from the client. The leader can miss a message that
// a follower received, so the check uses the disappearance of the session's znode if that is earlier.
//
// # Controls
//
// The tests must detect the lock queue-unchecked, and a register that ignores tokens. TestGCPausesNeedFencing loses
// updates without fencing and with only writes fenced, and none with both reads and writes fenced.
//
// # Longer runs
//
// "make test" runs a sample. "make long SUITE=histories" runs more on three real servers, and this command does so in the
// simulator:
//
//	LOCKSTEP_TIER=full LOCKSTEP_SAMPLE=all go test ./internal/repotest/histories -skip TestRealEnsembleHistories -history.times 12
package histories
