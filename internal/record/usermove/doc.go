// Package usermove defines the moves of a driven run that are not faults, such as a release or the arrival of a client.
//
// # Moves in links and trace files
//
// In a link, a move of a driven run begins with "do", as in 104+do+release+c1; docs/sharing.md lists them. A trace file stores
// such a move under the key "act". If the move is a fault, it has "fault" and "drives": true instead.
//
// Package scenarios also reads moves without "do", after which the script continues:
//
//	25+take+at+c2+from+zk  Deliver the next message from zk to c2.
//	104+crash+c1           Inject a fault. The script runs unchanged, and may undo the fault.
//	104+inject+crash+c1    Inject a fault. The script skips the steps that would undo or hide it.
//	104+fault+crash+c1     The same, and a new holder keeps the lock until the other clients have reacted.
//
// Three more forms mark the event after which an edited lock behaves differently. Each turns off the lesson's narration from
// there:
//
//	104           There is no further effect.
//	104+complete  The clients finish their jobs after the script ends.
//	104+adapt     The same, and they may release the lock in an order that the script does not expect.
//
// # Finishing a run with a lease
//
// In a driven run, a holder releases only when the user or the move "finish" tells it to, so its lease can end although nothing is
// wrong. If that causes the first overlap, the ending is unknown. This happens if:
//
//   - the user makes another move after the lease has ended;
//   - a link plays the run out too late; or
//   - a delayed message outlasts the lease, because holders release only when no message is in flight.
//
// A trace file from an earlier release gets this ending too, if a replay reproduces it and it has at most 100,000 events.
//
// # Adding a move
//
//  1. Append a [Kind] and its row to the table in table.go. Links and trace files store the keyword, so it must never change.
//  2. Add the row's name, its report if it has one, and an "about." sentence for the menu to
//     internal/i18n/messages/en/acts.txt, and translate them.
//  3. In scenarios/run_driven.go, reject the move in checkAct when it is impossible, and perform it in performAct. Use script
//     steps, so that a saved scenario repeats the move.
//  4. If the move needs a client that the scenario lacks, add that client in scenarios/plan_acts.go.
//  5. Offer the move in scenarios/internal/choices/acts.go: in Next for the first tab, and in ActsOf for a client's tab. The
//     terminal and the pages both build their menus from these, and preview a move by running it.
//  6. Add its key to the table of moves in tui/testdata/screens.tmpl, and run "make generate".
//  7. Add the keyword to TestParseErrors, and run "make long SUITE=moves", which makes the offered moves and checks their links, saved
//     scenarios and trace files.
package usermove
