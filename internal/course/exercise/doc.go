// Package exercise presents the stages and hints of an exercise, and locates its code, for every front end.
//
// # From an answer to its verdict
//
// check.Exercise grades an answer. If it fails, package internal/course/board turns the trace into a log and a listing. The
// method End.Judge of package internal/presentation/walkthrough combines that board with the stages and notes into an [AnswerVerdict]. After a pass,
// package internal/course/survival runs the answer through the exercise's faults, and reads a sentence from each trace.
//
// # How the grader exposes a wrong answer
//
// Each property is a separate search, with few clients and usually one kind of fault. docs/scenarios.md lists the
// properties, and docs/checking.md the limits of the further checks. These details keep a wrong answer from passing by
// luck:
//
//   - To expose code that depends on the first sequence number, the grader repeats one check that has no faults, with
//     numbers that start at 9.
//   - For the property fencing, the random runs include a clock jump if the recipe uses wall_clock in a way that the
//     search cannot follow.
//   - For operator-write, the operator may write to any ephemeral znode of a holder, and to the oldest ephemeral znode
//     (internal/check/goal.go).
//   - The property no-herd is tested in one timed run with three waiters (internal/check/exercise_herd.go).
//   - The search for coinciding faults names its clients c1 and c11, which exposes a lock that recognizes its znode by
//     the client's name. A lost connection gets a search of its own, in which only a timeout can join it
//     (internal/check/exercise_combined.go).
//   - In the long queue, the waiters crash or time out from back to front, which exposes a lock that checks the queue
//     only a fixed number of times (internal/check/exercise_long_queue.go).
//   - On three servers, the leader crashes three times, and a new client uses the account after each election. In other
//     runs, the connection breaks during each write in turn, and the client reconnects to a follower that lags by 3 s
//     (internal/check/exercise_ensemble.go).
//
// Two kinds of timer count as a missed wakeup (internal/check/rescue.go):
//
//   - The timeout of a wait on a watch or subscription counts unless a lease expired in the run, because that notifies
//     nobody.
//   - A pause counts on ZooKeeper, in a run with no fault but a crash, if the client repeats a request after half a
//     second without a notification.
//
// # Stages and hints
//
// A failure under coinciding faults is reported under the latest stage that introduces one of the faults in the run, or
// under the stage of the token if that is what failed.
package exercise
