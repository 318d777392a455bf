// Package sweep tests that what a lesson displays stays true when the learner injects a fault or changes a parameter.
//
// # Rules
//
// Independent rules compare what Lockstep shows with the raw events of each run. The narration must give its facts in
// order. It must include every essential fact (see package internal/analysis/fact), every reconnection and every BadVersion. The
// summary that "lockstep run" prints is checked for every unchanged scenario, and for one in 32 of the other runs.
//
// The sweep fails on text that it does not recognize, and on a value in a message that no rule reads. A message without
// a rule fails even if no run shows it, unless surface_test.go exempts it with a reason.
//
// It checks the facts behind the narration, but the wording of only a few phrases. In a lesson's own prose, it checks only
// those phrases. It does not cover Redis or database locks that store no client's token.
//
// # Adding or changing a message
//
// A new kind of fact needs a rule. So does a new message in a headline, a preview, a summary or the queue pane, and its
// rule must read each of its placeholders. When you reword a message, check that its rule still covers all that it
// says.
//
// If "make long SUITE=sweep" reports that a fact never occurred, add a scenario to testdata/scenarios, unless the fact needs a
// real server, a recorded client or an old trace.
//
// # Review
//
// This command writes what the learner sees beside the raw events, for review without the code. With -run Sweep, it
// writes the experiments that have false statements.
//
//	go test ./internal/repotest/sweep -run Review -sweep.review /tmp/review -sweep.n 60 -sweep.seed 7
package sweep
