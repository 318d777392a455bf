// Package termtext keeps users' text from acting on a terminal.
//
// Text keeps its exact value inside Lockstep. It leaves through [Stdout], [Stderr] or [Frame], which replace each control
// character with a visible escape, such as \x1b. Package cells measures and cuts text as those exits will show it.
//
// Lockstep's own escape sequences travel in the same strings. [Style], [Sequence] and [Mark] put a seal into them: a
// random number that no input can know. The exits obey only sealed sequences, and remove the seal.
//
// # What to use
//
// Do not escape text where you format it. Instead:
//
//   - To print, use the command's writers, or reflow.Stdout and reflow.Stderr, which wrap lines on a terminal. A test
//     in internal/repotest/structure rejects os.Stdout.
//   - To print a table, use reflow.Table, and for another program's command, reflow.Keep. TestOutputFitsTheTerminal
//     needs a case for each command.
//   - To show a screen, use [Frame], which the View method of tui.App calls.
//   - To measure, pad, cut or wrap, use package internal/text/cells or internal/presentation/look, which count an escape's cells.
//   - To write an escape sequence, use the Paint method of look.Look, [Style] or [Sequence].
//   - To store foreign text in a trace that must be saved, use [Escape].
package termtext
