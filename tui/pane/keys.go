package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/service/traits"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/tui/look"
)

// Keys shows what each Redis server has: whose each key is, how long it will live, what the newest step
// changed, and what a replica does not have yet. It takes the place of the znodes.
type Keys struct{ service string }

func NewKeys() *Keys { return &Keys{} }

// NewRows is the same for the rows of a database.
func NewRows() *Keys { return &Keys{traits.Database.Messages} }

func (k *Keys) Name() string { return paneText.For(k.service).T("keys.name") }
func (k *Keys) Help() string { return paneText.For(k.service).T("keys.help") }

// keyRow is a key of a server, or that it has none.
type keyRow struct {
	server trace.Node
	name   string
	key    trace.Key // as it is, or was before the newest step
	mark   string    // what the newest step did to it; "" for nothing
	note   string    // what there is to say instead of a key
}

// View draws a row a key, or a server without one.
func (*Keys) View(m *Moment, w, h int) []string {
	rows := m.keyRows()
	seen := fold(len(rows), h, func(i int) bool { return rows[i].mark != "" || rows[i].key.Kind != trace.NoKey })
	if len(seen) == 0 && len(rows) > 0 { // one key says more than a count
		seen = []int{max(0, slices.IndexFunc(rows, func(r keyRow) bool { return r.name == scenarios.Key }))}
	}
	var servers, names, values, lives []string
	for _, i := range seen {
		r := &rows[i]
		servers = append(servers, m.who(r.server))
		if r.note == "" {
			names, values, lives = append(names, clean(r.name)), append(values, m.value(r, max(4, w/3))), append(lives, m.lives(r, w))
		}
	}
	server, name, value := widest(max(3, w/4), servers...), widest(max(4, w/4), names...), widest(max(4, w/3), values...)
	mark := 9 // what stands in the last column
	if w < server+1+name+1+value+2+widest(w, lives...)+2+mark {
		name = 0 // it is nearly always the lock's
	}
	var lines []string
	for _, i := range seen {
		r := &rows[i]
		line := m.Look.Fit(m.who(r.server), server) + " "
		if r.note != "" {
			lines = append(lines, line+m.Look.Paint(look.Faint, worded(r.note).fit(w-look.Width(line))))
			continue
		}
		role, colour := r.roles()
		if name > 0 {
			line += m.Look.Paint(look.Faint, m.Look.Fit(clean(r.name), name)) + " "
		}
		line += m.Look.Paint(role, m.Look.Fit(m.value(r, value), value))
		said := ""
		if r.mark != "" {
			said = "  " + m.Look.Signs.ToLeft + " " + m.label(r.mark)
		}
		if role != look.Faint {
			line += "  " + m.lives(r, w-look.Width(line)-2-look.Width(said))
		}
		if look.Width(line)+look.Width(said) <= w {
			line += m.Look.Paint(colour, said)
		}
		lines = append(lines, line)
	}
	if more := len(rows) - len(seen); more > 0 && len(lines) < h {
		lines = append(lines, m.more(w, "more", more))
	}
	return m.Look.FitAll(lines, w, h)
}

// Says tells each key, and which server has none.
func (*Keys) Says(m *Moment) []Line {
	return each(m, m.keyRows(), func(r *keyRow) Line {
		server := Part{look.Normal, m.who(r.server)}
		if r.note != "" {
			return Line{server, {look.Faint, worded(r.note).usual[0]}}
		}
		role, mark := r.roles()
		line := Line{server, {look.Faint, clean(r.name)}, {role, clean(r.key.Text)}}
		if role != look.Faint {
			line = append(line, Part{look.Normal, m.lives(r, anyWidth)})
		}
		if r.mark != "" {
			line = append(line, Part{mark, m.label(r.mark)})
		}
		return line
	})
}

// roles are how a key looks, and what the newest step did to it.
func (r *keyRow) roles() (key, mark look.Role) {
	switch r.mark {
	case "":
		return look.Normal, look.Fresh
	case "keys.gone", "keys.expired":
		return look.Faint, look.Bad
	}
	return look.Fresh, look.Fresh
}

