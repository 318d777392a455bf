// Package findings judges a run. [Of] takes a trace and the lock's promises, and returns the promises that the run
// breaks. It is a pure function, and contains no wording. The summary of a run, the verdict on a real server, the table
// of parts, the comparisons, the player and the pages word its results, and have no rules of their own.
//
// The definitions are those of the model checker, which keeps its own code as a second opinion. The tests in
// internal/repotest/replays compare the two.
//
// # Rules
//
// Every lock must keep these:
//
//   - The account loses no update, and accepts a holder that has not lost the lock (account.go).
//   - The holders fit the lock's permits, and no two hold the same resource (exclusion.go).
//   - No job or background task ends with an error (errors.go).
//   - No client waits for something that will not come (waits.go, idle.go).
//   - The scenario's invariants stay true.
//
// The others apply only if they are among the [Promises]: FIFO order (order.go), sharing and progress (deadline.go), the
// limits on requests and wakeups (traffic.go), and the rules about znodes (znodes.go, leak.go).
//
// # Evidence
//
// Each finding has a [Status]. It is a [Violation] only if the trace shows that the lock is to blame. It is [Excused] if
// the trace shows something that no lock can prevent, such as the expiry of a holder's session, and [Undecided] if the
// run ends too early or did not keep its events. An expiry does not excuse what a client does in a new session
// (new_session.go).
//
// # Endings
//
// A run that was played out also gets one answer, its [Ending] (ending.go, recovery.go). Any run has a [RunState], which is the
// state in which it stopped (run_state.go). That and the views build on the [FinalState] of each client (final_state.go).
//
// # Adding a rule
//
// Add its [Kind], and its function to [Of]. Word it in the message area "findings", give it a stored name in package
// internal/analysis/realverdict, and list it in docs/scenarios.md. The tests require a scenario that leads with each kind.
package findings
