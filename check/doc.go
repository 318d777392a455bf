// Package check model-checks a lock recipe. Import it to verify a lock from a Go program or test, as "lockstep check"
// does on the command line.
//
// A verdict rests on two engines that check the same properties (properties.go):
//
//   - The exhaustive search explores every interleaving of the clients and every placement of the faults in the budget,
//     in abstract time. model.go and moves.go define the transitions, timing.go the assumptions about time, search.go
//     the breadth-first search and liveness.go the detection of fair cycles. The abstraction may add behaviors, so
//     replay.go reproduces each counterexample in the simulator before it is reported.
//   - Random runs (random.go, schedule.go) use the ordinary simulator with real timers. They can refute a lock but never
//     prove it, and they also cover clusters and clocks, which the search does not.
//
// [Run] combines both engines with the additional runs that probes.go lists. docs/checking.md explains what a pass does
// and does not prove.
//
// The course builds on the same search:
//
//   - The grader, [Exercise], runs one check for each property of an exercise. Its limits count states instead of time,
//     so every machine gives the same grade.
//   - A [Game] lets a player choose the search's moves in a challenge, and [Game.Play] replays them.
//   - [Finding.Board] turns a counterexample into the board that the front ends show: a headline, a log and the code.
package check
