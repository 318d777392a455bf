// Package judge decides what the runs of a program show about its lock.
//
// A run is described by a [Record]. [Judge] turns a record into a typed violation, [Learn] collects what several records
// show together, and [Findings] keeps one violation for each cause. All three are pure functions: the package has no
// clock, does no I/O and contains no wording.
//
// Package internal/analysis/cause names the mistake of a client, as it does for a recipe. This package supplies the evidence
// (evidence.go), and accepts the answer only where a client library or the pace of the run cannot have produced it.
//
// # Adding a rule
//
// This package's tests need no server or program.
//
//  1. Add two rows to the table rules in judge_test.go: a run that breaks the rule, and a similar one that does not.
//     The expected result lists the property, the symptom, the triggers as a number, and the causes.
//  2. Declare any new [Symptom], [Cause] or [Property] in violation.go. Rank a new property in bySeverity.
//  3. Find the event that completes the violation in [State.Apply], and call report from its handler. Only the first
//     violation of a run counts.
//  4. Add symptom.VALUE, because.VALUE or violation.VALUE for each new constant to
//     internal/i18n/messages/en/program.txt, and translate it.
//  5. If a lesson or chapter teaches the symptom, add it to topics in ../wording.go. If a fix is known, add it to
//     fixKey there.
//  6. Add a lock with the bug to ../testdata/go, and a row for it to TestVerdicts.
//  7. State the rule under "Verdicts" in docs/programs.md.
//
// Run the quick tests while you work, and "make long SUITE='programs false-alarms'" at the end:
//
//	go test ./internal/program/... -run 'Rules|Judge|Titles'
package judge
