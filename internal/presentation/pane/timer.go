package pane

import (
	"strings"
	"time"

	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/look"
)

// A timer is the time left on a lease or session. If total is zero, it is only a status text.
type timer struct {
	text        textForms
	role        look.Role
	left, total time.Duration
}

// runningTimer returns a timer that is counting down. It is highlighted once less than a third of total is left.
func runningTimer(text string, left, total time.Duration) timer {
	t := timer{text: parseForms(text), left: left, total: total}
	if left < total/3 {
		t.role = look.Bad
	}
	return t
}

func (t timer) part() Part { return Part{t.role, t.text.preferred[0]} }

// drawTimer renders the timer's text, followed by a progress bar if that fits in w cells.
func (m *Moment) drawTimer(t timer, w int) string {
	const bar = 6
	left, total, role := t.left, t.total, t.role
	text := m.Look.Paint(role, t.text.fit(w))
	gap := max(1, timerWidth+1-look.Width(text)) // align the bars of successive rows
	if w < look.Width(text)+gap+bar || total <= 0 {
		return text
	}
	filled := int(min(bar, (left*bar+total-1)/total))
	return text + strings.Repeat(" ", gap) +
		m.Look.Paint(role, strings.Repeat(m.Look.Signs.Bar, filled)) + m.Look.Paint(look.Faint, strings.Repeat(m.Look.Signs.Dotted, bar-filled))
}

// sessionTimeLeft returns what is left of an open session's timeout.
func (m *Moment) sessionTimeLeft(session int64) time.Duration {
	return view.CountdownsAt(m.Cursor).Of(session, m.Now()).Left
}
