// Package fault defines the faults that can be injected into a run, and their text form.
//
// A [Fault] is a [Kind] and its target. Pass one to the Inject method of a simulated or real world:
//
//	err := world.Inject(fault.Fault{Kind: fault.Crash, Node: "c1"})
//
// [Read] parses a fault as a script writes it.
//
// Scenario scripts, the player, the model checker and real servers all use these definitions, so a
// fault such as "cut c1 from zk" has the same meaning everywhere. One table describes each
// kind of fault (see [Spec]), and backends implement only the operations that the table refers to.
package fault
