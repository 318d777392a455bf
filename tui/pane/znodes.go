package pane

import (
	"slices"
	"sort"
	"strconv"
	"strings"

	"lockstep/trace"
	"lockstep/tui/look"
	"lockstep/zk"
)

// Znodes shows the lock's part of the server's tree: whose each znode is, who watches it, and what
// the newest step changed.
type Znodes struct{}

func NewZnodes() *Znodes { return &Znodes{} }

func (*Znodes) Name() string { return paneText.T("znodes.name") }
func (*Znodes) Help() string { return paneText.T("znodes.help") }

// twig is one znode of the tree.
type twig struct {
	place
	mark string // the key of what the newest step did to it, "" for nothing
}

// View draws the lock's directory and a row for each child.
func (*Znodes) View(m *Moment, w, h int) []string {
	root, absent := m.directory()
	if absent != nil {
		return m.Look.FitAll([]string{m.Look.Paint(look.Faint, absent.fit(w))}, w, h)
	}
	twigs := m.twigs()
	lines := []string{m.drawDirectory(root, w)}
	behind := m.behind(w)
	behind = behind[:max(0, min(len(behind), h-2))]
	seen := m.foldTwigs(twigs, h-1-len(behind))
	lines = append(lines, m.drawTwigs(twigs, seen, w)...)
	if more := len(twigs) - len(seen); more > 0 {
		key, away := moreTwigs(twigs, seen)
		lines = append(lines, m.more(w, key, more, "gone", strconv.Itoa(away)))
	}
	for _, text := range behind {
		lines = append(lines, m.Look.Paint(look.Waiter, text))
	}
	return m.Look.FitAll(lines, w, h)
}

// Says tells the lock's directory, and whose each child is.
func (*Znodes) Says(m *Moment) []Line {
	root, absent := m.directory()
	if absent != nil {
		return []Line{{{look.Faint, absent.usual[0]}}}
	}
	top := Line{{look.Title, clean(m.root())}, {look.Faint, m.inDirectory(root)}}
	if nodes := m.watchers(""); len(nodes) > 0 {
		top = append(top, Part{look.Note, m.label("znodes.list", "who", m.named(nodes, 3))})
	}
	lines, twigs := []Line{top}, m.twigs()
	seen := m.foldTwigs(twigs, mostSaid)
	for _, i := range seen {
		t := &twigs[i]
		role, mark := t.roles()
		owner := ""
		if n := t.owner(); n != trace.NoNode {
			owner = m.who(n)
		}
		line := Line{{role, m.called(t)}, {look.Faint, m.label("znodes.kind." + kind(t.znode))}, {role, owner}}
		if version := m.version(t.znode); version != "" {
			line = append(line, Part{look.Faint, version})
		}
		if t.mark != "" {
			line = append(line, Part{mark, m.label(t.mark)})
		}
		if who := m.watchers(t.name); len(who) > 0 {
			line = append(line, Part{look.Note, m.watched(who, anyWidth)})
		}
		lines = append(lines, line)
	}
	if more := len(twigs) - len(seen); more > 0 {
		key, away := moreTwigs(twigs, seen)
		lines = append(lines, Line{{look.Faint, m.more(anyWidth, key, more, "gone", strconv.Itoa(away))}})
	}
	for _, text := range m.behind(anyWidth) {
		lines = append(lines, Line{{look.Waiter, text}})
	}
	return lines
}

// directory is the lock's own znode, or what there is to say if it is not there.
func (m *Moment) directory() (root trace.Znode, absent *wording) {
	root, ok := m.State().Znodes[trace.ZnodeKey{Server: m.Server(), Path: m.root()}]
	if ok {
		return root, nil
	}
	text := worded(m.label("znodes.nothing"))
	if len(m.State().Znodes) > 0 {
		text = worded(m.label("znodes.absent", "path", clean(m.root())))
	}
	return root, &text
}

// twigs are the znodes of the lock's directory, and those that the newest step has deleted.
func (m *Moment) twigs() []twig {
	marks, gone := m.changes()
	places := m.places()
	twigs := make([]twig, 0, len(places)+len(gone))
	for _, p := range places {
		twigs = append(twigs, twig{p, marks[p.name]})
	}
	for _, p := range gone {
		i := sort.Search(len(twigs), func(i int) bool { return twigs[i].name >= p.name })
		twigs = slices.Insert(twigs, i, twig{p, "znodes.gone"})
	}
	return twigs
}

