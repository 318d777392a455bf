package pane

import (
	"maps"
	"slices"
	"sort"
	"strconv"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/look"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// Znodes shows the lock's subtree: each znode's owner and watchers, and the changes of the current step.
type Znodes struct{}

// NewZnodes returns a Znodes pane.
func NewZnodes() *Znodes { return &Znodes{} }

// Name implements [Pane].
func (*Znodes) Name() string { return paneText.T("znodes.name") }

// Help implements [Pane].
func (*Znodes) Help() string { return paneText.T("znodes.help") }

// A znodeRow is one znode in the displayed tree.
type znodeRow struct {
	lockEntry
	change string // message key for the current step's change, or ""
}

// View draws the lock's directory, the znodes under it and a note for any lagging servers.
func (*Znodes) View(m *Moment, w, h int) []string {
	root, absent := m.directory()
	if absent != nil {
		return m.Look.FitAll([]string{m.Look.Paint(look.Faint, absent.fit(w))}, w, h)
	}
	rows := m.znodeRows()
	lines := []string{m.drawDirectory(root, w)}
	lagging := m.lagLines(w)
	lagging = lagging[:max(0, min(len(lagging), h-2))]
	visible := m.selectZnodeRows(rows, h-1-len(lagging))
	describeGap := func(from, to int) string { return m.hiddenZnodesLine(rows[from:to], w) }
	lines = append(lines, markGaps(m.drawZnodeRows(rows, visible, w), visible, len(rows), describeGap)...)
	for _, text := range lagging {
		lines = append(lines, m.Look.Paint(look.Waiter, text))
	}
	return m.Look.FitAll(lines, w, h)
}

// Lines implements [TextPane]. It lists the lock's directory, the znodes under it and any lagging servers.
func (*Znodes) Lines(m *Moment) []Line {
	root, absent := m.directory()
	if absent != nil {
		return []Line{{{look.Faint, absent.preferred[0]}}}
	}
	top := Line{{look.Title, m.root()}, {look.Faint, m.childCountText(root)}}
	if nodes := m.watchers(""); len(nodes) > 0 {
		top = append(top, Part{look.Note, m.label("znodes.list", "who", m.nameList(nodes, 3))})
	}
	rows := m.znodeRows()
	visible := m.selectZnodeRows(rows, maxTextRows)
	var shown []Line
	for _, i := range visible {
		r := &rows[i]
		role, mark := r.roles()
		owner := ""
		if n := r.owner(); n != trace.NoNode {
			owner = m.nodeName(n)
		}
		line := Line{{role, m.rowName(r)}, {look.Faint, m.kindName(r.znode.Mode)}, {role, owner}}
		if version := m.versionText(r.znode); version != "" {
			line = append(line, Part{look.Faint, version})
		}
		if r.change != "" {
			line = append(line, Part{mark, m.label(r.change)})
		}
		if watchers := m.watchers(r.name); len(watchers) > 0 {
			line = append(line, Part{look.Note, m.watchersText(watchers, unlimitedWidth)})
		}
		shown = append(shown, line)
	}
	describeGap := func(from, to int) Line { return Line{{look.Faint, m.hiddenZnodesLine(rows[from:to], unlimitedWidth)}} }
	lines := append([]Line{top}, markGaps(shown, visible, len(rows), describeGap)...)
	for _, text := range m.lagLines(unlimitedWidth) {
		lines = append(lines, Line{{look.Waiter, text}})
	}
	return lines
}

// directory returns the znode of the lock's directory. If that does not exist, absent is the message to show instead.
func (m *Moment) directory() (root trace.Znode, absent *textForms) {
	root, ok := m.State().Znodes[trace.ZnodeKey{Server: m.Server(), Path: m.root()}]
	if ok {
		return root, nil
	}
	text := parseForms(m.label("znodes.nothing"))
	if len(m.State().Znodes) > 0 {
		text = parseForms(m.label("znodes.absent", "path", m.root()))
	}
	return root, &text
}

// znodeRows returns the znodes under the lock's directory, including those that the current step deleted.
func (m *Moment) znodeRows() []znodeRow {
	marks, deleted := m.znodeChanges()
	entries := m.lockEntries()
	rows := make([]znodeRow, 0, len(entries)+len(deleted))
	for _, entry := range entries {
		rows = append(rows, znodeRow{entry, marks[entry.name]})
	}
	for _, entry := range deleted {
		i := sort.Search(len(rows), func(i int) bool { return lockname.ComparePaths(rows[i].name, entry.name) >= 0 })
		rows = slices.Insert(rows, i, znodeRow{entry, "znodes.gone"})
	}
	return rows
}

// selectZnodeRows returns the indexes of the rows to draw in h lines.
func (m *Moment) selectZnodeRows(rows []znodeRow, h int) []int {
	holding, active := "", activeClients(m)
	for _, c := range m.View().Claims() {
		if c.First {
			holding = m.claimName(&c)
			break
		}
	}
	return selectRows(len(rows), h, func(i int) bool {
		r := &rows[i]
		return r.change != "" || r.name == holding || r.owner() != trace.NoNode && (r.owner() == m.Follow ||
			len(active) > 0 && r.owner() == active[0])
	})
}

// hiddenZnodesLine counts rows that are not drawn, and the deleted znodes among them.
func (m *Moment) hiddenZnodesLine(hidden []znodeRow, w int) string {
	deleted := 0
	for i := range hidden {
		if hidden[i].change == "znodes.gone" {
			deleted++
		}
	}
	if deleted > 0 {
		return m.moreLine(w, "znodes.more.gone", len(hidden), "gone", strconv.Itoa(deleted))
	}
	return m.moreLine(w, "more", len(hidden))
}

// roles returns the roles of the znode and of its change marker.
func (r *znodeRow) roles() (znode, mark look.Role) {
	switch r.change {
	case "":
		return look.Normal, look.Normal
	case "znodes.gone":
		return look.Faint, look.Bad
	}
	return look.Fresh, look.Fresh
}

// rowName returns the display name of a row's znode. A nested znode is prefixed with its directory.
func (m *Moment) rowName(r *znodeRow) string {
	if strings.Contains(r.name, "/") {
		return story.ShortName(zk.Join(m.root(), r.name))
	}
	return story.ShortName(r.name)
}

// maxStepEvents limits how many events of a step are scanned for changes.
const maxStepEvents = 4000

// znodeChanges returns a message key for each znode under the lock's directory that the current step created or
// modified, and the znodes that the step deleted. A znode that was both created and deleted is omitted. At most
// maxStepEvents events are examined.
func (m *Moment) znodeChanges() (marks map[string]string, deleted []lockEntry) {
	marks = map[string]string{}
	removed, root := map[string]lockEntry{}, m.root()
	for i := max(m.From, m.N()-maxStepEvents); i < m.N(); i++ {
		e := m.Cursor.At(i)
		for _, change := range e.Changes {
			z, ok := change.(*trace.ZnodeChange)
			if !ok || z.Key.Server != m.Server() {
				continue
			}
			name, ok := relativePath(root, z.Key.Path)
			if !ok {
				continue
			}
			switch {
			case z.New.Mode == trace.NoZnode:
				if marks[name] != "znodes.new" {
					removed[name] = lockEntry{name, z.Old}
				}
				delete(marks, name)
			case z.Old.Mode == trace.NoZnode:
				marks[name] = "znodes.new"
				delete(removed, name)
			case marks[name] == "" && (z.New.Version != z.Old.Version || z.New.Mzxid != z.Old.Mzxid):
				marks[name] = "znodes.set"
			}
		}
	}
	deleted = slices.SortedFunc(maps.Values(removed), func(a, b lockEntry) int { return strings.Compare(a.name, b.name) })
	return marks, deleted
}

// watchers returns the clients with a data or child watch on the named child of the lock's directory. The name "" means
// the directory itself.
func (m *Moment) watchers(name string) []trace.Node {
	path := m.root()
	if name != "" {
		path = zk.Join(path, name)
	}
	nodes := slices.Concat(m.View().Watchers(path, false), m.View().Watchers(path, true))
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// nameList lists the names of up to limit nodes, followed by the number of others.
func (m *Moment) nameList(nodes []trace.Node, limit int) string {
	text := strings.Join(m.Trace().Names(nodes[:min(len(nodes), limit)]), ", ")
	if more := len(nodes) - limit; more > 0 {
		text = m.label("znodes.who.more", "who", text, "n", strconv.Itoa(more))
	}
	return text
}

// watchersText lists or counts the watchers in at most w cells. It returns "" if neither fits.
func (m *Moment) watchersText(nodes []trace.Node, w int) string {
	var forms []string
	for shown := min(3, len(nodes)); shown > 0; shown-- {
		forms = append(forms, m.label("znodes.watched", "who", m.nameList(nodes, shown)))
	}
	if len(nodes) == 1 {
		forms = append(forms, m.label("znodes.watched.one", "who", m.nameList(nodes, 1)))
	}
	forms = append(forms, m.label("znodes.watched.brief", "n", strconv.Itoa(len(nodes))))
	if text := firstFit(w, forms); look.Width(text) <= w {
		return text
	}
	return ""
}

// Children returns the number of children of the lock's directory.
func (m *Moment) Children() int {
	return int(m.State().Znodes[trace.ZnodeKey{Server: m.Server(), Path: m.root()}].Children)
}

// childCountText describes how many children the lock's directory has.
func (m *Moment) childCountText(root trace.Znode) string {
	key := "znodes.children"
	switch root.Children {
	case 0:
		key = "znodes.empty"
	case 1:
		key = "znodes.child"
	}
	return m.label(key, "n", strconv.Itoa(int(root.Children)))
}

// drawDirectory renders the line for the lock's directory, with its watchers and its number of children.
func (m *Moment) drawDirectory(root trace.Znode, w int) string {
	text := m.childCountText(root)
	left := m.root()
	if nodes := m.watchers(""); len(nodes) > 0 {
		text = firstFit(w-look.Width(left)-2, []string{m.label("znodes.list", "who", m.nameList(nodes, 2)) + "  " + text,
			m.label("znodes.list.brief", "n", strconv.Itoa(len(nodes))) + "  " + text})
	}
	gap := max(2, w-look.Width(left)-look.Width(text))
	return m.Look.Paint(look.Title, left) + strings.Repeat(" ", gap) + m.Look.Paint(look.Faint, text)
}

// kindName names a znode's mode, such as "ephemeral".
func (m *Moment) kindName(mode trace.ZnodeMode) string {
	switch mode {
	case trace.EphemeralZnode:
		return m.label("znodes.kind.ephemeral")
	case trace.ContainerZnode:
		return m.label("znodes.kind.container")
	case trace.TTLZnode:
		return m.label("znodes.kind.ttl")
	}
	return m.label("znodes.kind.persistent")
}

// versionText returns the label for the data version of a znode, or "" if the data has not changed since creation.
func (m *Moment) versionText(z trace.Znode) string {
	if z.Version <= 0 {
		return ""
	}
	return m.label("znodes.version", "n", strconv.Itoa(int(z.Version)))
}

// formatZxid formats a transaction ID. In an ensemble the upper 32 bits hold the epoch, so the ID is shown in
// hexadecimal, as in server logs.
func (m *Moment) formatZxid(z int64) string {
	if z>>32 == 0 && !m.Servers().Replicated() {
		return strconv.FormatInt(z, 10)
	}
	return "0x" + strconv.FormatInt(z, 16)
}

// minNotesWidth is the room that a row needs for the sign of a change and one watcher, which matter more than its mode.
const minNotesWidth = 14

// drawZnodeRows renders the visible rows in columns: display name, mode, owner, full name, creation zxid, version,
// change and watchers.
func (m *Moment) drawZnodeRows(rows []znodeRow, visible []int, w int) []string {
	var names, fullNames, kinds, owners []string
	for _, i := range visible {
		names, fullNames = append(names, m.rowName(&rows[i])), append(fullNames, rows[i].name)
		kinds = append(kinds, m.kindName(rows[i].znode.Mode)+" ")
		owner := m.label("znodes.sessionless")
		if n := rows[i].owner(); n != trace.NoNode {
			owner = m.nodeName(n)
		}
		owners = append(owners, owner)
	}
	name, owner := maxWidth(max(4, w/2), names...), maxWidth(max(3, w/5), owners...)
	kind := maxWidth(w, kinds...)
	if w < 2+name+2+kind+owner+minNotesWidth {
		kind = 0
	}
	used := 2 + name + 2 + kind + owner
	zxids := make([]string, len(visible))
	for k, i := range visible {
		zxids[k] = m.label("znodes.czxid", "n", m.formatZxid(rows[i].znode.Czxid))
	}
	zxid := maxWidth(w, append(zxids, strings.Repeat(" ", 9))...)
	if w < max(60, used+2+zxid+11) {
		zxid = 0
	}
	full := maxWidth(w, fullNames...)
	if full == maxWidth(w, names...) || w < used+2+full+2+zxid+30 {
		full = 0
	}
	var lines []string
	for k, i := range visible {
		r := &rows[i]
		branch := m.Look.Signs.Branch
		if k == len(visible)-1 && len(visible) == len(rows) {
			branch = m.Look.Signs.BottomLeft
		}
		role, changeRole := r.roles()
		line := m.Look.Paint(look.Faint, branch) + " " + m.Look.Paint(role, m.Look.Fit(names[k], name)) + "  " +
			m.Look.Paint(role, m.Look.Fit(kinds[k], kind)+m.Look.Fit(owners[k], owner))
		if full > 0 {
			line += "  " + m.Look.Paint(look.Faint, m.Look.Fit(fullNames[k], full))
		}
		if zxid > 0 {
			line += "  " + m.Look.Paint(look.Faint, m.Look.Fit(zxids[k], zxid))
		}
		if version := m.versionText(r.znode); version != "" && look.Width(line)+look.Width(version)+5 <= w {
			line += "  " + m.Look.Paint(look.Faint, version)
		}
		if r.change != "" {
			sign := m.Look.Signs.ToLeft
			line += "  " + m.Look.Paint(changeRole, firstFit(w-look.Width(line)-2, []string{sign + " " + m.label(r.change), sign}))
		}
		if watchers := m.watchers(r.name); len(watchers) > 0 {
			if text := m.watchersText(watchers, w-look.Width(line)-2); text != "" {
				line += "  " + m.Look.Paint(look.Note, text)
			}
		}
		lines = append(lines, line)
	}
	return lines
}
