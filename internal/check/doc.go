// Package check model-checks a lock recipe, for "lockstep check" and for the course.
//
// A verdict rests on two engines. Both check the properties in properties.go, against the facts about the past in history.go:
//
//   - The exhaustive search explores every interleaving of the clients and every placement of the faults in the budget,
//     in abstract time. model.go and moves.go define the transitions, timing.go the assumptions about time, and search.go
//     the breadth-first search. The abstraction may add behaviors, so replay.go reproduces each counterexample in the
//     simulator before it is reported.
//   - Random runs (random.go, schedule.go) use the ordinary simulator with real timers. They never prove a lock, but a
//     violation that they find overrules the search. They also cover clusters and clocks, which the search does not.
//
// [Run] combines both engines with the additional runs that probes.go lists. docs/checking.md explains what a pass does
// and does not prove.
//
// # Progress
//
// The search has three rules for progress, which are the same for every service:
//
//   - A deadlock is a state in which a client is busy and nothing is bound to happen; see search.go.
//   - A livelock is a fair cycle that can repeat on a fast network; see liveness.go.
//   - A lock-out is a state from which some call must give up, although no client is out of time; see lockout.go. A
//     timeout therefore hides no deadlock. If a waiter's states never repeat, endless_wait.go asks the simulator.
//
// A client that adds to the server at each retry escapes all three. replay_pile.go counts its additions instead.
//
// # Reductions
//
// A lock passes only if the search is complete, every operation that it used is modeled, and neither engine nor any
// probe finds a violation. The search is finite because a state excludes history: package client turns a
// client into an automaton, in which a polling loop is a cycle, and package store runs requests on the
// simulator's server cores. A global state is a short row of integers.
//
// Each reduction below has a comment in the named file that starts with "Reduction:". It gives the invariant, the
// reason why no violation is lost or the verdict that is weakened, and the tests. The reasons are arguments, not
// machine-checked proofs.
//
// These merge equivalent states, or omit equivalent runs:
//
//   - Interchangeable clients (symmetry.go): of the clients that have the same job and have not moved, only one moves
//     first. This does not apply if the recipe or a property can tell them apart, as by a name or a session ID.
//   - Combinations of modes (workload.go): interchangeable clients get their modes in one order.
//   - Prompt delivery (model.go): a message arrives in the move that sends it, unless it is a hangup that ends a hold.
//   - Faults in one move (fault_moves.go): no client acts between a request and the loss of its reply, unless the
//     server changes again in between.
//   - Immediate close (model.go): a session closes at once if that ends no record, hold or task.
//   - Erased history (model.go): a state forgets what no property can still read.
//   - Idle clients (idle_clients.go): a client closes its session after its job, unless a state shows that this would
//     end a task or delete a record.
//   - State table (graph.go): each state is expanded once, and compared in full.
//   - Dead variables (client/snapshot.go): a client's state omits the values that cannot affect it.
//   - Memoized transitions (client/automaton.go): each input is computed once in each state.
//   - Cached solo runs (timing.go): a question about time is answered once for each state that it depends on.
//   - Account without a balance (client/env.go): only who has seen the latest write is kept.
//   - Hidden metadata (zookeeper.go): a state omits the fields of a stat that the recipe never names.
//   - Reused serials (store/database.go): a serial column that nothing reads takes the lowest free number.
//   - Widened loops (search.go): a long retry loop may end after any iteration.
//   - Repeated trials (exercise_repeats.go): the grader searches equal trials once.
//
// These limit what a PASS means:
//
//   - Bounded workloads (plan.go): only the given clients, rounds and faults are tried.
//   - One server (plan.go): reads are never stale.
//   - Server states (store/store.go): timestamps are relative, and zxids only keep their order.
//   - Counters by rank (ranks.go): sequence numbers, versions and zxids that keep growing are compared by their order.
//   - Reused tokens (unique_values.go): unique() returns a token again once no copy of it is left.
//   - Orders of children (child_order.go): a listing has one order if the recipe cannot tell, and a sample if it is
//     long.
//   - Order of abandoned sessions (moves.go): a client's old sessions expire oldest first.
//   - Protected leases (timing.go): a lease that its owner would keep alive expires only through a fault.
//   - Lease aging (lease_aging.go): only holds and sleeps use up a lease.
//   - Two values of a TTL (moves.go): a recipe reads the full TTL or the lowest.
//   - Three ages of a timestamp (timing.go): a stored time is new, one hold old or long out of date.
//   - One clock (wallclock.go): all clocks agree, and do not advance during a wait.
//   - Ignored delays (search.go): a state omits backoff counters.
//   - Livelocks on a fast network (liveness.go): a cycle that needs late messages forever is no violation.
//   - Giving up is not progress (lockout.go): a call may give up if another schedule would have saved it, or once it has
//     used some of a fixed number of tries.
//
// These may leave a check inconclusive, but never make it pass:
//
//   - Confirmation by replay (search.go): a violation counts only if the simulator reproduces it.
//   - Early stops (unbounded_values.go): the search ends at a limit, or at a value that keeps growing.
//   - Piles (pile_search.go): the search ends soon after a client is seen to keep adding to the server or starting tasks.
//   - Unmodelled operations (unsupported.go): an operation outside the model adds a doubt.
//   - Random schedules (random.go): the second engine samples runs, and shrinks those that fail.
//
// # The course
//
// The course builds on the same search. These parts are in this package because they use its internal state:
//
//   - The grader, [Exercise], runs one check for each property of an exercise. Its limits count states instead of time,
//     so every machine gives the same grade. Package lockstep/internal/course/exercise describes its further runs.
//   - A [Game] lets a player choose the search's moves in a challenge, and [Game.Play] replays them.
//   - [Counterexample.Board] turns a counterexample into the board that the front ends show: a headline, a log and the code.
package check
