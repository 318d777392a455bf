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
//     and preconditions, and its effect as a list of capabilities.
//  2. Add its messages to display.txt, scene.txt, faults.txt and narration.txt in internal/i18n/messages/en, and
//     document it in docs/scenarios.md.
//  3. Run the tests of internal/repotest/faultmatrix, which inject every fault on every backend.
//
// A new capability also needs an implementation in each backend that declares it, and a way for those tests to observe
// it. The other backends reject the fault.
package fault
