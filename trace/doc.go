// Package trace records what happened in a run: the events, their causes, and the state changes they made.
//
// Simulated and real runs produce the same kind of trace, so views, expectations and exports work with both.
//
// # Entry points
//
//   - [New] returns an empty [Trace], in which a simulated world records its run.
//   - [Trace.Summary] has the results of a run, such as its holders and violations. [Trace.Head] is its latest [State].
//   - [Trace.Cursor] moves forwards or backwards through each [Event], and maintains the State at its position.
//   - [Difference] finds the first event at which two runs differ, and [WriteJSON] exports a run.
//
// The other types are the fields of an Event and of a State. A State is a set of registers, such as a [Znode] or a [Session], and
// each register has a type of [Change].
//
// # What is recorded
//
// Events hold typed values. [Event.Text] is for display only.
//
// A message is counted when it is sent. Heartbeats, session setup and a client library's own requests are counted
// separately from the lock's traffic, so that simulated and real runs give the same counts. A run that needs only
// totals can discard its events.
//
// A recipe's timers, calls and errors are not events. A small simulated run records them in [Trace.Asides].
package trace
