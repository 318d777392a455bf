package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
	"lockstep/trace"
)

// Keys shows the keys on each Redis server or the rows in a database: their values and lifetimes, the changes of the
// current step, and whether a replica lags. It replaces the [Znodes] pane for services other than ZooKeeper.
type Keys struct{ service string }

// NewKeys returns a Keys pane.
func NewKeys() *Keys { return &Keys{} }

// NewRows returns a Keys pane that is labeled for database rows.
func NewRows() *Keys { return &Keys{servicetraits.Database.Messages} }

// Name implements [Pane].
func (k *Keys) Name() string { return paneText.For(k.service).T("keys.name") }

// Help implements [Pane].
func (k *Keys) Help() string { return paneText.For(k.service).T("keys.help") }

// A keyRow is one key on a server, or a note about a server that has no keys to show.
type keyRow struct {
	server trace.Node
	name   string
	key    trace.Key // current value, or last value if just deleted
	change string    // message key for the current step's change, or ""
	note   string    // text shown in place of a key
}

// View draws a row for each key, as far as space allows. A server that has crashed or has no keys gets a note instead.
// Sentinels store no keys, so they are shown only if they have crashed.
func (*Keys) View(m *Moment, w, h int) []string {
	rows := m.keyRows()
	visible := selectRows(len(rows), h, func(i int) bool { return rows[i].change != "" || rows[i].key.Kind != trace.NoKey })
	if len(visible) == 0 && len(rows) > 0 { // one key is more useful than a count of hidden rows
		visible = []int{max(0, slices.IndexFunc(rows, func(r keyRow) bool { return r.name == scenarios.Key }))}
	}
	var servers, names, values, ttls []string
	for _, i := range visible {
		r := &rows[i]
		servers = append(servers, m.nodeName(r.server))
		if r.note == "" {
			names, values, ttls = append(names, r.name), append(values, m.keyValue(r, max(4, w/3))), append(ttls, m.ttlText(r, w))
		}
	}
	server, name, value := maxWidth(max(3, w/4), servers...), maxWidth(max(4, w/4), names...), maxWidth(max(4, w/3), values...)
	mark := 9 // cells reserved for the change marker
	if w < server+1+name+1+value+2+maxWidth(w, ttls...)+2+mark {
		name = 0 // omit the key's name, which is usually that of the lock
	}
	var lines []string
	for _, i := range visible {
		r := &rows[i]
		line := m.Look.Fit(m.nodeName(r.server), server) + " "
		if r.note != "" {
			lines = append(lines, line+m.Look.Paint(look.Faint, parseForms(r.note).fit(w-look.Width(line))))
			continue
		}
		role, colour := r.roles()
		if name > 0 {
			line += m.Look.Paint(look.Faint, m.Look.Fit(r.name, name)) + " "
		}
		line += m.Look.Paint(role, m.Look.Fit(m.keyValue(r, value), value))
		marker := ""
		if r.change != "" {
			marker = "  " + m.Look.Signs.ToLeft + " " + m.label(r.change)
		}
		if role != look.Faint {
			line += "  " + m.ttlText(r, w-look.Width(line)-2-look.Width(marker))
		}
		if look.Width(line)+look.Width(marker) <= w {
			line += m.Look.Paint(colour, marker)
		}
		lines = append(lines, line)
	}
	if len(lines) < h {
		lines = m.countGaps(lines, visible, len(rows), w)
	}
	return m.Look.FitAll(lines, w, h)
}

// Lines implements [TextPane]. It returns a line for each key, and a note for each server that has crashed or has no keys.
// Sentinels are included only if they have crashed. Lines after the first maxTextRows are replaced by a count.
func (*Keys) Lines(m *Moment) []Line {
	return formatRows(m, m.keyRows(), func(r *keyRow) Line {
		server := Part{look.Normal, m.nodeName(r.server)}
		if r.note != "" {
			return Line{server, {look.Faint, parseForms(r.note).preferred[0]}}
		}
		role, mark := r.roles()
		line := Line{server, {look.Faint, r.name}, {role, r.key.Text}}
		if role != look.Faint {
			line = append(line, Part{look.Normal, m.ttlText(r, unlimitedWidth)})
		}
		if r.change != "" {
			line = append(line, Part{mark, m.label(r.change)})
		}
		return line
	})
}

// roles returns the roles of the key and of its change marker.
func (r *keyRow) roles() (key, mark look.Role) {
	switch r.change {
	case "":
		return look.Normal, look.Fresh
	case "keys.gone", "keys.expired":
		return look.Faint, look.Bad
	}
	return look.Fresh, look.Fresh
}

