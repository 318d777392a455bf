package pane

import (
	"strconv"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// Leases shows each client's lease on the lock, as seen by the servers and by the client. It replaces the [Sessions]
// pane for services that have no sessions.
type Leases struct{}

// NewLeases returns a Leases pane.
func NewLeases() *Leases { return &Leases{} }

// Name implements [Pane].
func (*Leases) Name() string { return paneText.T("leases.name") }

// Help implements [Pane].
func (*Leases) Help() string { return paneText.T("leases.help") }

// A leaseRow is a client that owns a key on some server or thinks it holds the lock.
type leaseRow struct {
	node   trace.Node
	status status.Client
	claim  *view.Claim // nil if the client owns no key
}

// View draws a row for each client that owns a key or thinks it holds the lock. Rows that do not fit are replaced by a
// count.
func (*Leases) View(m *Moment, w, h int) []string {
	rows := m.leaseRows()
	if len(rows) == 0 {
		return m.Look.FitAll([]string{m.Look.Paint(look.Faint, m.label("leases.none"))}, w, h)
	}
	visible := selectRows(len(rows), h, func(i int) bool { return rows[i].status.ThinksItHolds() })
	var names, states []string
	for _, i := range visible {
		state, _ := m.leaseState(&rows[i])
		names, states = append(names, m.nodeName(rows[i].node)), append(states, state)
	}
	name, state := maxWidth(max(3, w/4), names...), maxWidth(w/2, states...)
	var lines []string
	for k, i := range visible {
		r := &rows[i]
		_, role := m.leaseState(r)
		line := m.Look.Fit(names[k], name) + " " + m.Look.Paint(role, m.Look.Fit(states[k], state)) + "  "
		lines = append(lines, line+m.drawTimer(m.leaseTimer(r), w-look.Width(line)))
	}
	return m.Look.FitAll(m.countGaps(lines, visible, len(rows), w), w, h)
}

// Lines implements [TextPane]. It lists the clients that own a key or think they hold the lock.
func (*Leases) Lines(m *Moment) []Line {
	rows := m.leaseRows()
	if len(rows) == 0 {
		return []Line{{{look.Faint, m.label("leases.none")}}}
	}
	return formatRows(m, rows, func(r *leaseRow) Line {
		state, role := m.leaseState(r)
		return Line{{look.Normal, m.nodeName(r.node)}, {role, state}, m.leaseTimer(r).part()}
	})
}

// leaseRows returns a row for each client that owns a key or thinks it holds the lock, in node order.
func (m *Moment) leaseRows() []leaseRow {
	var rows []leaseRow
	for n, info := range m.Trace().Nodes {
		r := leaseRow{trace.Node(n), m.status(trace.Node(n)), m.View().ClaimOf(trace.Node(n))}
		if info.Role == trace.Process && (r.claim != nil || r.status.ThinksItHolds()) {
			rows = append(rows, r)
		}
	}
	return rows
}

// leaseState returns the label and role for a client's state.
func (m *Moment) leaseState(r *leaseRow) (string, look.Role) {
	switch c := r.status; {
	case c.Kind == status.Crashed:
		return m.label("leases.crashed"), look.Bad
	case c.Condition == status.Paused:
		return m.label("leases.paused"), look.Bad
	case c.IsStale():
		return m.label("leases.believes"), look.Bad
	case c.ThinksItHolds():
		return m.label("leases.holds"), look.Holder
	case c.Requests:
		return m.label("leases.asks"), look.Waiter
	case c.Kind == status.Releasing:
		return m.label("queue.releases"), look.Normal
	case c.Kind == status.Failed:
		return m.label("queue.failed"), look.Bad
	}
	return m.label("leases.idle"), look.Normal
}

// leaseTimer returns the time left on a lease, or an explanation if the lease is not counting down.
func (m *Moment) leaseTimer(r *leaseRow) timer {
	bad := func(key string, pairs ...string) timer {
		return timer{text: parseForms(m.label(key, pairs...)), role: look.Bad}
	}
	if r.status.Kind == status.Split {
		return bad("leases.split", "server", m.nodeName(r.status.OldMaster))
	}
	if m.Trace().Anonymous() {
		return timer{text: parseForms(m.label("leases.unknown")), role: look.Faint}
	}
	if !r.status.Granted {
		if r.claim != nil {
			return bad("leases.some", "n", strconv.Itoa(r.claim.Has), "of", strconv.Itoa(r.claim.Of))
		}
		if at := m.Trace().Summary().Proc(r.node).Expired; at >= 0 && at <= m.Now() {
			return bad("leases.over", "at", at.String())
		}
		return bad("leases.lost")
	}
	if r.claim.Open {
		return timer{text: parseForms(m.label("leases.open"))}
	}
	if r.claim.Ends == trace.Forever {
		return bad("leases.ever")
	}
	left := max(0, r.claim.Ends.Sub(m.Now()))
	return runningTimer(m.label("leases.left", "time", story.Duration(left)), left, m.Rec.Plan.World.Redis.Lease)
}
