// Package usermove defines the moves of a driven run that are not faults, such as a release or the arrival of a client. It is
// intended for Lockstep's own use.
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
