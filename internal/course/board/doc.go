// Package board describes a run for the terminal, the pages and plain text: the lock's code with each client's current
// line, and the moves as sentences. A [Run] is a finished run that breaks a lock, and a [Board] is a position of a challenge.
//
// # The log
//
// The log lists the moves of a run, without explaining them. A move is a request that reaches its server, a timer that
// fires, the start of a release, or a fault. Its [Entry] has the reply as the server sent it, and what followed:
// notifications, waits, errors and calls of give_up. Heartbeats, traffic between servers, and requests that are still
// in flight at the end are left out. In a long log, condense.go replaces repeated moves with a count.
//
// # Choosing moves and lines
//
// The move that is selected initially is the last move of the suspect, which is one of the clients that the verdict
// names. If a fault affected one of them, that client is the suspect. Otherwise, it is the last one named. See
// [Run.Blame]. If the cause of the failure is known, its client is the suspect, and its line is marked. See [Run.Explain].
//
// A front end that lacks room shows parts of the board in the order of [Run.Focus]. Below, a move is related to the
// failure if it changes a znode involved in the failure or, if the failure is in the account, uses the account.
//
//  1. The selected move, and the move that breaks the lock.
//  2. The line that caused the failure, if the initial move is selected. Then the line that the selected move ran, and
//     the lines that have an annotation: [Line.IsCause], [Line.AtFault], [Line.Notes] or [Line.Remark].
//  3. The faults, the latest related move of another client, and the latest move in which another client acquires the
//     lock.
//  4. The lines that ran just after a fault, set a field of "my", or belong to a function that nothing calls.
//  5. The fields of "my".
//  6. The client's earlier moves with their lines, and the other related moves, the latest first.
//  7. The current line of each client.
//
// # Values
//
// The values beside the code come from a replay with recipe.Recipe.WithValues, so they cannot change a verdict. If the
// replay differs from the run, the board has no values. That can happen to code that comes close to the limit on
// computation.
package board