// value is what a key has. Where there is no room for that, it is who shares it.
func (m *Moment) value(r *keyRow, w int) string {
	owners := m.Trace().Owners(r.key)
	if text := clean(r.key.Text); look.Width(text) <= w || r.key.Kind == trace.Row || r.key.Kind == trace.OpenRow || len(owners) == 0 {
		return text
	}
	var names []string
	for _, n := range owners {
		names = append(names, m.who(n))
	}
	if text := strings.Join(names, ", "); look.Width(text) <= w {
		return text
	}
	return m.fitting(w, "keys.shared", "n", strconv.Itoa(len(owners)))
}

// lives says how long a key still lives.
func (m *Moment) lives(r *keyRow, w int) string {
	switch left := r.key.Expires.Sub(m.Now()); {
	case r.key.Kind == trace.HeldLock:
		return m.fitting(w, "keys.held")
	case r.key.Kind == trace.OpenRow:
		return m.fitting(w, "keys.open")
	case r.key.Expires == trace.Forever:
		return m.fitting(w, "keys.ever")
	case left <= 0:
		return m.fitting(w, "keys.due")
	default:
		return m.fitting(w, "keys.left", "time", story.Span(left))
	}
}

// keyRows are the keys of all servers, and what the newest step deleted, by server and name.
func (m *Moment) keyRows() []keyRow {
	var rows []keyRow
	marks, gone := m.keyChanges()
	state := m.State()
	for at, key := range state.Keys {
		rows = append(rows, keyRow{server: at.Server, name: at.Name, key: key, mark: marks[at]})
	}
	for at, key := range gone {
		rows = append(rows, keyRow{server: at.Server, name: at.Name, key: key, mark: marks[at]})
	}
	for _, n := range m.Servers().Nodes {
		duty, note := state.Duties[n], "keys.none"
		has := slices.ContainsFunc(rows, func(r keyRow) bool { return r.server == n })
		_, there := state.Keys[trace.KeyKey{Server: duty.Of, Name: scenarios.Key}]
		switch {
		case state.Procs[n].Life == trace.Crashed: // what it will still know is on its disk, which nobody sees
			note = "keys.crashed"
			rows = slices.DeleteFunc(rows, func(r keyRow) bool { return r.server == n })
		case duty.Kind == trace.Sentinel || has:
			continue
		case duty.Kind != trace.Replica || !there:
		case state.Procs[duty.Of].Life == trace.Alive:
			note = "keys.behind"
		default:
			note = "keys.never"
		}
		rows = append(rows, keyRow{server: n, note: m.label(note)})
	}
	slices.SortFunc(rows, func(a, b keyRow) int { return cmp.Or(cmp.Compare(a.server, b.server), strings.Compare(a.name, b.name)) })
	return rows
}

// keyChanges finds what the newest step did to keys, and those that it deleted.
func (m *Moment) keyChanges() (marks map[trace.KeyKey]string, gone map[trace.KeyKey]trace.Key) {
	before := map[trace.KeyKey]trace.Key{}
	expired, jumped := map[trace.KeyKey]bool{}, map[trace.KeyKey]bool{}
	for i := m.N() - 1; i >= max(m.From, m.N()-mostChanges); i-- {
		e := m.Cursor.At(i)
		for _, change := range slices.Backward(e.Changes) {
			if c, ok := change.(*trace.KeyChange); ok {
				before[c.Key] = c.Old
				expired[c.Key] = expired[c.Key] || e.Kind == trace.Expired && (c.New.Kind == trace.NoKey || c.New.Owner == trace.NoNode)
				jumped[c.Key] = jumped[c.Key] || e.Kind == trace.Fault // its server's clock
			}
		}
	}
	marks, gone = map[trace.KeyKey]string{}, map[trace.KeyKey]trace.Key{}
	for at, old := range before {
		switch now := m.State().Keys[at]; {
		case now == old:
		case now.Kind == trace.NoKey:
			gone[at] = old
			if marks[at] = "keys.gone"; expired[at] {
				marks[at] = "keys.expired"
			}
		case old.Kind == trace.NoKey || old.Text != now.Text:
			marks[at] = "keys.new"
		case expired[at]: // a row stays
			marks[at] = "keys.expired"
		case old.Kind == trace.OpenRow && now.Kind == trace.Row: // its transaction has ended
		case jumped[at]:
			marks[at] = "keys.jumped"
		default:
			marks[at] = "keys.renewed"
		}
	}
	return marks, gone
}
