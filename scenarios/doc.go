// Package scenarios parses and runs scenarios: YAML files that declare a lock, its clients, a script
// and the expected results. It also embeds the built-in lessons. Import it to run lessons or your own
// scenarios from Go. See docs/scenarios.md for the language.
//
// # Entry points
//
//   - [Find], [Lesson] and [Parse] return a [Scenario]. [Names] lists the lessons.
//   - [Scenario.Bind] applies parameter values and returns a [Plan].
//   - [Count] runs a plan in the simulator and returns its [Result].
//   - [Record] also keeps the events, in a [Recording] that can be inspected, branched and saved.
//   - [Run] runs a plan on any [Backend]: a [Simulation] or real servers. The example of package realzk does both.
//   - [NewShell] starts a session of typed zkCli commands, and [NewTaskShell] one with a goal.
//   - [OpenTrace] and [OpenLink] load a run that was saved or shared.
//
// # Source files
//
// The file scenario.go defines [Scenario] and [Param]. The other files are grouped by prefix:
//
//   - parse: values, parameters and recipe files, from the tree that internal/yamltree reads
//   - expr: expectations and text templates, which internal/expression evaluates
//   - plan: binding a scenario to a plan, and deriving variants of a plan
//   - run: the script runner, clients' jobs, backends and results
//   - recording: steps, branches, replays, trace files and saved scenarios
//   - shell: typed zkCli commands and faults, as moves, and guided tasks
//   - link: encoding runs as links
//   - lesson: the built-in lessons, learning paths, questions, cards and exercises
//
// # Scripts and jobs
//
// The runner flattens a script into instructions, so its state is a program counter and a few loop
// counters. Each step advances the script or the simulator by one step. A real backend runs on its
// own until the script can continue.
//
// Each client executes a list of [Task] values. The trace records every phase change with the lock it
// concerns, which covers reentrant locks and clients that hold several locks. A client that does
// not compete for the lock, such as an operator, has a job that calls a function of the recipe.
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
//
// # Recordings and branches
//
// [Record] runs a plan to completion, so that a player can move through the trace in either
// direction. It groups events into beats, each a stimulus and its immediate effects, and beats into
// the steps that a learner sees ([Recording.Steps]). Beats that repeat what another client has
// already done share a step.
//
// A [Move] injects a fault or chooses the next event. A simulated run is a function of its plan, seed
// and moves, so [Recording.Branch] replays the run instead of undoing anything. The branch shares
// earlier events with its parent. After a move, a script step that is not possible waits, and is
// skipped if the run ends first. [Recording.WithPlan] replays a run with an edited lock. If that changes
// the run, the script adapts to the lock and its text is withdrawn.
//
// Each move adds to the runner's mode (run_mode.go), which says how far it may depart from the script. Only a simulated
// run can have a mode. Text whose premise is false stays in the trace, hidden. To preview a move, package
// scenarios/internal/preview describes the trace of its branch.
//
// For real servers, [RunInBackground] provides snapshots of the run in progress.
//
// # Driven runs
//
// A move with an Act, or with Drives set, ends the script. The move takes effect, the clients that the script has yet to start
// arrive, and the run is idle until the next move. Nothing judges it by the scenario's expectations or parts.
// [Recording.OptionsAt] lists the possible acts. An act can add a client, which changes the node numbers of the servers.
//
// # The shell
//
// A command that is typed in the shell is also a move. A [Shell] applies it to the running world, and undoes it by
// replaying the others. Package scenarios/internal/zkcli runs the commands on any ZooKeeper client. A task's judge
// (shell_task_judge.go) matches steps and mistakes against the operations in the trace, so any correct route counts.
//
// # Saving and sharing
//
// [Recording.Save] writes a scenario that repeats each action after the same event, with the results as
// expectations. [Recording.SaveTrace] writes the events themselves. A saved trace can be branched only
// if replaying it produces the same events, which rules out runs on real servers. [Recording.Link]
// encodes a run as a URL fragment for [OpenLink]; docs/sharing.md describes the format.
//
// Links refer to event and step numbers, and every say, conclude and predict step is an event. A released lesson may
// therefore reword those steps, but not add, remove or reorder them.
package scenarios
