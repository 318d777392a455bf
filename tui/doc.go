// Package tui implements the terminal UI. It is intended for Lockstep's own use.
//
// # Entry points
//
// Each of these returns an [App], which [App.Run] shows until the user leaves it:
//
//   - [Browse] opens the course, from which the user reaches everything else.
//   - [Play] runs a plan and steps through it. [Show] does so for a finished recording.
//   - [Compare] plays two plans side by side.
//   - [Watch] follows a run on real servers as it happens.
//   - [ShowCheck] opens what the model checker has found.
//
// [RunShell] and [RunChallenge] run the shell and a challenge by themselves. [Frames] draws the player without a terminal.
//
// # Screens
//
// An App is a Bubble Tea model that holds a stack of screens, and this package has only the navigation between them. The
// main screen is in package tui/internal/player, and its panes are in internal/presentation/pane. A screen draws a moment
// of a [scenarios.Recording], and never talks to a server. The caller passes a live run to Watch, and the UI starts further
// ones through [Options.Real].
//
// Package internal/presentation/walkthrough selects the panes, glossary terms and summary for both this UI and the pages.
package tui
