// Package fault defines the faults that can be injected into a run, and their text form.
//
// Scenario scripts, the player, the model checker and real servers all use these definitions, so a
// fault such as "cut c1 from zk" has the same meaning everywhere. One table describes each
// kind of fault (see [Spec]), and backends implement only the operations that the table refers to.
//
// Users may import this package to inject faults and to read them from a trace.
//
// # Adding a fault
//
//  1. Append a constant and a row to the table in table.go. The row gives the fault's name, key, menu position, undo
//     and preconditions, and its effect as a list of capabilities. A new capability also needs an implementation in each
//     backend that declares it, and a way for the tests of the last step to observe it. The other backends reject the fault.
//  2. Add its messages to display.txt, scene.txt and narration.txt in internal/i18n/messages/en, and translate them.
//     Document the fault in docs/scenarios.md.
//  3. Tell the judges what it means. In internal/analysis/findings/errors.go, affects assumes that a fault of one client can excuse
//     the errors of all, unless it has a case for the fault. In internal/analysis/partjudge/premise.go, missedFault assumes that
//     a fault has had its effect once it is injected, unless it is a drop.
//  4. The preview reports general effects, such as an expiry. Add a fact for any other to addEvent in
//     scenarios/internal/preview/preview.go, and word it in scenarios/internal/preview/text.go.
//  5. Extend the checker, as described below, if it should try the fault.
//  6. Run the tests of internal/repotest/conformance, which inject every fault on every backend, and "make long SUITE='sweep moves'".
//
// # Checking a new fault
//
// The checkers have their own lists of faults, and do not try one that is only in this package's table.
//
//  1. Add a constant and a row of faultTable to internal/check/budget.go, and limit it to its services in appliesTo. NumFaults is
//     released and cannot change, so the constant belongs after it, with a count in faultBudget. Only random runs inject
//     such a fault.
//  2. Inject it in injectScheduled (internal/check/random_faults.go). In internal/check/monitor.go, inject records what it excuses.
//  3. For the exhaustive search, make the fault a case of a kind in the Budget. Enable its move in faultMoves and apply it
//     in applyFault (internal/check/fault_moves.go). Replay that move in simulateFault (internal/check/replay_moves.go), because a
//     counterexample counts only if the simulator reproduces it. Run "make long SUITE='differential explorer'".
//  4. To show that an answer to an exercise survives the fault, add a script to scriptName in internal/course/survival/scripts.go,
//     and a case to explainer in internal/course/survival/claims.go.
//  5. To try it on programs, declare an action in internal/program/schedule.go. There, faultActions maps a
//     kind in the Budget to it, and eventKinds gives the event that the judge of programs receives. Perform it in inject in
//     internal/program/run.go.
package fault
