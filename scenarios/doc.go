// Package scenarios parses and runs scenarios: YAML files that declare a lock, its clients, a script
// and the expected results. It also embeds the built-in lessons. Import it to run lessons or your own
// scenarios from Go. See docs/scenarios.md for the language.
//
// Without error handling, a run takes three calls:
//
//	lesson, _ := scenarios.Lesson("queue")
//	plan, _ := lesson.Bind(map[string]string{"n": "3"})
//	result, _ := scenarios.RunInSimulator(ctx, plan, 0)
//
// [Lesson], [Find] and [Parse] return a [Scenario], and [Names] lists the lessons. [Scenario.Bind] applies parameter
// values and returns a [Plan].
//
// # Running a plan
//
//   - [RunInSimulator] returns only the [Result].
//   - [Run] uses any [Backend]: a [Simulation] or real servers. The example of package realzk does both.
//   - [RunInBackground] uses real servers, and provides snapshots of the run in progress.
//   - [Record] simulates the run and keeps its events, in a [Recording].
//
// All four use the loop in run.go. A [FinishedRun] judges the result, and a Recording is one.
//
// # Recordings
//
// [Recording.Branch] applies a [Move], such as a fault, and [Recording.OptionsAt] lists the possible moves.
// [Recording.Save] writes a scenario that repeats the run, [Recording.SaveTrace] writes its events for [OpenTrace], and
// [Recording.Link] encodes it for [OpenLink]. [NewShell] starts a session of typed zkCli commands, each of which is a move.
//
// # When a run ends
//
// A ZooKeeper run ends when its script is done and only heartbeats have occurred for a session timeout plus two ticks.
// On real servers, it ends sooner if every client has finished and every session has ended. The simulator also waits
// for any client that has not retried since the last change, and for leader elections, because a new leader resets
// session timeouts. Retries that only repeat an earlier request do not keep a run alive. An infinite loop, or more
// events than a trace file can hold, stops the run with an error.
//
// A run is settled when only heartbeats are in flight and every client that can reach a server has
// connected. Paused and partitioned clients do not prevent that.
package scenarios