// foldTwigs picks the znodes for h lines.
func (m *Moment) foldTwigs(twigs []twig, h int) []int {
	holding, acted := "", actors(m)
	for _, c := range m.View().Claims() {
		if c.First {
			holding = m.placed(&c)
			break
		}
	}
	return fold(len(twigs), h, func(i int) bool {
		t := &twigs[i]
		return t.mark != "" || t.name == holding || t.owner() != trace.NoNode && (t.owner() == m.Follow ||
			len(acted) > 0 && t.owner() == acted[0])
	})
}

// moreTwigs is what is said of the znodes for which there was no room, and how many of them are gone.
func moreTwigs(twigs []twig, seen []int) (key string, away int) {
	for i := range twigs {
		if twigs[i].mark == "znodes.gone" && !slices.Contains(seen, i) {
			away++
		}
	}
	if away > 0 {
		return "znodes.more.gone", away
	}
	return "more", away
}

// roles are how a znode looks, and what the newest step did to it.
func (t *twig) roles() (znode, mark look.Role) {
	switch t.mark {
	case "":
		return look.Normal, look.Normal
	case "znodes.gone":
		return look.Faint, look.Bad
	}
	return look.Fresh, look.Fresh
}

// called is the name of a znode as people read it: what lies deeper begins with its directory.
func (m *Moment) called(t *twig) string {
	if strings.Contains(t.name, "/") {
		return znode(zk.Join(m.root(), t.name))
	}
	return znode(t.name)
}

// mostChanges bounds how many events of a step are looked at for what they changed.
const mostChanges = 4000

// changes finds what the newest step did to the children: by name, and those that are gone.
func (m *Moment) changes() (marks map[string]string, gone []place) {
	marks = map[string]string{}
	lost, root := map[string]place{}, m.root()
	for i := max(m.From, m.N()-mostChanges); i < m.N(); i++ {
		e := m.Cursor.At(i)
		for _, change := range e.Changes {
			z, ok := change.(*trace.ZnodeChange)
			if !ok || z.Key.Server != m.Server() {
				continue
			}
			name, ok := below(root, z.Key.Path)
			if !ok {
				continue
			}
			switch {
			case z.New.Mode == trace.NoZnode:
				if marks[name] != "znodes.new" {
					lost[name] = place{name, z.Old}
				}
				delete(marks, name)
			case z.Old.Mode == trace.NoZnode:
				marks[name] = "znodes.new"
				delete(lost, name)
			case marks[name] == "" && (z.New.Version != z.Old.Version || z.New.Mzxid != z.Old.Mzxid):
				marks[name] = "znodes.set"
			}
		}
	}
	for _, p := range lost {
		gone = append(gone, p)
	}
	slices.SortFunc(gone, func(a, b place) int { return strings.Compare(a.name, b.name) })
	return marks, gone
}

