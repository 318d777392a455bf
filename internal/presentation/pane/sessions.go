package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// Sessions shows each session as seen by its client and by the server.
type Sessions struct{}

// NewSessions returns a Sessions pane.
func NewSessions() *Sessions { return &Sessions{} }

// Name implements [Pane].
func (*Sessions) Name() string { return paneText.T("sessions.name") }

// Help implements [Pane].
func (*Sessions) Help() string { return paneText.T("sessions.help") }

// A sessionRow is the displayed state of one session.
type sessionRow struct {
	id            int64
	session       trace.Session
	proc          trace.Proc
	current       bool // this is the client's current session
	ended         bool // ended for both client and server; false if it timed out in this step
	clientUnaware bool // ended on the server, but the client does not know yet
}

// View draws a row for each session. Ended sessions come last. Rows that do not fit are replaced by a count.
func (*Sessions) View(m *Moment, w, h int) []string {
	rows := m.sessionRows()
	if len(rows) == 0 {
		return m.Look.FitAll([]string{m.Look.Paint(look.Faint, m.label("sessions.none"))}, w, h)
	}
	active := activeClients(m)
	expiresNow := func(i int) bool { // the narration is about that session
		_, now := m.lastContact(&rows[i])
		return now
	}
	visible := selectRows(len(rows), h, expiresNow, func(i int) bool {
		r := &rows[i]
		return r.clientUnaware || !r.ended && (r.session.Client == m.Follow || slices.Contains(active[:min(len(active), 3)], r.session.Client))
	})
	names, ids := make([]string, len(visible)), make([]string, len(visible))
	for k, i := range visible {
		names[k], ids[k] = m.nodeName(rows[i].session.Client), m.shortID(rows[i].id)
	}
	if sorted := slices.Sorted(slices.Values(names)); len(slices.Compact(sorted)) == len(names) {
		ids = nil // the client names are unique, so omit the IDs
	}
	lines := m.drawSessions(rows, visible, names, ids, w)
	lines = markGaps(lines, visible, len(rows), func(from, to int) string {
		if slices.ContainsFunc(rows[from:to], func(r sessionRow) bool { return !r.ended }) {
			return m.moreLine(w, "more", to-from)
		}
		return m.moreLine(w, "sessions.more.over", to-from)
	})
	return m.Look.FitAll(lines, w, h)
}

// Lines implements [TextPane]. It lists the sessions, with ended ones last.
func (*Sessions) Lines(m *Moment) []Line {
	rows := m.sessionRows()
	if len(rows) == 0 {
		return []Line{{{look.Faint, m.label("sessions.none")}}}
	}
	return formatRows(m, rows, func(r *sessionRow) Line {
		text, role := m.sessionState(r)
		line := Line{{look.Normal, m.nodeName(r.session.Client)}, {role, parseForms(text).preferred[0]}}
		if r.session.State == trace.SessionOpen {
			line = append(line, m.sessionTimer(r).part())
		}
		return line
	})
}

// sessionRows returns the rows sorted by client, with ended sessions last.
func (m *Moment) sessionRows() []sessionRow {
	state := m.State()
	rows := make([]sessionRow, 0, len(state.Sessions))
	for id, s := range state.Sessions {
		r := sessionRow{id: id, session: s}
		if n := int(s.Client); n >= 0 && n < len(state.Procs) {
			r.proc = state.Procs[n]
		}
		r.current = r.proc.Session == id
		alive := r.current && r.proc.Health != trace.Crashed && r.proc.ConnState != trace.SessionExpired && r.proc.ConnState != trace.SessionClosed
		_, justExpired := m.lastContact(&r)
		r.ended = s.State != trace.SessionOpen && !alive && !justExpired
		r.clientUnaware = s.State != trace.SessionOpen && alive
		rows = append(rows, r)
	}
	slices.SortFunc(rows, func(a, b sessionRow) int {
		if a.ended != b.ended {
			if a.ended {
				return 1
			}
			return -1
		}
		return cmp.Or(cmp.Compare(a.session.Client, b.session.Client), cmp.Compare(a.id, b.id))
	})
	return rows
}

// shortID formats a session ID in hexadecimal. A long ID is abbreviated to its first digit and its last six, without
// their leading zeros.
func (m *Moment) shortID(id int64) string {
	text := strconv.FormatUint(uint64(id), 16)
	if len(text) <= 6 {
		return "0x" + text
	}
	tail := cmp.Or(strings.TrimLeft(text[len(text)-6:], "0"), "0")
	return "0x" + text[:1] + m.Look.Signs.Ellipsis + tail
}