// keyValue returns the text to display as a key's value. A value that is wider than w cells is replaced by the names of
// the key's owners, or by their number if the names do not fit either. The value of a database row or of a key without
// owners is never replaced.
func (m *Moment) keyValue(r *keyRow, w int) string {
	owners := m.Trace().Owners(r.key)
	if text := r.key.Text; look.Width(text) <= w || r.key.Kind == trace.Row || r.key.Kind == trace.OpenRow || len(owners) == 0 {
		return text
	}
	if text := strings.Join(m.Trace().Names(owners), ", "); look.Width(text) <= w {
		return text
	}
	return m.fitLabel(w, "keys.shared", "n", strconv.Itoa(len(owners)))
}

// ttlText describes the remaining lifetime of a key. For a database lock or a row in an open transaction, it describes
// that state instead.
func (m *Moment) ttlText(r *keyRow, w int) string {
	switch left := r.key.Expires.Sub(m.Now()); {
	case r.key.Kind == trace.HeldLock:
		return m.fitLabel(w, "keys.held")
	case r.key.Kind == trace.OpenRow:
		return m.fitLabel(w, "keys.open")
	case r.key.Expires == trace.Forever:
		return m.fitLabel(w, "keys.ever")
	case left <= 0:
		return m.fitLabel(w, "keys.due")
	default:
		return m.fitLabel(w, "keys.left", "time", story.Duration(left))
	}
}

// keyRows returns a row for each key, including those that the current step deleted, sorted by server and name. A
// crashed server gets a single row with a note instead of its keys. Any other server without keys also gets a note,
// unless it is a sentinel.
func (m *Moment) keyRows() []keyRow {
	var rows []keyRow
	marks, deleted := m.keyChanges()
	state := m.State()
	for at, key := range state.Keys {
		rows = append(rows, keyRow{server: at.Server, name: at.Name, key: key, change: marks[at]})
	}
	for at, key := range deleted {
		rows = append(rows, keyRow{server: at.Server, name: at.Name, key: key, change: marks[at]})
	}
	for _, n := range m.Servers().Nodes {
		role, note := state.ServerRoles[n], "keys.none"
		hasKeys := slices.ContainsFunc(rows, func(r keyRow) bool { return r.server == n })
		_, masterHasKey := state.Keys[trace.KeyID{Server: role.Of, Name: scenarios.Key}]
		switch {
		case state.Procs[n].Health == trace.Crashed: // the trace does not show what a crashed server has on disk
			note = "keys.crashed"
			rows = slices.DeleteFunc(rows, func(r keyRow) bool { return r.server == n })
		case role.Kind == trace.Sentinel || hasKeys:
			continue
		case role.Kind != trace.Replica || !masterHasKey:
		case state.Procs[role.Of].Health == trace.Alive:
			note = "keys.behind"
		default:
			note = "keys.never"
		}
		rows = append(rows, keyRow{server: n, note: m.label(note)})
	}
	slices.SortFunc(rows, func(a, b keyRow) int { return cmp.Or(cmp.Compare(a.server, b.server), strings.Compare(a.name, b.name)) })
	return rows
}

// keyChanges returns the message key that labels each change made by the current step, and the last values of the keys
// that the step deleted. It examines at most maxStepEvents events.
func (m *Moment) keyChanges() (marks map[trace.KeyID]string, deleted map[trace.KeyID]trace.Key) {
	before := map[trace.KeyID]trace.Key{}
	expired, jumped := map[trace.KeyID]bool{}, map[trace.KeyID]bool{}
	for i := m.N() - 1; i >= max(m.From, m.N()-maxStepEvents); i-- {
		e := m.Cursor.At(i)
		for _, change := range slices.Backward(e.Changes) {
			if c, ok := change.(*trace.KeyChange); ok {
				before[c.Key] = c.Old
				expired[c.Key] = expired[c.Key] || e.Kind == trace.Expired && (c.New.Kind == trace.NoKey || c.New.Owner == trace.NoNode)
				jumped[c.Key] = jumped[c.Key] || e.Kind == trace.Fault // the server's clock jumped
			}
		}
	}
	marks, deleted = map[trace.KeyID]string{}, map[trace.KeyID]trace.Key{}
	for at, old := range before {
		switch now := m.State().Keys[at]; {
		case now == old:
		case now.Kind == trace.NoKey:
			deleted[at] = old
			marks[at] = "keys.gone"
			if expired[at] {
				marks[at] = "keys.expired"
			}
		case old.Kind == trace.NoKey || old.Text != now.Text:
			marks[at] = "keys.new"
		case expired[at]: // a database row remains after its lease expires
			marks[at] = "keys.expired"
		case old.Kind == trace.OpenRow && now.Kind == trace.Row: // the row's transaction has ended
		case jumped[at]:
			marks[at] = "keys.jumped"
		default:
			marks[at] = "keys.renewed"
		}
	}
	return marks, deleted
}
