// Package follow makes a real ZooKeeper follow a simulated run.
//
// A counterexample or a branch fixes its order of events, which real time cannot keep. Package internal/backend/replayable decides
// which runs need this package, and which are refused.
//
// The run is simulated a second time, with a [Run] as the mirror of its servers; see package fakezk. Each simulated session
// has a real one, which sends a request at the moment at which the simulated server executes it, and waits for the reply. Nothing
// is concurrent and no real timer matters, so the load of the machine cannot change a verdict.
//
// Three comparisons make the verdict:
//
//   - Each reply and watch event is compared with that of the simulated server (replies.go). The client's program then receives the
//     real reply, with its session IDs, zxids and order of children. Only timestamps and the session timeout stay simulated, because
//     they belong to the clock.
//   - Those values could make a client act differently, so the events are compared with those of the first simulation (events.go).
//   - At the end, the server's znodes and watches are compared with the trace (state.go).
//
// All sessions use the same server, also on an ensemble, so every read sees all earlier writes.
package follow