// Column widths, in cells, of a client's state and of the time left.
const stateWidth, timerWidth = 12, 11

func (m *Moment) drawSessions(rows []sessionRow, visible []int, names, ids []string, w int) []string {
	nameWidth, id := maxWidth(max(3, w/4), names...), maxWidth(12, ids...)
	state := 0
	for _, i := range visible {
		if text, _ := m.sessionState(&rows[i]); rows[i].session.State == trace.SessionOpen {
			state = max(state, look.Width(text))
		}
	}
	if w >= nameWidth+1+stateWidth+1+timerWidth { // keep the timers in a fixed column
		state = max(state, stateWidth)
	}
	var lines []string
	for k, i := range visible {
		r := &rows[i]
		line := m.Look.Fit(names[k], nameWidth)
		if w >= 40 && ids != nil {
			line += " " + m.Look.Paint(look.Faint, m.Look.Fit(ids[k], id))
		}
		text, role := m.sessionState(r)
		line += " "
		if room := w - look.Width(line); r.session.State == trace.SessionOpen {
			line += m.Look.Paint(role, m.Look.Fit(text, min(state, max(0, room))))
			line += " " + m.drawTimer(m.sessionTimer(r), w-look.Width(line)-1)
		} else {
			line += m.Look.Paint(role, parseForms(text).fit(room))
		}
		lines = append(lines, line)
	}
	return lines
}

// sessionState returns the label and role for a session, noting any disagreement between client and server.
func (m *Moment) sessionState(r *sessionRow) (string, look.Role) {
	name := m.nodeName(r.session.Client)
	if at, justExpired := m.lastContact(r); justExpired {
		return m.label("sessions.ended.now", "at", at.String()), look.Bad
	}
	switch {
	case r.clientUnaware && r.session.State == trace.SessionTimeout:
		return m.label("sessions.ended.unaware", "who", name), look.Bad
	case r.session.State == trace.SessionTimeout:
		return m.label("sessions.expired"), look.Faint
	case r.session.State == trace.SessionEnded:
		return m.label("sessions.closed"), look.Faint
	case m.isAbandoned(r):
		return m.label("sessions.left behind"), look.Bad
	case r.proc.Health == trace.Crashed:
		return m.label("sessions.crashed"), look.Bad
	case r.proc.Health == trace.Paused:
		return m.label("sessions.paused"), look.Bad
	case !r.current || r.proc.ConnState == trace.Connecting:
		return m.label("sessions.connecting"), look.Normal
	case r.proc.ConnState != trace.Connected:
		return m.label("sessions.disconnected"), look.Bad
	}
	return m.label("sessions.connected"), look.Normal
}

// lastContact returns the time at which the server last heard from a session that timed out during the current step. It
// reports false for any other session, including one whose expiry was forced by a fault. It also does so in an ensemble,
// whose leader hears of a client only through its server.
func (m *Moment) lastContact(r *sessionRow) (trace.Time, bool) {
	if r.session.State != trace.SessionTimeout || m.Servers().Replicated() {
		return 0, false
	}
	for i := max(m.From, m.N()-maxStepEvents); i < m.N(); i++ {
		e := m.Cursor.At(i)
		if e.Kind != trace.Expired || e.Cause < 0 {
			continue
		}
		ends := slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
			s, ok := change.(*trace.SessionChange)
			return ok && s.ID == r.id
		})
		if last := m.Cursor.At(e.Cause); ends && last.Kind != trace.Fault {
			return last.At, true
		}
	}
	return 0, false
}

// isAbandoned reports whether a session was left behind by a client that has since restarted or opened a new session. A
// client without a current session may still be establishing this one. In that case, the session counts as abandoned
// only if it already owns znodes.
func (m *Moment) isAbandoned(r *sessionRow) bool {
	switch {
	case r.current || r.proc.Health == trace.Crashed:
		return false
	case r.proc.Session != 0:
		return true
	}
	for _, z := range m.State().Znodes {
		if z.Owner == r.id {
			return true
		}
	}
	return false
}

// sessionTimer returns the countdown of a session. The timer is stopped while no server can expire
// sessions.
func (m *Moment) sessionTimer(r *sessionRow) timer {
	if !m.Servers().ExpiresSessions(m.State()) {
		return timer{text: parseForms(m.label("sessions.stands")), role: look.Faint}
	}
	left := m.sessionTimeLeft(r.id)
	if left <= 0 {
		return timer{text: parseForms(m.label("sessions.due")), role: look.Bad}
	}
	return runningTimer(m.label("sessions.left", "time", story.Duration(left)), left, time.Duration(r.session.Timeout)*time.Millisecond)
}
