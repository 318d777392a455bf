package pane

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/trace"
)

// Servers shows the state of each server. For real servers, it uses their status reports. For simulated servers, it
// derives the state from the trace. It omits a reported count that the trace has overtaken.
type Servers struct{}

// NewServers returns a Servers pane.
func NewServers() *Servers { return &Servers{} }

// Name implements [Pane].
func (*Servers) Name() string { return paneText.T("servers.name") }

// Help implements [Pane].
func (*Servers) Help() string { return paneText.T("servers.help") }

// maxServerEvents limits how many events are searched to derive the state of the servers.
const maxServerEvents = 6000

// A serverRow is the displayed state of one server.
type serverRow struct {
	name, mode, zxid string
	role             look.Role
	running          bool
	load             *serverLoad // nil if unknown
	lockStatus       textForms   // a Redis server's or sentinel's view of the lock
}

// serverLoad holds a server's connected clients and its number of watches.
type serverLoad struct {
	clients []trace.Node
	watches int
}

// View draws a row for each server with its role or status and, if known and there is room, its zxid. The row of a
// running server continues with its clients and watches or, for Redis, its view of the lock. Rows that do not fit are
// replaced by a count. A last line shows the session totals, if a server has reported them and there is room.
func (*Servers) View(m *Moment, w, h int) []string {
	all := m.serverRows()
	var rows []serverRow
	var names, modes, zxids []string
	visible := selectRows(len(all), h, func(i int) bool { return all[i].role != look.Normal })
	for _, i := range visible {
		r := all[i]
		rows, names, modes, zxids = append(rows, r), append(names, r.name), append(modes, r.mode), append(zxids, r.zxid)
	}
	name, mode, zxid := maxWidth(max(3, w/4), names...), maxWidth(w, modes...), maxWidth(w, zxids...)
	if w < name+1+mode+2+zxid+2+minLoadWidth {
		zxid = 0
	}
	var lines []string
	for _, r := range rows {
		line := m.Look.Fit(r.name, name) + " " + m.Look.Paint(r.role, m.Look.Fit(r.mode, mode))
		if zxid > 0 {
			line += "  " + m.Look.Paint(look.Faint, m.Look.Fit(r.zxid, zxid))
		}
		switch rest := w - look.Width(line) - 2; {
		case !r.running:
		case r.load != nil:
			line += "  " + m.Look.Paint(look.Faint, m.loadText(r.load, rest))
		case len(r.lockStatus.preferred) > 0:
			line += "  " + m.Look.Paint(look.Faint, r.lockStatus.fit(rest))
		}
		lines = append(lines, line)
	}
	lines = m.countGaps(lines, visible, len(all), w)
	if r := m.ensembleReport(); r.Mode != trace.NoMode && len(lines) < h {
		lines = append(lines, m.Look.Paint(look.Faint, m.fitLabel(w, "servers.all", "at", r.At.String(),
			"sessions", strconv.Itoa(int(r.Sessions)), "owners", strconv.Itoa(int(r.Owners)))))
	}
	return m.Look.FitAll(lines, w, h)
}

// Lines implements [TextPane]. It lists the servers.
func (*Servers) Lines(m *Moment) []Line {
	return formatRows(m, m.serverRows(), func(r *serverRow) Line {
		line := Line{{look.Normal, r.name}, {r.role, r.mode}, {look.Faint, r.zxid}}
		switch {
		case !r.running:
		case r.load != nil:
			line = append(line, Part{look.Faint, m.loadText(r.load, unlimitedWidth)})
		case len(r.lockStatus.preferred) > 0:
			line = append(line, Part{look.Faint, r.lockStatus.preferred[0]})
		}
		return line
	})
}

// serverRows returns a row for each server.
func (m *Moment) serverRows() (rows []serverRow) {
	isPolled := len(m.State().ServerStatuses) > 0
	loads := map[trace.Node]*serverLoad{}
	if isPolled || m.Servers().Replicated() || len(m.Servers().Nodes) == 1 {
		loads = m.tracedLoads()
	}
	for _, n := range m.Servers().Nodes {
		if !isPolled {
			rows = append(rows, m.serverRow(n, loads[n]))
			continue
		}
		row := m.serverRow(n, nil)
		if loads[n].isConfirmedBy(m.State().ServerStatuses[n]) {
			row.load = loads[n]
		}
		rows = append(rows, row)
	}
	return rows
}

// minLoadWidth is the number of cells reserved for a server's clients and watches.
const minLoadWidth = 22

