package help

import (
	"strings"
	"time"

	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// This file draws the screen that is shown while the user waits for a run to start.

// WaitScreen renders a title, a status and the key that cancels. The details are lines to show beneath the status.
func WaitScreen(l *look.Look, sheet *Sheet, screen *keys.Screen, title, status string, w, h int, details ...string) string {
	lines := make([]string, h)
	if h > 0 {
		lines[0] = " " + l.Paint(look.Title, title)
		body := append([]string{" " + status}, details...)
		copy(lines[max(0, h-len(details))/2:], body)
		lines[h-1] = keybar.Draw(l, w, keybar.Of(screen)...)
	}
	notes := func(w int) []string { return look.Wrap(messages.T("help.waiting"), w) }
	return strings.Join(sheet.Over(l, l.FitAll(lines, w, h), w, screen, notes), "\n")
}

// WithElapsed returns a status followed by the seconds since start.
func WithElapsed(status string, start time.Time) string {
	return messages.T("running.elapsed", "status", status, "seconds", int(time.Since(start).Seconds()))
}