// watchers are who watches a child of the lock's directory, or its list; "" is the directory itself.
func (m *Moment) watchers(name string) []trace.Node {
	path := m.root()
	if name != "" {
		path = zk.Join(path, name)
	}
	nodes := slices.Concat(m.View().Watchers(path, false), m.View().Watchers(path, true))
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// named lists the first few of some processes.
func (m *Moment) named(nodes []trace.Node, most int) string {
	var names []string
	for _, n := range nodes[:min(len(nodes), most)] {
		names = append(names, m.who(n))
	}
	text := strings.Join(names, ", ")
	if more := len(nodes) - most; more > 0 {
		text = m.label("znodes.who.more", "who", text, "n", strconv.Itoa(more))
	}
	return text
}

// watched says who watches, in at most w cells, or at least how many do.
func (m *Moment) watched(nodes []trace.Node, w int) string {
	var forms []string
	for most := min(3, len(nodes)); most > 0; most-- {
		forms = append(forms, m.label("znodes.watched", "who", m.named(nodes, most)))
	}
	if len(nodes) == 1 {
		forms = append(forms, m.label("znodes.watched.one", "who", m.named(nodes, 1)))
	}
	forms = append(forms, m.label("znodes.watched.brief", "n", strconv.Itoa(len(nodes))))
	if text := longest(w, forms); look.Width(text) <= w {
		return text
	}
	return ""
}

// Children is how many znodes there are for the lock.
func (m *Moment) Children() int {
	return int(m.State().Znodes[trace.ZnodeKey{Server: m.Server(), Path: m.root()}].Children)
}

// inDirectory says how many children the lock's own znode has.
func (m *Moment) inDirectory(root trace.Znode) string {
	key := "znodes.children"
	switch root.Children {
	case 0:
		key = "znodes.empty"
	case 1:
		key = "znodes.child"
	}
	return m.label(key, "n", strconv.Itoa(int(root.Children)))
}

// drawDirectory draws the lock's own znode.
func (m *Moment) drawDirectory(root trace.Znode, w int) string {
	text := m.inDirectory(root)
	left := m.root()
	if nodes := m.watchers(""); len(nodes) > 0 {
		text = longest(w-look.Width(left)-2, []string{m.label("znodes.list", "who", m.named(nodes, 2)) + "  " + text,
			m.label("znodes.list.brief", "n", strconv.Itoa(len(nodes))) + "  " + text})
	}
	gap := max(2, w-look.Width(left)-look.Width(text))
	return m.Look.Paint(look.Title, left) + strings.Repeat(" ", gap) + m.Look.Paint(look.Faint, text)
}

// kind is the letter of a znode's kind.
func kind(z trace.Znode) string {
	switch z.Mode {
	case trace.EphemeralZnode:
		return "E"
	case trace.ContainerZnode:
		return "C"
	case trace.TTLZnode:
		return "T"
	}
	return "P"
}

// version labels the data version of a znode. It returns "" if the data has never been set.
func (m *Moment) version(z trace.Znode) string {
	if z.Version <= 0 {
		return ""
	}
	return m.label("znodes.version", "n", strconv.Itoa(int(z.Version)))
}

// zxid writes a transaction's number: of an ensemble's, whose upper half is the epoch, as servers log it.
func (m *Moment) zxid(z int64) string {
	if z>>32 == 0 && !m.Servers().Several() {
		return strconv.FormatInt(z, 10)
	}
	return "0x" + strconv.FormatInt(z, 16)
}

// drawTwigs writes children in columns: name, kind, owner, the name as the server has it, transaction, watchers, and
// what changed.
func (m *Moment) drawTwigs(twigs []twig, seen []int, w int) []string {
	var names, long, owners []string
	for _, i := range seen {
		names, long = append(names, m.called(&twigs[i])), append(long, clean(twigs[i].name))
		owner := m.label("znodes.sessionless")
		if n := twigs[i].owner(); n != trace.NoNode {
			owner = m.who(n)
		}
		owners = append(owners, owner)
	}
	name, owner := widest(max(4, w/2), names...), widest(max(3, w/5), owners...)
	zxids := make([]string, len(seen))
	for k, i := range seen {
		zxids[k] = m.label("znodes.czxid", "n", m.zxid(twigs[i].znode.Czxid))
	}
	zxid := widest(w, append(zxids, strings.Repeat(" ", 9))...)
	if w < max(52, 2+name+4+owner+2+zxid+11) {
		zxid = 0
	}
	full := widest(w, long...)
	if full == widest(w, names...) || w < 2+name+4+owner+2+full+2+zxid+30 {
		full = 0
	}
	var lines []string
	for k, i := range seen {
		t := &twigs[i]
		branch := m.Look.Signs.Branch
		if k == len(seen)-1 && len(seen) == len(twigs) {
			branch = m.Look.Signs.BottomLeft
		}
		role, what := t.roles()
		line := m.Look.Paint(look.Faint, branch) + " " + m.Look.Paint(role, m.Look.Fit(names[k], name)) + "  " +
			m.Look.Paint(role, kind(t.znode)+" "+m.Look.Fit(owners[k], owner))
		if full > 0 {
			line += "  " + m.Look.Paint(look.Faint, m.Look.Fit(long[k], full))
		}
		if zxid > 0 {
			line += "  " + m.Look.Paint(look.Faint, m.Look.Fit(zxids[k], zxid))
		}
		if version := m.version(t.znode); version != "" && look.Width(line)+look.Width(version)+5 <= w {
			line += "  " + m.Look.Paint(look.Faint, version)
		}
		if t.mark != "" {
			sign := m.Look.Signs.ToLeft
			line += "  " + m.Look.Paint(what, longest(w-look.Width(line)-2, []string{sign + " " + m.label(t.mark), sign}))
		}
		if who := m.watchers(t.name); len(who) > 0 {
			if text := m.watched(who, w-look.Width(line)-2); text != "" {
				line += "  " + m.Look.Paint(look.Note, text)
			}
		}
		lines = append(lines, line)
	}
	return lines
}
