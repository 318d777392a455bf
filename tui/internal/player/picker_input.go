package player

import (
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/keys"
	"lockstep/trace"
)

func (p *picker) handleKey(from host, k tea.KeyPressMsg) request {
	src := from.moveSource()
	name, typed := k.String(), p.number
	p.number = 0
	switch keys.Moves.ActionOf(name) {
	case keys.Back, keys.Leave:
		p.clearPreview()
		return dismiss{}
	case keys.Previous:
		p.aimAt(p.tab - 1)
	case keys.Next:
		p.aimAt(p.tab + 1)
	case keys.First:
		p.aimAt(0)
	case keys.Last:
		p.aimAt(-1)
	case keys.Up:
		p.selectEntry(p.tab, p.entry-1)
	case keys.Down:
		p.selectEntry(p.tab, p.entry+1)
	case keys.Preview:
		return command(p.startPreview(src))
	case keys.Proceed:
		return p.choose()
	case keys.Reorder:
		return p.reorder
	case keys.Server:
		if _, continuesNumber := src.branch.clientNumbered(10 * typed); continuesNumber && name == "0" { // as in c10
			return p.pickClient(src, typed, 0)
		}
		p.pickServer(src)
	case keys.Choose:
		return p.pickClient(src, typed, int(name[0]-'0'))
	default:
		if p.selectShortcut(name) {
			return p.choose()
		}
		if k.Text != "" {
			p.remark(p.describeUnknownKey(src, name))
		}
	}
	return nil
}

func (p *picker) choose() request {
	p.clearPreview()
	return p.selected().request
}

// describeUnknownKey says that a key stands for no move, or only for one of another node than the user has selected.
func (p *picker) describeUnknownKey(src moveSource, key string) string {
	hasKey := func(tab pickerTab) bool {
		return slices.ContainsFunc(tab.entries, func(e pickerEntry) bool { return e.key == key })
	}
	if tab := p.tabs[p.tab]; tab.isNode() && slices.ContainsFunc(p.tabs, hasKey) {
		return format(src.look, "picker.key.other", "key", key, "who", src.branch.rec.Trace.Name(tab.node))
	}
	return format(src.look, "picker.key.unknown", "key", key)
}

// remark says why a key did nothing.
func (p *picker) remark(text string) {
	p.clearPreview()
	p.outcome = text
}

// selectShortcut selects the entry that a key stands for, and reports whether there is one. The selected tab comes first. A tab
// about the whole run then stands for the holder. Any other node is tried only if the user has chosen none, and never for a move
// that would harm it.
func (p *picker) selectShortcut(key string) bool {
	current := &p.tabs[p.tab]
	isAimedAtNode := p.isAimed && current.isNode()
	if p.selected().key == key {
		return true
	}
	for _, applies := range []func(*pickerTab, *pickerEntry) bool{
		func(tab *pickerTab, _ *pickerEntry) bool { return tab == current },
		func(tab *pickerTab, _ *pickerEntry) bool { return !current.isNode() && tab.node == p.holder },
		func(_ *pickerTab, e *pickerEntry) bool { return !e.hasSubject || !isAimedAtNode && !e.isHarmful() },
	} {
		if p.selectMatching(func(tab *pickerTab, e *pickerEntry) bool { return e.key == key && applies(tab, e) }) {
			return true
		}
	}
	return false
}

// pickServer selects a server: the leader at first, and then each of the others. Running servers come before crashed ones.
func (p *picker) pickServer(src moveSource) {
	b := src.branch
	var running, crashed []int
	for i, tab := range p.tabs {
		switch {
		case !tab.isNode() || b.rec.Trace.Nodes[tab.node].Role != trace.Server:
		case b.cursor.State().Procs[tab.node].Health == trace.Crashed:
			crashed = append(crashed, i)
		case tab.node == src.moment.Servers().Shown:
			running = slices.Insert(running, 0, i)
		default:
			running = append(running, i)
		}
	}
	servers := append(running, crashed...)
	next := 0
	for i, tab := range servers {
		if tab == p.tab && p.isAimed {
			next = (i + 1) % len(servers)
		}
	}
	if len(servers) > 0 {
		p.aimAt(servers[next])
	}
}

// pickClient selects a client by its number. A digit continues the number that was just typed if there is such a client, so
// that 1 and 2 select c12.
func (p *picker) pickClient(src moveSource, typed, digit int) request {
	number := 10*typed + digit
	client, exists := src.branch.clientNumbered(number)
	if !exists {
		number = digit
		client, exists = src.branch.clientNumbered(number)
	}
	if !exists {
		p.remark(format(src.look, "picker.client.unknown", "n", strconv.Itoa(number)))
		return nil
	}
	p.number = number
	b := src.branch
	switch i := p.index(client); {
	case i >= 0:
		p.aimAt(i)
	case !src.tree.showsLiveRun() && b.cursor.State().Procs[client].Phase == trace.NotStarted:
		p.remark(format(src.look, "picker.client.idle", "who", b.rec.Trace.Name(client)))
	default: // a crowd has tabs for only a few of its clients
		p.clearPreview()
		return listMovesOf{client, number}
	}
	return nil
}

// clientNumbered returns the client whose name is c and a number. If the clients have other names, it counts them from 1.
func (b *branch) clientNumbered(number int) (trace.Node, bool) {
	if n, ok := b.rec.Trace.NodeNamed("c" + strconv.Itoa(number)); ok {
		return n, true
	}
	if clients := b.processes(); number >= 1 && number <= len(clients) {
		return clients[number-1], true
	}
	return trace.NoNode, false
}

// handleClick also takes a click on the picture, which selects another node.
func (p *picker) handleClick(_ host, at pointer) request {
	switch {
	case at.isOnOverlay:
		return p.clickAt(at.x, at.y)
	case at.target != nil:
		return pickMoveOf{at.target}
	}
	return nil
}

// clickAt handles a click at a position in the picker's box. Clicking the selected entry chooses it.
func (p *picker) clickAt(x, y int) request {
	const inset, tabLine, firstEntryLine = 2, 1, 3
	x -= inset
	if x < 0 {
		return nil
	}
	if y == tabLine && x < len(p.tabAtColumn) && p.tabAtColumn[x] >= 0 {
		p.aimAt(p.tabAtColumn[x])
	}
	starts, row, column := p.tabs[p.tab].columns(), y-firstEntryLine, p.columnAt(x)
	if row < 0 || row >= p.rows || column < 0 || column >= len(starts)-1 {
		return nil
	}
	switch i := starts[column] + p.firstRowOf(column) + row; {
	case i >= starts[column+1]:
	case i == p.entry:
		return p.choose()
	default:
		p.selectEntry(p.tab, i)
	}
	return nil
}
