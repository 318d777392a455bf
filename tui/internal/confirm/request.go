package confirm

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/scenarios"
	"lockstep/tui/look"
)

// The keys that send a [Request].
const (
	Key       = "Z"
	EditorKey = "alt+z" // an editor takes Key as text
)

// Request is the message that asks the app to confirm a simulated run.
type Request struct{ Run *scenarios.Recording }

// Ask returns a command that sends a [Request].
func Ask(run *scenarios.Recording) tea.Cmd { return func() tea.Msg { return Request{run} } }

// Hint returns the hint for [Key] where space is short.
func Hint() look.KeyHint { return look.KeyHint{Key: Key, Label: messages.T("key.short")} }

// Offer returns the hint for [Key] beside a run.
func Offer() look.KeyHint { return look.KeyHint{Key: Key, Label: messages.T("key.long")} }

// Help returns the line for [Key] in a table of keys.
func Help() string { return Key + "  " + messages.T("key.help") }

// CounterexampleHelp is like [Help], where [Key] confirms a counterexample which is not on the screen.
func CounterexampleHelp() string { return Key + "  " + messages.T("key.help.counterexample") }
