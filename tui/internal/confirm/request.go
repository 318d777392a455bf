package confirm

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/scenarios"
)

// Request is the message that asks the app to confirm a simulated run.
type Request struct{ Run *scenarios.Recording }

// Ask returns a command that sends a [Request].
func Ask(run *scenarios.Recording) tea.Cmd { return func() tea.Msg { return Request{run} } }
