// Package trace records what happened in a run: the events, their causes, and the state changes they made.
//
// Simulated and real runs produce the same kind of trace, so views, expectations and exports work with both. A [Trace]
// is append-only. A [Cursor] moves forwards or backwards through it and maintains the [State] at its position.
//
// Events hold typed values. [Event.Text] is for display only, and [Difference] ignores it.
//
// Writers report only the new value of a znode, session or other register. The trace stores the previous
// value with it, so every event can be undone. Events are encoded in groups of 64, with periodic snapshots
// of the state to make seeking fast.
//
// Import this package to inspect the result of a run, or to record a run from a new backend.
//
// # What is recorded
//
// A message is counted when it is sent. Heartbeats, session setup and a client library's own requests are counted
// separately from the lock's traffic, so that simulated and real runs give the same counts. A run that needs only
// totals can discard its events.
//
// A recipe's timers, calls and errors are not events. A small simulated run records them as asides (package
// internal/record/recipelog), which the board reads.
//
// # Related packages
//
//   - internal/analysis/view derives holders, waiters, stale holders and deadlocks from the servers' state.
//   - internal/analysis/status alone decides each client's status and why it waits. Every view only words its answer.
//   - internal/analysis/traceindex finds the znode with which a client takes a lock, among the others that it creates.
//   - trace/fault describes each fault once, as operations that a backend implements or rejects.
//   - internal/record/tracefile writes trace files, and reads every released version.
package trace