// serverRow returns the row for server n. In a simulated run, load holds the clients and watches derived from the
// trace. It is nil if they are unknown or come from the server's status report.
func (m *Moment) serverRow(n trace.Node, load *serverLoad) serverRow {
	r := serverRow{name: m.nodeName(n), mode: m.label("servers.runs")}
	report := m.State().ServerStatuses[n]
	if load != nil {
		if m.Servers().Replicated() && !m.Servers().Inferred() {
			r.zxid = m.formatZxid(m.Servers().Zxid(n))
		}
		if len(m.State().Sessions) > 0 {
			r.load = load
		}
	}
	if k := m.State().ServerRoles[n].Kind; k == trace.Master || k == trace.Replica || k == trace.Sentinel {
		r.lockStatus = m.redisStatus(n)
	}
	life := m.State().Procs[n].Health
	r.running = life == trace.Alive
	switch {
	case life == trace.Crashed:
		r.mode, r.role = m.label("servers.crashed"), look.Bad
	case life == trace.Paused:
		r.mode, r.role = m.label("servers.paused"), look.Bad
	case m.Servers().Inferred() && m.Servers().Role(n) != trace.NoServerRole: // the report may be older than an election
		m.showRole(&r, m.Servers().Role(n))
	case report.Mode == trace.LeaderMode, report.Mode == trace.FollowerMode: // it no longer proves that role
	case report.Mode != trace.NoMode:
		r.mode = m.label("servers."+report.Mode.String(), "why", report.Reason)
	case load == nil && m.State().ServerRoles[n].Kind == trace.NoServerRole:
	case m.isPartitioned(n):
		r.mode, r.role = m.label("servers.cut"), look.Bad
	default:
		switch m.State().ServerRoles[n].Kind {
		case trace.Sentinel:
			r.mode = m.label("servers.redis.sentinel")
		case trace.Replica:
			r.mode = m.label("servers.redis.replica", "master", m.nodeName(m.State().ServerRoles[n].Of))
		case trace.Master:
			r.mode, r.role = m.label("servers.redis.master"), look.Holder
		case trace.Database:
			r.mode = m.label("servers.redis.database")
		}
		m.showRole(&r, m.Servers().Role(n))
	}
	return r
}

// showRole makes a row state the role of a server in an ensemble, if it has one.
func (m *Moment) showRole(r *serverRow, role trace.ServerRoleKind) {
	switch role {
	case trace.Leading:
		r.mode, r.role = m.label("servers.leads"), look.Holder
	case trace.Following:
		r.mode = m.label("servers.follows")
	case trace.Looking:
		r.mode, r.role = m.label("servers.looks"), look.Waiter
	}
}

// tracedLoads returns the clients and watches of each server according to the trace. A client belongs to the server with
// which it last exchanged a message.
func (m *Moment) tracedLoads() map[trace.Node]*serverLoad {
	loads := map[trace.Node]*serverLoad{}
	for _, n := range m.Servers().Nodes {
		loads[n] = &serverLoad{}
	}
	state := m.State()
	for key := range state.Watches {
		if s := loads[key.Server]; s != nil {
			s.watches++
		}
	}
	open := map[trace.Node]bool{}
	for n, p := range state.Procs {
		if m.Trace().Nodes[n].Role == trace.Process && p.Health != trace.Crashed && p.ConnState == trace.Connected {
			open[trace.Node(n)] = true
		}
	}
	serverOf := map[trace.Node]trace.Node{}
	for i := m.N() - 1; i >= max(0, m.N()-maxServerEvents) && len(serverOf) < len(open); i-- {
		e := m.Cursor.At(i)
		class := e.Msg.Class
		if !e.Kind.HasMsg() || e.Kind == trace.Lost || class == trace.Open || class == trace.Hangup || !open[e.Node] || m.Trace().Nodes[e.Peer].Role != trace.Server {
			continue
		}
		if _, known := serverOf[e.Node]; !known {
			serverOf[e.Node] = e.Peer
		}
	}
	for _, n := range slices.Sorted(maps.Keys(serverOf)) {
		if s := loads[serverOf[n]]; s != nil {
			s.clients = append(s.clients, n)
		}
	}
	return loads
}

// loadText describes a server's clients and watches, in w cells if possible.
func (m *Moment) loadText(s *serverLoad, w int) string {
	var forms []string
	add := func(key string, pairs ...string) {
		forms = append(forms, parseForms(m.label(key, append(pairs, "watches", strconv.Itoa(s.watches))...)).all()...)
	}
	if len(s.clients) == 0 {
		add("servers.row.nobody")
		return firstFit(w, forms)
	}
	names := m.Trace().Names(s.clients)
	for shown := min(8, len(names)); shown > 0; shown-- {
		key := "servers.row"
		if shown < len(names) {
			key = "servers.row.more"
		}
		add(key, "who", strings.Join(names[:shown], ", "), "n", strconv.Itoa(len(names)-shown))
	}
	add("servers.row.brief", "n", strconv.Itoa(len(names)))
	return firstFit(w, forms)
}
