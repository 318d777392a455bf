// Package fact derives typed facts from the events of a trace, for every view that says what happened in a run.
//
// [Step] returns the facts of one step in event order, and [Outline] the key facts of any range of events. [Select]
// chooses among them by kind. Package story then words them. This package contains no prose, and never depends on the
// name of a recipe, so the facts also hold for user-written locks and recorded clients.
//
// A fact about an event describes the state at that event. A fact about a lasting condition, such as a wait or a
// deadline, is reported only if the condition still holds at the end of the step, which is what the picture shows.
//
// # Long steps
//
// The table in kinds.go gives each kind of fact an [Importance], which decides what happens to it in a long step.
// Violations, faults, acquisitions, releases and expiries are [Essential]: they may be told briefly, but are never
// dropped. A fact that is kept keeps its cause, such as a timer or a retry.
//
// Package internal/analysis/recap summarizes a whole run. It mentions a wait only if a fault or a bug prolonged it, or if
// the client gave up.
//
// # Adding a sentence
//
// To vary a sentence by what the client does next, by service or by number, add only a message to
// internal/i18n/messages/en/narration.txt, whose header lists the suffixes. A message says only what happened or what
// the service guarantees, and a general explanation follows {once}. To say something new, add a kind of fact:
//
//	Sleeps = shared(Detail, "sleeps")  // kinds.go: importance and message key
//	s.add(e, Sleeps, client, Fact{})   // where this package examines that event
//	why.sleeps = {who} sleep.          // narration.txt; a placeholder names a field of the fact
//
// Tests then ask for its translation, and for a rule in package internal/repotest/sweep that checks it against the raw
// events.
package fact
