// Package cause names the mistake behind the failure of a ZooKeeper lock.
//
// A lock has five duties. Each has a function that takes what a run shows about one client, and says how the client
// broke that duty:
//
//   - Enter only in your turn: [OfEntry], in entry.go and order.go.
//   - Wait only for something that will come: [OfWait], in wait.go.
//   - Delete only your own znode: [OfDeletion], in deletion.go.
//   - Delete your znode when done: [OfLeftover], in leftover.go.
//   - Send rising fencing tokens: [OfToken], in token.go.
//
// [OfError] explains an error by the reply that preceded it, and fairness.go has the rules about order and wakeups.
//
// The functions are pure, and their evidence holds no source text, so a cause cannot depend on the names or comments of
// a lock. If no rule fits, the result is the zero [Cause]: a false cause is worse than none.
//
// Two packages gather the evidence. Package fromtrace reads it from the trace of a recipe, for the checker, the grader and
// the finale. The judge of programs, in internal/program/judge, observes a program's requests but not its
// code, and leaves out what it cannot see.
//
// # Adding a rule
//
//  1. Add its [Kind], and its lesson if one teaches it.
//  2. Return it from the function of its duty.
//  3. Word cause.KIND and fix.KIND in the message area "cause". The cause must not give the fix away, because an exercise
//     shows only the cause. If the fix is safe only for a unique name, also word fix.KIND.shared; see [Naming].
//  4. In offers.go, list the kinds of lock that the fix suits; see [Locks]. A kind that needs other advice gets a wording of
//     its own, such as fix.KIND.semaphore. Any other kind is shown the cause without a fix.
//     If the fix takes only a few lines, write them in fix_lines.go.
//  5. Add a match and a near miss to the tests of this package.
//  6. For each kind of lock that you listed, add a case to cmd/lockstep/testdata/causes/FIXES.yaml.
package cause
