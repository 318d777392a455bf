//go:build !unix

package terminal

import tea "charm.land/bubbletea/v2"

// replaceSuspend changes nothing, because Bubble Tea does not suspend on this system.
func replaceSuspend(_ tea.Model, msg tea.Msg) tea.Msg { return msg }

// catchStops does nothing, because this system has no SIGTSTP.
func catchStops(*tea.Program) (release func()) { return func() {} }
