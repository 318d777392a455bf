// Package pane renders views of one moment of a run, such as the sequence diagram, the queue and the znode tree.
//
// A [Pane] draws a [Moment] into a rectangle of terminal cells. It reads only the recording and keeps no state except
// the user's choices, so a moment looks the same however the user reached it. Panes limit most searches through past
// events, and a Moment caches expensive results, which keeps long runs responsive. [TextPane] and [Diagram] provide the
// same content without a layout, for web pages.
//
// [Relevant] decides from a step's events whether a pane should be shown. In user-written scenarios, the narrator can
// also bring up a pane by mentioning its subject; see [Subject].
//
// Labels are in pane.txt under internal/i18n/messages. Most have several forms, and a pane uses the longest that fits.
// Text that still does not fit is truncated with a dedicated sign, so that tests can distinguish truncation from
// deliberate omission.
//
// # Adding a pane
//
//  1. Implement [Pane] in a new file. Draw only from the Moment that you are given.
//  2. Implement [TextPane] if the pane should also appear on web pages.
//  3. Register it in internal/presentation/walkthrough/panes.go.
//  4. Add its labels to internal/i18n/messages/en, then run "make generate".
package pane
