// Package board describes a run for the terminal, the pages and plain text: the lock's code with each client's place in
// it, and the moves as sentences. A [Run] is a finished run that breaks a lock, and a [Board] is a position of a challenge.
//
// # The log
//
// The log reports and does not interpret. A move is a request that reaches its server, a timer that fires, the start of
// a release, or a fault. Its [Entry] has the reply as the server sent it, and what followed: notifications, waits,
// errors and calls of give_up. Heartbeats, traffic between servers, and requests that are still in flight at the end
// are left out. In a long log, condense.go replaces repeated moves with a count.
//
// # Choosing moves and lines
//
// The board opens at the last move of the suspect, which is one of the clients that the verdict names. If a fault
// struck one of them, that client is the suspect. Otherwise, it is the last one named. See [Run.Blame]. If the cause of
// the failure is known, its client is the suspect, and its line is marked. See [Run.Explain].
//
// A front end that lacks room shows parts of the board in the order of [Run.Focus]:
//
//  1. The selected move, and the move that breaks the lock.
//  2. On the opening move, the faulty line. Then the marked line, and those that are at fault or have a note or a remark.
//  3. The faults, the latest move of another client that touches what the failure is about, and the latest in which
//     another client acquires the lock.
//  4. The lines that ran just after a fault, set a field of "my", or belong to a function that nothing calls.
//  5. The fields of "my".
//  6. The client's earlier moves with their lines, and the other moves that touch the failure, the latest first.
//  7. The lines at which the clients are.
//
// # Values
//
// The values beside the code come from a replay with lock.Recipe.WithValues, so they cannot change a verdict. If the
// replay differs from the run, the board has no values. That can happen to code that comes close to the limit on
// computation.
package board
